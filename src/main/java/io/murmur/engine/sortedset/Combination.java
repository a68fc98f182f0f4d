package io.murmur.engine.sortedset;

import io.murmur.engine.collection.HashedNames;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.set.Members;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Reals;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleBinaryOperator;
import org.jspecify.annotations.Nullable;

/// Parses and executes one union, intersection or difference of sorted sets. A plain set is treated as a sorted set
/// in which all scores are 1.
final class Combination {
    private enum Operation {
        ZUNION,
        ZINTER,
        ZDIFF
    }

    /// What the command does with the resulting members.
    private enum OutputMode {
        RETURNED,
        STORED,
        COUNTED
    }

    /// One input key, which holds a sorted set or a plain set.
    private record Source(Elements elements, boolean isSorted, double weight) {
        long size() {
            return isSorted ? new Ranking(elements).size() : elements.size();
        }

        Scored toScored(Element element) {
            return isSorted ? Ranking.decode(element) : new Scored(Value.ofOwned(HashedNames.memberOf(element)), 1);
        }

        @Nullable
        Double scoreOf(Value member) {
            if (isSorted) {
                return new Ranking(elements).scoreOf(member.bytes());
            }
            return new Members(elements).contains(member.bytes()) ? 1.0 : null;
        }
    }

    private final Invocation call;
    private final Operation operation;
    private final OutputMode outputMode;
    private final List<Source> sources = new ArrayList<>();
    private final Map<Value, Double> scoresByMember = new TreeMap<>();
    private DoubleBinaryOperator aggregate = Combination::sum;
    private boolean withScores;
    private long limit;

    private Combination(Invocation call, Operation operation, OutputMode outputMode) {
        this.call = call;
        this.operation = operation;
        this.outputMode = outputMode;
    }

    static void addTo(NameTable<Command> commands) {
        for (Operation operation : Operation.values()) {
            commands.put(operation.name(), call -> new Combination(call, operation, OutputMode.RETURNED).run());
            commands.put(operation.name() + "STORE", call -> new Combination(call, operation, OutputMode.STORED).run());
        }
        commands.put("ZINTERCARD", call -> new Combination(call, Operation.ZINTER, OutputMode.COUNTED).run());
    }

    private Reply run() {
        int firstKeyIndex = outputMode == OutputMode.STORED ? 3 : 2;
        parseSources(firstKeyIndex);
        parseOptions(call.request(), firstKeyIndex + sources.size());
        if (operation != Operation.ZDIFF) {
            // Sort by size, so that an intersection scans the smallest set, and sums are rounded in the same order as
            // in Redis.
            sources.sort(Comparator.comparingLong(Source::size));
        }
        for (Source source : operation == Operation.ZUNION ? sources : sources.subList(0, 1)) {
            source.elements().visit(0, source.size(), false, (_, element) -> {
                accumulate(source.toScored(element), source.weight());
                return limit == 0 || scoresByMember.size() < limit;
            });
        }
        List<Scored> members = scoresByMember.entrySet().stream()
                // Adding 0.0 turns a negative zero into zero.
                .map(candidate -> new Scored(candidate.getKey(), candidate.getValue() + 0.0))
                .sorted(Scored.ORDER)
                .toList();
        return switch (outputMode) {
            case RETURNED -> Scored.replies(call, members, withScores);
            case STORED -> Ranking.store(call.workspace(), call.key(1), members, call.name());
            case COUNTED -> Reply.number(members.size());
        };
    }

    /// Adds a member of a scanned source to the result, unless the other sources exclude it.
    private void accumulate(Scored candidate, double weight) {
        double score = nanToZero(candidate.score() * weight);
        for (int i = 1; operation != Operation.ZUNION && i < sources.size(); i++) {
            Double other = sources.get(i).scoreOf(candidate.member());
            // An intersection drops a member that another source lacks. A difference drops a member that another
            // source has.
            if ((other == null) == (operation == Operation.ZINTER)) {
                return;
            }
            score = other == null
                    ? score
                    : aggregate.applyAsDouble(score, other * sources.get(i).weight());
        }
        call.workspace().reserveMemory(candidate.member().length());
        scoresByMember.merge(candidate.member(), score, aggregate::applyAsDouble);
    }

    private static double sum(double candidate, double other) {
        return nanToZero(candidate + other);
    }

    private static double nanToZero(double score) {
        return Double.isNaN(score) ? 0 : score;
    }

    private void parseSources(int firstKeyIndex) {
        long count = call.request().number(firstKeyIndex - 1);
        if (count < 1) {
            throw new CommandError("at least 1 input key is needed for '" + call.name() + "' command");
        } else if (count > call.request().size() - firstKeyIndex) {
            throw Invocation.syntaxError();
        }
        for (Key key : call.keysAt(firstKeyIndex, firstKeyIndex + (int) count)) {
            Item item = call.findAndReserve(key);
            boolean isPlain =
                    item != null && item.content() instanceof Content.Head head && head.type() == CollectionType.SET;
            sources.add(new Source(
                    Elements.of(call.workspace(), key, isPlain ? CollectionType.SET : CollectionType.SORTED_SET),
                    !isPlain,
                    1));
        }
    }

    private void parseOptions(Request request, int from) {
        boolean hasScores = operation != Operation.ZDIFF && outputMode != OutputMode.COUNTED;
        for (int i = from; i < request.size(); i++) {
            int remaining = request.size() - 1 - i;
            if (hasScores && remaining >= sources.size() && request.is(i, "WEIGHTS")) {
                for (int index = 0; index < sources.size(); index++) {
                    Source source = sources.get(index);
                    sources.set(
                            index,
                            new Source(
                                    source.elements(),
                                    source.isSorted(),
                                    Reals.parse(request.bytesAt(++i), "weight value is not a float")));
                }
            } else if (hasScores && remaining > 0 && request.is(i, "AGGREGATE")) {
                aggregate = parseAggregate(request, ++i);
            } else if (outputMode == OutputMode.RETURNED && request.is(i, "WITHSCORES")) {
                withScores = true;
            } else if (outputMode == OutputMode.COUNTED && remaining > 0 && request.is(i, "LIMIT")) {
                limit = call.parseAtLeast(0, ++i, "LIMIT can't be negative");
            } else {
                throw Invocation.syntaxError();
            }
        }
    }

    private static DoubleBinaryOperator parseAggregate(Request request, int index) {
        return switch (request.text(index).toUpperCase(Locale.ROOT)) {
            case "SUM" -> Combination::sum;
            case "MIN" -> (candidate, other) -> other < candidate ? other : candidate;
            case "MAX" -> (candidate, other) -> other > candidate ? other : candidate;
            default -> throw Invocation.syntaxError();
        };
    }
}
