package io.murmur.sim.raft;

import io.murmur.backup.archive.EntryPosition;
import io.murmur.bytes.BytesReader;
import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.group.message.CutStep;
import io.murmur.consensus.group.message.FrozenGroup;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.engine.Engine;
import io.murmur.engine.feed.FeedStatus;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.FeedSettings;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.engine.stream.FeedEntry;
import io.murmur.engine.stream.StreamPayload;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Cuts backups and asks for complete times while other workloads run. At the end, it checks the change feeds:
///
/// - Replaying a feed gives the group's rows, and at the position of a backup, the strings of that backup.
/// - No entry follows a complete time that is not later than it.
/// - Its own accounts and those of [CommitStrings] balance at every millisecond.
///
/// It can also suspend the feeds and switch them on again. Each node learns of that at its own time.
final class FeedWorkload {

    static final String KEYS = "keys compared with their replay";
    static final String CUTS = "backups compared with a replay";
    static final String STATUSES = "complete times";
    static final String MOMENTS = "moments with balanced accounts";

    static final String SUSPENSIONS = "suspensions of a feed during faults";
    static final FeedSettings SETTINGS =
            new FeedSettings("default", "__changes__", Long.MAX_VALUE / 2, Long.MAX_VALUE / 2, Long.MAX_VALUE / 2);

    /// The period of the other workloads, so that a backup often shares its batch with their writes.
    private static final long PERIOD_NANOS = 60 * World.MILLI;

    /// Longer than a leader keeps a feed that is off.
    private static final long LAST_SUSPENSION_NANOS = 11_000 * World.MILLI;

    private static final Engine ENGINE = new Engine(Integer.MAX_VALUE);

    private record Backup(GroupId group, String position, long millis, Map<Key, Item> rows) {}

    private record Status(GroupId group, FeedStatus status) {}

    private final ShardSimulation simulation;
    private final CommitCalls calls;
    private final boolean transfers;
    private final SplittableRandom random;
    private final List<Backup> backups = new ArrayList<>();
    private final List<Status> statuses = new ArrayList<>();
    private final boolean suspends;
    private final List<ShardNode> suspendedNodes = new ArrayList<>();
    private int cuts;

    FeedWorkload(ShardSimulation simulation, CommitProtocol commit, boolean suspends) {
        this.suspends = suspends;
        this.transfers = commit != CommitProtocol.OFF;
        this.simulation = simulation;
        this.calls = new CommitCalls(simulation, commit);
        this.random = simulation.world.stream();
    }

    void begin() {
        for (long nanos = PERIOD_NANOS; nanos < ShardSimulation.FAULTS_NANOS; nanos += PERIOD_NANOS) {
            GroupId group = simulation.groups.get(random.nextInt(simulation.groups.size()));
            simulation.world.after(
                    nanos + random.nextLong(8 * World.MILLI),
                    () -> ask(
                            group,
                            new GroupOperation.DescribeFeed(),
                            reply -> statuses.add(new Status(group, FeedStatus.of(reply)))));
            simulation.world.after(nanos + random.nextLong(4 * World.MILLI), () -> backUp(group, "cut" + cuts++));
            if (transfers) {
                simulation.world.after(nanos + random.nextLong(PERIOD_NANOS), this::transfer);
            }
            if (suspends && random.nextInt(3) == 0) {
                simulation.world.after(nanos, this::switchAtOneNode);
            }
        }
    }

    /// A feed that has not started would not start while it is suspended, so all must have reported a status.
    private void switchAtOneNode() {
        ShardNode node = simulation.nodes.get(random.nextInt(simulation.nodes.size()));
        boolean haveStarted = statuses.stream().map(Status::group).toList().containsAll(simulation.groups);
        if (!suspendedNodes.remove(node) && haveStarted) {
            suspendedNodes.add(node);
            simulation.verdicts.add(SUSPENSIONS, 1);
        }
    }

    boolean isSuspendedAt(ShardNode node) {
        return suspendedNodes.contains(node);
    }

    void finish() {
        if (suspends) {
            suspendedNodes.addAll(simulation.nodes);
            simulation.world.runUntil(simulation.world.nanos() + LAST_SUSPENSION_NANOS);
        }
    }

    /// Each transfer has its own accounts, so that it waits for no lock.
    private void transfer() {
        String family = "feed account" + simulation.world.nanos();
        int from = random.nextInt(simulation.groups.size());
        calls.send(
                List.of(
                        Request.of("INCRBY", CommitCalls.key(family, from), "-1"),
                        Request.of("INCRBY", CommitCalls.key(family, from + 1), "1")),
                List.of(),
                _ -> {});
    }

    private void ask(GroupId group, GroupOperation operation, Consumer<Reply> then) {
        calls.send(group, operation, outcome -> {
            if (outcome instanceof Outcome.Answered(_, var reply) && !(reply instanceof Reply.Failure)) {
                then.accept(reply);
            }
        });
    }

    private static GroupOperation step(Object... words) {
        return new GroupOperation.Cut(Request.ofWords(
                Stream.concat(Stream.of(CutStep.COMMAND), Stream.of(words)).toList()));
    }

    private void backUp(GroupId group, String id) {
        ask(
                group,
                step(CutStep.HOLD, id),
                _ -> ask(group, step(CutStep.FREEZE, id), reply -> {
                    FrozenGroup frozen = FrozenGroup.of(((Reply.Bulk) reply).bytes());
                    readPage(
                            new Backup(group, frozen.position(), frozen.wallMillis(), new TreeMap<>()),
                            id,
                            step(CutStep.PAGE, id));
                }));
    }

