package io.murmur.sim.membership;

import io.murmur.actor.membership.PekkoDetector;
import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.membership.DetectorSettings;
import io.murmur.cluster.membership.MembershipInput;
import io.murmur.cluster.membership.MembershipLimits;
import io.murmur.cluster.membership.MembershipMachine;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.cluster.membership.PeerProgressTable;
import io.murmur.cluster.membership.WatchReport;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguards;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// Any number of real [MembershipMachine]s in three zones, on a network whose faults the caller sets. It counts false
/// alarms, and the bytes of heartbeats without their frames. Nodes are numbered from 0.
final class IdleCluster {

    private static final long STEP_MILLIS = 50;

    /// The delay of a message, or [#LOST].
    @FunctionalInterface
    interface Links {
        long LOST = -1;
        Links STEADY = (_, _) -> 1;

        long delayMillis(int from, int to);
    }

    private final World world;
    private final boolean isEarlierRelease;
    private final List<Node> nodes = new ArrayList<>();
    private final BytesWriter buffer = new BytesWriter(256);
    private Links links = Links.STEADY;
    private long sentBytes;
    private long falseAlarms;
    private boolean isCounting;

    /// Starts the nodes, and returns when the cluster has become idle.
    ///
    /// @param isEarlierRelease whether the nodes all watch each other with a fixed timeout, as in `d527b2a6`
    IdleCluster(int size, boolean isEarlierRelease, long seed) {
        this.world = new World(seed);
        this.isEarlierRelease = isEarlierRelease;
        List<FormedCluster.Member> members = IntStream.range(0, size)
                .mapToObj(i -> new FormedCluster.Member("murmur-%04d".formatted(i), idOf(i))
                        .withPlacement("zone-" + i % 3, 100))
                .toList();
        FormedCluster formed = FormedCluster.firstEpoch(
                new ClusterId(0, 0x77),
                new ClusterTerms(
                        members.stream().map(FormedCluster.Member::name).toList(), List.of(), 1, 4, ""),
                members);
        var limits = new MembershipLimits(
                250,
                1_500,
                500,
                2,
                0,
                isEarlierRelease ? new DetectorSettings(8, 100, 200, 1) : DetectorSettings.DEFAULT);
        SplittableRandom random = world.stream();
        for (int i = 0; i < size; i++) {
            Node node = new Node(i, formed, limits);
            nodes.add(node);
            world.after(random.nextLong(limits.heartbeatMillis() * World.MILLI), node::start);
        }
        run(random.nextLong(5_000, 6_000));
        isCounting = true;
    }

    static NodeId idOf(int node) {
        return new NodeId(node + 1L);
    }

    long millis() {
        return world.nanos() / World.MILLI;
    }

    int size() {
        return nodes.size();
    }

    void setLinks(Links next) {
        links = next;
    }

    /// Stops a node for a while without closing its connections. Alarms about it no longer count as false.
    void pause(int node, long millis) {
        nodes.get(node).isFaulty = true;
        nodes.get(node).pausedUntilNanos = world.nanos() + millis * World.MILLI;
    }

    /// Holds back the messages to a node for a while, as a full queue does. Its timer keeps running.
    void delayInput(int node, long millis) {
        nodes.get(node).isFaulty = true;
        nodes.get(node).deafUntilNanos = world.nanos() + millis * World.MILLI;
    }

    void setClock(int node, long aheadMillis) {
        nodes.get(node).aheadMillis = aheadMillis;
    }

    void tell(int node, MembershipInput input) {
        nodes.get(node).tell(input);
    }

    void run(long millis) {
        world.runUntil(world.nanos() + millis * World.MILLI);
    }

    /// Runs until a condition holds, and returns how long that took.
    long millisUntil(BooleanSupplier condition) {
        long millis = 0;
        for (; !condition.getAsBoolean(); millis += STEP_MILLIS) {
            if (millis > 60_000) {
                throw new AssertionError("the condition does not hold after a minute");
            }
            run(STEP_MILLIS);
        }
        return millis;
    }

    long bytesPerNodeAndSecond(int seconds) {
        long before = sentBytes;
        run(seconds * 1_000L);
        return (sentBytes - before) / seconds / size();
    }

    /// Returns how often a node has lost a member that was never paused or slow.
    long falseAlarms() {
        return falseAlarms;
    }

    MembershipView view(int node) {
        return nodes.get(node).view;
    }

    WatchReport report(int node) {
        return nodes.get(node).report;
    }

    boolean reaches(int from, int to) {
        return view(from).members().get(to).reachable();
    }

    /// Returns how many other nodes consider a node reachable.
    long reachedBy(int node) {
        return IntStream.range(0, size())
                .filter(from -> from != node && reaches(from, node))
                .count();
    }

    private final class Node implements Outputs<Void> {
        private final int index;
        private final MembershipMachine machine;
        private final long tickNanos;
        private MembershipView view;
        private WatchReport report = WatchReport.NONE;
        private long pausedUntilNanos;
        private long deafUntilNanos;
        private long aheadMillis;
        private boolean isFaulty;

        Node(int index, FormedCluster formed, MembershipLimits limits) {
            this.index = index;
            this.tickNanos = limits.heartbeatMillis() * World.MILLI;
            String name = formed.members().get(index).name();
            this.machine = new MembershipMachine(
                    new Introduction(name, idOf(index), 1, index + 1L),
                    formed,
                    new ClientEndpoints(name, 1, 2),
                    PeerProgressTable.NONE,
                    limits,
                    PekkoDetector.factory(limits),
                    Safeguards.ALL);
        }

        void start() {
            tell(new MembershipInput.Started(SimMember.DATA_DIRECTORY));
            tell(new MembershipInput.TransportChanged(true));
            tell(new MembershipInput.AnnouncementsChanged(!isEarlierRelease));
            tick();
        }

        void tick() {
            if (world.nanos() >= pausedUntilNanos) {
                tell(new MembershipInput.Ticked(SimMember.DATA_DIRECTORY, false));
            }
            world.after(tickNanos, this::tick);
        }

        void tell(MembershipInput input) {
            machine.on(input, new Now(world.nanos(), world.wallMillis() + aheadMillis), this);
        }

        void receive(MembershipInput input) {
            long waitNanos = Math.max(pausedUntilNanos, deafUntilNanos) - world.nanos();
            if (waitNanos > 0) {
                world.after(waitNanos, () -> tell(input));
            } else if (view != null) {
                tell(input);
            }
        }

        @Override
        public void send(NodeId to, Message message, int timeoutMillis) {
            Heartbeat heartbeat = (Heartbeat) message;
            heartbeat.writeTo(buffer.reset());
            if (isEarlierRelease) {
                heartbeat = Heartbeat.readFrom(new BytesReader(buffer.toByteArray()));
            } else {
                heartbeat.extension().writeTo(buffer);
            }
            sentBytes += buffer.size();
            Node receiver = nodes.get((int) to.bits() - 1);
            long delayMillis = links.delayMillis(index, receiver.index);
            if (delayMillis != Links.LOST) {
                var input = new MembershipInput.HeartbeatHeard(heartbeat, world.wallMillis() + aheadMillis);
                world.after(delayMillis * World.MILLI, () -> receiver.receive(input));
            }
        }

        @Override
        public void publish(Message event) {
            if (event instanceof WatchReport next) {
                report = next;
            } else if (event instanceof MembershipView next) {
                for (int i = 0; isCounting && i < size(); i++) {
                    falseAlarms +=
                            reaches(index, i) && !next.members().get(i).reachable() && !nodes.get(i).isFaulty ? 1 : 0;
                }
                view = next;
            }
        }
    }
}
