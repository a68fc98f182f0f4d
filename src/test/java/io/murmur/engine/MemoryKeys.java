package io.murmur.engine;

import io.murmur.capacity.NamespaceCapacity;
import io.murmur.engine.feed.FeedRecorder;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.EffectLog;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// An engine with its keys in a map, and all keyspace events switched on.
public final class MemoryKeys implements CommandEnvironment {
    private final Engine engine;
    private final TreeMap<Key, Item> rows = new TreeMap<>();
    private final SplittableRandom random = new SplittableRandom(1);
    private final TreeMap<Key, Long> readBytes = new TreeMap<>();
    private LongSupplier clock = System::currentTimeMillis;
    private Workspace last = open();
    private boolean splitsStrings = true;
    private boolean correctsCounts = true;
    private boolean expiresFields = true;
    private boolean marksPlainStrings = true;
    private boolean storesSizes;
    private boolean recordsEffects;
    private long lookups;
    private NamespaceCapacity capacity = NamespaceCapacity.UNLIMITED;

    public MemoryKeys() {
        this(512 << 20);
    }

    MemoryKeys(int valueBytesMax) {
        this.engine = new Engine(valueBytesMax);
    }

    @Override
    public boolean maySplitStrings() {
        return splitsStrings;
    }

    /// Sets whether large strings may be split. False simulates a cluster with a node of an earlier release.
    void splitStrings(boolean splits) {
        splitsStrings = splits;
    }

    @Override
    public boolean mayBufferElements() {
        return correctsCounts;
    }

    @Override
    public boolean mayCorrectCounts() {
        return correctsCounts;
    }

    /// Sets whether count corrections may be written. False simulates a cluster with a node of an earlier release.
    void correctCounts(boolean corrects) {
        correctsCounts = corrects;
    }

    @Override
    public boolean mayExpireFields() {
        return expiresFields;
    }

    /// Sets whether hash fields may expire. False simulates a cluster with a node of an earlier release.
    void expireFields(boolean expires) {
        expiresFields = expires;
    }

    @Override
    public boolean hasSizeLimits() {
        return storesSizes;
    }

    @Override
    public boolean mayMarkPlainStrings() {
        return marksPlainStrings;
    }

    /// Sets whether strings may be marked as plain. False simulates a cluster with a node of an earlier release.
    void markPlainStrings(boolean marks) {
        marksPlainStrings = marks;
    }

    @Override
    public NamespaceCapacity capacity() {
        return capacity;
    }

    /// Lets heads store their size from now on, as after an upgrade of the last node.
    void storeSizes(boolean isLimited) {
        storesSizes = true;
        capacity = new NamespaceCapacity() {
            @Override
            public int limitedDatabases() {
                return isLimited ? Key.ALL_DATABASES : 0;
            }
        };
    }

    /// Lets each workspace record its effects, as in a group with a change feed.
    MemoryKeys recordingEffects() {
        recordsEffects = true;
        return this;
    }

    /// Stops the clock at the given time.
    void setTime(long wallMillis) {
        clock = () -> wallMillis;
    }

    @Override
    public boolean wantsEvents(char kind) {
        return true;
    }

    /// Returns true for all keys except `elsewhere`, which belongs to another partition.
    @Override
    public boolean ownsKey(Key key) {
        return !key.equals(Key.of("elsewhere"));
    }

    public Workspace open() {
        StoredKeys counted = new StoredKeys() {
            @Override
            public boolean writesSinglePages() {
                return true;
            }

            @Override
            public EffectLog effects() {
                return recordsEffects ? new FeedRecorder() : EffectLog.NONE;
            }

            @Override
            public @Nullable Item find(Key key) {
                Item item = rows.get(key);
                lookups++;
                readBytes.put(key, item == null ? 0 : item.weight());
                return item;
            }

            @Override
            public NavigableMap<Key, @Nullable Item> pageAfter(int databases, Key key, int count) {
                return new SortedKeys(rows).pageAfter(databases, key, count);
            }
        };
        readBytes.clear();
        return new Workspace(counted, clock.getAsLong(), this, random, 32 << 20);
    }

    /// Returns the size of the rows that the last command has read.
    long readBytes() {
        return readBytes.values().stream().mapToLong(Long::longValue).sum();
    }

    /// Returns how many rows an action looks up.
    long lookupsOf(Runnable action) {
        long before = lookups;
        action.run();
        return lookups - before;
    }

    /// Returns the size of all rows.
    long storedBytes() {
        return rows.values().stream().mapToLong(Item::weight).sum();
    }

    /// Stores the changes of a workspace.
    public void commit(Workspace keys) {
        keys.changes().forEach((key, item) -> rows.compute(key, (_, _) -> item));
        last = keys;
    }

    public Reply run(String... words) {
        return run(Request.of(words), Client.forDatabase(0));
    }

    public Reply run(Request request, Client client) {
        Workspace keys = open();
        Reply reply = engine.run(request, keys, client);
        commit(keys);
        return reply;
    }

    /// Runs a command, and discards its changes.
    Reply peek(Request request, Client client) {
        return engine.run(request, open(), client);
    }

    /// Returns the workspace of the last command.
    public Workspace last() {
        return last;
    }

    /// Deletes the expired rows as a leader does, and returns the keys of the remaining rows.
    public Set<Key> rowsAfterExpiry() {
        do {
            Workspace keys = open();
            rows.keySet().forEach(keys::has);
            commit(keys);
        } while (!last.changes().isEmpty());
        return rows.keySet();
    }

    /// Deletes all keys, and returns the pages that are left.
    List<Key> pagesLeftWithoutKeys() {
        Workspace keys = open();
        rows.keySet().stream().filter(key -> !HiddenKeys.isHidden(key)).forEach(keys::delete);
        commit(keys);
        return rowsAfterExpiry().stream()
                .filter(key -> !key.equals(HiddenKeys.LAST_PAGE))
                .toList();
    }

    /// Returns the `RESTORE` command that replaces a key with a payload.
    static Request restoring(String key, byte[] payload) {
        Request words = Request.of("RESTORE", key, "0", "REPLACE");
        return Request.ofBytes(words.bytesAt(0), words.bytesAt(1), words.bytesAt(2), payload, words.bytesAt(3));
    }
}