    private void readPage(Backup backup, String id, GroupOperation page) {
        ask(backup.group, page, reply -> {
            if (reply instanceof Reply.Array(var parts)) {
                for (BytesReader in = new BytesReader(((Reply.Bulk) parts.getLast()).bytes()); !in.isAtEnd(); ) {
                    backup.rows.put(Key.ofOwned(in.bytes()), Item.readFrom(in));
                }
                readPage(backup, id, step(CutStep.PAGE, id, ((Reply.Bulk) parts.getFirst()).bytes()));
            } else {
                backups.add(backup);
                ask(backup.group, step(CutStep.END, id), _ -> {});
            }
        });
    }

    void judge() {
        List<FeedEntry> all = new ArrayList<>();
        for (GroupId group : simulation.groups) {
            // The replicas are equal by now, and a node that has left has fewer rows or older ones.
            var newest = simulation.nodes.stream()
                    .filter(node -> node.process() > 0)
                    .map(node -> node.rowsOf(group))
                    .filter(stored -> stored.containsKey(HiddenKeys.FEED))
                    .max(Comparator.comparingLong(stored ->
                            Objects.requireNonNull(stored.get(HiddenKeys.FEED)).index()))
                    .orElse(null);
            if (newest == null) {
                simulation.violations.add("the feed of " + group + " is gone");
                return;
            }
            Map<Key, Item> rows = newest.entrySet().stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, row -> row.getValue().item(), (one, _) -> one, TreeMap::new));
            all.addAll(replay(group, rows));
        }
        judgeAccounts(all);
    }

    private List<FeedEntry> replay(GroupId group, Map<Key, Item> rows) {
        Workspace stored = new Workspace(rows::get, 0);
        StreamContent feed =
                StreamPayload.contentOf(stored, Elements.of(stored, HiddenKeys.FEED, CollectionType.STREAM));
        Map<Key, Item> copy = new TreeMap<>();
        List<FeedEntry> entries = new ArrayList<>();
        for (StreamContent.Entry raw : feed.entries()) {
            String id = raw.id().millis() + "-" + raw.id().sequence();
            FeedEntry entry = FeedEntry.of(
                    raw.fieldsAndValues().stream().map(Value::bytes).toList());
            entries.add(entry);
            Workspace workspace = new Workspace(copy::get, entry.millis());
            Request command = entry.effect().command();
            if (!command.text(0).startsWith("KV.")
                    && ENGINE.run(
                                    command,
                                    workspace,
                                    Client.forDatabase(entry.effect().key().database()))
                            instanceof Reply.Failure failure) {
                simulation.violations.add(command.text(0) + " cannot be replayed: " + failure);
            }
            workspace.changes().forEach((key, item) -> copy.compute(key, (_, _) -> item));
            backups.stream()
                    .filter(backup -> backup.group.equals(group) && backup.position.equals(id))
                    .forEach(backup -> {
                        simulation.verdicts.add(CUTS, 1);
                        compare("the backup at " + id, strings(backup.rows), strings(copy), backup.millis);
                    });
            judgeCompleteTimes(group, id, entry);
        }
        simulation.verdicts.add(
                STATUSES,
                statuses.stream().filter(status -> status.group.equals(group)).count());
        simulation.verdicts.add(
                KEYS, compare("the final state", rows, copy, feed.lastId().millis()));
        return entries;
    }

    private void judgeCompleteTimes(GroupId group, String id, FeedEntry entry) {
        for (Status known : statuses) {
            if (known.group.equals(group)
                    && entry.millis() <= known.status.completeMillis()
                    && EntryPosition.parse(id).isAfter(EntryPosition.parse(known.status.last()))) {
                simulation.violations.add("the entry " + id + " of " + entry.millis() + " follows " + known.status);
            }
        }
    }

    private static Map<Key, Item> strings(Map<Key, Item> rows) {
        Map<Key, Item> strings = new TreeMap<>(rows);
        strings.values().removeIf(item -> !(item.content() instanceof Content.Text));
        return strings;
    }

    /// Returns the number of keys.
    private int compare(String name, Map<Key, Item> expected, Map<Key, Item> replayed, long millis) {
        Set<Key> keys = new TreeSet<>(expected.keySet());
        keys.addAll(replayed.keySet());
        keys.removeIf(HiddenKeys::isHidden);
        for (Key key : keys) {
            if (!describe(expected, key, millis).equals(describe(replayed, key, millis))) {
                simulation.violations.add(key + " is " + describe(expected, key, millis) + " in " + name + ", but "
                        + describe(replayed, key, millis) + " by the feed");
            }
        }
        return keys.size();
    }

    private static List<Reply> describe(Map<Key, Item> rows, Key key, long millis) {
        Workspace workspace = new Workspace(rows::get, millis);
        return Stream.of("DUMP", "PEXPIRETIME")
                .map(name ->
                        ENGINE.run(Request.ofWords(name, key.name()), workspace, Client.forDatabase(key.database())))
                .toList();
    }

    private void judgeAccounts(List<FeedEntry> entries) {
        Map<Key, Long> balances = new TreeMap<>();
        SortedMap<Long, List<FeedEntry>> byTime = entries.stream()
                .filter(entry -> entry.effect().key().toString().contains("account"))
                .collect(Collectors.groupingBy(FeedEntry::millis, TreeMap::new, Collectors.toList()));
        byTime.forEach((millis, changes) -> {
            changes.forEach(entry ->
                    balances.put(entry.effect().key(), entry.effect().command().number(2)));
            simulation.verdicts.add(MOMENTS, 1);
            if (balances.values().stream().mapToLong(Long::longValue).sum() != 0) {
                simulation.violations.add("the accounts do not balance at " + millis);
            }
        });
    }
}
