package io.murmur.sim.raft;

import io.murmur.capacity.Evictable;
import io.murmur.capacity.Usage;
import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.group.TestCapacity;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.size.DatabaseSizes;
import io.murmur.consensus.paxos.PaxosReplica;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Pages;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Overfills a database in which the spread namespace evicts its expiring keys. The namespace of the last group has a
/// limit that does not evict. Database 0, which the other workloads use, is only counted. During the faults each node
/// loses and regains the limits at its own times, as if the nodes had different epochs.
///
/// A key that was not evictable must keep its value, and a value that was missing must not return. At the end, the
/// cache must be within its limit, and the stored and the reported sizes must equal a recount.
final class EvictionWorkload {

    static final String EVICTED = "evicted values";
    static final String KEPT = "reads of keys that must not be evicted";
    static final String LISTS = "reads of large lists after a transaction";
    static final String RECOUNTS = "recounted databases";

    private static final int DATABASE = 5;
    private static final int LIMITED = 1 | (1 << DATABASE);
    private static final long LIMIT_BYTES = 1_500;
    private static final int CLIENTS = 6;
    private static final int KEYS_PER_CLIENT = 6;
    private static final int EPOCH_CHANGES = 3;
    private static final long PAUSE_NANOS_MAX = 10 * World.MILLI;
    private static final String HOUR = "3600";
    private static final String MISSING = "";

    /// What the only client of a key knows about it.
    private static final class Known {
        private String value = MISSING;

        /// The values of writes whose outcome is unknown.
        private final Set<String> possible = new LinkedHashSet<>();

        private final Set<String> evictable = new LinkedHashSet<>();
    }

    /// The capacities of one process.
    private record Namespaces(TestCapacity evicting, TestCapacity refusing) {}

    private final ShardSimulation simulation;
    private final World world;
    private final SplittableRandom random;
    private final CommitCalls calls;
    private final Map<Integer, Namespaces> capacities = new TreeMap<>();
    private final Map<String, Known> strings = new TreeMap<>();
    private final Set<Key> permanentRows = new TreeSet<>();
    private int writes;

    EvictionWorkload(ShardSimulation simulation) {
        this.simulation = simulation;
        this.world = simulation.world;
        this.random = world.stream();
        this.calls = new CommitCalls(simulation, CommitProtocol.THREE_PHASE, DATABASE);
    }

    /// Gives a new process of a node its capacities.
    void onStart(int place) {
        var namespaces = new Namespaces(new TestCapacity(), new TestCapacity());
        for (TestCapacity capacity : List.of(namespaces.evicting(), namespaces.refusing())) {
            capacity.limitedDatabases = LIMITED;
            capacity.evictingDatabase = DATABASE;
            capacity.limitBytes = LIMIT_BYTES;
            // With arbitrary idle times, keys are also chosen while they are in use.
            capacity.idleTimes = _ -> random.nextInt(100);
        }
        namespaces.evicting().rule = Evictable.EXPIRING;
        namespaces.refusing().rule = Evictable.NONE;
        capacities.put(place, namespaces);
    }

    TestCapacity capacityOf(int place, GroupId group) {
        Namespaces namespaces = Objects.requireNonNull(capacities.get(place));
        return evicts(group) ? namespaces.evicting() : namespaces.refusing();
    }

    private boolean evicts(GroupId group) {
        return !group.equals(simulation.groups.getLast());
    }

    void begin() {
        for (int client = 0; client < CLIENTS; client++) {
            useString("client" + client);
        }
        if (simulation.groups.stream().noneMatch(simulation::isPaxos)) {
            useList();
        }
        lock(0);
        lock(1);
        for (int i = 0; i < EPOCH_CHANGES; i++) {
            int place = random.nextInt(simulation.nodes.size());
            long from = random.nextLong(ShardSimulation.FAULTS_NANOS * 3 / 4);
            world.after(from, () -> setLimited(place, 0));
            world.after(from + random.nextLong(ShardSimulation.FAULTS_NANOS / 4), () -> setLimited(place, LIMITED));
        }
    }

    private void setLimited(int place, int databases) {
        simulation.groups.forEach(group -> capacityOf(place, group).limitedDatabases = databases);
    }

