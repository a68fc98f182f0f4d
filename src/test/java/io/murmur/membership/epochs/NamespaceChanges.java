package io.murmur.membership.epochs;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning.Change;
import io.murmur.cluster.bootstrap.durable.Planning.Kind;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.Moves;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.AgreedSettings;
import io.murmur.config.settings.ClusterRules;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.shard.GroupPlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Simulates an operator who adds, changes and removes namespaces while clients write, and nodes learn epochs late.
///
/// Plans, rules, group numbers and the search for keys are the real code. Replication is a model: a group is one
/// linearizable store, and leaderless writes have sloppy quorums with W = R = 1.
final class NamespaceChanges {

    private static final int STEPS = 1_500;
    private static final int PARTITIONS = 4;
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final List<String> PROTOCOLS = List.of(
            "protocol=active", "protocol=passive", "protocol=raft", "protocol=raft together=off", "protocol=paxos");
    private static final Viewpoint VIEWPOINT = new Viewpoint(_ -> true, _ -> false, Map.of(), 0);
    private static final ClusterTerms TERMS = new ClusterTerms(
            List.of("n1", "n2", "n3", "n4"),
            List.of(),
            3,
            PARTITIONS,
            "default{protocol=active,write-owners=2,read-owners=2,conflict=siblings,durability=fsync}");

    private record Epoch(FormedCluster formed, Namespaces namespaces, GroupPlan groups) {

        Place placeOf(Key key) {
            return new Place(namespaces.of(key).name(), groups.groupOf(key));
        }
    }

    /// Where a key is stored. The group is null in a leaderless namespace.
    private record Place(String namespace, @Nullable GroupId group) {}

    final Set<String> violations = new TreeSet<>();
    int removals;
    int refusedRemovals;

    private final Random random;
    private final PrefixSearch search;
    private final Map<NodeId, Epoch> known = new TreeMap<>();
    private final Map<NodeId, Set<Key>> leaderlessRows = new TreeMap<>();
    private final Map<Key, Place> acknowledged = new TreeMap<>();
    private final Set<GroupId> droppedGroups = new TreeSet<>();
    /// The token counter of each group. All clocks stand at 0.
    private final Map<GroupId, Long> counters = new TreeMap<>();
    private final Map<Key, Long> lastTokens = new TreeMap<>();
    private Epoch latest;

    NamespaceChanges(long seed, Safeguards safeguards) throws BadSettings {
        random = new Random(seed);
        var members = IntStream.rangeClosed(1, 4)
                .mapToObj(number -> new FormedCluster.Member("n" + number, new NodeId(number)))
                .toList();
        latest = epochOf(FormedCluster.firstEpoch(new ClusterId(0, 1), TERMS, members));
        for (NodeId node : latest.formed().nodes()) {
            known.put(node, latest);
            leaderlessRows.put(node, new TreeSet<>());
        }
        search = new PrefixSearch(
                (operation, _, receiver) -> receiver.onOutcome(list((ClientOperation.List) operation), null),
                (_, _) -> CompletableFuture.completedFuture(List.of()),
                this::lastTokenOf,
                () -> latest.namespaces(),
                PARTITIONS,
                () -> 1,
                safeguards);
    }

    private static Epoch epochOf(FormedCluster formed) throws BadSettings {
        Namespaces namespaces = AgreedSettings.of(TERMS, "n1", formed).namespaces();
        return new Epoch(formed, namespaces, new GroupPlan(namespaces, formed.partitionMap()));
    }

    NamespaceChanges run() throws BadSettings {
        for (int step = 0; step < STEPS && violations.isEmpty(); step++) {
            NodeId node = pick(latest.formed().nodes());
            Key key = Key.of(pick(NAMES) + ":key");
            switch (random.nextInt(12)) {
                case 0 -> operate(pick(NAMES));
                case 1 -> write(node, key);
                case 2, 3 -> delete(node, key);
                case 4 -> handOff(node);
                case 5, 6 -> known.put(node, latest);
                default -> advancePlan(node);
            }
            acknowledged.forEach((written, place) -> {
                if (!place.equals(latest.placeOf(written))) {
                    violations.add(
                            written + " was written to " + place + ", but is read from " + latest.placeOf(written));
                }
            });
        }
        return this;
    }

    private void operate(String name) throws BadSettings {
        FormedCluster formed = latest.formed();
        if (formed.planning().plan() == null) {
            Change change = formed.rules().hasNamespace(name) && random.nextInt(4) > 0
                    ? new Change(Kind.REMOVE_NAMESPACE, name, "", ClusterRules.withoutNamespace(formed.rules(), name))
                    : new Change(
                            Kind.NAMESPACE,
                            name,
                            "",
                            ClusterRules.withNamespace(
                                    formed.rules(),
                                    name,
                                    List.of(pick(PROTOCOLS).split(" ", -1))));
            decide(Orders.commitAtOnce(formed, VIEWPOINT, List.of(change)));
        } else if (random.nextInt(40) == 0) {
            decide(Orders.abort(formed, VIEWPOINT));
        }
    }

