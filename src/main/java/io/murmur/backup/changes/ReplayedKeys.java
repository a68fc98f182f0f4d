package io.murmur.backup.changes;

import io.murmur.backup.load.Fence;
import io.murmur.backup.load.KeyNames;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.Engine;
import io.murmur.engine.keys.KeyCommands;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Pages;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.engine.lock.LockCommands;
import io.murmur.engine.stream.Effect;
import io.murmur.engine.stream.FeedEntry;
import io.murmur.engine.stream.StreamPayload;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The keys that change feeds have changed since a backup, as they were at one moment. Not thread-safe.
///
/// The effects run in an [Engine] of their own, over temporary rows, and each at its own time. In a running cluster, a
/// key could expire before the effect that renews it.
public final class ReplayedKeys {

    public interface Visitor {
        void visit(DumpedKey key) throws CommandFailed, InterruptedException;
    }

    private static final Engine ENGINE = new Engine(Integer.MAX_VALUE);

    private static final CommandEnvironment ENVIRONMENT = new CommandEnvironment() {
        @Override
        public boolean maySplitStrings() {
            return true;
        }
    };

    private final Scratch scratch;
    private final Scratch.Rows rows;

    /// The changed keys and fences of each namespace.
    private final Map<String, Scratch.Rows> changed = new TreeMap<>();

    private final Map<String, Long> momentMillis = new TreeMap<>();
    private long count;

    ReplayedKeys(Scratch scratch) {
        this.scratch = scratch;
        this.rows = scratch.newRows();
    }

    /// Sets the moment of a namespace, before its steps.
    void begin(String namespace, long millis) {
        momentMillis.put(namespace, millis);
    }

    /// Returns the number of effects that were applied.
    long count() {
        return count;
    }

    /// The first step: notes the keys that an effect uses.
    void note(String namespace, Effect effect) {
        Scratch.Rows keys = changed.computeIfAbsent(namespace, _ -> scratch.newRows());
        Request command = effect.command();
        Key key = effect.key();
        if (isOfFence(command)) {
            keys.add(HiddenKeys.fence(key));
        } else if (hasKey(command)) {
            keys.add(key);
        }
        if (command.is(0, "RENAME") || command.is(0, "COPY")) {
            keys.add(Key.inDatabase(command.size() > 4 ? (int) command.number(4) : key.database(), command.bytesAt(2)));
        } else if (command.is(0, "MOVE")) {
            keys.add(Key.inDatabase((int) command.number(2), key.name()));
        }
    }

    private static boolean isOfFence(Request command) {
        return command.is(0, LockCommands.FENCE) || command.is(0, "KV.UNFENCE");
    }

    private static boolean hasKey(Request command) {
        return !command.is(0, "ECHO") && !command.is(0, LockCommands.RAISE_TOKEN);
    }

    /// Returns whether the backup's value of a key or [fence][HiddenKeys#fence] is outdated.
    public boolean replaces(String namespace, Key key) {
        Scratch.Rows keys = changed.get(namespace);
        return keys != null && keys.contains(key);
    }

    /// The second step: loads a key of the backup, if it is needed.
    void load(String namespace, DumpedKey key) throws CommandFailed {
        if (replaces(namespace, key.key())) {
            long expiresAt = key.expiresAt() == DumpedKey.NEVER ? 0 : key.expiresAt();
            run(
                    key.key(),
                    Request.ofWords(
                            "RESTORE",
                            key.key().name(),
                            expiresAt,
                            key.payload().bytes(),
                            "ABSTTL"),
                    0);
        }
    }

    /// The third step: applies an effect.
    void apply(FeedEntry entry) throws CommandFailed {
        Request command = entry.effect().command();
        Key key = entry.effect().key();
        count++;
        if (isOfFence(command)) {
            rows.put(
                    HiddenKeys.fence(key),
                    command.is(0, LockCommands.FENCE) ? Pages.encodeCounter(command.number(1)) : null);
        } else if (hasKey(command)) {
            run(key, command, entry.millis());
        }
    }

    /// Checks that a stored key can be loaded, without keeping it. Returns the error, or null.
    public static @Nullable String problemOf(DumpedKey key) {
        Workspace empty = new Workspace(_ -> null, 0, ENVIRONMENT, () -> 0, Long.MAX_VALUE);
        Request command =
                Request.ofWords("RESTORE", key.key().name(), 0, key.payload().bytes());
        return ENGINE.run(command, empty, Client.forDatabase(key.key().database())) instanceof Reply.Failure failure
                ? failure.text()
                : null;
    }

    private void run(Key key, Request command, long millis) throws CommandFailed {
        Workspace workspace = open(millis);
        Reply reply = ENGINE.hasCommand(command.bytesAt(0))
                ? ENGINE.run(command, workspace, Client.forDatabase(key.database()))
                : Reply.error("this version does not know it");
        if (command.is(0, "XSETID") && reply instanceof Reply.Failure) {
            // Release 0.7.0 describes a trim with ACKED by XDEL alone, which raises the greatest deleted id. The source
            // has accepted this command, so its own id was lower.
            StreamPayload.forgetDeletions(workspace, key);
            reply = ENGINE.run(command, workspace, Client.forDatabase(key.database()));
        }
        if (reply instanceof Reply.Failure failure) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "nothing was restored, because " + command.text(0) + " of the key "
                            + KeyNames.printable(key.toString()) + " cannot be replayed: " + failure.text());
        }
        workspace.changes().forEach(rows::put);
    }

    private Workspace open(long millis) {
        return new Workspace(rows, millis, ENVIRONMENT, () -> 0, Long.MAX_VALUE);
    }

    /// Visits the changed keys of a namespace that existed at the moment of the restore. If `visitsFences` is true,
    /// it visits the changed fences instead.
    public void forEach(String namespace, boolean visitsFences, Visitor visitor)
            throws CommandFailed, InterruptedException {
        Scratch.Rows keys = changed.get(namespace);
        for (Iterator<Key> all =
                        keys == null ? Collections.emptyIterator() : keys.keys().iterator();
                all.hasNext(); ) {
            Key key = all.next();
            Item item = HiddenKeys.isHidden(key) == visitsFences ? rows.find(key) : null;
            if (item != null && visitsFences) {
                visitor.visit(new Fence(HiddenKeys.keyOfFence(key), Pages.decodeCounter(item)).toEntry());
            } else if (item != null
                    && ENGINE.run(
                                    Request.ofWords(KeyCommands.EXACT_DUMP, key.name()),
                                    open(Objects.requireNonNull(momentMillis.get(namespace))),
                                    Client.forDatabase(key.database()))
                            instanceof Reply.Bulk payload) {
                visitor.visit(new DumpedKey(key, item.expiresAt(), Value.ofOwned(payload.bytes())));
            }
        }
    }
}
