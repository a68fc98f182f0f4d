package io.murmur.cli.load;

import io.murmur.cli.command.CommandFailed;
import io.murmur.cli.redis.Words;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/// Compares values with those in the cluster without fetching them.
public record LargeValues(TargetSession session) {

    private static final Reply NO_EXPIRY = Reply.number(-1);

    /// By how many elements or bytes the value in the cluster is shorter; empty if it has another type.
    public OptionalLong missingLength(Key key, Content content) throws CommandFailed, InterruptedException {
        return switch (Payloads.withoutExpired(content)) {
            case Content.Text(var text) -> missing(key, "STRLEN", text.length());
            case Content.Items(var items) -> missing(key, "LLEN", items.size());
            case Content.ExpiringHash(var held, _) -> missing(key, "HLEN", held.size());
            case StreamContent stream -> missing(key, "XLEN", stream.entries().size());
            case Content.Elements(var type, var held) ->
                missing(
                        key,
                        switch (type) {
                            case HASH, STRING -> "HLEN";
                            case SET -> "SCARD";
                            case SORTED_SET -> "ZCARD";
                        },
                        held.size());
            case Content.Unserved _ -> OptionalLong.empty();
        };
    }

    private OptionalLong missing(Key key, String command, int length) throws CommandFailed, InterruptedException {
        return session.send(TargetCommand.on(key, command)) instanceof Reply.Whole(var found)
                ? OptionalLong.of(length - found)
                : OptionalLong.empty();
    }

    /// Whether the key in the cluster lacks something that the last [Pieces] of this value would have added.
    boolean mayBeIncomplete(DumpedKey dumped, Content content) throws CommandFailed, InterruptedException {
        Key key = dumped.key();
        OptionalLong missing = missingLength(key, content);
        if (missing.isEmpty()) {
            return false;
        } else if (missing.getAsLong() > 0) {
            return true;
        } else if (dumped.expiresAt() != DumpedKey.NEVER) {
            return session.send(TargetCommand.on(key, "PEXPIRETIME")).equals(NO_EXPIRY);
        } else if (content instanceof StreamContent stream) {
            Reply found = session.send(key.database(), "XINFO", "STREAM", key.name());
            return Words.number(Words.field(found, "entries-added"), 0) < stream.entriesAdded();
        }
        return content instanceof Content.ExpiringHash(_, var times) && lacksLastExpiry(key, times);
    }

    private boolean lacksLastExpiry(Key key, Map<Value, Long> times) throws CommandFailed, InterruptedException {
        List<Value> fields = List.copyOf(times.keySet());
        return !fields.isEmpty()
                && Words.elements(session.send(TargetCommand.on(key, "HPEXPIRETIME", "FIELDS", 1, fields.getLast())))
                        .contains(NO_EXPIRY);
    }
}
