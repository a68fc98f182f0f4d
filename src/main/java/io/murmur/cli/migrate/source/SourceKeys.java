package io.murmur.cli.migrate.source;

import io.murmur.cli.command.CommandFailed;
import io.murmur.cli.redis.Words;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.encoding.rdb.RdbEntry;
import io.murmur.encoding.rdb.RdbEntry.Foreign;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads the current keys of one server with `SCAN` and `DUMP`. A scan can return a key twice.
public final class SourceKeys implements KeySource {

    private static final int SCAN_COUNT = 250;
    private static final Pattern DATABASE = Pattern.compile("(?m)^db(\\d+):");

    /// A key at one moment.
    ///
    /// @param value null if the key did not exist
    /// @param offset the replication offset at that moment; 0 if it was not asked for
    public record Copy(Key key, @Nullable DumpedKey value, long offset) {}

    private final SourceServer server;
    private final boolean hasExactExpiry;

    public SourceKeys(SourceServer server) throws CommandFailed, InterruptedException {
        this.server = server;
        this.hasExactExpiry = !(server.ask("PEXPIRETIME", "murmur") instanceof Reply.Failure refusal
                && refusal.sentence().startsWith("unknown command"));
    }

    /// Whether expiry times are exact. Redis 6 tells only the remaining time.
    public boolean hasExactExpiry() {
        return hasExactExpiry;
    }

    @Override
    public void forEach(Sink sink) throws CommandFailed, InterruptedException {
        for (Reply library : Words.elements(server.ask("FUNCTION", "LIST"))) {
            sink.accept(Foreign.library(Words.text(Words.field(library, "library_name"))));
        }
        List<Integer> databases = DATABASE.matcher(Words.text(server.require("INFO", "keyspace")))
                .results()
                .map(match -> Integer.valueOf(match.group(1)))
                .toList();
        for (int database : databases) {
            String cursor = "0";
            do {
                List<Reply> replies = server.exchange(
                        List.of(Words.request("SELECT", database), Words.request("SCAN", cursor, "COUNT", SCAN_COUNT)));
                List<Reply> page = Words.elements(server.required("SCAN", replies.getLast()));
                cursor = Words.text(page.getFirst());
                pass(database, Words.elements(page.getLast()), sink);
            } while (!cursor.equals("0"));
        }
    }

    private void pass(int database, List<Reply> names, Sink sink) throws CommandFailed, InterruptedException {
        List<Key> keys = new ArrayList<>();
        for (Reply reply : names) {
            byte[] name = ((Reply.Bulk) reply).bytes();
            Foreign foreign = foreignName(database, name);
            if (foreign == null) {
                keys.add(Key.in(database, name));
            } else {
                sink.accept(foreign);
            }
        }
        for (Copy copy : read(keys, false)) {
            if (copy.value() != null) {
                sink.accept(new RdbEntry.Stored(copy.value()));
            }
        }
    }

    /// Why no key of Murmur can have this name; null if one can.
    public static @Nullable Foreign foreignName(int database, byte[] name) {
        if (database < Key.DATABASES && (database > 0 || !Key.isReserved(name))) {
            return null;
        }
        String text = new String(name, StandardCharsets.UTF_8);
        return database == 0
                ? new Foreign(text, "a key that begins with bytes that Murmur reserves")
                : new Foreign(text + " (database " + database + ")", "a database above 15");
    }

    /// Reads keys in one pipeline.
    ///
    /// @param withOffsets whether to read each in a transaction with the replication offset, which tells exactly
    ///     which changes the value includes
    public List<Copy> read(List<Key> keys, boolean withOffsets) throws CommandFailed, InterruptedException {
        List<Request> requests = new ArrayList<>();
        List<Integer> ends = new ArrayList<>();
        int database = -1;
        for (Key key : keys) {
            if (key.database() != database) {
                database = key.database();
                requests.add(Words.request("SELECT", database));
            }
            Request dump = Words.request("DUMP", key.name());
            Request expiry = Words.request(hasExactExpiry ? "PEXPIRETIME" : "PTTL", key.name());
            requests.addAll(
                    withOffsets
                            ? List.of(Request.of("MULTI"), dump, expiry, Request.of("ROLE"), Request.of("EXEC"))
                            : List.of(dump, expiry));
            ends.add(requests.size());
        }
        List<Reply> replies = server.exchange(requests);
        for (int i = 0; i < replies.size(); i++) {
            server.required(requests.get(i).text(0), replies.get(i));
        }
        List<Copy> copies = new ArrayList<>(keys.size());
        for (int i = 0; i < keys.size(); i++) {
            int end = ends.get(i);
            copies.add(copyOf(
                    keys.get(i), withOffsets ? Words.elements(replies.get(end - 1)) : replies.subList(end - 2, end)));
        }
        return copies;
    }

    private Copy copyOf(Key key, List<Reply> replies) throws CommandFailed {
        long offset = replies.size() > 2 ? SourceServer.offsetIn(server.required("ROLE", replies.get(2))) : 0;
        long expiry = Words.number(replies.get(1), -1);
        if (!(server.required("DUMP", replies.getFirst()) instanceof Reply.Bulk payload) || expiry < -1) {
            return new Copy(key, null, offset);
        }
        long expiresAt = expiry < 0 ? DumpedKey.NEVER : hasExactExpiry ? expiry : System.currentTimeMillis() + expiry;
        return new Copy(key, new DumpedKey(key, expiresAt, Value.ofOwned(payload.bytes())), offset);
    }
}
