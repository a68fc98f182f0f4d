package io.murmur.sim.membership;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One run of the membership simulation. It starts nodes at random times, injects faults, ends them and waits. It
/// then compares the view of every node with the actual state.
public final class MembershipSimulation {

    private static final List<String> NAMES = List.of("ant", "bee", "cat", "dog", "elk", "fox", "gnu", "hen", "ibis");
    private static final long FAULTS_NANOS = 20_000 * World.MILLI;
    /// The time to wait after the faults. Heartbeats arrive up to 5 seconds late, a node counts as unreachable
    /// after 1.5 seconds, and clocks are compared over 2 seconds.
    private static final long QUIET_NANOS = 15_000 * World.MILLI;
    private static final long GUARD_MILLIS = 500;
    private static final long LOOK_NANOS = 50 * World.MILLI;
    private static final long WRONG_MILLIS = 3_600_000;
    /// The longest delay of a heartbeat. It travels for up to 5 seconds, and its receiver may then be paused for up
    /// to 4 seconds.
    private static final long LATE_MILLIS = 9_000;
    /// Tolerance for the time of day: message delays look like clock differences, and small differences are
    /// ignored.
    private static final long TIME_MILLIS = 200;
    /// Clocks differ by a multiple of this.
    private static final long CLOCK_STEP_MILLIS = 2_000;

    /// The result of a run.
    public record Result(long seed, String options, long traceHash, long steps, List<String> violations) {
        public Result {
            violations = List.copyOf(violations);
        }

        /// Returns the text that a failed run prints.
        public String report() {
            return "seed " + seed + " broke a promise\n  "
                    + violations.stream().distinct().limit(6).collect(Collectors.joining("\n  ")) + "\n  " + options
                    + "\n  replay: mvn -q test -Dtest=MembershipSimulationTest -Dmurmur.seed=" + seed;
        }
    }

    private final long seed;
    private final World world;
    private final MembershipOptions options;
    private final SplittableRandom random;
    private final HeartbeatNetwork network;
    private final FormedCluster table;
    private final List<SimMember> members = new ArrayList<>();
    private final TreeSet<Integer> dead = new TreeSet<>();
    private final List<String> violations = new ArrayList<>();
    private final @Nullable ValuesDoNotExpireEarly ends;
    private final Safeguards safeguards;
    /// A second process on a copy of the data directory of a node that runs; null if there is none.
    private @Nullable SimMember clone;

    private MembershipSimulation(
            long seed, @Nullable ValuesDoNotExpireEarly ends, boolean isCalm, Safeguards safeguards) {
        this.seed = seed;
        this.ends = ends;
        this.safeguards = safeguards;
        this.world = new World(seed);
        this.options = isCalm ? MembershipOptions.calm(world.stream()) : MembershipOptions.draw(world.stream());
        this.random = world.stream();
        this.network = new HeartbeatNetwork(world, options, this::receive);
        List<String> names = NAMES.subList(0, options.nodes());
        List<FormedCluster.Member> rows = names.stream()
                .map(name -> new FormedCluster.Member(name, new NodeId(0x100 + NAMES.indexOf(name))))
                .toList();
        this.table =
                FormedCluster.firstEpoch(new ClusterId(0, 0x77), new ClusterTerms(names, List.of(), 1, 4, ""), rows);
        for (int place = 0; place < options.nodes(); place++) {
            members.add(new SimMember(this, place, table));
        }
    }

    /// Runs `seed`.
    public static Result run(long seed) {
        return new MembershipSimulation(seed, null, false, Safeguards.ALL).run();
    }

    /// Runs `seed` with all clocks right but one, and checks regularly when values would expire.
    static Result runWithOneWrongClock(long seed, ValuesDoNotExpireEarly ends) {
        return new MembershipSimulation(seed, ends, false, Safeguards.ALL).run();
    }

    /// Runs `seed` without faults, and starts a copy of one node while that node is running. Messages to the node
    /// reach either both processes or only the original.
    static Result runWithClone(long seed, Safeguards safeguards) {
        MembershipSimulation simulation = new MembershipSimulation(seed, null, true, safeguards);
        simulation.scheduleClone();
        return simulation.run();
    }

    /// Runs `seed` without faults, in the scenario [CopiedDirectories].
    static Result runWithCopies(long seed, Safeguards safeguards) {
        MembershipSimulation simulation = new MembershipSimulation(seed, null, true, safeguards);
        new CopiedDirectories(simulation.world, simulation.members, simulation.violations::add).schedule(FAULTS_NANOS);
        return simulation.run();
    }

    private void scheduleClone() {
        int place = random.nextInt(members.size());
        boolean isReached = random.nextBoolean();
        SimMember copy = new SimMember(this, place, table);
        world.after(random.nextLong(5_000, 10_000) * World.MILLI, () -> {
            copy.start();
            clone = isReached ? copy : null;
        });
        world.after(FAULTS_NANOS - 1, () -> {
            MemberView own = copy.view().member(copy.node());
            if (own != null && own.isServing()) {
                violations.add("the copy of " + own.name() + " answers while the original runs");
            }
            copy.crash();
        });
    }

