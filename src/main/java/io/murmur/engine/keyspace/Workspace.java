package io.murmur.engine.keyspace;

import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The mutable view of the keys on which a command, transaction or script executes. It overlays the [StoredKeys] with
/// the changes made so far. Afterwards the protocol replicates the [#changes], or discards the workspace.
///
/// An expired key does not exist. A lookup that finds such a key deletes it, so that the deletion is recorded before
/// any client learns that the key is gone. A lookup also removes the expired fields of a hash, but only up to a limit
/// per workspace. Hash commands must therefore skip the expired fields that remain.
public final class Workspace {
    /// The size that is charged for each element in addition to its bytes.
    public static final int OVERHEAD_BYTES = 32;

    // Work is counted in steps. One step is about one Lua instruction; see #spendSteps.
    private static final int STEPS_PER_CHECK = 1 << 16;
    private static final int KEY_STEPS = 10;
    private static final int RESERVE_STEPS = 4;
    private static final int LISTED_ROW_STEPS = 40;

    /// The size of a short string in a message, in addition to its bytes.
    private static final int ENCODED_OVERHEAD_BYTES = 2;

    private static final int LAST_PAGE_ROWS = 500;

    /// The most collections whose pages one command leaves to later commands.
    private static final int REUSED_COLLECTIONS_MAX = 4;

    /// The approximate limit on the bytes that one workspace reads and changes to remove expired fields. The limit
    /// is also capped at a fraction of [#bytesMax], so that a mass expiry does not make commands too large.
    private static final long FIELD_REMOVAL_BYTES_MAX = 256 << 10;

    private static final int FIELD_REMOVAL_DIVISOR = 16;

    private final StoredKeys stored;
    private final long wallMillis;
    private final CommandEnvironment environment;
    private final RandomGenerator random;
    private final long bytesMax;

    private final NavigableMap<Key, @Nullable Item> changes = new TreeMap<>();
    private final List<Notice> notices = new ArrayList<>();
    private final Lookups lookups;
    private final EffectLog effects;
    private long changedBytes;
    private long reservedBytes;
    /// The greatest count that [#reserveFeedFields] has seen.
    private int widestFeedEntry;

    private long fieldRemovalBytes;
    private long steps;
    private long stepsAtLastCheck;
    private long validUntilMillis = Item.NEVER;
    /// The bit mask of the databases that may be flushed; see [FlushPermit].
    private int flushableDatabases;
    private boolean mayUseHeadroom;

    /// The keys whose changes all came from [#writeUnwatched], or null if there are none.
    private @Nullable Set<Key> unwatchedChanges;

    private @Nullable Blocked blocked;
    private @Nullable Aborted refusal;
    /// The collections of the running command whose pages a later command may use, or null if there are none.
    private @Nullable List<Elements> reusable;

    /// Creates a workspace without limits, subscribers or randomness. A random choice always selects the first
    /// element.
    public Workspace(StoredKeys stored, long wallMillis) {
        this(stored, wallMillis, CommandEnvironment.STANDALONE, () -> 0, Long.MAX_VALUE);
    }

    /// Creates a workspace without changes.
    ///
    /// @param wallMillis the time that decides what has expired. It is the same for all commands in this workspace
    /// @param bytesMax the limit on the changed bytes, and separately on the bytes that are read into memory (see
    ///     [#reserveMemory])
    public Workspace(
            StoredKeys stored, long wallMillis, CommandEnvironment environment, RandomGenerator random, long bytesMax) {
        this.stored = stored;
        this.wallMillis = wallMillis;
        this.environment = environment;
        this.random = random;
        this.bytesMax = bytesMax;
        this.lookups = new Lookups(environment);
        this.effects = stored.effects();
    }

    /// Returns a new workspace on the same stored keys, in which nothing has expired.
    public Workspace withoutExpiry() {
        return new Workspace(stored, Long.MIN_VALUE, environment, random, bytesMax);
    }

    /// Returns the current time, for a command whose reply or changes depend on its exact value. The results are
    /// then valid only at this time; see [#validUntilMillis].
    public long wallMillis() {
        validUntilMillis = Long.MIN_VALUE;
        return wallMillis;
    }

    /// Like [#wallMillis], but returns the time to which a relative expiry is added.
    public long relativeBaseMillis() {
        return wallMillis() + environment.clockLeadMillis();
    }

