package io.murmur.sim.gossip;

import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.gossip.GossipInput;
import io.murmur.cluster.gossip.GossipMachine;
import io.murmur.cluster.gossip.GossipSettings;
import io.murmur.cluster.gossip.GossipTable;
import io.murmur.cluster.gossip.Members;
import io.murmur.cluster.gossip.message.NodeCondition;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// One simulated node that gossips. It runs successive processes, each with its own clock, and it queues the messages
/// that arrive while it is paused.
final class SimGossiper {

    static final long ROUND_NANOS = 1_000 * World.MILLI;

    /// Called after each step.
    @FunctionalInterface
    interface Watcher {
        void stepped(SimGossiper node, GossipTable before, GossipTable after);
    }

    /// The environment that all nodes of a run share.
    record Environment(World world, GossipNetwork network, GossipSettings settings, Watcher watcher) {}

    private final Environment around;
    private final int place;
    private final SplittableRandom random;
    private final RecordedOutputs<Void> outputs = new RecordedOutputs<>();
    private final BytesWriter writer = new BytesWriter(1_024);
    private final List<GossipInput> waiting = new ArrayList<>();
    private Members members;
    /// The members that the current process knows.
    private Members heardOf;
    private NodeCondition condition = new NodeCondition(1, 1, 0, 0, 0, 0);
    private @Nullable GossipMachine machine;
    private long boot;
    private long clockNanos;
    private long standsUntil;

    SimGossiper(Environment around, int place, Members members) {
        this.around = around;
        this.place = place;
        this.members = members;
        this.heardOf = members;
        this.random = around.world().stream();
    }

    static NodeId nodeAt(int place) {
        return new NodeId(0x100 + place);
    }

    static int placeOf(NodeId node) {
        return (int) (node.bits() - 0x100);
    }

    int place() {
        return place;
    }

    long boot() {
        return boot;
    }

    Members members() {
        return heardOf;
    }

    boolean isUp() {
        return machine != null;
    }

    NodeCondition condition() {
        return condition;
    }

    void change() {
        condition = new NodeCondition(
                condition.partitionMapEpoch() + random.nextInt(2),
                1,
                random.nextLong(),
                random.nextInt(100_000),
                random.nextInt(1_000),
                random.nextLong(1L << 40));
    }

    GossipTable table() {
        return machine == null ? GossipTable.empty(members.count()) : machine.table();
    }

    /// Returns the time that this node's clock showed at `nanos` of virtual time.
    long clock(long nanos) {
        return clockNanos + nanos;
    }

    void start() {
        boot = random.nextLong();
        clockNanos = random.nextLong();
        standsUntil = 0;
        waiting.clear();
        heardOf = members;
        GossipMachine started = new GossipMachine(
                new GossipMachine.Identity(nodeAt(place), boot),
                members,
                GossipTable.empty(members.count()),
                around.settings(),
                random.split());
        machine = started;
        around.world().after(random.nextLong(ROUND_NANOS), () -> tick(started));
    }

    void crash() {
        machine = null;
    }

    private void tick(GossipMachine of) {
        if (of == machine) {
            take(new GossipInput.Ticked(condition));
            around.world().after(ROUND_NANOS, () -> tick(of));
        }
    }

    void receive(int from, byte[] bytes) {
        if (machine != null) {
            take(new GossipInput.Received(nodeAt(from), GossipBytes.read(bytes)));
        }
    }

    void membersAre(Members next) {
        members = next;
        if (machine != null) {
            take(new GossipInput.MembersChanged(next));
        }
    }

    /// Pauses the node. Messages that arrive meanwhile are handled together at the end.
    void pauseFor(long nanos) {
        standsUntil = around.world().nanos() + nanos;
        around.world().after(nanos, () -> {
            List<GossipInput> late = List.copyOf(waiting);
            waiting.clear();
            late.forEach(this::take);
        });
    }

    private void take(GossipInput input) {
        GossipMachine running = machine;
        if (running == null) {
            return;
        }
        if (around.world().nanos() < standsUntil) {
            waiting.add(input);
            return;
        }
        if (input instanceof GossipInput.MembersChanged(var next)) {
            heardOf = next;
        }
        GossipTable before = running.table();
        running.on(input, new Now(clock(around.world().nanos()), 0), outputs);
        for (Output<Void> output : outputs.drain()) {
            if (output instanceof Output.Send<Void>(var to, var message, _)) {
                around.network().send(place, placeOf(to), GossipBytes.of(message, writer));
            }
        }
        around.watcher().stepped(this, before, running.table());
    }
}
