package io.murmur.backup.migrate.source;

import io.murmur.backup.load.LibraryLoader;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.encoding.rdb.RdbEntry;
import io.murmur.encoding.rdb.RdbEntry.Foreign;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.Resp;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Reads the current keys of one Redis server with `SCAN` and `DUMP`. A scan can return a key twice.
public final class SourceKeys implements KeySource {

    private static final int SCAN_COUNT = 250;
    private static final int BATCH_BYTES = 4 << 20;
    private static final int BATCH_KEYS_INITIAL = 16;
    private static final int BATCH_KEYS_MAX = 1_000;

    /// The server's replication offsets just before and just after a key was read. The copy includes all changes up
    /// to `before`, and no change beyond `after`.
    public record Offsets(long before, long after) {}

    /// The state of a key at the time when it was read.
    ///
    /// @param value the value and expiry time; null if the key did not exist
    /// @param offsets the replication offsets; zeros if the caller did not request them
    public record Copy(Key key, @Nullable DumpedKey value, Offsets offsets) {}

    /// Receives copies in batches. A batch is never empty.
    @FunctionalInterface
    public interface BatchConsumer {
        void accept(List<Copy> copies) throws CommandFailed, InterruptedException;
    }

    private final SourceServer server;
    private final LongSupplier clusterMillis;
    private final boolean hasExactExpiry;
    private int batchKeyLimit = BATCH_KEYS_INITIAL;

    /// @param clusterMillis the time of the target cluster, to which a remaining time to live is added
    public SourceKeys(SourceServer server, LongSupplier clusterMillis) throws CommandFailed, InterruptedException {
        this.clusterMillis = clusterMillis;
        this.server = server;
        // Redis 6 rejects PEXPIRETIME as an unknown command. The key name does not matter.
        this.hasExactExpiry = !(server.call("PEXPIRETIME", "murmur") instanceof Reply.Failure refusal
                && refusal.code().equals("ERR"));
    }

    /// Returns whether the server reports absolute expiry times. Redis 6 reports only the remaining time.
    public boolean hasExactExpiry() {
        return hasExactExpiry;
    }

    @Override
    public void forEach(Sink sink) throws CommandFailed, InterruptedException {
        for (Value source : LibraryLoader.sourcesIn(server.listLibraries()).values()) {
            sink.accept(new RdbEntry.Library(source));
        }
        for (int database : Databases.find(server)) {
            String cursor = "0";
            do {
                List<Reply> replies = server.sendPipeline(
                        List.of(Resp.request("SELECT", database), Resp.request("SCAN", cursor, "COUNT", SCAN_COUNT)));
                server.throwIfError("SELECT", replies.getFirst());
                List<Reply> page = Resp.elements(server.throwIfError("SCAN", replies.getLast()));
                cursor = Resp.text(page.getFirst());
                readPage(database, Resp.elements(page.getLast()), sink);
            } while (!cursor.equals("0"));
        }
    }

    private void readPage(int database, List<Reply> names, Sink sink) throws CommandFailed, InterruptedException {
        List<Key> keys = new ArrayList<>();
        for (Reply reply : names) {
            byte[] name = ((Reply.Bulk) reply).bytes();
            Foreign foreign = checkName(database, name);
            if (foreign == null) {
                keys.add(Key.inDatabase(database, name));
            } else {
                sink.accept(foreign);
            }
        }
        read(keys, false, copies -> {
            for (Copy copy : copies) {
                if (copy.value() != null) {
                    sink.accept(new RdbEntry.Stored(copy.value()));
                }
            }
        });
    }

    /// Returns the reason why Murmur cannot store a key with this name and database, or null if it can.
    public static @Nullable Foreign checkName(int database, byte[] name) {
        if (database < Key.DATABASES && (database > 0 || !Key.isReserved(name))) {
            return null;
        }
        String text = new String(name, StandardCharsets.UTF_8);
        return database == 0
                ? new Foreign(text, "a key that begins with bytes that Murmur reserves")
                : new Foreign(text + " (database " + database + ")", "a database above 15");
    }

