package io.murmur.sim.backup;

import io.murmur.backup.archive.BackupWriter;
import io.murmur.backup.archive.EntryPosition;
import io.murmur.backup.archive.FeedPosition;
import io.murmur.backup.archive.PackedEntries;
import io.murmur.backup.archive.Period;
import io.murmur.backup.changes.FeedSource;
import io.murmur.backup.follow.FollowedCluster;
import io.murmur.bytes.BytesWriter;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.feed.FeedStatus;
import io.murmur.engine.keyspace.Cause;
import io.murmur.engine.stream.Effect;
import io.murmur.engine.stream.FeedEntry;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.FeedNames;
import io.murmur.resp.Request;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster whose namespaces hold lists, with short feeds and with clocks that differ slightly between its groups. It
/// remembers every change, and so knows the true state at any moment.
final class SimCluster implements FeedSource {

    static final List<String> NAMES = List.of("default", "orders", "users");

    /// The entries that a stream keeps. A follower that copies every second keeps up, and one that pauses does not.
    private static final int FEED_ENTRIES = 30;

    private static final int KEYS_PER_GROUP = 3;
    private static final int MASTERS = 2;

    /// A change of one key.
    ///
    /// @param element the appended element, or null for a deletion
    private record Change(
            String namespace,
            long millis,
            String key,
            @Nullable String element) {}

    /// A flush that has deleted keys of a namespace with a feed.
    ///
    /// @param deleted the keys of those namespaces
    record Mistake(Period period, Map<String, SortedMap<String, List<String>>> deleted) {}

    /// A transaction that one group has committed and another has only prepared. It locks that group's key 0.
    private record Prepared(String transaction, Change change) {}

    /// One Raft group.
    private final class Group {
        private final String namespace;
        private final int number;
        private final long leadMillis = random.nextInt(4);
        private final SortedMap<String, List<String>> keys = new TreeMap<>();
        private final NavigableMap<EntryPosition, FeedEntry> feed = new TreeMap<>();
        private @Nullable EntryPosition first;
        private @Nullable Prepared prepared;
        private long millis;

        private Group(String namespace, int number) {
            this.namespace = namespace;
            this.number = number;
        }

        private long now() {
            millis = Math.max(millis, clock.getAsLong() + leadMillis);
            return millis;
        }

        private boolean showsFeed() {
            return first != null && !suspended.contains(namespace);
        }

        private String stream() {
            return FeedNames.streamOf(namespace, number);
        }

        private EntryPosition last() {
            return feed.isEmpty() ? Objects.requireNonNull(first) : feed.lastKey();
        }

        private void append(long timeMillis, String key, Cause cause, String transaction, Object... words) {
            if (first != null) {
                var effect = new Effect(Key.of(key), cause, Request.ofWords(words), null);
                feed.put(
                        new EntryPosition(now(), last().sequence() + 1),
                        new FeedEntry(effect, timeMillis, transaction, !transaction.isEmpty()));
                first = feed.size() > FEED_ENTRIES ? feed.pollFirstEntry().getKey() : first;
            }
        }

        private String key(int index) {
            return FeedNames.prefixOf(namespace) + number + "-" + index;
        }

        private void push(String transaction) {
            int index = random.nextInt(prepared == null ? 0 : 1, KEYS_PER_GROUP);
            var change = new Change(namespace, now(), key(index), "e" + changes.size());
            change(change);
            appendPush(change, transaction);
        }

        private void appendPush(Change change, String transaction) {
            String element = Objects.requireNonNull(change.element);
            append(change.millis, change.key, Cause.WRITE, transaction, "RPUSH", change.key, element);
        }

        /// The change counts at once, because the transaction is decided. Only its entry comes later.
        private void prepare(String transaction) {
            prepared = new Prepared(transaction, new Change(namespace, now(), key(0), "e" + changes.size()));
            change(prepared.change);
        }

        private void commit() {
            if (prepared != null) {
                appendPush(prepared.change, prepared.transaction);
                prepared = null;
            }
        }