    /// Returns the current time without affecting [#validUntilMillis]. Use it for housekeeping, and for comparisons
    /// with the expiry times of an item that [#find] has returned.
    public long untrackedMillis() {
        return wallMillis;
    }

    /// Returns whether `millis` is the current time or in the past.
    public boolean hasReached(long millis) {
        if (millis > wallMillis) {
            validUntilMillis = Math.min(validUntilMillis, millis);
        }
        return millis <= wallMillis;
    }

    /// Returns the time until which the results are valid. The commands executed so far would have had the same
    /// results at any time from now until then (exclusive).
    public long validUntilMillis() {
        return validUntilMillis;
    }

    /// See [StoredKeys#replyRows].
    public List<Key> replyRows() {
        return stored.replyRows();
    }

    public CommandEnvironment environment() {
        return environment;
    }

    public RandomGenerator random() {
        return random;
    }

    public Lookups lookups() {
        return lookups;
    }

    public EffectLog effects() {
        return effects;
    }

    /// Returns the item of `key`, or null if the key does not exist. An expired key is deleted.
    public @Nullable Item find(Key key) {
        spendSteps(KEY_STEPS);
        Item found = changes.containsKey(key) ? changes.get(key) : stored.find(key);
        if (found != null && stored.isFlushed(key) && !changes.containsKey(key)) {
            // A flush is in progress and has not reached this key yet. Clients must already see the key as deleted.
            discard(key, found, Cause.FLUSHED);
            found = null;
        }
        boolean hasEnded = found != null && found.hasEndedAt(wallMillis);
        lookups.recordLookup(key, found != null && !hasEnded);
        if (found == null) {
            return null;
        } else if (!hasEnded) {
            validUntilMillis = Math.min(validUntilMillis, found.dueAt());
            return found.dueAt() <= wallMillis ? removeExpiredFields(key, found) : found;
        }
        discard(key, found, Cause.EXPIRED);
        // The events depend on what came first: the expiry of the key itself, or that of the last field of a hash.
        if (found.expiresAt() <= found.fieldExpiry().latest()) {
            lookups.expired(key);
            // If this is the expired marker of a garbage page, free that page. For other keys the call does nothing.
            new Pages(this, key).collectGarbage();
            emitEvent(Notice.EXPIRED, "expired", key);
        } else {
            lookups.recordExpiredFields();
            emitEvent(CollectionType.HASH.letter(), "hexpired", key);
            emitEvent(Notice.GENERIC, "del", key);
        }
        return null;
    }

    /// Removes some expired fields of a hash. Only the first lookup of a key may do this, because afterwards a
    /// command may hold the key's [Elements].
    private @Nullable Item removeExpiredFields(Key key, Item item) {
        long remainingBytes = Math.min(FIELD_REMOVAL_BYTES_MAX, bytesMax / FIELD_REMOVAL_DIVISOR) - fieldRemovalBytes;
        if (remainingBytes <= 0 || changes.containsKey(key) || !stored.mayRemoveFields()) {
            return item;
        }
        List<byte[]> names = new ArrayList<>();
        fieldRemovalBytes += new ExpiryIndex(Elements.of(this, key, CollectionType.HASH, item))
                .removeExpired(wallMillis, remainingBytes, names);
        effects.onFieldsExpired(this, key, names);
        lookups.recordExpiredFields();
        return changes.get(key);
    }

    /// Returns whether a size limit applies to a database, so that [#recordUse] may have an effect.
    public boolean isLimited(int database) {
        return (environment.capacity().limitedDatabases() >>> database & 1) != 0;
    }

    /// Records a use of a key that the client's request does not name. The client's node records the others.
    public void recordUse(Key key) {
        environment.recordUse(key);
    }

    /// Returns whether the key exists.
    public boolean has(Key key) {
        return find(key) != null;
    }

    /// Returns whether a key from [#pageAfter] exists. An expired key is deleted, so that it does not reappear if
    /// the time moves back.
    public boolean listedKeyExists(Key key, Item item) {
        return !(item.hasEndedAt(wallMillis) || stored.isFlushed(key)) || has(key);
    }

