package io.murmur.load.twin;

import io.murmur.resp.Reply;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Inspects and copies keys, with commands that are not compared.
final class Contents {

    private Contents() {}

    /// Returns what a key holds, or null if it is missing.
    static @Nullable Kind kindOf(String key, Server redis) throws IOException {
        removeExpiredFields(key, redis);
        return switch (ReplyTexts.of("TYPE", succeed(redis, "TYPE", key)).getFirst()) {
            case "string" ->
                succeed(redis, "GETRANGE", key, "0", "3").toString().equals(ReplyTexts.HYPERLOGLOG)
                        ? Kind.HYPERLOGLOG
                        : Kind.STRING;
            case "hash" -> Kind.HASH;
            case "set" -> Kind.SET;
            case "zset" -> Kind.SORTED_SET;
            case "list" -> Kind.LIST;
            default -> null;
        };
    }

    /// Redis shows a hash whose last field has expired until it has removed that field, which a read of the field does.
    static void removeExpiredFields(String key, Server redis) throws IOException {
        redis.call(Stream.concat(Stream.of("HMGET", key), RandomCommands.FEW_ELEMENTS.stream())
                .toList());
    }

    /// Copies a key with its expiry times.
    static void copy(String key, Server from, Server to) throws IOException {
        if (!(succeed(from, "DUMP", key) instanceof Reply.Bulk dump)) {
            succeed(to, "DEL", key);
            return;
        }
        long time = ((Reply.Int) succeed(from, "PEXPIRETIME", key)).value();
        // Commands are sent as text, so a script decodes the bytes.
        succeed(
                to,
                "EVAL",
                "local bytes = ARGV[2]:gsub('..', function(hex) return string.char(tonumber(hex, 16)) end)"
                        + " return redis.call('RESTORE', KEYS[1], ARGV[1], bytes, 'REPLACE', 'ABSTTL')",
                "1",
                key,
                Long.toString(Math.max(0, time)),
                HexFormat.of().formatHex(dump.bytes()));
    }

    /// @throws IOException if the reply is an error
    static Reply succeed(Server server, String... words) throws IOException {
        Reply reply = server.call(List.of(words));
        if (reply instanceof Reply.Failure failure) {
            throw new IOException(ReplyTexts.abridged(List.of(words)) + " failed: " + failure.text());
        }
        return reply;
    }
}
