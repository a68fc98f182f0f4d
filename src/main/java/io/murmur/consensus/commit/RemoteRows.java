package io.murmur.consensus.commit;

import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.consensus.group.message.TransactionStep;
import io.murmur.consensus.group.state.LockedRows;
import io.murmur.consensus.group.state.StagedChanges;
import io.murmur.engine.feed.Effects;
import io.murmur.engine.feed.FeedRecorder;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.EffectLog;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.Pages;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The rows that a coordinator has locked and fetched from several groups for one attempt. The commands of the
/// transaction run on these rows. Mutable.
///
/// *Hidden rows* are internal rows that clients cannot name, such as scripts and the *pages* in which a large
/// collection is stored. Each group numbers its pages independently, so the [names][HiddenKeys#foreign] of pages
/// include the group. Other hidden rows come from the home group, the participant with the lowest number.
final class RemoteRows implements StoredKeys {

    /// The number of single-page fetches from one collection at which all its pages are requested.
    private static final int PAGES_BEFORE_ALL = 32;
    /// The maximum number of fetches in one attempt. Each fetch makes the commands run again.
    private static final int FETCHES_MAX = 512;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /// Signals that a row must be fetched first. The commands have changed nothing, and run again when the row has
    /// arrived.
    static final class Missing extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final transient Key key;

        private Missing(Key key) {
            super("a row must be fetched from its leader", null, false, false);
            this.key = key;
        }