    private void later(Runnable action) {
        if (world.nanos() < ShardSimulation.FAULTS_NANOS) {
            world.after(random.nextLong(PAUSE_NANOS_MAX), action);
        }
    }

    /// Reads a key, and replaces it with a value that may or may not be evicted.
    private void useString(String client) {
        String key = CommitCalls.key(client, random.nextInt(KEYS_PER_CLIENT));
        Known known = strings.computeIfAbsent(key, _ -> new Known());
        Runnable next = () -> later(() -> useString(client));
        calls.ask(Request.of("GET", key), next, reply -> {
            judgeRead(key, known, reply instanceof Reply.Bulk bulk ? textOf(bulk.bytes()) : MISSING);
            boolean expires = random.nextBoolean();
            String value = ++writes + (expires ? ".".repeat(300) : "");
            if (expires && evicts(calls.groupOf(key))) {
                known.evictable.add(value);
            }
            Request write = expires ? Request.of("SET", key, value, "EX", HOUR) : Request.of("SET", key, value);
            calls.send(write, outcome -> {
                if (outcome instanceof Outcome.Answered) {
                    known.value = value;
                } else if (outcome instanceof Outcome.Unanswered) {
                    known.possible.add(value);
                }
                next.run();
            });
        });
    }

    private static String textOf(byte[] bytes) {
        return Value.ofOwned(bytes).toString();
    }

    private void judgeRead(String key, Known known, String found) {
        boolean mayBeEvicted =
                known.evictable.contains(known.value) || !Collections.disjoint(known.possible, known.evictable);
        if (found.equals(known.value) || known.possible.remove(found)) {
            simulation.verdicts.add(KEPT, found.equals(MISSING) || known.evictable.contains(found) ? 0 : 1);
        } else if (found.equals(MISSING) && mayBeEvicted) {
            simulation.verdicts.add(EVICTED, 1);
        } else {
            simulation.violations.add(key + " had the value '" + known.value + "', and now has '" + found + "'");
        }
        known.value = found;
    }

    /// Creates a list with pages, and extends it in a transaction across groups. If the list were evicted while the
    /// transaction is prepared, its head would return without its pages.
    private void useList() {
        int number = random.nextInt(2);
        String list = CommitCalls.key("list", number);
        Request fill = CommitCalls.command(
                "RPUSH",
                Stream.concat(Stream.of(list), Collections.nCopies(12, "x".repeat(1_000)).stream())
                        .toList());
        Request expire = Request.of("EXPIRE", list, HOUR);
        List<Request> across = List.of(
                Request.of("RPUSH", list, "y"), expire, Request.of("SET", CommitCalls.key("other", number + 1), "v"));
        Runnable next = () -> later(this::useList);
        Runnable read = () -> calls.ask(Request.of("LRANGE", list, "0", "-1"), next, reply -> {
            if (reply instanceof Reply.Array(var elements)) {
                simulation.verdicts.add(LISTS, elements.size() > 12 ? 1 : 0);
            } else {
                simulation.violations.add(list + " cannot be read: " + reply);
            }
            next.run();
        });
        calls.send(
                List.of(Request.of("DEL", list), fill, expire),
                List.of(),
                _ -> calls.send(across, List.of(), _ -> read.run()));
    }

    /// Takes a lock and uses its token, which leaves a fence beside an evictable key.
    private void lock(int number) {
        String lock = CommitCalls.key("lock", number);
        String fenced = CommitCalls.key("fenced", number);
        Runnable again = () -> later(() -> lock(number));
        calls.ask(Request.of("KV.LOCK", lock, "owner", HOUR + "000"), again, token -> {
            permanentRows.add(keyOf(lock));
            String text = Long.toString(((Reply.Int) token).value());
            calls.ask(Request.of("KV.FENCE", text, "SET", fenced, "v", "EX", HOUR), again, reply -> {
                if (reply.equals(Replies.OK)) {
                    permanentRows.add(HiddenKeys.fence(keyOf(fenced)));
                }
            });
        });
    }

    private static Key keyOf(String name) {
        return Key.inDatabase(DATABASE, Value.of(name).bytes());
    }

