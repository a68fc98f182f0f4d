package io.murmur.leaderless.replica;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.leaderless.execution.ProgramResult;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Translates between the text of a Redis command and the plain write that a server would submit for it.
final class PlainCommands {
    private PlainCommands() {}

    /// Returns the write, or null if the command is executed as a program.
    static @Nullable Mutation mutationOf(List<String> words) {
        List<String> rest = words.subList(2, words.size());
        return switch (words.getFirst()) {
            case "SET" ->
                new Mutation.Set(
                        Value.of(rest.getFirst()),
                        rest.contains("PXAT")
                                ? Long.parseLong(rest.getLast())
                                : rest.contains("KEEPTTL") ? Lifetime.KEPT : Lifetime.PLAIN);
            case "DEL" -> new Mutation.Delete();
            case "PEXPIREAT" -> new Mutation.Expire(Long.parseLong(rest.getFirst()));
            case "INCRBY" -> new CounterAdd(Long.parseLong(rest.getFirst()));
            case "HINCRBY" -> new AddToElement(KeyType.HASH, Value.of(rest.getFirst()), Long.parseLong(rest.getLast()));
            case "SADD" ->
                new PutElements(
                        KeyType.SET,
                        rest.stream()
                                .map(name -> new PutElements.Entry(Value.of(name), null))
                                .toList());
            case "HSET" ->
                new PutElements(
                        KeyType.HASH,
                        IntStream.range(0, rest.size() / 2)
                                .mapToObj(i ->
                                        new PutElements.Entry(Value.of(rest.get(2 * i)), Value.of(rest.get(2 * i + 1))))
                                .toList());
            case "SREM" ->
                new RemoveElements(KeyType.SET, rest.stream().map(Value::of).toList());
            case "HDEL" ->
                new RemoveElements(KeyType.HASH, rest.stream().map(Value::of).toList());
            case "PFADD" ->
                new HyperLogLogAdd(HyperLogLog.ofElements(rest.stream()
                        .map(element -> element.getBytes(StandardCharsets.UTF_8))
                        .toList()));
            default -> null;
        };
    }

    /// Returns the client's reply, or the name of the failure.
    static String replyOf(ClientOperation operation, Outcome outcome) {
        if (outcome instanceof Outcome.Written written && operation instanceof ClientOperation.Put put) {
            return switch (put.mutation()) {
                case Mutation.Set _ -> "OK";
                case Mutation.Delete _ -> written.existed() ? "1" : "0";
                case Mutation.Expire _ -> "1";
                case Mutation _ -> Long.toString(written.number());
            };
        }
        if (outcome instanceof Outcome.Read) {
            return "OK";
        }
        return outcome instanceof Outcome.Executed executed
                ? textOf(ProgramResult.decode(executed.result()).reply())
                : ((Outcome.Failed) outcome).failure().name();
    }

    static String textOf(Reply reply) {
        return switch (reply) {
            case Reply.Int(var number) -> Long.toString(number);
            case Reply.Simple(var text) -> text;
            case Reply.Array(var items) ->
                items.stream().map(PlainCommands::textOf).collect(Collectors.joining(" "));
            case Reply other -> other.toString();
        };
    }
}