    /// Returns the next page of keys, like [StoredKeys#pageAfter], with the changes applied. The items may have
    /// expired.
    public NavigableMap<Key, @Nullable Item> pageAfter(int databaseMask, Key key, int rows) {
        NavigableMap<Key, @Nullable Item> page = stored.pageAfter(databaseMask, key, rows);
        (page.isEmpty() ? changes.tailMap(key, false) : changes.subMap(key, false, page.lastKey(), true))
                .forEach((changed, item) -> {
                    if (changed.isInAnyOf(databaseMask)) {
                        page.put(changed, item);
                    }
                });
        // The storage engine skips deleted rows without reporting them, mostly on the last page. Charge that page
        // extra.
        spendSteps((long) LISTED_ROW_STEPS * (page.isEmpty() ? LAST_PAGE_ROWS : page.size()));
        // Check the time after each page, because values are read together with their keys and may be large.
        checkTime();
        return page;
    }

    /// Accounts for `count` steps of work, and periodically checks the time limit. One step is the cost of a simple
    /// Lua instruction in Redis, about 2.5 ns.
    ///
    /// @throws Aborted if the command has exceeded its time limit
    public void spendSteps(long count) {
        steps += count;
        if (steps >= stepsAtLastCheck + STEPS_PER_CHECK) {
            checkTime();
        }
    }

    /// Returns the number of steps spent so far.
    public long steps() {
        return steps;
    }

    /// Checks the time limit; see [StoredKeys#checkTime].
    public void checkTime() {
        stepsAtLastCheck = steps;
        stored.checkTime();
    }

    /// Replaces the item of a key. If the new item has already expired, the next lookup deletes it.
    public void put(Key key, Item item) {
        // Reading the old item may cost a disk access. It is needed only to free its pages or to report its end.
        boolean needsOldItem = stored.mayHavePages(key)
                || changes.containsKey(key)
                || (effects.needsRemovals() && stored.mayHaveEnded(key, wallMillis))
                || environment.wantsEvents(Notice.EXPIRED)
                || environment.wantsEvents(Notice.NEW);
        if (needsOldItem && !delete(key)) {
            emitEvent(Notice.NEW, "new", key);
        }
        effects.onPut(key);
        write(key, item);
    }

    /// Changes the expiry time of an existing key.
    public void setExpiry(Key key, long expiresAt) {
        write(key, Objects.requireNonNull(find(key)).withExpiry(expiresAt));
    }

    /// Renames an existing key, and replaces any key that has the new name.
    public void move(Key from, Key to) {
        Item item = Objects.requireNonNull(find(from));
        if (new Pages(this, from).isInSameGroupAs(new Pages(this, to))) {
            // Remove only the row of the key. Its pages are not freed, because the new key takes them over.
            write(from, null);
            delete(to);
            put(to, item);
            effects.onCopied(from, to, true);
        } else {
            putCopy(from, to, item);
            discard(from, item);
        }
    }

    /// Replaces the key `to` with a copy of `item`, which is the item of the key `from`.
    public void putCopy(Key from, Key to, Item item) {
        delete(to);
        put(to, new Pages(this, from).copy(item, new Pages(this, to)));
        if (new Pages(this, from).isInSameGroupAs(new Pages(this, to))) {
            effects.onCopied(from, to, false);
        }
    }

    /// Deletes a key.
    ///
    /// @return whether the key existed
    public boolean delete(Key key) {
        Item found = find(key);
        if (found != null) {
            discard(key, found);
        }
        return found != null;
    }

    /// Returns the item that a key had before this workspace changed it, even if it has expired.
    @Nullable
    Item findStored(Key key) {
        return stored.find(key);
    }

    /// Returns whether this workspace has changed a row.
    boolean hasChanged(Key key) {
        return changes.containsKey(key);
    }

    /// Deletes a key whose current item is known.
    public void discard(Key key, Item item) {
        write(key, null);
        new Pages(this, key).free(item);
    }

    /// Deletes a key like [#discard(Key, Item)], although no client has named it.
    public void discard(Key key, Item item, Cause cause) {
        discard(key, item);
        effects.onRemoved(this, key, item, cause);
    }

    /// Counts the bytes of an entry of the change feed as changed.
    public void addFeedBytes(long bytes) {
        changedBytes += OVERHEAD_BYTES + bytes;
        checkChangeLimit(0);
    }

    /// Returns whether a command may access a key; see [StoredKeys#mayAccess].
    boolean mayAccess(Key key) {
        return stored.mayAccess(key, environment);
    }

