package io.murmur.engine.feed;

import io.murmur.encoding.KeyType;
import io.murmur.engine.collection.HashedNames;
import io.murmur.engine.keyspace.Cause;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.EffectLog;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Pages;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.engine.lock.LockCommands;
import io.murmur.engine.stream.Effect;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Turns what commands report into the [Effect]s of a change feed. Use one instance per workspace.
///
/// The effects of a command are decided at its end. For each key that it has written, the first rule that applies wins:
///
/// | the key | effect |
/// |---|---|
/// | was changed by a command that describes itself ([OwnEffects]), renamed or copied | that command |
/// | no longer exists | `DEL` |
/// | has reported changes of elements or of its expiry time, and was not replaced | those changes |
/// | any other | its whole value |
///
/// Expiry, eviction and flushes are recorded at once, so they precede the command that has noticed them. Effects count
/// as changed bytes. A command that is too large therefore fails before anything is appended.
public final class FeedRecorder implements EffectLog {

    /// Above this number, a removed range of a sorted set is not listed by its members.
    private static final int LISTED_MEMBERS_MAX = 1_000;

    private static final byte[] NO_NAME = {};

    /// What the running command has done to one key.
    private static final class Pending {
        private final KeySteps steps;
        private boolean isWritten;
        private boolean isReplacing;
        private boolean isPut;
        private boolean isStream;

        /// The commands that describe the whole change, or null. It is empty for the target of a copy.
        private @Nullable List<Request> own;

        private Pending(Key key) {
            this.steps = new KeySteps(key);
        }
    }

    private final SequencedMap<Key, Pending> pending = new LinkedHashMap<>(2);
    private final List<Effect> effects = new ArrayList<>(1);
    private @Nullable Committed committed;
    private int commandCount;

    /// A transaction across groups that this workspace commits.
    ///
    /// @param effects null if they were not recorded, because the transaction is older than the feed
    public record Committed(String id, @Nullable Effects effects) {}

    /// Returns the recorder of a workspace, or null if its group has no feed.
    public static @Nullable FeedRecorder of(Workspace workspace) {
        return workspace.effects() instanceof FeedRecorder recorder ? recorder : null;
    }

    /// Returns what a workspace has recorded, or null if its group has no feed.
    public static @Nullable Effects effectsOf(Workspace workspace) {
        FeedRecorder recorder = of(workspace);
        return recorder == null ? null : new Effects(workspace.untrackedMillis(), recorder.effects);
    }

    public List<Effect> effects() {
        return Collections.unmodifiableList(effects);
    }

    /// Returns whether a script or several commands have run.
    public boolean hasSeveralCommands() {
        return commandCount > 1;
    }

    public @Nullable Committed committed() {
        return committed;
    }

    public void commit(Committed transaction) {
        committed = transaction;
    }

    /// Takes over the effects of another workspace, whose changes this one has taken over.
    public void addAll(List<Effect> others) {
        effects.addAll(others);
    }

    private void emit(Workspace workspace, Key key, Cause cause, Request command, @Nullable Value lastValue) {
        // An effect has the time of its workspace. A transaction across groups must therefore agree on one time.
        var _ = workspace.wallMillis();
        Effect effect = new Effect(key, cause, command, lastValue);
        effects.add(effect);
        workspace.addFeedBytes(effect.bytes());
    }

    private Pending pendingOf(Key key) {
        return pending.computeIfAbsent(key, Pending::new);
    }

    private KeySteps stepsOf(Key key) {
        return pendingOf(key).steps;
    }

    @Override
    public void onCommandEnd(Workspace workspace) {
        commandCount++;
        // A lookup can find its key expired, and so change the map.
        while (!pending.isEmpty()) {
            Map.Entry<Key, Pending> next = pending.pollFirstEntry();
            if (next.getValue().isWritten) {
                describe(workspace, next.getKey(), next.getValue());
            }
        }
    }

    private void describe(Workspace workspace, Key key, Pending done) {
        if (HiddenKeys.isHidden(key)) {
            describeToken(workspace, key);
            return;
        }
        Consumer<Request> write = command -> emit(workspace, key, Cause.WRITE, command, null);
        Item item = workspace.changes().get(key);
        if (done.own != null) {
            done.own.forEach(write);
        } else if (item == null || item.hasEndedAt(workspace.untrackedMillis())) {
            write.accept(Request.ofWords("DEL", key.name()));
            workspace.delete(key);
            pending.remove(key);
        } else if (done.isReplacing
                || (done.isPut && item.content().isString())
                || (done.steps.isEmpty() && !done.isStream)) {
            KeySteps whole = new KeySteps(key);
            whole.replace(workspace, item);
            whole.forEach(write);
        } else {
            done.steps.forEach(write);
        }
    }

    private void describeToken(Workspace workspace, Key row) {
        long token = Pages.decodeCounter(workspace.changes().get(row));
        if (row.equals(HiddenKeys.LAST_TOKEN)) {
            emit(
                    workspace,
                    Key.inDatabase(0, NO_NAME),
                    Cause.WRITE,
                    Request.ofWords(LockCommands.RAISE_TOKEN, token),
                    null);
        } else {
            Key key = HiddenKeys.keyOfFence(row);
            emit(
                    workspace,
                    key,
                    Cause.WRITE,
                    token == 0
                            ? Request.ofWords("KV.UNFENCE", key.name())
                            : Request.ofWords(LockCommands.FENCE, token, "TYPE", key.name()),
                    null);
        }
    }

