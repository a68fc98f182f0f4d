package io.murmur.leaderless.execution;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.encoding.rdb.Content;
import io.murmur.engine.keys.Contents;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.EffectLog;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.AddFractionToElement;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.ConditionalScore;
import io.murmur.leaderless.value.type.collection.ElementSum;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.value.type.counter.CounterAddFraction;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Turns the effects that the engine reports into mutations. Use one instance per workspace.
///
/// The effects of a command are recorded when the command ends. If the command has deleted a key, or has written it
/// without reporting an effect, the recorder replaces the key with its state at that moment. That supersedes the
/// key's earlier effects. Later effects are still recorded as increments or changes of elements, so `SET k 0 NX`
/// and `INCR k` on two replicas still add up to 2.
public final class EffectRecorder implements EffectLog {

    /// What the running command has done to one key.
    private static final class Pending {
        private final List<Consumer<KeyEffects>> effects = new ArrayList<>(1);
        private boolean isWritten;
        private boolean isReplacing;
    }

    private final int valueBytesMax;
    private final boolean keepsEffects;
    private final boolean keepsScoreConditions;
    private final Predicate<Key> lacksRows;
    private final SortedMap<Key, KeyEffects> byKey = new TreeMap<>();
    private final SortedMap<Key, Pending> pending = new TreeMap<>();
    private boolean hasDeleted;

    public EffectRecorder(int valueBytesMax, Safeguards safeguards) {
        this(valueBytesMax, safeguards, false, _ -> false);
    }

    /// @param lacksRows tests whether a collection has elements that have not arrived yet. Removing all others must
    ///     then not delete the key
    EffectRecorder(int valueBytesMax, Safeguards safeguards, boolean allowsScoreConditions, Predicate<Key> lacksRows) {
        this.lacksRows = lacksRows;
        this.valueBytesMax = valueBytesMax;
        this.keepsEffects = safeguards.has(Safeguard.RECORD_EFFECTS);
        this.keepsScoreConditions = allowsScoreConditions && safeguards.has(Safeguard.KEEP_SCORE_CONDITIONS);
    }

    /// Returns the mutations of each key, in the order in which they must be applied.
    public SortedMap<Key, List<Mutation>> mutations() {
        SortedMap<Key, List<Mutation>> mutations = new TreeMap<>();
        byKey.forEach((key, effects) -> mutations.put(key, effects.toMutations()));
        return mutations;
    }

    /// Returns whether a command has deleted a key, for example by removing its last element.
    boolean hasDeleted() {
        return hasDeleted;
    }

    @Override
    public boolean isRecording() {
        return true;
    }

    private Pending pendingOf(Key key) {
        return pending.computeIfAbsent(key, _ -> new Pending());
    }

    @Override
    public void onWrite(Key key) {
        if (!HiddenKeys.isHidden(key)) {
            pendingOf(key).isWritten = true;
        }
    }

    @Override
    public void onReplacing(Key key) {
        pendingOf(key).isReplacing = true;
    }

    @Override
    public void onCommandEnd(Workspace workspace) {
        // Looking up an expired key deletes it, which adds the key to `pending` again.
        while (!pending.isEmpty()) {
            Map.Entry<Key, Pending> next = pending.pollFirstEntry();
            Key key = next.getKey();
            Pending done = next.getValue();
            if (done.isWritten
                    && (done.isReplacing
                            || done.effects.isEmpty()
                            || !keepsEffects
                            || (!workspace.has(key) && !lacksRows.test(key)))) {
                byKey.put(key, replacementOf(key, workspace));
            } else if (!done.isReplacing) {
                KeyEffects effects = byKey.computeIfAbsent(key, _ -> new KeyEffects());
                done.effects.forEach(effect -> effect.accept(effects));
            }
        }
    }

