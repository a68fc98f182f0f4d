package io.murmur.backup.restore;

import io.murmur.backup.changes.RestorePoint;
import io.murmur.backup.changes.Scratch;
import io.murmur.backup.fit.Findings;
import io.murmur.backup.load.KeyNames;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetNamespace;
import io.murmur.backup.load.TargetSession;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The keys that `restore --exact` deletes. These are the keys of the target cluster that match the selection, but
/// that the restore does not write.
public final class SurplusKeys {

    private static final String START = "0";

    private final Selection selection;
    private final TargetCluster cluster;
    private final Scratch.Rows restored;
    private final long startMillis;

    /// @throws CommandFailed if the restore does not know all keys that the selection had
    public SurplusKeys(SelectedKeys keys, TargetCluster cluster, Scratch scratch) throws CommandFailed {
        this.selection = keys.selection();
        String reason = obstacleIn(keys);
        if (reason != null) {
            throw new CommandFailed(ExitCode.USAGE, "nothing was restored, because --exact " + reason);
        }
        this.cluster = cluster;
        this.startMillis = cluster.nowMillis();
        this.restored = scratch.newRows();
    }

    private static @Nullable String obstacleIn(SelectedKeys keys) {
        Selection selection = keys.selection();
        String namespace = selection.namespaces().getFirst();
        RestorePoint.Source source = keys.point().sources().get(namespace);
        if (selection.namespaces().size() > 1) {
            return "works in one namespace, but the selection matches keys of "
                    + String.join(" and ", selection.namespaces());
        } else if (selection.kind() != Selection.Kind.NAMESPACE
                && selection.newPrefix().length() == 0) {
            return "with an empty --as would delete all other keys";
        } else if (source == null) {
            return "needs a backup that has the namespace " + namespace;
        }
        boolean lacksFeed = keys.point().replay() != null && !source.isReplayed();
        return lacksFeed
                ? "at a moment needs the changes of " + namespace
                        + ", which the target does not have. Leave out --at and --before-flush to restore a backup"
                        + " exactly"
                : null;
    }

    /// Returns whether a selection without keys means that all keys under its name must go. With a new name, or in a
    /// namespace that the source did not have, a mistyped selection is more likely.
    boolean restoresEmptiness() {
        return selection.oldPrefix().equals(selection.newPrefix())
                && selection.namespaces().contains(destination().name());
    }

    private TargetNamespace destination() {
        return cluster.namespaceOf(Key.inDatabase(0, selection.newPrefix().bytes()));
    }

    /// Protects a key that the restore writes from deletion. A key that has expired since the backup is not
    /// protected, because the target must not keep a newer value of it.
    void keep(DumpedKey key) {
        if (key.lastExpiresAt() > startMillis) {
            restored.add(key.key());
        }
    }

    /// Deletes the other keys, or only reports them in a dry run.
    void delete(TargetSession session, RestoreSettings settings, Consumer<String> out)
            throws CommandFailed, InterruptedException {
        Findings surplus = new Findings();
        for (int database = 0; database < cluster.databases(); database++) {
            String cursor = (selection.databaseMask() >>> database & 1) == 0 ? null : START;
            while (cursor != null) {
                List<Reply> page = Resp.elements(
                        session.sendOrThrow(database, "SCAN", cursor, "MATCH", pattern(), "COUNT", 1_000));
                List<Key> keys = new ArrayList<>();
                for (Reply name : Resp.elements(page.getLast())) {
                    Optional.of(Key.inDatabase(database, ((Reply.Bulk) name).bytes()))
                            .filter(this::isSurplus)
                            .ifPresent(keys::add);
                }
                keys.forEach(key -> surplus.add(settings.isDryRun() ? "would be deleted" : "deleted", key.toString()));
                if (settings.fit().listsAllNames()) {
                    keys.forEach(
                            key -> out.accept("Not in the backup: " + KeyNames.maskControlCharacters(key.toString())));
                }
                deleteAll(session, settings.isDryRun() ? List.of() : keys);
                cursor = Resp.text(page.getFirst()).equals(START) ? null : Resp.text(page.getFirst());
            }
        }
        if (surplus.isEmpty()) {
            out.accept("There are no other keys to delete.");
        }
        Findings.print("These keys did not exist then:", surplus.all(), out);
    }

    private static void deleteAll(TargetSession session, List<Key> keys) throws CommandFailed, InterruptedException {
        for (TargetSession.Result result : session.sendAll(
                keys.stream().map(key -> TargetCommand.forKey(key, "DEL")).toList())) {
            if (result.reply() instanceof Reply.Failure failure) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        "the restore is incomplete: the cluster has refused to delete a key: " + failure.text());
            }
        }
    }

    private byte[] pattern() {
        ByteArrayOutputStream pattern = new ByteArrayOutputStream();
        for (byte letter : selection.newPrefix().bytes()) {
            pattern.write('\\');
            pattern.write(letter);
        }
        if (selection.kind() != Selection.Kind.KEY) {
            pattern.write('*');
        }
        return pattern.toByteArray();
    }

    /// A prefix in the namespace `default` can also match the keys of other namespaces, which must stay.
    private boolean isSurplus(Key key) {
        return cluster.namespaceOf(key).equals(destination()) && !restored.contains(key);
    }
}
