package io.murmur.sim;

import io.murmur.cluster.ring.ClusterId;
import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.machine.dialogue.Quorums;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The clients that move values between keys in a run with several regions, and the check that no other region ever
/// lacks a value that it has held.
///
/// The check reads the disks every few milliseconds. So it judges each of these moments as if the link had ended there,
/// besides the real cuts and losses of the run.
final class MovingClients {
    private static final int ACTIVE_FAMILIES = 3;
    private static final int FAMILIES_MAX = 12;
    private static final long CHECK_MILLIS = 15;

    /// Keys that wait for each other are stored by several gateways, which cannot do so atomically. If the region has
    /// no fault of its own meanwhile, the value must be back within this time, even without a link.
    private static final long CYCLE_MILLIS = 2_500;

    /// What one region has held of one family.
    private static final class Holdings {
        private final Set<Value> arrived = new TreeSet<>();
        private final Map<Value, Long> missingSinceNanos = new TreeMap<>();
        private List<StoredObject> lastSeen = List.of();
    }

    private record Copy(KeyFamily family, SimRegion region) {}

    private final World world;
    private final SplittableRandom random;
    private final List<SimRegion> regions;
    private final List<String> violations;
    private final Verdicts verdicts;
    private final Map<KeyFamily, List<Key>> families = new LinkedHashMap<>();
    private final Map<Copy, Holdings> holdings = new LinkedHashMap<>();
    private final Map<SimRegion, Long> lastFaultNanos = new LinkedHashMap<>();
    private final Map<SimRegion, List<ClusterId>> lastLinks = new LinkedHashMap<>();
    private long operations;
    private boolean isFinished;

    MovingClients(World world, long seed, List<SimRegion> regions, List<String> violations, Verdicts verdicts) {
        this.world = world;
        this.random = new SplittableRandom(seed);
        this.regions = regions;
        this.violations = violations;
        this.verdicts = verdicts;
    }

    /// Starts a command of one family. A new family gets one of the `open` regions, if all its nodes know of a link.
    void act(List<SimRegion> open) {
        List<KeyFamily> active =
                families.keySet().stream().filter(KeyFamily::isActive).toList();
        SimRegion region = open.get(random.nextInt(open.size()));
        if (active.size() < ACTIVE_FAMILIES && families.size() < FAMILIES_MAX && mayBegin(region)) {
            var family = new KeyFamily(families.size(), region, random, this::nextId, verdicts);
            families.put(family, family.keys());
            if (families.size() == 1) {
                checkRepeatedly();
            }
        } else if (!active.isEmpty()) {
            KeyFamily family = active.get(random.nextInt(active.size()));
            if (knowsOfLink(family.region())) {
                family.act();
            }
        }
    }

    /// The first moves wait for the second region's copy, so that it holds their values for most of the run.
    private boolean mayBegin(SimRegion region) {
        return knowsOfLink(region) && (!families.isEmpty() || regions.stream().allMatch(SimRegion::isSettled));
    }

    private static boolean knowsOfLink(SimRegion region) {
        return region.cluster().nodes().stream()
                .noneMatch(node -> node.known().linked().isEmpty());
    }

    private OperationId nextId() {
        return new OperationId(2, OperationId.firstSequenceAt(world.wallMillis()) + ++operations);
    }

    void finish() {
        isFinished = true;
    }

    private void checkRepeatedly() {
        if (isFinished) {
            return;
        }
        for (SimRegion region : regions) {
            noteFaults(region);
            families.forEach((family, keys) -> {
                if (!region.isLost() && !region.links().isCopying() && !region.equals(family.region())) {
                    check(new Copy(family, region), keys);
                }
            });
        }
        world.after(CHECK_MILLIS * World.MILLI, this::checkRepeatedly);
    }

    private void noteFaults(SimRegion region) {
        List<SimNode> nodes = region.cluster().nodes();
        List<ClusterId> links =
                region.links().current().stream().map(link -> link.cluster()).toList();
        boolean isHealthy = links.equals(lastLinks.put(region, links))
                && !region.cluster().hasPlan()
                && nodes.stream()
                        .filter(node -> !node.hasDeparted())
                        .allMatch(node -> node.isAlive()
                                && !node.hasLostData()
                                && node.known().peers().stream().allMatch(node.known()::isReachable));
        if (!isHealthy) {
            lastFaultNanos.put(region, world.nanos());
        }
    }

    private void check(Copy copy, List<Key> keys) {
        Holdings held = holdings.computeIfAbsent(copy, _ -> new Holdings());
        ScriptedCluster cluster = copy.region().cluster();
        List<StoredObject> seen = new ArrayList<>();
        keys.forEach(key -> cluster.nodes().forEach(node -> seen.add(node.disk().object(key))));
        if (seen.equals(held.lastSeen) && held.missingSinceNanos.isEmpty()) {
            return;
        }
        held.lastSeen = seen;
        Set<Value> present = new TreeSet<>();
        for (Key key : keys) {
            List<SimNode> replicas =
                    cluster.replicasOf(key).stream().map(cluster.nodes()::get).toList();
            for (Value token : tokensOf(key, replicas)) {
                present.add(token);
                if (!held.arrived.contains(token) && isOnMajority(token, key, replicas)) {
                    held.arrived.add(token);
                }
            }
        }
        held.missingSinceNanos.keySet().removeAll(present);
        verdicts.add("links.movedValues", held.arrived.size());
        List.copyOf(held.arrived).stream()
                .filter(token -> !present.contains(token))
                .forEach(token -> onMissing(token, copy, held));
    }

    private void onMissing(Value token, Copy copy, Holdings held) {
        long since = held.missingSinceNanos.computeIfAbsent(token, _ -> world.nanos());
        long allowedNanos = copy.family().hasCycles() ? CYCLE_MILLIS * World.MILLI : 0;
        if (world.nanos() - since < allowedNanos) {
            return;
        }
        if (!copy.family().hasCycles() || lastFaultNanos.getOrDefault(copy.region(), 0L) < since - allowedNanos / 4) {
            violations.add(copy.region().name() + " has held " + token + " (" + copy.family()
                    + "), but has it under no name since " + since / World.MILLI + " ms");
        }
        held.arrived.remove(token);
        held.missingSinceNanos.remove(token);
    }

    private static boolean isOnMajority(Value token, Key key, List<SimNode> replicas) {
        return replicas.stream()
                        .filter(node -> tokensOf(key, List.of(node)).contains(token))
                        .count()
                >= Quorums.majorityOf(replicas.size());
    }

    /// Returns the tokens that a read of these replicas would find.
    private static Set<Value> tokensOf(Key key, List<SimNode> replicas) {
        StoredObject head = merged(key, replicas);
        List<StoredObject> objects = new ArrayList<>(List.of(head));
        if (head.hasRows()) {
            replicas.stream()
                    .flatMap(node -> node.disk().keys().stream())
                    .filter(row -> row.isElementRow() && row.owner().equals(key))
                    .distinct()
                    .forEach(row ->
                            objects.add(ElementRows.withoutDeleted(head, merged(row, replicas), Safeguards.ALL)));
        }
        return objects.stream()
                .flatMap(object -> object.siblings().stream())
                .filter(Sibling::isValue)
                .flatMap(
                        sibling -> Stream.ofNullable(sibling.value() != null ? sibling.value() : sibling.elementName()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static StoredObject merged(Key key, List<SimNode> replicas) {
        return replicas.stream()
                .map(node -> node.disk().object(key))
                .reduce(StoredObject.ABSENT, new ObjectMerge(Safeguards.ALL)::merge);
    }
}
