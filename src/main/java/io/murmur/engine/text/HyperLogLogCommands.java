package io.murmur.engine.text;

import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.encoding.hyperloglog.RedisForm;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Implements `PFADD`, `PFCOUNT` and `PFMERGE`. A HyperLogLog is stored as a string in [the format of
/// Redis][RedisForm]. `PFCOUNT` does not cache its result in the string, because that would make it a write.
public final class HyperLogLogCommands {
    private static final Value EMPTY = Value.ofOwned(RedisForm.writeShort(HyperLogLog.EMPTY));

    private HyperLogLogCommands() {}

    public static void addTo(NameTable<Command> commands) {
        commands.put("PFADD", HyperLogLogCommands::add);
        commands.put("PFCOUNT", call -> Reply.number(union(call).estimate()));
        commands.put("PFMERGE", HyperLogLogCommands::merge);
    }

    private static Reply add(Invocation call) {
        Key key = call.key(1);
        byte[] before = formOf(call, key);
        List<byte[]> elements = IntStream.range(2, call.request().size())
                .mapToObj(call.request()::at)
                .toList();
        byte[] after = requireIntact(RedisForm.add(before, elements));
        // A missing key is created even if no element was added.
        if (Arrays.equals(before, after) && call.keys().has(key)) {
            return Replies.ZERO;
        }
        call.change(key, after, "pfadd");
        return Reply.number(1);
    }

    private static Reply merge(Invocation call) {
        call.change(call.key(1), RedisForm.writeShort(union(call)), "pfadd");
        return Replies.OK;
    }

    private static HyperLogLog union(Invocation call) {
        return call.keysAt(1, call.request().size()).stream()
                .map(key -> requireIntact(RedisForm.read(formOf(call, key))))
                .reduce((one, other) -> HyperLogLog.union(List.of(one, other)))
                .orElseThrow();
    }

    private static byte[] formOf(Invocation call, Key key) {
        byte[] form = Objects.requireNonNullElse(call.text(key), EMPTY).bytes();
        if (!RedisForm.hasHeader(form)) {
            throw new CommandError("WRONGTYPE", "Key is not a valid HyperLogLog string value.");
        }
        return form;
    }

    private static <T> T requireIntact(@Nullable T read) {
        if (read == null) {
            throw new CommandError("INVALIDOBJ", "Corrupted HLL object detected");
        }
        return read;
    }
}