    @Override
    public boolean isRecording() {
        return true;
    }

    @Override
    public boolean needsRemovals() {
        return true;
    }

    @Override
    public void onWrite(Key key) {
        if (!HiddenKeys.isHidden(key)
                || key.isInAnyOf(HiddenKeys.FENCE_DATABASES)
                || key.equals(HiddenKeys.LAST_TOKEN)) {
            pendingOf(key).isWritten = true;
        }
    }

    @Override
    public void onRemoved(Workspace workspace, Key key, Item item, Cause cause) {
        if (!HiddenKeys.isHidden(key)) {
            pending.remove(key);
            Value lastValue =
                    cause == Cause.EXPIRED && item.content() instanceof Content.Text(var value) ? value : null;
            emit(workspace, key, cause, Request.ofWords("DEL", key.name()), lastValue);
        }
    }

    @Override
    public void onFieldsExpired(Workspace workspace, Key key, List<byte[]> elementNames) {
        pending.remove(key);
        KeySteps steps = new KeySteps(key);
        elementNames.forEach(name -> steps.join("HDEL", HashedNames.memberOf(new Element(name, NO_NAME))));
        steps.forEach(command -> emit(workspace, key, Cause.EXPIRED, command, null));
    }

    @Override
    public void onFlush(Workspace workspace, int databaseMask, long id) {
        Key nowhere = Key.inDatabase(Integer.numberOfTrailingZeros(databaseMask), NO_NAME);
        emit(workspace, nowhere, Cause.FLUSHED, Request.of("ECHO", "flush-" + Long.toHexString(id)), null);
    }

    @Override
    public void onReplacing(Key key) {
        pendingOf(key).isReplacing = true;
    }

    @Override
    public void onPut(Key key) {
        pendingOf(key).isPut = true;
    }

    @Override
    public void onCopied(Key from, Key to, boolean isMove) {
        boolean isSameDatabase = from.database() == to.database();
        Request command;
        if (isMove) {
            command = isSameDatabase
                    ? Request.ofWords("RENAME", from.name(), to.name())
                    : Request.ofWords("MOVE", from.name(), to.database());
        } else {
            command = isSameDatabase
                    ? Request.ofWords("COPY", from.name(), to.name(), "REPLACE")
                    : Request.ofWords("COPY", from.name(), to.name(), "DB", to.database(), "REPLACE");
        }
        asCommand(from, command);
        pendingOf(from).isWritten = true;
        pendingOf(to).own = List.of();
    }

    @Override
    public void asCommand(Key key, Request command) {
        pendingOf(key).own = List.of(command);
    }

    @Override
    public void changeStream(Key key, Supplier<List<Object>> words) {
        if (!HiddenKeys.isHidden(key) && !pendingOf(key).isReplacing) {
            stepsOf(key).add(words.get());
        }
    }

    @Override
    public void onStreamSaved(Key key) {
        pendingOf(key).isStream = true;
    }

    @Override
    public void expire(Key key, long expiresAt) {
        stepsOf(key).expire(expiresAt);
    }

    @Override
    public void addMember(Key key, byte[] member) {
        stepsOf(key).join("SADD", member);
    }

    @Override
    public void putField(Key key, byte[] field, byte[] value) {
        stepsOf(key).join("HSET", field, value);
    }

    @Override
    public void changeField(Key key, byte[] field, byte[] value, long expiresAt) {
        putField(key, field, value);
        if (expiresAt != Item.NEVER) {
            expireField(key, field, expiresAt);
        }
    }

    @Override
    public void expireField(Key key, byte[] field, long expiresAt) {
        stepsOf(key).expireField(field, expiresAt);
    }

    @Override
    public void putScore(Key key, byte[] member, double score) {
        stepsOf(key).putScore(member, score);
    }

    @Override
    public void putScoreIf(Key key, byte[] member, double score, boolean isGreater) {
        putScore(key, member, score);
    }

    @Override
    public void addToScore(Key key, byte[] member, double result) {
        putScore(key, member, result);
    }

    @Override
    public void remove(Key key, KeyType type, byte[] name) {
        stepsOf(key).join(type == KeyType.HASH ? "HDEL" : type == KeyType.SET ? "SREM" : "ZREM", name);
    }

    @Override
    public boolean removeRanks(Key key, long from, long to) {
        boolean isLarge = to - from > LISTED_MEMBERS_MAX;
        if (isLarge) {
            stepsOf(key).add("ZREMRANGEBYRANK", from, to - 1);
        }
        return isLarge;
    }

    @Override
    public void push(Key key, boolean isLeft, byte[] value) {
        stepsOf(key).join(isLeft ? "LPUSH" : "RPUSH", value);
    }

    /// Records a removal at either end of a list. Commands that remove from the middle are their own effect
    /// (`OwnEffects`).
    @Override
    public void removeItems(Key key, long from, long to) {
        if (from < to) {
            stepsOf(key).add(from == 0 ? "LPOP" : "RPOP", to - from);
        }
    }
}
