package io.murmur.backup.migrate.follow;

import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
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
import io.murmur.tool.redis.Words;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import java.util.ArrayList;
import java.util.List;

/// The target cluster while it follows Redis, and what is known about its keys. Not thread-safe.
public final class Destination implements AutoCloseable {

    private static final int SCAN_COUNT = 1_000;

    /// Takes the keys of the cluster page by page.
    @FunctionalInterface
    interface Pages {
        void accept(List<Key> keys) throws CommandFailed, InterruptedException;
    }

    private final TargetCluster cluster;
    private final TargetSession session;
    private final Fit fit;
    private final boolean skipsUnfit;
    private final KeyLoader loader;
    private final KeyFilter mayBeMissing = new KeyFilter();
    private final KeyFilter earlier = new KeyFilter();
    private final Findings skipped = new Findings();
    private boolean wasEmpty = true;

    /// @param skipsUnfit whether a key that does not fit is left out, rather than ending the import
    public Destination(TargetCluster cluster, TargetSession session, Fit fit, boolean skipsUnfit) {
        this.cluster = cluster;
        this.session = session;
        this.fit = fit;
        this.skipsUnfit = skipsUnfit;
        this.loader = new KeyLoader(cluster, true);
    }

    /// Notes the keys that the cluster has before the import. A command of Redis must not build on their values.
    public void noteEarlierKeys() throws CommandFailed, InterruptedException {
        wasEmpty = false;
        scan(keys -> keys.forEach(earlier::add));
    }

    /// Notes a key of Redis, and whether it is being loaded.
    public void note(DumpedKey key, boolean isLoaded) {
        if (!isLoaded
                || key.expiresAt() != DumpedKey.NEVER
                || DumpWriter.mayHaveExpiringFields(key.payload().bytes())) {
            mayBeMissing.add(key.key());
        }
    }

    /// Keys that Redis may have while the cluster lacks them, because they have an expiry time or were left out.
    KeyFilter mayBeMissing() {
        return mayBeMissing;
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

    /// Whether commands on this key can be repeated in one transaction with others of the same namespace.
    boolean takesCommands(Key key) throws CommandFailed, InterruptedException {
        TargetNamespace namespace = cluster.namespaceOf(key);
        return namespace.isRaft() && namespace.together() && !earlier.mayContain(key) && fit.againstName(key) == null;
    }

    /// Makes keys equal to their copies.
    void store(List<SourceKeys.Copy> copies) throws CommandFailed, InterruptedException {
        long refusedBefore = loader.progress().refused();
        List<TargetCommand> deletes = new ArrayList<>();
        for (SourceKeys.Copy copy : copies) {
            DumpedKey value = copy.value();
            if ((value == null || !load(value)) && fit.againstName(copy.key()) == null) {
                deletes.add(TargetCommand.on(copy.key(), "DEL"));
            }
        }
        session.sendAll(deletes);
        LoadResult result = loader.finish();
        if (result.refused() > refusedBefore) {
            LoadResult.Refusal refusal = result.refusals().getLast();
            throw unfit(refusal.key(), refusal.reason());
        }
    }

    /// Returns whether the value takes the place of the key's old one. The loader skips a value that has expired.
    private boolean load(DumpedKey value) throws CommandFailed, InterruptedException {
        String reason = fit.against(value, Fit.REDIS);
        note(value, reason == null);
        if (reason != null) {
            leaveOut(value.key().toString(), reason);
            return false;
        }
        loader.add(value);
        return !Payloads.hasExpired(value);
    }

    /// Handles something new in Redis that does not fit.
    void leaveOut(String name, String reason) throws CommandFailed {
        if (!skipsUnfit) {
            throw unfit(name, reason + "; --skip-unfit leaves it out");
        }
        skipped.add(reason, name);
    }

    private static CommandFailed unfit(String name, String reason) {
        return new CommandFailed(
                ExitCode.FAILURE,
                "a change in Redis does not fit into the cluster: " + KeyNames.printable(name) + ": " + reason);
    }

    /// The changes that were left out.
    public List<Findings.Finding> skipped() {
        return skipped.all();
    }

    /// Lists all keys of the cluster.
    void scan(Pages pages) throws CommandFailed, InterruptedException {
        for (int database = 0; database < cluster.databases(); database++) {
            int in = database;
            String cursor = "0";
            do {
                List<Reply> page = Words.elements(session.require(in, "SCAN", cursor, "COUNT", SCAN_COUNT));
                cursor = Words.text(page.getFirst());
                pages.accept(Words.elements(page.getLast()).stream()
                        .map(name -> Key.in(in, ((Reply.Bulk) name).bytes()))
                        .toList());
            } while (!cursor.equals("0"));
        }
    }

    @Override
    public void close() {
        loader.close();
    }
}