    private void receive(int to, Heartbeat heartbeat, long senderWallMillis) {
        members.get(to).receive(heartbeat, senderWallMillis);
        SimMember copy = clone;
        if (copy != null && placeOf(copy.node()) == to) {
            copy.receive(heartbeat, senderWallMillis);
        }
    }

    /// Returns whether the nodes behave like those of release `d527b2a6`.
    boolean isEarlierRelease() {
        return options.earlierRelease();
    }

    Safeguards safeguards() {
        return safeguards;
    }

    World world() {
        return world;
    }

    void send(int from, NodeId to, Heartbeat heartbeat, long wallMillis) {
        network.send(from, placeOf(to), heartbeat, wallMillis);
    }

    /// Returns the Pekko cluster that a joining node finds at `name`, or 0 if there is none.
    long transportOf(int asker, String name) {
        int place = NAMES.indexOf(name);
        return network.isOpen(asker, place) && network.isOpen(place, asker)
                ? members.get(place).transport()
                : 0;
    }

    private int placeOf(NodeId node) {
        return (int) (node.bits() - 0x100);
    }

    private Result run() {
        SimMember ahead = oneOf(members);
        if (options.otherEpoch()) {
            ahead.configure(new FormedCluster(
                    table.cluster(),
                    table.terms(),
                    table.members(),
                    new PartitionMap(
                            2,
                            table.partitionMap().partitions(),
                            table.partitionMap().replicaSets())));
        }
        members.forEach(member -> {
            drawClock(member);
            world.after(random.nextLong(3_000 * World.MILLI), () -> startIfDown(member));
        });
        scheduleFaults();
        // A single node has no other clock to compare with.
        if (ends != null && members.size() > 1) {
            checkExpiries(ends);
        }
        world.runUntil(FAULTS_NANOS);
        network.endFaults();
        if (options.otherEpoch()) {
            ahead.crash();
            ahead.configure(table);
        }
        while (dead.size() < options.dead()) {
            dead.add(random.nextInt(members.size()));
        }
        dead.forEach(place -> members.get(place).crash());
        members.forEach(this::startIfDown);
        world.runUntil(FAULTS_NANOS + QUIET_NANOS);
        compareWithTruth();
        return new Result(seed, options.toString(), world.traceHash(), world.steps(), violations);
    }

    private void scheduleFaults() {
        for (int i = 0; i < options.cuts(); i++) {
            world.after(delayWithinFaults(), network::partitionRandomly);
            world.after(delayWithinFaults(), network::restoreAllLinks);
        }
        for (int i = 0; i < options.restarts(); i++) {
            SimMember member = oneOf(members);
            long downMillis = random.nextBoolean() ? 5_000 : 500;
            world.after(delayWithinFaults(), () -> {
                member.crash();
                world.after(random.nextLong(downMillis * World.MILLI), () -> startIfDown(member));
            });
        }
        for (int i = 0; i < options.pauses(); i++) {
            SimMember member = oneOf(members);
            world.after(delayWithinFaults(), () -> member.pause(random.nextLong(4_000)));
        }
        for (int i = 0; i < options.requests(); i++) {
            SimMember from = oneOf(members);
            SimMember to = oneOf(members);
            world.after(delayWithinFaults(), () -> from.sendRequest(to.node()));
        }
        for (int i = 0; i < options.clockJumps(); i++) {
            SimMember member = oneOf(members);
            world.after(delayWithinFaults(), () -> drawClock(member));
        }
        if (options.copiedDataDirectory()) {
            int place = random.nextInt(members.size());
            Introduction copy =
                    new Introduction(NAMES.get(place), members.get(place).node(), 1, random.nextLong() | 1);
            world.after(delayWithinFaults(), () -> sendAsCopy(place, copy));
        }
    }

    private void sendAsCopy(int place, Introduction copy) {
        if (world.nanos() < FAULTS_NANOS) {
            Contact contact =
                    new Contact(random.nextBoolean(), random.nextBoolean(), Contact.NO_BOOT, PeerProgress.NOTHING);
            Heartbeat heartbeat = new Heartbeat(
                    table.cluster(), copy, 1, new ClientEndpoints("copy", 1, 1), SimMember.DATA_DIRECTORY, contact);
            for (int to = 0; to < members.size(); to++) {
                if (to != place) {
                    network.send(place, to, heartbeat, world.nanos() / World.MILLI);
                }
            }
            world.after(250 * World.MILLI, () -> sendAsCopy(place, copy));
        }
    }

    private SimMember oneOf(List<SimMember> some) {
        return some.get(random.nextInt(some.size()));
    }