    /// Reads keys in batches. A batch holds a few megabytes, or a single larger value.
    ///
    /// The batches are sized with `MEMORY USAGE`, which also limits the replies that Redis must buffer. That
    /// command only gives an estimate, and the server may reject it. If a batch turns out to be too large, its
    /// remaining replies are dropped, and those keys are read again in smaller batches.
    public void read(List<Key> keys, boolean withOffsets, BatchConsumer batchConsumer)
            throws CommandFailed, InterruptedException {
        List<Long> sizes = sendForEach(keys, key -> List.of(Resp.request("MEMORY", "USAGE", key.name()))).stream()
                .map(replies -> Resp.number(replies.getFirst(), 0))
                .toList();
        for (int from = 0; from < keys.size(); ) {
            int count = 0;
            for (long bytes = 0; bytes < BATCH_BYTES && count < batchKeyLimit && from + count < keys.size(); count++) {
                bytes += sizes.get(from + count);
            }
            List<Copy> copies = readBatch(keys.subList(from, from + count), withOffsets);
            // If the batch was too large, shrink the limit to what did fit. Otherwise double the limit.
            batchKeyLimit = copies.size() < count ? copies.size() : Math.min(BATCH_KEYS_MAX, 2 * batchKeyLimit);
            from += copies.size();
            batchConsumer.accept(copies);
        }
    }

    /// Reads as many of the keys as fit into a batch, and at least the first key. It uses no transaction, because
    /// Redis rejects transactions when it is above `maxmemory`.
    private List<Copy> readBatch(List<Key> keys, boolean withOffsets) throws CommandFailed, InterruptedException {
        List<Copy> copies = new ArrayList<>();
        for (List<Reply> replies : sendForEach(keys, key -> commandsFor(key, withOffsets))) {
            Key key = keys.get(copies.size());
            int dumpIndex = withOffsets ? 1 : 0;
            Offsets offsets = withOffsets
                    ? new Offsets(offsetIn(replies.getFirst()), offsetIn(replies.getLast()))
                    : new Offsets(0, 0);
            copies.add(new Copy(key, toDumpedKey(key, replies.get(dumpIndex), replies.get(dumpIndex + 1)), offsets));
        }
        return copies;
    }

    private List<Request> commandsFor(Key key, boolean withOffsets) {
        Request dump = Resp.request("DUMP", key.name());
        Request expiry = Resp.request(expiryCommand(), key.name());
        // ROLE reports the replication offset. Sending it before and after tells which changes the copy includes.
        return withOffsets ? List.of(Request.of("ROLE"), dump, expiry, Request.of("ROLE")) : List.of(dump, expiry);
    }

    private String expiryCommand() {
        return hasExactExpiry ? "PEXPIRETIME" : "PTTL";
    }

    private long offsetIn(Reply role) throws CommandFailed {
        return SourceServer.offsetIn(server.throwIfError("ROLE", role));
    }

    /// Sends the commands for all keys in one pipeline. Returns the replies grouped by key, for as many keys as fit
    /// into a batch.
    private List<List<Reply>> sendForEach(List<Key> keys, Function<Key, List<Request>> commands)
            throws CommandFailed, InterruptedException {
        List<Request> requests = new ArrayList<>();
        List<Integer> requestEndByKey = new ArrayList<>();
        int database = -1;
        for (Key key : keys) {
            if (key.database() != database) {
                database = key.database();
                requests.add(Resp.request("SELECT", database));
            }
            requests.addAll(commands.apply(key));
            requestEndByKey.add(requests.size());
        }
        List<Reply> replies = server.sendPipeline(requests, 2L * BATCH_BYTES);
        List<List<Reply>> repliesByKey = new ArrayList<>();
        int from = 0;
        for (int i = 0; i < keys.size() && requestEndByKey.get(i) <= replies.size(); i++) {
            if (requests.get(from).is(0, "SELECT")) {
                server.throwIfError("SELECT", replies.get(from++));
            }
            repliesByKey.add(replies.subList(from, requestEndByKey.get(i)));
            from = requestEndByKey.get(i);
        }
        return repliesByKey;
    }

    private @Nullable DumpedKey toDumpedKey(Key key, Reply dump, Reply expiryReply) throws CommandFailed {
        server.throwIfError("DUMP", dump);
        long expiry = Resp.number(server.throwIfError(expiryCommand(), expiryReply), -1);
        // The expiry reply is -2 for a missing key, and -1 for a key that never expires.
        if (!(dump instanceof Reply.Bulk payload) || expiry < -1) {
            return null;
        }
        long expiresAt = expiry < 0 ? DumpedKey.NEVER : hasExactExpiry ? expiry : clusterMillis.getAsLong() + expiry;
        return new DumpedKey(key, expiresAt, Value.ofOwned(payload.bytes()));
    }
}
