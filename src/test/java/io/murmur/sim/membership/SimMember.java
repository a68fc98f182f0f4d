package io.murmur.sim.membership;

import io.murmur.actor.membership.PekkoDetector;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipInput;
import io.murmur.cluster.membership.MembershipLimits;
import io.murmur.cluster.membership.MembershipMachine;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.cluster.membership.OldCopyRestored;
import io.murmur.cluster.membership.PeerProgressTable;
import io.murmur.cluster.membership.TimeOfDay;
import io.murmur.cluster.membership.TransportNotice;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguards;
import io.murmur.sim.World;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// One simulated node: its clock, its process while it runs, and the Pekko cluster that the process has joined. A
/// Pekko cluster is modelled as a number, which a process copies from any other process that has one.
final class SimMember {

    static final OwnProgress DATA_DIRECTORY = new OwnProgress(DataDirectoryStarts.NONE, 0, true);

    private static final long TICK_NANOS = 70 * World.MILLI;
    private static final long JOIN_NANOS = 400 * World.MILLI;

    private final int place;
    private final FormedCluster.Member member;
    private final MembershipSimulation simulation;
    private final World world;
    private final SplittableRandom random;

    private FormedCluster table;
    private long clockMillis;
    /// The data directory, or null in runs in which it never changes.
    private @Nullable SimDisk disk;
    private @Nullable Running process;

    /// The state that a crash loses.
    private static final class Running {
        private final Introduction self;
        private final ClientEndpoints endpoints;
        private final MembershipMachine machine;
        private final RecordedOutputs<Void> outputs = new RecordedOutputs<>();
        private final ArrayDeque<MembershipInput> waiting = new ArrayDeque<>();
        private boolean paused;
        private List<String> seeds = List.of();
        private long transport;
        private boolean wasHeard;
        private @Nullable MembershipView view;

        private Running(Introduction self, FormedCluster table, PeerProgressTable memories, Safeguards safeguards) {
            this.self = self;
            this.endpoints = new ClientEndpoints("host-" + self.boot(), 7379, 7380);
            this.machine = new MembershipMachine(
                    self,
                    table,
                    endpoints,
                    memories,
                    MembershipLimits.DEFAULT,
                    PekkoDetector.factory(MembershipLimits.DEFAULT),
                    safeguards);
        }
    }

    SimMember(MembershipSimulation simulation, int place, FormedCluster table) {
        this.place = place;
        this.member = table.members().get(place);
        this.simulation = simulation;
        this.world = simulation.world();
        this.random = world.stream();
        this.table = table;
    }

    NodeId node() {
        return member.node();
    }

    /// Changes the configuration from the next start on.
    void configure(FormedCluster next) {
        table = next;
    }

    /// Gives the node a data directory that records its starts and writes.
    void useDisk(SimDisk next) {
        disk = next;
    }

    SimDisk disk() {
        return Objects.requireNonNullElse(disk, SimDisk.BLANK);
    }

    private void changeDisk(UnaryOperator<SimDisk> change) {
        disk = disk == null ? null : change.apply(disk);
    }

    void setClock(long millis) {
        clockMillis = millis;
    }

    long clockMillis() {
        return clockMillis;
    }

    boolean isAlive() {
        return process != null;
    }

    /// Returns whether the node serves clients: it is not paused and reaches more than half of all members.
    boolean isServing() {
        Running running = process;
        MembershipView view = running == null || running.paused ? null : running.view;
        return view != null
                && 2 * view.members().stream().filter(MemberView::reachable).count()
                        > view.members().size();
    }

    /// Returns whether another member has reported that it receives this process's heartbeats.
    boolean wasHeard() {
        return running().wasHeard;
    }

    Introduction self() {
        return running().self;
    }

    ClientEndpoints endpoints() {
        return running().endpoints;
    }

    /// Returns the number of the node's Pekko cluster, or 0 if the node is down or in no cluster.
    long transport() {
        return process == null ? 0 : process.transport;
    }

    MembershipView view() {
        MembershipView view = running().view;
        if (view == null) {
            throw new IllegalStateException(member.name() + " has published nothing");
        }
        return view;
    }

