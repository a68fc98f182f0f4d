package io.murmur.sim;

import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// Two linked regions, for runs that choose each fault themselves. The regions are numbered 0 and 1.
public final class LinkedPair {

    private static final long POLL_MILLIS = 100;
    private static final long WAIT_MILLIS_MAX = 60_000;

    private final List<SimRegion> regions = new ArrayList<>();

    /// Starts two empty regions, and waits until they are linked. Their links carry large collections in small pages.
    public LinkedPair(World world, ScriptedCluster.Shape shape, int partitions, Safeguards safeguards) {
        var east = new SimRegion(world, regions, shape, partitions, false, safeguards);
        var west = new SimRegion(world, regions, shape, partitions, false, safeguards);
        regions.forEach(LinkedCollections::useSmallPages);
        cluster(0).pass(ScriptedCluster.DETECTION_MILLIS);
        east.link(west);
        west.link(east);
        await(() -> east.isSettled() && west.isSettled());
        cluster(0).pass(ScriptedCluster.DETECTION_MILLIS);
    }

    public ScriptedCluster cluster(int region) {
        return regions.get(region).cluster();
    }

    /// Cuts the connections that a region opens.
    public void cutFrom(int region) {
        regions.get(region).cutTo(regions.get(1 - region));
    }

    /// Starts an empty region with one partition, and links it with only one of the two.
    void linkThirdRegionOnlyWith(int region) {
        SimRegion older = regions.get(region);
        var third =
                new SimRegion(older.cluster().world(), regions, older.cluster().shape(), 1, false, Safeguards.ALL);
        third.cluster().pass(ScriptedCluster.DETECTION_MILLIS);
        older.link(third);
        third.link(older);
        await(() -> older.links().includes(third.id()));
    }

    /// See [SimRegion#holdPulls].
    void holdPulls() {
        regions.forEach(SimRegion::holdPulls);
    }

    public void breakLinkOf(int region, int node) {
        Objects.requireNonNull(cluster(region).nodes().get(node).links()).setBroken(true);
    }

    /// Ends the cuts, and repairs the links of all nodes.
    public void heal() {
        for (SimRegion region : regions) {
            region.heal();
            region.members()
                    .forEach(node -> Objects.requireNonNull(node.links()).setBroken(false));
        }
    }

    /// Waits until no node of a region reports a lag, and the replicas of the other region agree.
    public void awaitDeliveryFrom(int region) {
        SimRegion other = regions.get(1 - region);
        await(() -> regions.get(region).members().stream().allMatch(node -> node.behindMillis(other.id()) == 0));
        await(() -> other.cluster().converge(_ -> true));
    }

    /// Stops all nodes of a region for good.
    public void lose(int region) {
        regions.get(region).lose();
        IntStream.range(0, cluster(region).size())
                .forEach(node -> cluster(region).stop(node, false));
    }

    /// Unlinks a lost region in the other one.
    public void unlink(int lost) {
        SimRegion survivor = regions.get(1 - lost);
        survivor.unlink(regions.get(lost));
        await(survivor::isSettled);
    }

    private void await(BooleanSupplier condition) {
        World world = cluster(0).world();
        long endMillis = world.wallMillis() + WAIT_MILLIS_MAX;
        do {
            if (world.wallMillis() > endMillis) {
                throw new IllegalStateException("the regions make no progress");
            }
            cluster(0).pass(POLL_MILLIS);
        } while (!condition.getAsBoolean());
    }
}