    private void checkExpiries(ValuesDoNotExpireEarly checker) {
        long late = options.latePercent() + options.pauses() > 0 ? LATE_MILLIS + TIME_MILLIS : TIME_MILLIS;
        members.stream()
                .filter(SimMember::isServing)
                .map(member -> checker.judge(member, world.nanos(), late))
                .filter(Objects::nonNull)
                .forEach(violations::add);
        world.after(LOOK_NANOS, () -> checkExpiries(checker));
    }

    private void drawClock(SimMember member) {
        if (ends != null) {
            boolean isWrong = placeOf(member.node()) == seed % options.nodes();
            member.setClock(isWrong ? random.nextLong(-WRONG_MILLIS, WRONG_MILLIS) : 0);
            return;
        }
        member.setClock(1_000_000_000L + random.nextInt(4) * CLOCK_STEP_MILLIS);
    }

    private long delayWithinFaults() {
        return random.nextLong(FAULTS_NANOS);
    }

    private void startIfDown(SimMember member) {
        if (!member.isAlive() && !dead.contains(placeOf(member.node()))) {
            member.start();
        }
    }

    /// Checks what must hold of every view, even during faults.
    void judge(SimMember viewer, @Nullable MembershipView before, MembershipView view) {
        world.trace(viewer.node() + " sees " + view);
        if (view.version() != (before == null ? 1 : before.version() + 1)) {
            violations.add("a view of version " + view.version() + " followed " + before);
        }

        for (MemberView member : view.members()) {
            Introduction peer = member.peer();
            if (peer != null && !peer.node().equals(member.node())) {
                violations.add(member + " has a foreign peer");
            }
            boolean isOwn = member.node().equals(viewer.node());
            if (isOwn && member.isServing() && members.size() > 1 && !viewer.wasHeard()) {
                violations.add(member + " answers though no other member has ever heard it");
            }
        }
    }

    private void compareWithTruth() {
        TreeSet<Long> transports = new TreeSet<>();
        for (SimMember viewer : members) {
            if (viewer.isAlive()) {
                members.forEach(member -> compare(viewer, member));
                compareClock(viewer);
                compareTime(viewer);
                transports.add(viewer.transport());
            }
        }
        if (transports.size() > 1 || (dead.isEmpty() && transports.contains(0L))) {
            violations.add("the living nodes are in these Pekko clusters: " + transports);
        }
    }

    private void compare(SimMember viewer, SimMember member) {
        MemberView seen = viewer.view().member(member.node());
        if (seen == null) {
            violations.add("no member " + member.node());
        } else if (!member.isAlive()) {
            if (seen.reachable()) {
                violations.add("reachable though it is down: " + seen);
            }
        } else {
            // The last running node serves only if another member had confirmed its start earlier, see #judge.
            boolean isLeftAlone = members.size() > 1 && dead.size() == members.size() - 1;
            boolean answers = !isLeftAlone || seen.isServing();
            MemberView truth = new MemberView(
                    member.node(),
                    seen.name(),
                    member.self(),
                    true,
                    member.endpoints(),
                    member.transport() != 0,
                    answers,
                    seen.stage());
            if (!truth.equals(seen)) {
                violations.add(viewer.node() + " sees " + seen + " instead of " + truth);
            }
        }
    }

    private void compareClock(SimMember viewer) {
        long led = countClocks(viewer, 1);
        long trailed = countClocks(viewer, -1);
        boolean off = 2 * led > members.size() || 2 * trailed > members.size();
        if (off != viewer.view().clock().isSkewed()) {
            violations.add(viewer.node() + " leads " + led + " of " + members.size() + " and trails " + trailed
                    + " but says " + viewer.view());
        }
    }

    /// If a node was down from the start, the others cannot know its clock, so nothing is compared.
    private void compareTime(SimMember viewer) {
        if (!dead.isEmpty()) {
            return;
        }
        List<Long> clocks =
                members.stream().map(SimMember::clockMillis).sorted().toList();
        long past = world.nanos() / World.MILLI;
        long ends = viewer.view().time().wallMillis(world.nanos()) - past;
        long counted = viewer.view().time().latestMillis(world.nanos(), viewer.wallMillis()) - past;
        if (Math.abs(ends - clocks.get((clocks.size() - 1) / 2)) > TIME_MILLIS
                || Math.abs(counted - clocks.get(clocks.size() / 2)) > TIME_MILLIS) {
            violations.add(viewer.node() + " ends values by " + ends + " and counts from " + counted
                    + " where the clocks are " + clocks);
        }
    }

    /// Counts the running nodes whose clock is behind the clock of `viewer`. With a `sign` of -1, counts those
    /// whose clock is ahead.
    private long countClocks(SimMember viewer, int sign) {
        return members.stream()
                .filter(SimMember::isAlive)
                .filter(member -> sign * (viewer.clockMillis() - member.clockMillis()) > GUARD_MILLIS)
                .count();
    }
}
