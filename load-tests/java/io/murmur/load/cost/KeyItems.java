package io.murmur.load.cost;

import io.murmur.load.target.Batches;
import io.murmur.load.target.Pause;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// The items that work on or beside many small keys.
final class KeyItems {

    private static final String PREFIX = "key:";
    private static final int TIMES = 50;
    private static final int PIPELINE = 500;
    private static final long MARGIN_MILLIS = 1_000;

    private KeyItems() {}

    static void info(Trial trial) throws IOException, InterruptedException {
        RespClient client = trial.client();
        Trial.Repeated info = _ -> {
            if (!String.valueOf(client.call("INFO")).contains("# Keyspace")) {
                throw new IOException("INFO has no section Keyspace");
            }
        };
        fill(trial);
        trial.repeat("INFO before deletes", TIMES, info);
        Batches.send(client, List.of("DEL"), trial.size(), i -> List.of(PREFIX + i));
        trial.awaitIdle();
        trial.repeat("INFO after deletes", TIMES, info);
    }

    static void databases(Trial trial) throws IOException, InterruptedException {
        RespClient client = trial.client();
        fill(trial);
        try (RespClient small = trial.connect()) {
            small.expect("OK", "SELECT", "1");
            small.expect("OK", "SET", "only", "1");
            trial.repeat("DBSIZE of one key", TIMES, _ -> small.expect(1, "DBSIZE"));
            trial.repeat("KEYS of one key", TIMES, _ -> small.expect("only", "KEYS", "*"));
            trial.repeat("SET and FLUSHDB of one key", TIMES, _ -> {
                small.expect("OK", "SET", "only", "1");
                small.expect("OK", "FLUSHDB");
            });
            small.expect(0, "DBSIZE");
        }
        client.expect(trial.size(), "DBSIZE");
        trial.awaitIdle();
        trial.measure("FLUSHALL", () -> client.expect("OK", "FLUSHALL"));
        client.expect(0, "DBSIZE");
    }

    private static void fill(Trial trial) throws IOException {
        Batches.send(trial.client(), List.of("MSET"), trial.size(), i -> List.of(PREFIX + i, "v"));
        trial.awaitIdle();
    }

    /// Measures many keys that expire at the same time. The keys are written twice. The first pass shows how late
    /// the expiry time must be for the second pass to finish before it.
    static void expiry(Trial trial) throws IOException, InterruptedException {
        RespClient client = trial.client();
        client.expect("OK", "CONFIG", "SET", "notify-keyspace-events", "Ex");
        try (RespClient subscriber = trial.connect()) {
            subscriber.call("SUBSCRIBE", "__keyevent@0__:expired");
            long startMillis = System.currentTimeMillis();
            trial.measure("write keys that expire", () -> write(trial, startMillis + TimeUnit.DAYS.toMillis(1)));
            long nowMillis = System.currentTimeMillis();
            long dueMillis = nowMillis + 2 * (nowMillis - startMillis) + MARGIN_MILLIS;
            write(trial, dueMillis);
            if (System.currentTimeMillis() >= dueMillis) {
                throw new IOException("the keys expired before all were written");
            }
            Pause.millis(dueMillis - System.currentTimeMillis());
            trial.measure("expire them, until the last event", () -> awaitEvents(subscriber, trial.size()));
            client.expect(0, "DBSIZE");
        } finally {
            disableEvents(trial);
        }
    }

    /// Disables keyspace events. Uses a new connection, because a failed pipeline leaves unread replies behind.
    private static void disableEvents(Trial trial) throws IOException {
        try (RespClient client = trial.connect()) {
            client.expect("OK", "CONFIG", "SET", "notify-keyspace-events", "");
        }
    }

    private static void write(Trial trial, long expiryMillis) throws IOException {
        for (int from = 0; from < trial.size(); from += PIPELINE) {
            List<List<String>> commands = IntStream.range(from, Math.min(trial.size(), from + PIPELINE))
                    .mapToObj(i -> List.of("SET", PREFIX + i, "v", "PXAT", Long.toString(expiryMillis)))
                    .toList();
            trial.client().sendAll(commands);
            for (int i = 0; i < commands.size(); i++) {
                trial.client().expectNext("OK", "SET");
            }
        }
    }

    private static void awaitEvents(RespClient subscriber, int keys) throws IOException {
        BitSet seen = new BitSet(keys);
        for (int events = 0; events < keys; events++) {
            String message = String.valueOf(subscriber.receive());
            seen.set(Integer.parseInt(message.substring(message.lastIndexOf(':') + 1)));
        }
        if (seen.nextClearBit(0) != keys) {
            throw new IOException("no expired event for " + PREFIX + seen.nextClearBit(0));
        }
    }
}
