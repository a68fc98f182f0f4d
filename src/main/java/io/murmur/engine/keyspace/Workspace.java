package io.murmur.engine.keyspace;

import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// What a command, transaction or script sees and changes: stored keys, and over them its changes so far. Mutable.
///
/// A key whose time is over does not exist. Who finds it deletes it, so that the delete is recorded before anybody is
/// told that the key is gone. The same holds for the expired fields of a hash, up to a limit for each workspace. So
/// the commands of hashes have to skip the expired fields that are left.
public final class Workspace {
    /// What an element counts beside its bytes.
    public static final int OVERHEAD_BYTES = 32;

    private static final int STEPS_PER_CHECK = 1 << 16;
    private static final int KEY_STEPS = 10;
    private static final int GATHER_STEPS = 4;
    private static final int LISTED_ROW_STEPS = 40;

    private static final int LAST_PAGE_ROWS = 500;

    /// About how much a workspace reads and changes to remove expired fields. It is also at most a part of the
    /// workspace's limit, so that a mass expiry does not make commands too large.
    private static final long FIELD_REMOVAL_BYTES_MAX = 256 << 10;

    private static final int FIELD_REMOVAL_PART = 16;

    private final StoredKeys stored;
    private final long wallMillis;
    private final Surroundings surroundings;
    private final RandomGenerator random;
    private final long bytesMax;

    private final NavigableMap<Key, @Nullable Item> changes = new TreeMap<>();
    private final List<Notice> notices = new ArrayList<>();
    private final Lookups lookups;
    private long changedBytes;
    private long gatheredBytes;
    private long fieldRemovalBytes;
    private long steps;
    private long checkedSteps;
    private long validUntilMillis = Item.NEVER;
    private int flushable;
    private @Nullable Blocked blocked;
    private @Nullable Aborted refusal;

    /// One without limits, subscribers or chance: a random choice takes the first element.
    public Workspace(StoredKeys stored, long wallMillis) {
        this(stored, wallMillis, Surroundings.ALONE, () -> 0, Long.MAX_VALUE);
    }

    /// @param wallMillis the time that decides what has expired, the same for all its commands
    /// @param bytesMax how much may be changed, and how much may be gathered
    public Workspace(
            StoredKeys stored, long wallMillis, Surroundings surroundings, RandomGenerator random, long bytesMax) {
        this.stored = stored;
        this.wallMillis = wallMillis;
        this.surroundings = surroundings;
        this.random = random;
        this.bytesMax = bytesMax;
        this.lookups = new Lookups(surroundings);
    }

    /// A workspace on the same stored keys in which nothing has expired.
    public Workspace timeless() {
        return new Workspace(stored, Long.MIN_VALUE, surroundings, random, bytesMax);
    }

    /// The time, for a command whose reply or changes depend on its exact value.
    public long wallMillis() {
        validUntilMillis = Long.MIN_VALUE;
        return wallMillis;
    }

    /// The time, without an effect on [#validUntilMillis]. It is for housekeeping, and for comparisons with the expiry
    /// times of an item that [#find] has returned.
    public long untrackedMillis() {
        return wallMillis;
    }

    /// Whether a time is now or in the past.
    public boolean hasReached(long millis) {
        if (millis > wallMillis) {
            validUntilMillis = Math.min(validUntilMillis, millis);
        }
        return millis <= wallMillis;
    }

    /// The commands so far would have had the same results at any later time that is before this one.
    public long validUntilMillis() {
        return validUntilMillis;
    }

    public Surroundings surroundings() {
        return surroundings;
    }

    public RandomGenerator random() {
        return random;
    }

    public Lookups lookups() {
        return lookups;
    }

    /// The item of `key`; null if it does not exist.
    public @Nullable Item find(Key key) {
        spend(KEY_STEPS);
        Item found = changes.containsKey(key) ? changes.get(key) : stored.find(key);
        if (found != null && stored.isFlushed(key) && !changes.containsKey(key)) {
            discard(key, found);
            found = null;
        }
        boolean hasEnded = found != null && found.hasEndedAt(wallMillis);
        lookups.lookedUp(key, found != null && !hasEnded);
        if (found == null) {
            return null;
        } else if (!hasEnded) {
            validUntilMillis = Math.min(validUntilMillis, found.dueAt());
            return found.dueAt() <= wallMillis ? removeExpiredFields(key, found) : found;
        }
        discard(key, found);
        if (found.expiresAt() <= found.fields().last()) {
            lookups.expired(key);
            new Pages(this, key).collect();
            tell(Notice.EXPIRED, "expired", key);
        } else {
            lookups.fieldsExpired();
            tell(CollectionType.HASH.letter(), "hexpired", key);
            tell(Notice.GENERIC, "del", key);
        }
        return null;
    }

