package io.murmur.backup.migrate.follow;

import io.murmur.backup.fit.Findings;
import io.murmur.backup.fit.Fit;
import io.murmur.backup.load.LargeValues;
import io.murmur.backup.load.Payloads;
import io.murmur.backup.load.ProgressLine;
import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetSession;
import io.murmur.backup.migrate.source.SourceKeys;
import io.murmur.backup.migrate.source.SourceServer;
import io.murmur.backup.migrate.source.SourceServers;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.encoding.rdb.RdbEntry;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.Resp;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Compares the values and expiry times of all keys in Redis with those in the cluster, as the last step of an import
/// from a server. It writes nothing.
///
/// Clients may already write to the cluster. A key that differs is therefore first only a *suspect*. It is reported
/// unless [ClientWrites] shows that a client has changed it.
public final class Comparison {

    private static final int BATCH_KEYS = 500;
    private static final int BATCH_BYTES = 4 << 20;
    private static final int SUSPECTS_MAX = 100_000;
    /// The tolerance for expiry times. It allows for clock skew, and for Redis 6, which reports only the remaining
    /// time.
    private static final long EXPIRY_TOLERANCE_MILLIS = 2_000;
    /// The time to wait for tracking notifications. The notification of a client's write can arrive after the
    /// comparison has seen the write.
    private static final long NOTIFICATION_DELAY_MILLIS = 1_000;

    /// The result of a comparison.
    ///
    /// @param equal the number of keys with the same value and expiry time
    /// @param equalInLength the number of keys that are too large for `DUMP`, and have the same length and expiry
    ///     time
    /// @param changedSince the number of keys that differ because they have expired, or because clients have
    ///     written them in the cluster
    /// @param evicted the number of keys that are missing in the cluster, and that a size limit may evict
    /// @param onlyInCluster the number of keys that Redis lacks, if the cluster had keys before the import. If the
    ///     cluster was empty, such keys count as differences.
    /// @param isCertain false if some of the differences may also be writes of clients
    /// @param equalLibraries the number of libraries of functions with the same code
    public record Result(
            long equal,
            long equalInLength,
            long changedSince,
            long evicted,
            long onlyInCluster,
            List<Findings.Finding> differences,
            boolean isCertain,
            long equalLibraries) {}

    private final Destination destination;
    private final ClientWrites clientWrites;
    private final ProgressLine progress;
    private final List<DumpedKey> batch = new ArrayList<>();
    private final Map<Key, String> suspects = new LinkedHashMap<>();
    private final Findings differences = new Findings();
    private final KeyFilter keysInRedis = new KeyFilter();
    private long batchBytes;
    private long expiryToleranceMillis;
    private long equal;
    private long equalInLength;
    private long changedSince;
    private long evicted;
    private long onlyInCluster;

    public Comparison(Destination destination, ClientWrites clientWrites, ProgressLine progress) {
        this.destination = destination;
        this.clientWrites = clientWrites;
        this.progress = progress;
    }

    /// Compares the keys. The result includes that of the libraries.
    public Result run(SourceServers servers, LibraryFollower.Result libraries)
            throws CommandFailed, InterruptedException {
        for (SourceServer server : servers.all()) {
            SourceKeys source = new SourceKeys(server, destination.session()::nowMillis);
            expiryToleranceMillis = source.hasExactExpiry() ? 0 : EXPIRY_TOLERANCE_MILLIS;
            source.forEach(this::add);
            compareBatch();
        }
        destination.scan(this::checkExtraKeys);
        resolveSuspects();
        return new Result(
                equal,
                equalInLength,
                changedSince,
                evicted,
                onlyInCluster,
                Stream.concat(libraries.differences().stream(), differences.all().stream())
                        .toList(),
                clientWrites.isComplete(),
                libraries.equal());
    }

    private void add(RdbEntry entry) throws CommandFailed, InterruptedException {
        if (entry instanceof RdbEntry.Stored(var key) && destination.fit().nameMisfitReason(key.key()) == null) {
            keysInRedis.add(key.key());
            batch.add(key);
            batchBytes += Payloads.estimateUncompressedBytes(key.payload().bytes());
        } else if (entry instanceof RdbEntry.Stored(var key) && !isExpiring(key)) {
            reportUnfit(key.key().toString());
        } else if (entry instanceof RdbEntry.Foreign(var name, _)) {
            reportUnfit(name);
        }
        if (batch.size() >= BATCH_KEYS || batchBytes >= BATCH_BYTES) {
            compareBatch();
        }
    }

