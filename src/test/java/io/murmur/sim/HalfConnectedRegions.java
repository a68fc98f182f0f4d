package io.murmur.sim;

import io.murmur.cluster.linked.LinkFault;
import io.murmur.cluster.linked.LinkHealth;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Breaks the links of regions that agree and have no other fault, so that the result is known exactly: which writes
/// still cross, and what each node says of its link.
final class HalfConnectedRegions {

    /// The time in which all nodes notice a change. It stands for the ten seconds of real nodes.
    private static final long NOTICE_MILLIS = 2_000;

    /// This is too short for the regular comparison to bring all writes.
    private static final long ARRIVAL_MILLIS = 500;

    private static final int WRITES = 12;

    private final World world;
    private final SplittableRandom random;
    private final List<String> violations;
    private final Verdicts verdicts;
    private long writes;

    HalfConnectedRegions(World world, List<String> violations, Verdicts verdicts) {
        this.world = world;
        this.random = world.stream();
        this.violations = violations;
        this.verdicts = verdicts;
    }

    /// Both regions must call the link down, and name the direction that fails.
    void cutOneDirection(SimRegion from, SimRegion to) {
        from.cutTo(to);
        from.cluster().pass(NOTICE_MILLIS);
        requireDown(from, to, LinkFault.Direction.OUTGOING);
        requireDown(to, from, LinkFault.Direction.INCOMING);
        from.heal();
        from.cluster().pass(NOTICE_MILLIS);
        for (LinkHealth link : linksOf(from, to)) {
            require(link.isUp() && link.impairments().isEmpty(), "after a cut in one direction: " + link.fault());
        }
        verdicts.add("links.oneWayCuts", 1);
    }

    private void requireDown(SimRegion region, SimRegion other, LinkFault.Direction direction) {
        for (LinkHealth link : linksOf(region, other)) {
            LinkFault fault = link.fault();
            require(
                    fault != null && fault.direction() == direction,
                    region.name() + " shows " + fault + " although its " + direction + " connections fail");
        }
    }

    /// All writes must still cross, and all other nodes must call the link degraded.
    void breakOneNode(SimRegion region, SimRegion other) {
        List<SimNode> members = region.members();
        SimNode broken = members.get(random.nextInt(members.size()));
        SimLinks end = Objects.requireNonNull(broken.links());
        end.setBroken(true);
        // Some of these writes wait at the broken node when the others take over.
        List<Key> outgoing = write(region);
        List<Key> incoming = write(other);
        region.cluster().pass(NOTICE_MILLIS);
        List<Key> later = write(region);
        region.cluster().pass(ARRIVAL_MILLIS);
        requireArrival(later, other);
        requireArrival(outgoing, other);
        requireArrival(incoming, region);
        for (LinkHealth link : Stream.concat(linksOf(region, other).stream(), linksOf(other, region).stream())
                .toList()) {
            require(
                    link.self().node().equals(broken.id())
                            ? !link.isUp()
                            : link.impairments().size() == 1,
                    "with one broken node, a link shows " + link.fault() + " and " + link.impairments());
        }
        end.setBroken(false);
        region.cluster().pass(NOTICE_MILLIS);
        verdicts.add("links.brokenNodes", 1);
    }

    /// Resets a region that is writing to a recent snapshot. If it has lost a write that it has sent, it must be
    /// refused, say why, and send nothing more.
    void goBackInTime(SimRegion region, SimRegion other) {
        List<Runnable> resets = new ArrayList<>();
        world.after(random.nextLong(200 * World.MILLI), () -> resets.add(region.snapshot()));
        List<Key> before = write(region);
        region.cluster().pass(resets.isEmpty() ? 200 : 0);
        region.lose();
        resets.getFirst().run();
        if (before.stream().noneMatch(key -> other.holds(key) && !region.holds(key))) {
            return;
        }
        region.cluster().pass(NOTICE_MILLIS);
        List<Key> after = write(region);
        region.cluster().pass(NOTICE_MILLIS);
        require(after.stream().noneMatch(other::holds), region.name() + " has lost sent writes, and still sends");
        for (LinkHealth link : Stream.concat(linksOf(region, other).stream(), linksOf(other, region).stream())
                .toList()) {
            LinkFault fault = link.fault();
            require(
                    fault != null && fault.cause() == LinkFault.Cause.WENT_BACK,
                    "after a region has lost sent writes, a link shows " + fault);
        }
        verdicts.add("links.refusals", 1);
    }

    /// Writes new keys, and returns the list to which each is added when it is acknowledged.
    private List<Key> write(SimRegion region) {
        List<Key> written = new ArrayList<>();
        for (int count = 0; count < WRITES; count++) {
            Key key = Key.of(SimLimit.KEPT + ":crossing" + ++writes);
            Consumer<Outcome> onDone =
                    outcome -> written.addAll(outcome.writtenContext() == null ? List.of() : List.of(key));
            region.cluster()
                    .submit(
                            region.anyMember(random),
                            new ClientOperation.Put(
                                    key,
                                    new Mutation.Set(Value.of("value"), 0),
                                    null,
                                    new OperationId(77, OperationId.firstSequenceAt(world.wallMillis()) + writes),
                                    AttemptCount.ONLY,
                                    0),
                            onDone);
            region.cluster().pass(random.nextInt(40));
        }
        return written;
    }

    private void requireArrival(List<Key> keys, SimRegion region) {
        for (Key key : keys) {
            require(region.holds(key), key + " has not reached " + region.name() + " past a broken node");
        }
    }

    /// Returns what each member of `region` knows of its link to `other`.
    private static List<LinkHealth> linksOf(SimRegion region, SimRegion other) {
        return region.members().stream()
                .map(node -> Objects.requireNonNull(
                        Objects.requireNonNull(node.links()).healthOf(other)))
                .toList();
    }

    private void require(boolean holds, String violation) {
        if (!holds) {
            violations.add(violation + " at " + world.nanos() / World.MILLI + " ms");
        }
    }
}