    /// Returns the key of a hidden row in the same group as `owner`.
    Key inGroupOf(Key owner, Key hidden) {
        return stored.inGroupOf(owner, hidden);
    }

    /// Returns the pages that an earlier command has left for this head of a collection, or null if there are none.
    OpenTrees.@Nullable Tree takeTree(Key key, Value head) {
        OpenTrees trees = stored.openTrees();
        return trees == null ? null : trees.take(key, head);
    }

    /// Registers a collection for [#endCommand].
    void closeAfterCommand(Elements elements) {
        if (reusable == null) {
            reusable = new ArrayList<>(REUSED_COLLECTIONS_MAX);
        }
        if (reusable.size() < REUSED_COLLECTIONS_MAX && !reusable.contains(elements)) {
            reusable.add(elements);
        }
    }

    /// Records the end of a command, even of a failed one. Its [Elements] must not be used afterwards.
    public void endCommand() {
        lookups.end();
        effects.onCommandEnd(this);
        if (reusable != null) {
            OpenTrees trees = stored.openTrees();
            if (trees != null) {
                reusable.forEach(elements -> elements.close(trees));
            }
            reusable = null;
        }
    }

    /// Adds the changes and notices of another workspace, without reading any key.
    public void addChanges(Map<Key, @Nullable Item> rows, List<Notice> otherNotices) {
        rows.forEach(this::write);
        notices.addAll(otherNotices);
        changedBytes += (long) OVERHEAD_BYTES * otherNotices.size();
    }

    /// Writes or deletes a single row. Unlike [#put], this method neither frees pages nor publishes events.
    public void write(Key key, @Nullable Item item) {
        if (unwatchedChanges != null) {
            unwatchedChanges.remove(key);
        }
        effects.onWrite(key);
        int count = changes.size();
        Item oldItem = changes.put(key, item);
        // The key is counted only for the first change of a row.
        changedBytes += (changes.size() == count ? 0 : 1 + key.length())
                + (item == null ? 0 : item.weight())
                - (oldItem == null ? 0 : oldItem.weight());
        checkChangeLimit(0);
    }

    /// Runs `writer`, whose change of `key` is no change for `WATCH`. In Redis, that applies to the consumer groups of
    /// a stream.
    void writeUnwatched(Key key, Runnable writer) {
        boolean wasUnchanged = !triggersWatch(key);
        writer.run();
        if (wasUnchanged) {
            if (unwatchedChanges == null) {
                unwatchedChanges = new TreeSet<>();
            }
            unwatchedChanges.add(key);
        }
    }

    /// Returns whether this workspace has changed a key in a way that aborts the transactions that watch it.
    public boolean triggersWatch(Key key) {
        return changes.containsKey(key) && (unwatchedChanges == null || !unwatchedChanges.contains(key));
    }

    /// Records a keyspace event, if its class is enabled.
    public void emitEvent(char eventClass, String event, Key key) {
        if (environment.wantsEvents(eventClass) && !HiddenKeys.isHidden(key)) {
            addNotice(new Notice.KeyEvent(eventClass, event, key), key.length());
        }
    }

    public void publish(Notice.Published message) {
        addNotice(message, (long) message.channel().length() + message.payload().length());
    }

    private void addNotice(Notice notice, long bytes) {
        notices.add(notice);
        changedBytes += OVERHEAD_BYTES + bytes;
        checkChangeLimit(0);
    }

    /// Counts an element that a command keeps in memory against the memory limit. The limit exists because a
    /// collection may be larger than the heap.
    ///
    /// @throws Aborted if the limit is exceeded
    public void reserveMemory(long bytes) {
        spendSteps(RESERVE_STEPS);
        reservedBytes += OVERHEAD_BYTES + bytes;
        if (reservedBytes > bytesMax) {
            throw tooLargeError();
        }
    }

    /// Counts the fields and values of an entry of a change feed against the memory limit. The widest entry is
    /// exempt from their overhead. Its command was accepted with half as many elements, and readers cannot get
    /// past an entry that they cannot read.
    public void reserveFeedFields(int count) {
        spendSteps((long) RESERVE_STEPS * count);
        reservedBytes += (long) OVERHEAD_BYTES * Math.min(count, widestFeedEntry);
        widestFeedEntry = Math.max(count, widestFeedEntry);
        if (reservedBytes > bytesMax) {
            throw tooLargeError();
        }
    }