    private Running running() {
        Running running = process;
        if (running == null) {
            throw new IllegalStateException(member.name() + " is down");
        }
        return running;
    }

    void start() {
        Introduction self = new Introduction(member.name(), member.node(), disk().incarnation(), random.nextLong() | 1);
        changeDisk(stored -> stored.startedBy(self.boot()));
        Running started = new Running(self, table, disk().memories(), simulation.safeguards());
        process = started;
        tell(started, new MembershipInput.Started(disk().progress(), disk().isCopy()));
        tell(started, new MembershipInput.AnnouncementsChanged(!simulation.isEarlierRelease()));
        tickEvery(started);
        joinEvery(started);
    }

    void sendRequest(NodeId to) {
        if (process != null) {
            tell(process, new MembershipInput.TrafficSent(to));
        }
    }

    void crash() {
        process = null;
    }

    void pause(long millis) {
        Running running = process;
        if (running != null) {
            running.paused = true;
            world.after(millis * World.MILLI, () -> {
                running.paused = false;
                while (process == running && !running.waiting.isEmpty()) {
                    tell(running, running.waiting.remove());
                }
            });
        }
    }

    void receive(Heartbeat heartbeat, long senderWallMillis) {
        if (process != null) {
            process.wasHeard |= heartbeat.contact().heardBoot() == process.self.boot();
            tell(process, new MembershipInput.HeartbeatHeard(heartbeat, senderWallMillis));
        }
    }

    private void tickEvery(Running ticking) {
        world.after(TICK_NANOS, () -> {
            if (process == ticking) {
                if (!ticking.paused) {
                    if (view().isConfirmed()) {
                        changeDisk(SimDisk::written);
                    }
                    tell(ticking, new MembershipInput.Ticked(disk().progress(), false));
                }
                tickEvery(ticking);
            }
        });
    }

    private void joinEvery(Running joining) {
        world.after(JOIN_NANOS, () -> {
            if (process == joining && joining.transport == 0) {
                joinTransport(joining);
                joinEvery(joining);
            }
        });
    }

    private void joinTransport(Running joining) {
        for (String seed : joining.seeds) {
            long found = simulation.transportOf(place, seed);
            if (found != 0) {
                enter(joining, found);
                return;
            }
        }
    }

    private void enter(Running running, long transport) {
        world.trace(member.name() + " enters " + transport);
        running.transport = transport;
        tell(running, new MembershipInput.TransportChanged(true));
    }

    /// Returns the current time on the node's clocks.
    Now now() {
        return new Now(world.nanos(), wallMillis());
    }

    /// Returns the time of day as the node knows it.
    TimeOfDay time() {
        return view().time();
    }

    long wallMillis() {
        return world.nanos() / World.MILLI + clockMillis;
    }

    private void tell(Running running, MembershipInput input) {
        if (running.paused) {
            running.waiting.add(input);
            return;
        }
        running.machine.on(input, now(), running.outputs);
        for (Output<Void> output : running.outputs.drain()) {
            switch (output) {
                case Output.Send<Void>(var to, Heartbeat heartbeat, _) ->
                    simulation.send(place, to, heartbeat, wallMillis());
                case Output.Publish<Void>(MembershipView view) -> {
                    simulation.judge(this, running.view, view);
                    running.view = view;
                }
                case Output.Publish<Void>(TransportNotice.JoinTransport(var names)) -> running.seeds = names;
                case Output.Publish<Void>(TransportNotice.MayFormTransport()) -> world.after(0, () -> form(running));
                case Output.Publish<Void>(PeerProgressTable memories) -> changeDisk(stored -> stored.with(memories));
                case Output.Publish<Void>(OldCopyRestored _) -> {
                    crash();
                    return;
                }
                case Output.Publish<Void> _ -> {}
                case Output.Send<Void> _, Output.Answer<Void> _ ->
                    throw new IllegalStateException("membership does not ask for " + output);
            }
        }
    }

    private void form(Running running) {
        if (process == running && running.transport == 0) {
            enter(running, random.nextLong() | 1);
        }
    }
}
