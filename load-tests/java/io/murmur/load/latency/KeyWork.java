package io.murmur.load.latency;

import io.murmur.load.bench.CheckedKeys;
import io.murmur.load.scene.Commands;
import io.murmur.load.target.Pause;
import io.murmur.load.target.RaftTarget;
import io.murmur.load.target.Readiness;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Backs up, flushes, restores and expires many small keys in database 0, and checks the result of each.
final class KeyWork implements AutoCloseable {

    private static final int TIMEOUT_SECONDS = 180;
    private static final int PIPELINE = 500;
    private static final long MARGIN_MILLIS = 2_000;
    private static final String EXPIRED = "expired_keys:";

    private final RaftTarget target;
    private final Path program;
    private final Path backups;
    private final int keys;
    private final RespClient client;
    private boolean hasKeys;
    private boolean hasBackup;
    private long expiredBefore;

    /// @param backups the directory for the backup
    KeyWork(RaftTarget target, Path program, Path backups, int keys) throws IOException {
        this.target = target;
        this.program = program;
        this.backups = backups;
        this.keys = keys;
        client = new RespClient(target.primary(), TIMEOUT_SECONDS * 1_000);
        // The check for readiness has left a key.
        client.expect("OK", "FLUSHDB");
    }

    /// Writes the keys, unless they exist.
    void fill() throws IOException {
        if (!hasKeys) {
            System.err.println(new CheckedKeys(keys, 1).load(target, 0, System.err::println));
            hasKeys = true;
        }
    }

    void backUp() throws IOException {
        murmur("backup", "--to");
        hasBackup = true;
    }

    void flush() throws IOException {
        client.expect("OK", "FLUSHDB");
        client.expect(0, "DBSIZE");
        hasKeys = false;
    }

    /// Leaves a backup and an empty database.
    void prepareRestore() throws IOException {
        if (!hasBackup) {
            fill();
            backUp();
        }
        if (hasKeys) {
            flush();
        }
    }

    void restore() throws IOException {
        murmur("restore", "--from");
        hasKeys = true;
    }

    /// Checks that all keys exist.
    void expectKeys() throws IOException {
        client.expect(keys, "DBSIZE");
    }

    private void murmur(String command, String option) throws IOException {
        String address = target.fleet().httpServer(target.leader());
        Commands.succeed(List.of(program.toString(), command, option, backups.toString(), "--address", address));
    }

    /// Gives all keys the same expiry time, and waits until just before it. A first pass shows how late that time
    /// must be.
    void prepareExpiry() throws IOException {
        fill();
        long startMillis = System.currentTimeMillis();
        expireAt(startMillis + TimeUnit.DAYS.toMillis(1));
        long nowMillis = System.currentTimeMillis();
        long dueMillis = nowMillis + 2 * (nowMillis - startMillis) + MARGIN_MILLIS;
        expireAt(dueMillis);
        if (System.currentTimeMillis() >= dueMillis) {
            throw new IOException("the keys expired before all had their expiry time");
        }
        expiredBefore = expiredKeys();
        Pause.millis(dueMillis - System.currentTimeMillis() - 1);
    }

    private void expireAt(long millis) throws IOException {
        for (int from = 0; from < keys; from += PIPELINE) {
            List<List<String>> commands = IntStream.range(from, Math.min(keys, from + PIPELINE))
                    .mapToObj(key ->
                            List.of("PEXPIREAT", String.format(Locale.ROOT, "key:%012d", key), Long.toString(millis)))
                    .toList();
            client.sendAll(commands);
            for (int index = 0; index < commands.size(); index++) {
                client.expectNext(1, "PEXPIREAT");
            }
        }
    }

    /// Waits until the leader has deleted all keys.
    void awaitExpiry() throws IOException {
        Readiness.await(
                "the expiry of all keys", TIMEOUT_SECONDS, List.of(), () -> expiredKeys() - expiredBefore >= keys);
        client.expect(0, "DBSIZE");
        hasKeys = false;
    }

    private long expiredKeys() throws IOException {
        return String.valueOf(client.call("INFO", "stats"))
                .lines()
                .filter(line -> line.startsWith(EXPIRED))
                .mapToLong(line -> Long.parseLong(line.substring(EXPIRED.length())))
                .sum();
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