        Key key() {
            return key;
        }
    }

    /// The group of a hidden row, and the row's name in that group.
    ///
    /// @param owner the key of the collection that last requested the row
    private record Location(GroupId group, Key row, Key owner) {}

    private final CrossGroup request;
    private final GroupId home;
    private final LongSupplier nanoClock;
    private final int runMillisMax;
    private final Map<Key, @Nullable Item> rows = new LinkedHashMap<>();
    private final LookupTable<Key, Location> locations = new LookupTable<>();
    private final LookupTable<Key, Integer> fetchCountByOwner = new LookupTable<>();
    private final SortedMap<GroupId, Long> lastPageNumbers = new TreeMap<>();
    /// Whether a participant has a change feed.
    private boolean recordsEffects;

    private long wallMillis;
    private long fetchedBytes;
    private int fetchCount;
    private long runStartNanos;

    RemoteRows(CrossGroup request, GroupId home, LongSupplier nanoClock, int runMillisMax) {
        this.request = request;
        this.home = home;
        this.nanoClock = nanoClock;
        this.runMillisMax = runMillisMax;
    }

    /// Returns the latest time that any group has reported, which is the time of the transaction.
    long wallMillis() {
        return wallMillis;
    }

    /// Returns whether a locked key, or one of its fields, has expired at [#wallMillis].
    boolean hasExpired(Key key) {
        Item item = rows.get(key);
        return item != null && item.dueAt() <= wallMillis;
    }

    /// Starts the time limit for one run of the commands.
    void beginRun() {
        runStartNanos = nanoClock.getAsLong();
    }

    @Override
    public void checkTime() {
        if (nanoClock.getAsLong() - runStartNanos > runMillisMax * NANOS_PER_MILLI) {
            throw Aborted.timeLimitExceeded(runMillisMax);
        }
    }

    @Override
    public boolean mayAccess(Key key, CommandEnvironment environment) {
        return request.groupByKey().containsKey(key);
    }

    @Override
    public EffectLog effects() {
        return recordsEffects ? new FeedRecorder() : EffectLog.NONE;
    }

    @Override
    public boolean isAcrossGroups() {
        return true;
    }

    @Override
    public Key inGroupOf(Key owner, Key hidden) {
        GroupId group = request.groupByKey().getOrDefault(owner, home);
        Key qualifiedKey = HiddenKeys.foreign(group.number(), hidden);
        locations.put(qualifiedKey, new Location(group, hidden, owner));
        return qualifiedKey;
    }

    @Override
    public @Nullable Item find(Key key) {
        if (!rows.containsKey(key)) {
            throw new Missing(key);
        }
        return rows.get(key);
    }

    /// Adds the rows that a group has sent.
    void add(GroupId group, LockedRows locked) {
        wallMillis = Math.max(wallMillis, locked.wallMillis());
        recordsEffects |= locked.rows().containsKey(HiddenKeys.FEED);
        locked.rows().forEach((key, item) -> {
            // This row holds the last page number that the group has assigned.
            boolean isCounter = key.equals(HiddenKeys.LAST_PAGE);
            if (isCounter) {
                lastPageNumbers.put(group, Pages.decodeCounter(item));
            }
            rows.put(isCounter || HiddenKeys.isPage(key) ? HiddenKeys.foreign(group.number(), key) : key, item);
            fetchedBytes += item == null ? 0 : item.weight();
        });
    }

    GroupId groupOf(Key key) {
        Location location = locations.get(key);
        return location != null ? location.group() : request.groupByKey().getOrDefault(key, home);
    }

    /// Returns the step that fetches a missing row. It must be sent to the group that [#groupOf] returns for the key.
    ///
    /// @throws Aborted if the transaction is not allowed to read the row
    TransactionStep.Fetch fetchStepFor(TransactionId id, Key key) {
        Location location = locations.get(key);
        // Only scripts and pages can be fetched on demand. All other rows must have arrived with the locks.
        if (location == null ? !HiddenKeys.isScript(key) : !HiddenKeys.isPage(location.row())) {
            throw notSupported();
        } else if (++fetchCount > FETCHES_MAX || fetchedBytes > 2 * StagedChanges.BYTES_MAX) {
            throw tooLarge();
        } else if (location == null) {
            return new TransactionStep.Fetch(id, key, null);
        }
        int count = Objects.requireNonNullElse(fetchCountByOwner.get(location.owner()), 0) + 1;
        fetchCountByOwner.put(location.owner(), count);
        // Naming the owner asks for all pages of its collection at once.
        return new TransactionStep.Fetch(id, location.row(), count == PAGES_BEFORE_ALL ? location.owner() : null);
    }

    private static Aborted notSupported() {
        return new Aborted(
                "NOTSUPPORTED",
                "locks and fences cannot be combined with a script, or a command such as RENAME, whose keys are in"
                        + " several slots; nothing was done");
    }

    private static Aborted tooLarge() {
        return new Aborted(
                "TOOLARGE",
                "a command whose keys are in several slots may read and change " + (StagedChanges.BYTES_MAX >> 20)
                        + " MiB; nothing was done. Give the keys the same {tag}");
    }

    /// Divides the changes of a run among the groups.
    ///
    /// @throws Aborted if the changes of a group are too large or not supported
    Function<GroupId, StagedChanges> splitChangesByGroup(Workspace workspace) {
        SortedMap<GroupId, Map<Key, @Nullable Item>> changes = new TreeMap<>();
        workspace.changes().forEach((key, item) -> {
            Location location = locations.get(key);
            GroupId group = groupOf(key);
            if (location == null && !rows.containsKey(key) && !HiddenKeys.isScript(key)) {
                throw notSupported();
            } else if (location == null || HiddenKeys.isPage(location.row())) {
                changes.computeIfAbsent(group, _ -> new LinkedHashMap<>())
                        .put(location == null ? key : location.row(), item);
            } else if (Pages.decodeCounter(item) - lastPageNumbers.getOrDefault(group, 0L)
                    > TransactionStep.PAGE_NUMBERS) {
                // The row is the group's page counter, and the run has used more page numbers than a transaction may
                // use.
                throw tooLarge();
            }
        });
        SortedMap<GroupId, List<Notice>> notices = new TreeMap<>();
        for (Notice notice : workspace.notices()) {
            GroupId group = notice instanceof Notice.KeyEvent event ? groupOf(event.key()) : home;
            notices.computeIfAbsent(group, _ -> new ArrayList<>()).add(notice);
        }
        Effects all = FeedRecorder.effectsOf(workspace);
        return group -> StagedChanges.of(
                changes.getOrDefault(group, Collections.emptyMap()),
                notices.getOrDefault(group, List.of()),
                all == null
                        ? null
                        : new Effects(
                                all.millis(),
                                all.list().stream()
                                        .filter(effect -> groupOf(effect.key()).equals(group))
                                        .toList()),
                key -> rows.get(key) != null);
    }
}