    /// Only the first lookup of a key may change it, because later a command may hold its [Elements].
    private @Nullable Item removeExpiredFields(Key key, Item item) {
        long room = Math.min(FIELD_REMOVAL_BYTES_MAX, bytesMax / FIELD_REMOVAL_PART) - fieldRemovalBytes;
        if (room <= 0 || changes.containsKey(key) || !stored.mayRemoveFields()) {
            return item;
        }
        fieldRemovalBytes +=
                new ExpiryIndex(Elements.of(this, key, CollectionType.HASH, item)).removeExpired(wallMillis, room);
        lookups.fieldsExpired();
        return changes.get(key);
    }

    /// Whether the key exists.
    public boolean has(Key key) {
        return find(key) != null;
    }

    /// Whether a listed key exists. If it has expired it is deleted, so that it stays away if the time goes back.
    public boolean hasListed(Key key, Item item) {
        return !(item.hasEndedAt(wallMillis) || stored.isFlushed(key)) || has(key);
    }

    /// See [StoredKeys#pageAfter]. Items may have expired.
    public NavigableMap<Key, @Nullable Item> pageAfter(int databases, Key key, int rows) {
        NavigableMap<Key, @Nullable Item> page = stored.pageAfter(databases, key, rows);
        (page.isEmpty() ? changes.tailMap(key, false) : changes.subMap(key, false, page.lastKey(), true))
                .forEach((changed, item) -> {
                    if (changed.isIn(databases)) {
                        page.put(changed, item);
                    }
                });
        // Deleted rows are stepped over unseen, most of them for the last page.
        spend((long) LISTED_ROW_STEPS * (page.isEmpty() ? LAST_PAGE_ROWS : page.size()));
        // Values are read with their keys, and may be large.
        checkTime();
        return page;
    }

    /// Counts work, and looks at the time after every so many steps. A step is what a simple instruction of Lua
    /// costs in Redis, about 2.5 ns.
    ///
    /// @throws Aborted when the command has run for too long
    public void spend(long count) {
        steps += count;
        if (steps >= checkedSteps + STEPS_PER_CHECK) {
            checkTime();
        }
    }

    /// The steps that were spent so far.
    public long steps() {
        return steps;
    }

    /// See [StoredKeys#checkTime].
    public void checkTime() {
        checkedSteps = steps;
        stored.checkTime();
    }

    /// Replaces what a key holds. An item that has ended already is deleted when somebody looks for it.
    public void put(Key key, Item item) {
        boolean mustLook = stored.mayHavePages(key)
                || changes.containsKey(key)
                || surroundings.wantsEvents(Notice.EXPIRED)
                || surroundings.wantsEvents(Notice.NEW);
        if (mustLook && !delete(key)) {
            tell(Notice.NEW, "new", key);
        }
        write(key, item);
    }

    /// Gives a key that exists another end.
    public void setEnd(Key key, long end) {
        write(key, Objects.requireNonNull(find(key)).until(end));
    }

    /// Gives a key that exists another name, and replaces what had that one.
    public void move(Key from, Key to) {
        Item item = Objects.requireNonNull(find(from));
        if (new Pages(this, from).isBeside(new Pages(this, to))) {
            write(from, null);
            delete(to);
            put(to, item);
        } else {
            putCopy(from, to, item);
            discard(from, item);
        }
    }

    /// Replaces a key with a copy of `item`, which the key `from` holds.
    public void putCopy(Key from, Key to, Item item) {
        delete(to);
        put(to, new Pages(this, from).copy(item, new Pages(this, to)));
    }

    /// Deletes a key.
    ///
    /// @return whether it existed
    public boolean delete(Key key) {
        Item found = find(key);
        if (found != null) {
            discard(key, found);
        }
        return found != null;
    }

    /// Whether a row is among the changes.
    boolean hasChanged(Key key) {
        return changes.containsKey(key);
    }

    /// Deletes a key whose current item is known.
    public void discard(Key key, Item item) {
        write(key, null);
        new Pages(this, key).free(item);
    }

