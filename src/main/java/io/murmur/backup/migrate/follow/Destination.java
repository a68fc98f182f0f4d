package io.murmur.backup.migrate.follow;

import io.murmur.backup.fit.Findings;
import io.murmur.backup.fit.Fit;
import io.murmur.backup.load.KeyLoader;
import io.murmur.backup.load.KeyNames;
import io.murmur.backup.load.LoadResult;
import io.murmur.backup.load.Payloads;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetNamespace;
import io.murmur.backup.load.TargetSession;
import io.murmur.backup.migrate.source.SourceKeys;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
import java.util.ArrayList;
import java.util.List;

/// The target cluster of an import that follows Redis. This class stores copied keys in the cluster, and tracks which
/// keys may differ there from Redis. Not thread-safe.
public final class Destination implements AutoCloseable {

    private static final int SCAN_COUNT = 1_000;

    /// Receives the keys of the cluster, one page at a time.
    @FunctionalInterface
    interface PageConsumer {
        void accept(List<Key> keys) throws CommandFailed, InterruptedException;
    }

    private final TargetCluster cluster;
    private final TargetSession session;
    private final Fit fit;
    private final boolean skipsUnfit;
    private final KeyLoader loader;
    private final KeyFilter possiblyMissingKeys = new KeyFilter();
    private final KeyFilter preexistingKeys = new KeyFilter();
    private final Findings skipped = new Findings();
    private boolean wasEmpty = true;

    /// @param skipsUnfit whether to leave out a key that does not fit, instead of failing the import
    public Destination(TargetCluster cluster, TargetSession session, Fit fit, boolean skipsUnfit) {
        this.cluster = cluster;
        this.session = session;
        this.fit = fit;
        this.skipsUnfit = skipsUnfit;
        // The `true` makes the loader overwrite existing keys.
        this.loader = new KeyLoader(cluster, true);
    }

    /// Records the keys that the cluster has before the import. A command from Redis must not be replayed on these
    /// keys, because their values did not come from Redis.
    public void recordPreexistingKeys() throws CommandFailed, InterruptedException {
        wasEmpty = false;
        scan(keys -> keys.forEach(preexistingKeys::add));
    }

    /// Adds a key of Redis to [#possiblyMissingKeys] if it is not loaded, or if it or one of its fields can expire.
    public void trackKey(DumpedKey key, boolean isLoaded) {
        if (!isLoaded
                || key.expiresAt() != DumpedKey.NEVER
                || DumpWriter.mayHaveExpiringFields(key.payload().bytes())) {
            possiblyMissingKeys.add(key.key());
        }
    }

    /// Returns the keys that may exist in Redis but not in the cluster, because they have an expiry time or were
    /// left out.
    KeyFilter possiblyMissingKeys() {
        return possiblyMissingKeys;
    }

    boolean skipsUnfit() {
        return skipsUnfit;
    }

    boolean wasEmpty() {
        return wasEmpty;
    }

    TargetCluster cluster() {
        return cluster;
    }

    TargetSession session() {
        return session;
    }

    Fit fit() {
        return fit;
    }

    /// Returns whether commands on this key can be replayed, in one transaction with other commands of the same
    /// namespace.
    boolean allowsReplay(Key key) throws CommandFailed, InterruptedException {
        TargetNamespace namespace = cluster.namespaceOf(key);
        return namespace.isRaft()
                && namespace.together()
                && !preexistingKeys.mayContain(key)
                && fit.nameMisfitReason(key) == null;
    }

    /// Writes keys that were copied from Redis to the cluster. Deletes a key if its copy has no value, has expired
    /// or does not fit.
    void store(List<SourceKeys.Copy> copies) throws CommandFailed, InterruptedException {
        long refusedBefore = loader.progress().refused();
        List<TargetCommand> deletes = new ArrayList<>();
        for (SourceKeys.Copy copy : copies) {
            DumpedKey value = copy.value();
            // If no value is loaded, delete the old value. A key whose name does not fit cannot have one.
            if ((value == null || !load(value)) && fit.nameMisfitReason(copy.key()) == null) {
                deletes.add(TargetCommand.forKey(copy.key(), "DEL"));
            }
        }
        session.sendAll(deletes);
        LoadResult result = loader.finish();
        if (result.refused() > refusedBefore) {
            LoadResult.Refusal refusal = result.refusals().getLast();
            throw unfitError(refusal.key(), refusal.reason());
        }
    }

    /// Queues a value for loading, and returns whether it will replace the key's old value. Returns false if the
    /// value does not fit, or if it has expired and the loader therefore skips it.
    private boolean load(DumpedKey value) throws CommandFailed, InterruptedException {
        String reason = fit.misfitReason(value, Fit.SOURCE_REDIS);
        trackKey(value, reason == null);
        if (reason != null) {
            skipOrFail(value.key().toString(), reason);
            return false;
        }
        loader.add(value);
        return !Payloads.hasExpired(value, cluster.nowMillis());
    }

    /// Handles new data in Redis that does not fit: records it as skipped if that is allowed, and otherwise fails
    /// the import.
    void skipOrFail(String name, String reason) throws CommandFailed {
        if (!skipsUnfit) {
            throw unfitError(name, reason + "; --skip-unfit leaves it out");
        }
        skipped.add(reason, name);
    }

    private static CommandFailed unfitError(String name, String reason) {
        return new CommandFailed(
                ExitCode.FAILURE,
                "a change in Redis does not fit into the cluster: " + KeyNames.printable(name) + ": " + reason);
    }

    /// Returns the changes that were left out.
    public List<Findings.Finding> skipped() {
        return skipped.all();
    }

    /// Passes all keys of the cluster to `pageConsumer`.
    void scan(PageConsumer pageConsumer) throws CommandFailed, InterruptedException {
        for (int database = 0; database < cluster.databases(); database++) {
            int currentDatabase = database;
            String cursor = "0";
            do {
                List<Reply> page =
                        Resp.elements(session.sendOrThrow(currentDatabase, "SCAN", cursor, "COUNT", SCAN_COUNT));
                cursor = Resp.text(page.getFirst());
                pageConsumer.accept(Resp.elements(page.getLast()).stream()
                        .map(name -> Key.inDatabase(currentDatabase, ((Reply.Bulk) name).bytes()))
                        .toList());
            } while (!cursor.equals("0"));
        }
    }

    @Override
    public void close() {
        loader.close();
    }
}
