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
    private enum Result {
        RETURNED,
        STORED,
        COUNTED
    }

    /// One input key, which holds a sorted set or a plain set.
    private record Source(Elements elements, boolean isSorted, double weight) {
        long size() {
            return isSorted ? new Ranking(elements).size() : elements.size();
        }

        Scored scored(Element element) {
            return isSorted ? Ranking.scored(element) : new Scored(Value.ofOwned(HashedNames.memberOf(element)), 1);
        }

        @Nullable
        Double scoreOf(Value member) {
            if (isSorted) {
                return new Ranking(elements).scoreOf(member.bytes());
            }
            return new Members(elements).has(member.bytes()) ? 1.0 : null;
        }
    }

    private final Invocation call;
    private final Operation operation;
    private final Result result;
    private final List<Source> sources = new ArrayList<>();
    private final Map<Value, Double> found = new TreeMap<>();
    private DoubleBinaryOperator aggregate = Combination::sum;
    private boolean withScores;
    private long limit;

    private Combination(Invocation call, Operation operation, Result result) {
        this.call = call;
        this.operation = operation;
        this.result = result;
    }

    static void addTo(NameTable<Command> commands) {
        for (Operation operation : Operation.values()) {
            commands.put(operation.name(), call -> new Combination(call, operation, Result.RETURNED).run());
            commands.put(operation.name() + "STORE", call -> new Combination(call, operation, Result.STORED).run());
        }
        commands.put("ZINTERCARD", call -> new Combination(call, Operation.ZINTER, Result.COUNTED).run());
    }

    private Reply run() {
        int keysAt = result == Result.STORED ? 3 : 2;
        readSources(keysAt);
        readOptions(call.request(), keysAt + sources.size());
        if (operation != Operation.ZDIFF) {
            // Sort by size, so that an intersection scans the smallest set, and sums are rounded in the same order as
            // in Redis.
            sources.sort(Comparator.comparingLong(Source::size));
        }
        for (Source source : operation == Operation.ZUNION ? sources : sources.subList(0, 1)) {
            source.elements().visit(0, source.size(), false, (_, element) -> {
                take(source.scored(element), source.weight());
                return limit == 0 || found.size() < limit;
            });
        }
        List<Scored> members = found.entrySet().stream()
                // Adding 0.0 turns a negative zero into zero.
                .map(one -> new Scored(one.getKey(), one.getValue() + 0.0))
                .sorted(Scored.ORDER)
                .toList();
        return switch (result) {
            case RETURNED -> Scored.shown(call, members, withScores);
            case STORED -> Ranking.store(call.keys(), call.key(1), members, call.name());
            case COUNTED -> Reply.number(members.size());
        };
    }

    /// Adds a member of a scanned source to the result, unless the other sources exclude it.
    private void take(Scored one, double weight) {
        double score = numberOrZero(one.score() * weight);
        for (int i = 1; operation != Operation.ZUNION && i < sources.size(); i++) {
            Double other = sources.get(i).scoreOf(one.member());
            // An intersection drops a member that another source lacks. A difference drops a member that another
            // source has.
            if ((other == null) == (operation == Operation.ZINTER)) {
                return;
            }
            score = other == null
                    ? score
                    : aggregate.applyAsDouble(score, other * sources.get(i).weight());
        }
        call.keys().gather(one.member().length());
        found.merge(one.member(), score, aggregate::applyAsDouble);
    }

    private static double sum(double one, double other) {
        return numberOrZero(one + other);
    }

    private static double numberOrZero(double score) {
        return Double.isNaN(score) ? 0 : score;
    }

    private void readSources(int keysAt) {
        long count = call.request().number(keysAt - 1);
        if (count < 1) {
            throw new CommandError("at least 1 input key is needed for '" + call.name() + "' command");
        } else if (count > call.request().size() - keysAt) {
            throw Invocation.syntaxError();
        }
        for (Key key : call.keysAt(keysAt, keysAt + (int) count)) {
            Item item = call.gather(key);
            boolean isPlain =
                    item != null && item.content() instanceof Content.Head head && head.type() == CollectionType.SET;
            sources.add(new Source(
                    Elements.of(call.keys(), key, isPlain ? CollectionType.SET : CollectionType.SORTED_SET),
                    !isPlain,
                    1));
        }
    }

    private void readOptions(Request request, int from) {
        boolean hasScores = operation != Operation.ZDIFF && result != Result.COUNTED;
        for (int i = from; i < request.size(); i++) {
            int remaining = request.size() - 1 - i;
            if (hasScores && remaining >= sources.size() && request.is(i, "WEIGHTS")) {
                for (int at = 0; at < sources.size(); at++) {
                    Source source = sources.get(at);
                    sources.set(
                            at,
                            new Source(
                                    source.elements(),
                                    source.isSorted(),
                                    Reals.parse(request.at(++i), "weight value is not a float")));
                }
            } else if (hasScores && remaining > 0 && request.is(i, "AGGREGATE")) {
                aggregate = aggregateAt(request, ++i);
            } else if (result == Result.RETURNED && request.is(i, "WITHSCORES")) {
                withScores = true;
            } else if (result == Result.COUNTED && remaining > 0 && request.is(i, "LIMIT")) {
                limit = call.atLeast(0, ++i, "LIMIT can't be negative");
            } else {
                throw Invocation.syntaxError();
            }
        }
    }

    private static DoubleBinaryOperator aggregateAt(Request request, int at) {
        return switch (request.text(at).toUpperCase(Locale.ROOT)) {
            case "SUM" -> Combination::sum;
            case "MIN" -> (one, other) -> other < one ? other : one;
            case "MAX" -> (one, other) -> other > one ? other : one;
            default -> throw Invocation.syntaxError();
        };
    }
}
