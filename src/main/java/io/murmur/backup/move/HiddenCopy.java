package io.murmur.backup.move;

import io.murmur.backup.export.KeySink;
import io.murmur.backup.export.NamedKeyReader;
import io.murmur.backup.load.BulkCommand;
import io.murmur.backup.load.KeyLoader;
import io.murmur.backup.load.Payloads;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetSession;
import io.murmur.cluster.ring.Partitions;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.machine.Key;
import io.murmur.tool.CommandFailed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/// Writes the keys of the source to the hidden copy. Not thread-safe.
final class HiddenCopy implements KeySink, AutoCloseable {

    /// The most changed keys that are copied together.
    private static final int BATCH_KEYS = 32_768;

    private final TargetCluster cluster;
    private final TargetSession session;
    private final KeyLoader loader;
    private final BulkCommand deletes;
    private final SortWindow window;
    private final KeyCheck check;
    private final Members members;
    private final NamedKeyReader source;
    private final HiddenRowCopy rows;
    private final CopyThrottle throttle;
    private final Consumer<String> out;
    private final Set<String> loadedScripts = new HashSet<>();

    /// @param cluster the cluster with the hidden copy in place of the namespace
    HiddenCopy(
            TargetCluster cluster,
            Partitions partitions,
            KeyCheck check,
            Members members,
            NamedKeyReader source,
            HiddenRowCopy rows,
            CopyThrottle throttle,
            Consumer<String> out) {
        this.window = new SortWindow(partitions);
        this.rows = rows;
        this.throttle = throttle;
        this.source = source;
        this.cluster = cluster;
        this.session = cluster.session();
        this.loader = new KeyLoader(cluster, true);
        this.deletes = new BulkCommand(cluster, "DEL");
        this.check = check;
        this.members = members;
        this.out = out;
    }

    /// Writes a key of the first pass, unless it is known to have changed. It is then copied later anyway.
    @Override
    public void add(DumpedKey key) throws CommandFailed, InterruptedException {
        requireFit(key);
        if (!members.hasChanged(key.key())) {
            queue(key);
        }
    }

    private void queue(DumpedKey key) throws CommandFailed, InterruptedException {
        window.add(key);
        while (window.hasDueKey()) {
            write(window.take());
        }
    }

    private void requireFit(DumpedKey key) throws CommandFailed, InterruptedException {
        members.check();
        members.onRead();
        check.check(key);
        check.requireWhole(out);
    }

    private void write(DumpedKey key) throws CommandFailed, InterruptedException {
        throttle.admit(key, members.keysPerSecondMin());
        loader.add(key);
    }

    /// The keys come again, and their new values must not be overtaken by the old ones. A key that does not come again
    /// has been deleted, which its node has noted.
    @Override
    public void rewind() throws CommandFailed, InterruptedException {
        finish();
    }

    /// Waits until all added keys are written.
    void finish() throws CommandFailed, InterruptedException {
        while (!window.isEmpty()) {
            write(window.take());
        }
        loader.finish().requireAccepted();
        rows.finish();
        check.requireWhole(out);
    }

    /// Makes these keys equal to those of the source.
    ///
    /// @param onCopied receives the size of each finished batch
    /// @return whether any of the keys exists
    boolean copyAgain(List<Key> names, IntConsumer onCopied) throws IOException, CommandFailed, InterruptedException {
        boolean anyExists = rows.copyAgain(names);
        check.requireWhole(out);
        List<Key> keys = names.stream()
                .filter(name -> !HiddenKeys.isHidden(name))
                .sorted(source.storageOrder())
                .toList();
        onCopied.accept(names.size() - keys.size());
        for (int from = 0; from < keys.size(); from += BATCH_KEYS) {
            List<Key> batch = keys.subList(from, Math.min(keys.size(), from + BATCH_KEYS));
            Set<Key> absent = new LinkedHashSet<>(batch);
            Map<Key, Long> lastExpiries = new LinkedHashMap<>();
            source.read(batch, key -> {
                requireFit(key);
                queue(key);
                lastExpiries.put(key.key(), Payloads.endOf(key));
            });
            finish();
            // The loader skips a key that has expired, which would leave its earlier value in the copy.
            lastExpiries.values().removeIf(end -> end <= cluster.nowMillis());
            absent.removeAll(lastExpiries.keySet());
            deletes.send(absent);
            anyExists |= !lastExpiries.isEmpty();
            onCopied.accept(batch.size());
        }
        return anyExists;
    }

    void loadScripts(List<String> scripts) throws CommandFailed, InterruptedException {
        for (String script : scripts) {
            if (loadedScripts.add(script)) {
                session.sendOrThrow(0, "SCRIPT", "LOAD", script.getBytes(StandardCharsets.ISO_8859_1));
            }
        }
    }

    @Override
    public void close() {
        loader.close();
        deletes.close();
        session.close();
    }
}