    /// See [StoredKeys#holds].
    boolean holds(Key key) {
        return stored.holds(key, surroundings);
    }

    /// See [StoredKeys#beside].
    Key beside(Key owner, Key hidden) {
        return stored.beside(owner, hidden);
    }

    /// Adds what another workspace has changed and noted, without reading anything.
    public void adopt(Map<Key, @Nullable Item> rows, List<Notice> told) {
        rows.forEach(this::write);
        notices.addAll(told);
        changedBytes += (long) OVERHEAD_BYTES * told.size();
    }

    /// Changes a row and nothing else.
    public void write(Key key, @Nullable Item item) {
        int count = changes.size();
        Item before = changes.put(key, item);
        changedBytes += (changes.size() == count ? 0 : 1 + key.length())
                + (item == null ? 0 : item.weight())
                - (before == null ? 0 : before.weight());
        requireRoom(0);
    }

    /// Notes a keyspace event, if its class is switched on.
    public void tell(char kind, String event, Key key) {
        if (surroundings.wantsEvents(kind) && !HiddenKeys.isHidden(key)) {
            note(new Notice.KeyEvent(kind, event, key), key.length());
        }
    }

    public void publish(Notice.Published message) {
        note(message, (long) message.channel().length() + message.payload().length());
    }

    private void note(Notice notice, long bytes) {
        notices.add(notice);
        changedBytes += OVERHEAD_BYTES + bytes;
        requireRoom(0);
    }

    /// Counts an element that a command keeps in memory, since a collection may be larger than the heap.
    ///
    /// @throws Aborted when they are too many
    public void gather(long bytes) {
        spend(GATHER_STEPS);
        gatheredBytes += OVERHEAD_BYTES + bytes;
        if (gatheredBytes > bytesMax) {
            throw tooLarge();
        }
    }

    /// An element that was gathered is no longer kept.
    public void release(long bytes) {
        gatheredBytes -= OVERHEAD_BYTES + bytes;
    }

    /// How much may be changed, and how much may be gathered.
    long bytesMax() {
        return bytesMax;
    }

    /// How much more may be gathered.
    public long gatherableBytes() {
        return bytesMax - gatheredBytes;
    }

    /// Checks that the changes leave room for `bytes` more.
    ///
    /// @throws Aborted when they do not
    public void requireRoom(long bytes) {
        if (changedBytes + bytes > bytesMax) {
            throw tooLarge();
        }
    }

    /// See [StoredKeys#isAcrossGroups].
    boolean isAcrossGroups() {
        return stored.isAcrossGroups();
    }

    /// The error for exceeding [#bytesMax].
    Aborted tooLarge() {
        if (isAcrossGroups()) {
            return new Aborted(
                    "TOOLARGE",
                    "a command or transaction whose keys are in several slots may change, or read at once, " + bytesMax
                            + " bytes; nothing was done. Give the keys the same {tag}");
        }
        return new Aborted(
                "TOOLARGE",
                "in a namespace with protocol = " + stored.protocol()
                        + " one command or transaction may change, and answer with, " + bytesMax
                        + " bytes; nothing was done");
    }

    /// See [FlushPermit].
    void permitFlush(int databases) {
        flushable = databases;
    }

    boolean mayFlush(int databases) {
        return (databases & ~flushable) == 0;
    }

    /// Notes that a command has failed only because keys are spread over groups. One Redis would have executed it, so
    /// programs do not expect the rest of its transaction to take effect without it.
    public void refuseTransaction(Aborted reason) {
        refusal = reason;
    }

    /// Throws the reason that [#refuseTransaction] was given, if there is one.
    public void checkTransaction() {
        if (refusal != null) {
            throw refusal;
        }
    }

    /// A blocking command has found nothing. It answers as it does in a transaction, where nobody waits.
    public void block(Blocked wait) {
        blocked = wait;
    }

    /// What was given to [#block] since the last call; null if nothing was.
    public @Nullable Blocked takeBlocked() {
        Blocked taken = blocked;
        blocked = null;
        return taken;
    }

    /// The changed keys with their new items, null for deleted ones.
    public SortedMap<Key, @Nullable Item> changes() {
        return Collections.unmodifiableSortedMap(changes);
    }

    /// What subscribers are to be told, in order.
    public List<Notice> notices() {
        return Collections.unmodifiableList(notices);
    }

    /// About how many bytes changes and notices take; 0 if there are none.
    public long changedBytes() {
        return changedBytes;
    }
}
