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
    private static final Value EMPTY = Value.ofOwned(RedisForm.writeCompact(HyperLogLog.EMPTY));

    private HyperLogLogCommands() {}

    public static void addTo(NameTable<Command> commands) {
        commands.put("PFADD", HyperLogLogCommands::add);
        commands.put("PFCOUNT", call -> Reply.number(union(call, 1).estimate()));
        commands.put("PFMERGE", HyperLogLogCommands::merge);
    }

    private static Reply add(Invocation call) {
        Key key = call.key(1);
        byte[] oldEncoding = readEncoding(call, key);
        List<byte[]> elements = IntStream.range(2, call.request().size())
                .mapToObj(call.request()::bytesAt)
                .toList();
        byte[] newEncoding = requireIntact(RedisForm.add(oldEncoding, elements));
        call.workspace().effects().addToHyperLogLog(key, () -> HyperLogLog.ofElements(elements));
        // A missing key is created even if no element was added.
        if (Arrays.equals(oldEncoding, newEncoding) && call.workspace().has(key)) {
            return Replies.ZERO;
        }
        call.replaceKeepingExpiry(key, newEncoding, "pfadd");
        return Reply.number(1);
    }

    private static Reply merge(Invocation call) {
        HyperLogLog union = union(call, 1);
        call.replaceKeepingExpiry(call.key(1), RedisForm.writeCompact(union), "pfadd");
        call.workspace().effects().addToHyperLogLog(call.key(1), () -> union(call, 2));
        return Replies.OK;
    }

    private static HyperLogLog union(Invocation call, int firstIndex) {
        return call.keysAt(firstIndex, call.request().size()).stream()
                .map(key -> requireIntact(RedisForm.read(readEncoding(call, key))))
                .reduce((left, right) -> HyperLogLog.union(List.of(left, right)))
                .orElse(HyperLogLog.EMPTY);
    }

    private static byte[] readEncoding(Invocation call, Key key) {
        byte[] encoding = Objects.requireNonNullElse(call.text(key), EMPTY).bytes();
        if (!RedisForm.hasHeader(encoding)) {
            throw new CommandError("WRONGTYPE", "Key is not a valid HyperLogLog string value.");
        }
        return encoding;
    }

    private static <T> T requireIntact(@Nullable T decoded) {
        if (decoded == null) {
            throw new CommandError("INVALIDOBJ", "Corrupted HLL object detected");
        }
        return decoded;
    }
}
