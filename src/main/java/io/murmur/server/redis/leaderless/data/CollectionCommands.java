package io.murmur.server.redis.leaderless.data;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.ElementSum;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.machine.Value;
import io.murmur.resp.Reals;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandHandler;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.FailureReplies;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;

/// Implements the plain writes of leaderless sets, hashes and sorted sets. They need no engine, and nodes of all
/// releases know their operations. The engine executes all other commands on collections.
final class CollectionCommands {

    private static final List<String> ZADD_OPTIONS = List.of("NX", "XX", "GT", "LT", "CH", "INCR");

    /// The limit up to which a double represents every integer exactly.
    private static final double EXACT_INTEGER_MAX = 0x1p53;

    private static final String NOT_A_FLOAT = "value is not a valid float";

    private final DataDependencies dependencies;
    private final CommandHandler engine;

    CollectionCommands(DataDependencies dependencies, CommandHandler engine) {
        this.dependencies = dependencies;
        this.engine = engine;
    }

    void registerIn(CommandRegistry registry) {
        registry.serve("SADD", this::addMembers)
                .serve("SREM", call -> remove(call, KeyType.SET))
                .serve("HSET", call -> setFields(call, Reply::number))
                .serve("HMSET", call -> setFields(call, _ -> Replies.OK))
                .serve("HINCRBY", this::incrementField)
                .serve("HDEL", call -> remove(call, KeyType.HASH))
                .serve("ZADD", this::setScores)
                .serve("ZINCRBY", this::incrementScore)
                .serve("ZREM", call -> remove(call, KeyType.SORTED_SET));
    }

    private void addMembers(Call call) {
        List<PutElements.Entry> entries = new ArrayList<>();
        distinctNames(call.request()).forEach(member -> entries.add(new PutElements.Entry(member, null)));
        submit(call, new PutElements(KeyType.SET, entries), Reply::number);
    }

    private void remove(Call call, KeyType type) {
        submit(call, new RemoveElements(type, List.copyOf(distinctNames(call.request()))), Reply::number);
    }

    private static SortedSet<Value> distinctNames(Request request) {
        SortedSet<Value> names = new TreeSet<>();
        for (int i = 2; i < request.size(); i++) {
            names.add(Arguments.value(request, i));
        }
        return names;
    }

    private void setFields(Call call, LongFunction<Reply> toReply) {
        Request request = call.request();
        if (request.size() % 2 != 0) {
            throw Arguments.wrongArgumentCount(request);
        }
        // If a field is given twice, the last value wins, as in Redis.
        SortedMap<Value, PutElements.Entry> entries = new TreeMap<>();
        for (int i = 2; i < request.size(); i += 2) {
            Value field = Arguments.value(request, i);
            entries.put(field, new PutElements.Entry(field, Arguments.value(request, i + 1)));
        }
        submit(call, new PutElements(KeyType.HASH, List.copyOf(entries.values())), toReply);
    }

    private void incrementField(Call call) {
        Request request = call.request();
        var increment = new AddToElement(KeyType.HASH, Arguments.value(request, 2), request.number(3));
        call.submit(
                dependencies.newWrite(dependencies.arguments().key(call, 1), increment),
                outcome -> call.answer(
                        outcome instanceof Outcome.Written written
                                ? Reply.number(written.number())
                                : incrementError(outcome)));
    }

    private static Reply incrementError(Outcome outcome) {
        return outcome instanceof Outcome.Failed(var failure) && failure == Failure.NOT_A_NUMBER
                ? Reply.error("hash value is not an integer")
                : FailureReplies.of(outcome);
    }

    private void setScores(Call call) {
        Request request = call.request();
        if (ZADD_OPTIONS.stream().anyMatch(option -> request.is(2, option))) {
            engine.handle(call);
            return;
        }
        // `ZADD key` is followed by pairs of a score and a member.
        if (request.size() % 2 != 0) {
            throw Arguments.syntaxError();
        }
        SortedMap<Value, PutElements.Entry> entries = new TreeMap<>();
        for (int i = 2; i < request.size(); i += 2) {
            Value member = Arguments.value(request, i + 1);
            entries.put(
                    member,
                    new PutElements.Entry(member, ElementSum.scoreOf(Reals.parse(request.bytesAt(i), NOT_A_FLOAT))));
        }
        submit(call, new PutElements(KeyType.SORTED_SET, List.copyOf(entries.values())), Reply::number);
    }

    private void incrementScore(Call call) {
        double amount = Reals.parse(call.request().bytesAt(2), NOT_A_FLOAT);
        if (amount != Math.rint(amount) || Math.abs(amount) > EXACT_INTEGER_MAX) {
            engine.handle(call);
        } else {
            submit(
                    call,
                    new AddToElement(KeyType.SORTED_SET, Arguments.value(call.request(), 3), (long) amount),
                    bits -> new Reply.Real(Double.longBitsToDouble(bits)));
        }
    }

    /// @param toReply converts the number in the outcome to a reply
    private void submit(Call call, Mutation mutation, LongFunction<Reply> toReply) {
        call.submit(
                dependencies.newWrite(dependencies.arguments().key(call, 1), mutation),
                outcome -> call.answer(
                        outcome instanceof Outcome.Written written
                                ? toReply.apply(written.number())
                                : FailureReplies.of(outcome)));
    }
}