    private void compareBatch() throws CommandFailed, InterruptedException {
        List<TargetCommand> commands = new ArrayList<>();
        for (DumpedKey key : batch) {
            commands.add(TargetCommand.forKey(key.key(), "DUMP"));
            commands.add(TargetCommand.forKey(key.key(), "PEXPIRETIME"));
        }
        List<TargetSession.Result> results = destination.session().sendAll(commands);
        for (int i = 0; i < batch.size(); i++) {
            // Each key has two results: one of DUMP, and one of PEXPIRETIME.
            compare(
                    batch.get(i),
                    results.get(2 * i).reply(),
                    Resp.number(results.get(2 * i + 1).reply(), -1));
        }
        batch.clear();
        batchBytes = 0;
        progress.show(() -> String.format(Locale.ROOT, "Comparing: %,d keys", equal + changedSince + evicted));
    }

    private void compare(DumpedKey key, Reply dump, long storedExpiry) throws CommandFailed, InterruptedException {
        String difference = describeDifference(key, dump);
        // PEXPIRETIME replies with -1 for a key that never expires, and with -2 for a missing key.
        long expiresAt = storedExpiry == -1 ? DumpedKey.NEVER : storedExpiry;
        if (difference == null
                && (storedExpiry < -1 || Math.abs(expiresAt - key.expiresAt()) > expiryToleranceMillis)) {
            difference = "another expiry time";
        }
        if (difference == null) {
            equal += dump instanceof Reply.Bulk ? 1 : 0;
            equalInLength += dump instanceof Reply.Bulk ? 0 : 1;
        } else if (isExpiring(key)) {
            changedSince++;
        } else if (!destination.skipsUnfit() || destination.fit().misfitReason(key, Fit.SOURCE_REDIS) == null) {
            if (storedExpiry < -1 && destination.cluster().mayEvict(key)) {
                evicted++;
            } else {
                addSuspect(key.key(), difference);
            }
        }
    }

    /// Reports a key that does not fit as missing, unless unfit keys are skipped. Without that option, such a key
    /// must have been written to Redis after the survey.
    private void reportUnfit(String name) {
        if (!destination.skipsUnfit()) {
            differences.add("missing in the cluster", name);
        }
    }

    private boolean isExpiring(DumpedKey key) {
        long soonMillis = destination.session().nowMillis() + EXPIRY_TOLERANCE_MILLIS;
        return key.expiresAt() <= soonMillis
                || (Payloads.decodeOrNull(key.payload().bytes())
                                instanceof Content.ExpiringHash(_, var fieldExpiries)
                        && fieldExpiries.values().stream().anyMatch(fieldExpiry -> fieldExpiry <= soonMillis));
    }

    /// Describes how the cluster's value differs from the value in Redis. Returns null if no difference is found.
    private @Nullable String describeDifference(DumpedKey key, Reply dump) throws CommandFailed, InterruptedException {
        if (dump instanceof Reply.Bulk stored) {
            return Payloads.haveSameContent(
                            stored.bytes(),
                            key.payload().bytes(),
                            destination.session().nowMillis())
                    ? null
                    : "another value";
        } else if (!(dump instanceof Reply.Failure)) {
            return "missing in the cluster";
        }
        // DUMP has failed, usually because the value is too large. Compare only the lengths.
        Content content = Payloads.decodeOrNull(key.payload().bytes());
        boolean hasSameLength = content != null
                && new LargeValues(destination.session())
                                .missingLength(key.key(), content)
                                .orElse(-1)
                        == 0;
        return hasSameLength ? null : "another length";
    }

    /// Checks the cluster's keys that the scan of Redis did not return. If the cluster was empty before the import,
    /// such a key is a difference unless it is about to expire.
    private void checkExtraKeys(List<Key> keys) throws CommandFailed, InterruptedException {
        List<Key> extraKeys =
                keys.stream().filter(key -> !keysInRedis.mayContain(key)).toList();
        if (!destination.wasEmpty()) {
            onlyInCluster += extraKeys.size();
            return;
        }
        List<TargetSession.Result> results = destination
                .session()
                .sendAll(extraKeys.stream()
                        .map(key -> TargetCommand.forKey(key, "PTTL"))
                        .toList());
        for (int i = 0; i < extraKeys.size(); i++) {
            long ttlMillis = Resp.number(results.get(i).reply(), -1);
            if (ttlMillis == -1 || ttlMillis > EXPIRY_TOLERANCE_MILLIS) {
                addSuspect(extraKeys.get(i), "missing in Redis");
            }
        }
    }

    private void addSuspect(Key key, String difference) throws InterruptedException {
        if (clientWrites.mayHaveChanged(key)) {
            changedSince++;
        } else {
            suspects.put(key, difference);
        }
        if (suspects.size() >= SUSPECTS_MAX) {
            resolveSuspects();
        }
    }

    private void resolveSuspects() throws InterruptedException {
        Pause.millis(suspects.isEmpty() ? 0 : NOTIFICATION_DELAY_MILLIS);
        suspects.forEach((key, difference) -> {
            if (clientWrites.mayHaveChanged(key)) {
                changedSince++;
            } else {
                differences.add(difference, key.toString());
            }
        });
        suspects.clear();
    }
}