    /// Returns the keys and fences that the registers of a Paxos group hold.
    private static NavigableMap<Key, Row> unpack(NavigableMap<Key, Row> registers) {
        NavigableMap<Key, Row> rows = new TreeMap<>();
        registers.forEach((key, register) -> {
            for (Key row : List.of(key, HiddenKeys.fence(key))) {
                Item item = PaxosReplica.contents().of(key, register).find(row);
                if (item != null) {
                    rows.put(row, new Row(item, register.index()));
                }
            }
        });
        return rows;
    }

    /// @param storedRows the final rows of each group
    void judge(Map<GroupId, NavigableMap<Key, Row>> storedRows) {
        Map<GroupId, NavigableMap<Key, Row>> rows = new TreeMap<>(storedRows);
        rows.replaceAll((group, own) -> simulation.isPaxos(group) ? unpack(own) : own);
        calls.judge();
        strings.forEach((key, known) -> {
            Row row = Objects.requireNonNull(rows.get(calls.groupOf(key))).get(keyOf(key));
            judgeRead(
                    key,
                    known,
                    row == null ? MISSING : row.item().content().value().toString());
        });
        for (Key key : permanentRows) {
            simulation.verdicts.add(KEPT, 1);
            if (rows.values().stream().noneMatch(own -> own.containsKey(key))) {
                simulation.violations.add("the lock or fence " + key + " is gone");
            }
        }
        rows.forEach((group, own) -> {
            judgeSizes(group, own);
            if (!simulation.isPaxos(group)) {
                judgePages(group, own);
            }
            long bytes = recount(own, DATABASE).bytes();
            if (evicts(group) && bytes > LIMIT_BYTES) {
                simulation.violations.add("group " + group + " still has " + bytes + " bytes");
            }
        });
    }

    private void judgeSizes(GroupId group, NavigableMap<Key, Row> rows) {
        DatabaseSizes stored = DatabaseSizes.of(itemOf(rows, HiddenKeys.SIZES));
        // Paxos replicas keep their counts only in memory.
        boolean storesSizes = !simulation.isPaxos(group);
        if (storesSizes && (stored.counted() != LIMITED || stored.complete() != LIMITED)) {
            simulation.violations.add("group " + group + " has not counted its limited databases");
            return;
        }
        for (int database : List.of(0, DATABASE)) {
            simulation.verdicts.add(RECOUNTS, 1);
            Usage expected = recount(rows, database);
            List<Usage> claims = new ArrayList<>(storesSizes ? List.of(stored.usage(database)) : List.of());
            simulation
                    .placesOf(group)
                    .forEach(place -> claims.add(capacityOf(place, group).usage(group.number(), database)));
            if (!claims.stream().allMatch(expected::equals)) {
                simulation.violations.add("group " + group + " has " + expected + ", and reports " + claims);
            }
        }
        for (int place = 0; place < simulation.nodes.size(); place++) {
            if (simulation.nodes.get(place).process() > 0
                    && !simulation.placesOf(group).contains(place)
                    && capacityOf(place, group).hasReport(group.number())) {
                simulation.violations.add("node " + place + " reports group " + group + " without a replica");
            }
        }
    }

    private static Usage recount(NavigableMap<Key, Row> rows, int database) {
        return rows.entrySet().stream()
                .filter(row -> row.getKey().database() == database)
                .map(row -> new Usage(1, row.getValue().item().size(row.getKey())))
                .reduce(Usage.NONE, Usage::plus);
    }

    /// Checks that the pages of evicted lists are freed, and no others.
    private void judgePages(GroupId group, NavigableMap<Key, Row> rows) {
        Workspace keys = new Workspace(key -> itemOf(rows, key), 0);
        Set<Key> owned = new TreeSet<>();
        try {
            rows.forEach((key, row) -> owned.addAll(new Pages(keys, key)
                    .all(row.item(), Integer.MAX_VALUE, Long.MAX_VALUE)
                    .keySet()));
        } catch (IllegalArgumentException broken) {
            simulation.violations.add("a list is broken: " + broken);
        }
        if (!rows.keySet().stream().filter(HiddenKeys::isPage).allMatch(owned::contains)) {
            simulation.violations.add("group " + group + " has unused pages");
        }
    }

    private static @Nullable Item itemOf(NavigableMap<Key, Row> rows, Key key) {
        Row row = rows.get(key);
        return row == null ? null : row.item();
    }
}