        private void deleteAll(Cause cause) {
            commit();
            for (String key : List.copyOf(keys.keySet())) {
                change(new Change(namespace, now(), key, null));
                append(now(), key, cause, "", "DEL", key);
            }
        }

        private void change(Change change) {
            changes.add(change);
            apply(change, keys);
        }
    }

    final String id;
    final List<Mistake> mistakes = new ArrayList<>();
    private final RandomGenerator random;
    private final LongSupplier clock;
    private final SortedMap<String, List<Group>> namespaces = new TreeMap<>();
    private final List<Change> changes = new ArrayList<>();

    /// The namespaces whose feeds are recorded, but are off for readers and backups.
    private final Set<String> suspended = new TreeSet<>();

    private int planCount;
    private int flushCount;

    SimCluster(String id, RandomGenerator random, LongSupplier clock) {
        this.id = id;
        this.random = random;
        this.clock = clock;
        NAMES.forEach(this::create);
        switchFeed("orders");
        NAMES.stream()
                .filter(name -> !name.equals("orders") && random.nextBoolean())
                .forEach(this::switchFeed);
    }

    private static void apply(Change change, Map<String, List<String>> keys) {
        if (change.element == null) {
            keys.remove(change.key);
        } else {
            keys.merge(
                    change.key,
                    List.of(change.element),
                    (old, added) -> Stream.concat(old.stream(), added.stream()).toList());
        }
    }

    /// Returns the keys of a namespace after all changes up to a time.
    SortedMap<String, List<String>> stateAt(String namespace, long millis) {
        SortedMap<String, List<String>> keys = new TreeMap<>();
        changes.stream()
                .filter(change -> change.namespace.equals(namespace) && change.millis <= millis)
                .forEach(change -> apply(change, keys));
        return keys;
    }

    /// Returns a number that changes with every plan.
    int planCount() {
        return planCount;
    }

    FollowedCluster.Namespaces namespaces() {
        SortedSet<String> withFeeds = new TreeSet<>(namespaces.keySet());
        withFeeds.removeIf(name -> !groupsOf(name).getFirst().showsFeed());
        return new FollowedCluster.Namespaces(id, new TreeSet<>(namespaces.keySet()), withFeeds, Set.of());
    }

    private List<Group> groupsOf(String namespace) {
        return namespaces.getOrDefault(namespace, List.of());
    }

    private void create(String namespace) {
        namespaces.put(
                namespace,
                IntStream.range(0, 1 + random.nextInt(MASTERS))
                        .mapToObj(number -> new Group(namespace, number))
                        .toList());
    }

    /// Empties and removes a namespace, or creates it again.
    void removeOrCreate(String namespace) {
        planCount++;
        if (namespaces.containsKey(namespace)) {
            groupsOf(namespace).forEach(group -> group.deleteAll(Cause.WRITE));
            namespaces.remove(namespace);
            suspended.remove(namespace);
        } else {
            create(namespace);
            switchFeed(namespace);
        }
    }

    /// Suspends a feed that is on, or switches a suspended one on again.
    void suspendOrResume(String namespace) {
        planCount++;
        if (!suspended.remove(namespace) && groupsOf(namespace).stream().anyMatch(Group::showsFeed)) {
            suspended.add(namespace);
        }
    }

    Set<String> suspended() {
        return suspended;
    }

    void switchFeed(String namespace) {
        commitAll();
        planCount++;
        suspended.remove(namespace);
        for (Group group : groupsOf(namespace)) {
            group.first = group.first == null ? new EntryPosition(group.now() + 1, 0) : null;
            group.millis++;
            group.feed.clear();
        }
    }