    /// Reverses [#reserveMemory] for an element that the command has dropped.
    public void releaseMemory(long bytes) {
        reservedBytes -= OVERHEAD_BYTES + bytes;
    }

    /// Returns the limit on the changed bytes, which is also the limit for [#reserveMemory].
    long bytesMax() {
        return bytesMax;
    }

    /// Returns the number of bytes that [#reserveMemory] still accepts.
    public long availableMemoryBytes() {
        return bytesMax - reservedBytes;
    }

    /// Checks that `bytes` more bytes can be changed without exceeding the limit.
    ///
    /// @throws Aborted if the limit would be exceeded
    public void checkChangeLimit(long bytes) {
        if (changedBytes + bytes > bytesMax) {
            throw tooLargeError();
        }
    }

    /// Checks that the changes and a reply of this estimated size are within the limit together. The widest entry
    /// of a change feed counts with its size in a message; see [#reserveFeedFields].
    ///
    /// @throws Aborted if the limit is exceeded
    public void checkReplyLimit(long bytes) {
        checkChangeLimit(Math.max(0, bytes - (long) (OVERHEAD_BYTES - ENCODED_OVERHEAD_BYTES) * widestFeedEntry));
    }

    /// Returns whether the keys belong to a Raft group, which can have a change feed.
    boolean canHaveFeed() {
        return stored.protocol().equals("raft");
    }

    /// Returns whether the command is part of a cross-group transaction.
    public boolean isAcrossGroups() {
        return stored.isAcrossGroups();
    }

    /// Returns whether new elements may be left in [Buffers].
    boolean mayBufferElements() {
        return stored.writesSinglePages() && environment.mayBufferElements();
    }

    /// Returns the error for exceeding [#bytesMax].
    Aborted tooLargeError() {
        if (isAcrossGroups()) {
            return new Aborted(
                    "TOOLARGE",
                    "a command or transaction whose keys are in several slots may change, or hold in memory,"
                            + " at most " + bytesMax + " bytes; nothing was done. Give the keys the same {tag}");
        }
        return new Aborted(
                "TOOLARGE",
                "in a namespace with protocol = " + stored.protocol()
                        + " one command or transaction may change or return at most " + bytesMax
                        + " bytes; nothing was done");
    }

    /// Lets the changes use the headroom above a size limit. Commands call this when they consume entries of a stream,
    /// which the size of the stream does not show.
    public void permitHeadroom() {
        mayUseHeadroom = true;
    }

    public boolean mayUseHeadroom() {
        return mayUseHeadroom;
    }

    /// Permits a flush of these databases; see [FlushPermit].
    void permitFlush(int databaseMask) {
        flushableDatabases = databaseMask;
    }

    boolean mayFlush(int databaseMask) {
        return (databaseMask & ~flushableDatabases) == 0;
    }

    /// Records that a command has failed only because its keys are in different groups, so that [#checkTransaction]
    /// aborts the whole transaction. A single Redis server would have executed the command, so programs do not
    /// expect the rest of the transaction to take effect without it.
    public void refuseTransaction(Aborted reason) {
        refusal = reason;
    }

    /// Throws the exception that was passed to [#refuseTransaction], if there is one.
    public void checkTransaction() {
        if (refusal != null) {
            throw refusal;
        }
    }

    /// Records that a blocking command has found no data. The command itself returns the same reply as in a
    /// transaction, where commands never block.
    public void block(Blocked wait) {
        blocked = wait;
    }

    /// Returns and clears the value that was passed to [#block]. Returns null if no command has blocked since the
    /// last call.
    public @Nullable Blocked takeBlocked() {
        Blocked taken = blocked;
        blocked = null;
        return taken;
    }

    /// Returns the changed keys with their new items. The item of a deleted key is null.
    public SortedMap<Key, @Nullable Item> changes() {
        return Collections.unmodifiableSortedMap(changes);
    }

    /// Returns the messages and keyspace events for subscribers, in order.
    public List<Notice> notices() {
        return Collections.unmodifiableList(notices);
    }

    /// Returns the approximate size of the changes and notices in bytes, or 0 if there are none.
    public long changedBytes() {
        return changedBytes;
    }
}