    private KeyEffects replacementOf(Key key, Workspace workspace) {
        KeyEffects effects = new KeyEffects();
        Item item = workspace.find(key);
        Content content = Contents.of(workspace, key, valueBytesMax);
        if (item == null || content == null) {
            hasDeleted = true;
            effects.add(new Mutation.Delete());
            return effects;
        } else if (!WriteContent.supports(content)) {
            throw new Aborted(
                    "NOTSUPPORTED",
                    "a " + item.content().typeName()
                            + " needs a key of a namespace with protocol = raft or paxos; nothing was done");
        }
        Content.Elements elements = WriteContent.elementsOf(content);
        if (elements != null && isTooLarge(elements.entries())) {
            throw new Aborted(
                    "TOOMANYELEMENTS",
                    "a command may store at most " + CommandRunner.ELEMENTS_MAX + " elements or "
                            + (CommandRunner.BYTES_MAX >> 20) + " MiB in a leaderless key; nothing was done");
        }
        new KeyContent(content, KeyContent.lifetimeOf(item.expiresAt()))
                .toWrites()
                .forEach(effects::add);
        return effects;
    }

    private static boolean isTooLarge(Map<Value, Value> elements) {
        long bytes = elements.entrySet().stream()
                .mapToLong(entry -> CommandRunner.countedBytes(
                        entry.getKey().length() + entry.getValue().length()))
                .sum();
        return elements.size() > CommandRunner.ELEMENTS_MAX || (elements.size() > 1 && bytes > CommandRunner.BYTES_MAX);
    }

    private void record(Key key, Consumer<KeyEffects> effect) {
        pendingOf(key).effects.add(effect);
    }

    private void recordMutation(Key key, Mutation mutation) {
        record(key, effects -> effects.add(mutation));
    }

    @Override
    public void expire(Key key, long expiresAt) {
        recordMutation(key, new Mutation.Expire(expiresAt));
    }

    @Override
    public void add(Key key, long amount) {
        recordMutation(key, new CounterAdd(amount));
    }

    @Override
    public void addFraction(Key key, byte[] result) {
        recordMutation(key, new CounterAddFraction(numberOf(result)));
    }

    private static BigDecimal numberOf(byte[] text) {
        return new BigDecimal(new String(text, StandardCharsets.US_ASCII));
    }

    @Override
    public void addToHyperLogLog(Key key, Supplier<HyperLogLog> sketch) {
        recordMutation(key, new HyperLogLogAdd(sketch.get()));
    }

    @Override
    public void addMember(Key key, byte[] member) {
        record(key, effects -> effects.put(KeyType.SET, Value.ofOwned(member), null));
    }

    @Override
    public void putField(Key key, byte[] field, byte[] value) {
        record(key, effects -> effects.put(KeyType.HASH, Value.ofOwned(field), Value.ofOwned(value)));
    }

    @Override
    public void putScore(Key key, byte[] member, double score) {
        record(key, effects -> effects.put(KeyType.SORTED_SET, Value.ofOwned(member), ElementSum.scoreOf(score)));
    }

    @Override
    public void putScoreIf(Key key, byte[] member, double score, boolean isGreater) {
        var condition = isGreater ? ConditionalScore.Condition.GREATER : ConditionalScore.Condition.LESS;
        var entry = new PutElements.Entry(
                Value.ofOwned(member), ElementSum.scoreOf(score), keepsScoreConditions ? condition : null);
        record(key, effects -> effects.put(KeyType.SORTED_SET, entry));
    }

    @Override
    public void remove(Key key, KeyType type, byte[] name) {
        record(key, effects -> effects.remove(type, Value.ofOwned(name)));
    }

    @Override
    public void addToField(Key key, byte[] field, long amount) {
        recordMutation(key, new AddToElement(KeyType.HASH, Value.ofOwned(field), amount));
    }

    @Override
    public void addFractionToField(Key key, byte[] field, byte[] result) {
        recordMutation(key, new AddFractionToElement(KeyType.HASH, Value.ofOwned(field), numberOf(result)));
    }

    @Override
    public void addToScore(Key key, byte[] member, double result) {
        recordMutation(
                key, new AddFractionToElement(KeyType.SORTED_SET, Value.ofOwned(member), BigDecimal.valueOf(result)));
    }

    @Override
    public void expireField(Key key, byte[] field, long expiresAt) {
        record(key, effects -> effects.expireField(Value.ofOwned(field), expiresAt));
    }

    @Override
    public void push(Key key, boolean isLeft, byte[] value) {
        record(key, effects -> effects.list().push(isLeft, Value.ofOwned(value)));
    }

    @Override
    public void removeItems(Key key, long from, long to) {
        record(key, effects -> effects.list().remove((int) from, (int) to));
    }
}