    /// Writes one key, or a key of each group of a namespace in one transaction.
    void write() {
        List<Group> groups = groupsOf(NAMES.get(random.nextInt(NAMES.size())));
        if (groups.size() > 1 && random.nextInt(4) == 0) {
            long millis = groups.stream().mapToLong(Group::now).max().orElseThrow();
            String transaction = "n1-1-" + changes.size();
            for (Group group : groups) {
                group.millis = millis;
                if (group.number > 0 && group.prepared == null && random.nextInt(3) == 0) {
                    group.prepare(transaction);
                } else {
                    group.push(transaction);
                }
            }
        } else if (!groups.isEmpty()) {
            groups.get(random.nextInt(groups.size())).push("");
        }
    }

    /// Commits the prepared transactions.
    void commitAll() {
        namespaces.values().stream().flatMap(List::stream).forEach(Group::commit);
    }

    /// Deletes all keys with one command, or with one for each master, as a Redis Cluster client does.
    ///
    /// @param pause lets a short time pass
    void flush(boolean isByMaster, Runnable pause) {
        Map<String, SortedMap<String, List<String>>> deleted = new TreeMap<>();
        List<Long> times = new ArrayList<>();
        commitAll();
        for (int master = 0; master < MASTERS; master++) {
            if (isByMaster && master > 0) {
                pause.run();
            }
            for (Group group : groupsAt(master)) {
                if (isByMaster && random.nextBoolean()) {
                    group.push("");
                }
                if (group.first != null) {
                    deleted.computeIfAbsent(group.namespace, _ -> new TreeMap<>())
                            .putAll(group.keys);
                    times.add(group.now());
                }
                group.append(
                        group.now(),
                        "",
                        Cause.FLUSHED,
                        "",
                        "ECHO",
                        "flush-" + flushCount + (isByMaster ? "-" + master : ""));
                group.deleteAll(Cause.FLUSHED);
            }
        }
        flushCount++;
        if (deleted.values().stream().anyMatch(keys -> !keys.isEmpty())) {
            mistakes.add(new Mistake(new Period(Collections.min(times), Collections.max(times)), deleted));
        }
    }

    private List<Group> groupsAt(int master) {
        return namespaces.values().stream()
                .flatMap(List::stream)
                .filter(group -> group.number == master)
                .toList();
    }

    /// Writes the keys into a backup, and returns the positions of the feeds.
    List<FeedPosition> cut(BackupWriter writer) throws IOException {
        List<FeedPosition> positions = new ArrayList<>();
        for (Group group : namespaces.values().stream().flatMap(List::stream).toList()) {
            BackupWriter.Part part = writer.part(group.namespace, group.number);
            SortedMap<Key, DumpedKey> sorted = new TreeMap<>();
            group.keys.forEach((key, elements) -> sorted.put(Key.of(key), Lists.dump(key, elements)));
            for (DumpedKey key : sorted.values()) {
                part.add(key);
            }
            part.finish();
            if (group.showsFeed()) {
                List<String> included = group.prepared == null ? List.of() : List.of(group.prepared.transaction);
                positions.add(new FeedPosition(
                        group.namespace, group.stream(), group.last().toString(), group.now(), included));
            }
        }
        return positions;
    }

    @Override
    public List<FeedStatus> streamsOf(String namespace) {
        return groupsOf(namespace).stream()
                .filter(Group::showsFeed)
                .map(group -> new FeedStatus(
                        group.stream(),
                        String.valueOf(group.first),
                        group.last().toString(),
                        (group.prepared == null ? group.now() : group.prepared.change.millis) - 1,
                        group.now()))
                .toList();
    }

    @Override
    public Value entriesAfter(String stream, String position) {
        EntryPosition after = EntryPosition.parse(position);
        BytesWriter out = new BytesWriter(0);
        namespaces.values().stream()
                .flatMap(List::stream)
                .filter(group -> group.showsFeed()
                        && group.stream().equals(stream)
                        && (after.equals(group.first) || group.feed.containsKey(after)))
                .flatMap(group -> group.feed.tailMap(after, false).entrySet().stream())
                .limit(1 + random.nextInt(8))
                .forEach(entry -> PackedEntries.write(
                        out, entry.getKey(), entry.getValue().toStored()));
        return Value.ofOwned(out.toByteArray());
    }
}