    private void write(NodeId node, Key key) {
        Epoch epoch = known.get(node);
        if (!epoch.namespaces().isReserved(key)) {
            acknowledged.put(key, epoch.placeOf(key));
            if (epoch.groups().groupOf(key) == null) {
                leaderlessRows.get(node).add(key);
            } else {
                issueToken(epoch, key);
            }
        }
    }

    private void issueToken(Epoch epoch, Key key) {
        GroupId group = Objects.requireNonNull(epoch.groups().groupOf(key));
        long token = Math.max(
                        counters.getOrDefault(group, 0L),
                        epoch.formed().planning().tokenFloor())
                + 1;
        counters.put(group, token);
        Long previous = lastTokens.put(key, token);
        if (previous != null && previous >= token) {
            violations.add(key + " got the token " + token + " after " + previous);
        }
    }

    private OptionalLong lastTokenOf(Key example) {
        long highest = latest.groups().groupsAt(latest.namespaces().indexOf(example)).stream()
                .mapToLong(group -> counters.getOrDefault(group, 0L))
                .max()
                .orElse(0);
        return OptionalLong.of(highest);
    }

    private void delete(NodeId node, Key key) {
        if (!known.get(node).namespaces().isReserved(key)) {
            acknowledged.remove(key);
            leaderlessRows.values().forEach(rows -> rows.remove(key));
        }
    }

    /// Hands a node's hints to a majority of their replicas.
    private void handOff(NodeId node) {
        for (Key key : hintsOf(node)) {
            someReplicas(partitionOf(key), 2)
                    .forEach(replica -> leaderlessRows.get(replica).add(key));
            leaderlessRows.get(node).remove(key);
        }
    }

    private List<Key> hintsOf(NodeId node) {
        return leaderlessRows.get(node).stream()
                .filter(key -> !map().isReplica(node, partitionOf(key)))
                .toList();
    }

    private void advancePlan(NodeId node) throws BadSettings {
        FormedCluster formed = latest.formed();
        known.put(node, latest);
        Moves.Done done = new Moves.Done(Steps.mustCatchUpAll(formed, node) ? catchUp(node) : Map.of(), Map.of());
        PrefixSearch.Findings findings = Steps.mustSearchForKeys(formed, node)
                ? search.examine(formed.reservedNamespace(), formed)
                : PrefixSearch.Findings.UNKNOWN;
        var progress = new Steps.NodeProgress(
                done, hintsOf(node).isEmpty() ? formed.epoch() : 0, findings.keys(), findings.lastToken());
        FormedCluster next = Steps.next(formed, VIEWPOINT, node, progress);
        if (next != null) {
            decide(next);
            String outcome = next.planning().plan() == null ? next.planning().outcome() : "";
            removals += outcome.startsWith(Steps.DONE + "remove-namespace") ? 1 : 0;
            refusedRemovals += outcome.endsWith("has keys, so it was not removed.") ? 1 : 0;
        }
    }

    /// Fetches the partitions whose replicas all know the partition's epoch, and returns these epochs.
    private Map<Integer, Long> catchUp(NodeId node) {
        Map<Integer, Long> caughtUp = new TreeMap<>();
        for (int partition : map().partitionsOf(node)) {
            long epoch = map().epochOf(partition);
            List<NodeId> replicas = map().replicasOf(partition);
            if (replicas.stream()
                    .allMatch(replica -> known.get(replica).formed().epoch() >= epoch)) {
                leaderlessRows.get(node).addAll(rowsOf(replicas, partition));
                caughtUp.put(partition, epoch);
            }
        }
        return caughtUp;
    }

    private Outcome list(ClientOperation.List request) {
        int partition = request.partition();
        List<Key> keys = new ArrayList<>(rowsOf(someReplicas(partition, Math.max(1, request.readQuorum())), partition));
        acknowledged.forEach((key, place) -> {
            if (place.group() != null && latest.groups().homeOf(place.group()) == partition) {
                keys.add(key);
            }
        });
        return new Outcome.Listed(keys, 0, true);
    }

    private void decide(FormedCluster next) throws BadSettings {
        Set<GroupId> previous = new TreeSet<>(latest.groups().replicas().keySet());
        boolean hasSameRules = next.rules().equals(latest.formed().rules())
                && Objects.equals(next.nextRules(), latest.formed().nextRules());
        latest = hasSameRules
                ? new Epoch(next, latest.namespaces(), latest.groups())
                : epochOf(FormedCluster.decode(next.encode()));
        Set<GroupId> groups = latest.groups().replicas().keySet();
        if (!Collections.disjoint(groups, droppedGroups)) {
            violations.add("the id of a dropped group is used again: " + next.rules());
        }
        previous.removeAll(groups);
        droppedGroups.addAll(previous);
    }

    private List<Key> rowsOf(List<NodeId> nodes, int partition) {
        return nodes.stream()
                .flatMap(node -> leaderlessRows.get(node).stream())
                .filter(key -> partitionOf(key) == partition)
                .toList();
    }

    private List<NodeId> someReplicas(int partition, int count) {
        List<NodeId> replicas = new ArrayList<>(map().replicasOf(partition));
        Collections.shuffle(replicas, random);
        return replicas.subList(0, count);
    }

    private PartitionMap map() {
        return latest.formed().partitionMap();
    }

    private int partitionOf(Key key) {
        return map().partitions().of(key);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
