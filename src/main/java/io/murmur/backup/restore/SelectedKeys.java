package io.murmur.backup.restore;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.archive.KeyReader;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.archive.ReplyEntry;
import io.murmur.backup.changes.ReplayedKeys;
import io.murmur.backup.changes.RestorePoint;
import io.murmur.backup.load.Fence;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.tool.CommandFailed;
import java.io.IOException;
import java.util.List;

/// Reads the keys and fences of a [RestorePoint] that match a [Selection]. A fence is the highest fencing token that a
/// key has seen.
public record SelectedKeys(Archive archive, RestorePoint point, Selection selection) {

    /// Receives each selected key under its new name, together with its namespace in the backup.
    public interface Visitor {
        void visit(ClusterState.Namespace source, DumpedKey key) throws CommandFailed, InterruptedException;
    }

    /// Selects all keys under their own names.
    public static SelectedKeys all(Archive archive, RestorePoint point) {
        List<String> namespaces = List.copyOf(point.sources().keySet());
        return new SelectedKeys(
                archive,
                point,
                new Selection(Selection.Kind.ALL, namespaces, Value.EMPTY, Value.EMPTY, Key.ALL_DATABASES));
    }

    Manifest backup() {
        return point.backup();
    }

    /// Returns the namespaces of the backup that can contain selected keys.
    List<ClusterState.Namespace> namespaces() {
        return backup().state().namespaces().stream()
                .filter(namespace -> selection.namespaces().contains(namespace.name()))
                .toList();
    }

    /// Reads the selected keys from the archive.
    public void forEach(Visitor visitor) throws IOException, CommandFailed, InterruptedException {
        for (ClusterState.Namespace namespace : namespaces()) {
            visit(namespace, archive.read(backup(), namespace.name()), visitor);
            visitChanged(namespace, false, visitor);
        }
    }

    /// Reads the fences of the selected key names, in the form of [Fence#toEntry].
    public void forEachFence(Visitor visitor) throws IOException, CommandFailed, InterruptedException {
        for (ClusterState.Namespace namespace : namespaces()) {
            KeyReader fences = archive.read(backup(), Manifest.fencesName(namespace.name()));
            for (DumpedKey stored = fences.next(); stored != null; stored = fences.next()) {
                // The fences of a `raft` namespace are stored under the names of internal rows. Recover the key's own
                // name.
                Key key = HiddenKeys.isHidden(stored.key()) ? HiddenKeys.keyOfFence(stored.key()) : stored.key();
                DumpedKey fence =
                        selection.apply(new Fence(key, Fence.fromEntry(stored).token()).toEntry());
                if (fence != null && !isOutdated(namespace, HiddenKeys.fence(key))) {
                    visitor.visit(namespace, fence);
                }
            }
            visitChanged(namespace, true, visitor);
        }
    }

    /// Reads the replies of `KV.ONCE`, as a restore would.
    public void checkReplies() throws IOException {
        for (ClusterState.Namespace namespace : namespaces()) {
            KeyReader replies = archive.read(backup(), Manifest.repliesName(namespace.name()));
            for (DumpedKey stored = replies.next(); stored != null; stored = replies.next()) {
                var _ = ReplyEntry.fromEntry(stored);
            }
        }
    }

    private boolean isOutdated(ClusterState.Namespace namespace, Key key) {
        ReplayedKeys replay = point.replay();
        return replay != null && replay.replaces(namespace.name(), key);
    }

    private void visitChanged(ClusterState.Namespace namespace, boolean visitsFences, Visitor visitor)
            throws CommandFailed, InterruptedException {
        ReplayedKeys replay = point.replay();
        if (replay != null) {
            replay.forEach(namespace.name(), visitsFences, changed -> {
                DumpedKey key = selection.apply(changed);
                if (key != null) {
                    visitor.visit(namespace, key);
                }
            });
        }
    }

    private void visit(ClusterState.Namespace namespace, KeyReader keys, Visitor visitor)
            throws IOException, CommandFailed, InterruptedException {
        for (DumpedKey stored = keys.next(); stored != null; stored = keys.next()) {
            DumpedKey key = selection.apply(stored);
            if (key != null && !isOutdated(namespace, stored.key())) {
                visitor.visit(namespace, key);
            }
        }
    }
}
