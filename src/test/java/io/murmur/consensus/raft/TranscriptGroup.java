package io.murmur.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.Replicas;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// The replicas, disks, network and clock of a [Transcript]. Nothing is delivered or synced without a command.
///
/// It checks Election Safety, Leader Completeness and State Machine Safety (figure 3 of the Raft paper), so a
/// transcript that breaks one of them cannot be recorded.
final class TranscriptGroup {

    /// Resends after 50 ms, times out after 100 ms, and keeps no compacted entries. A message holds one byte of
    /// payload, so an entry with a longer payload is sent alone.
    private static final RaftSettings SETTINGS = new RaftSettings(50, 100, 1, 100, 0, Safeguards.ALL);

    private static final int ROUNDS_MAX = 100;

    /// How much the output shows.
    private enum Detail {
        NONE,
        /// Changes of state, without messages and writes.
        STATES,
        ALL
    }

    private record InFlight(Node from, Node to, RaftMessage message) {}

    private final Map<NodeId, Node> nodes = new TreeMap<>();
    private final List<InFlight> network = new ArrayList<>();
    private final Set<NodeId> cutOff = new TreeSet<>();
    private final Map<Long, NodeId> leaders = new TreeMap<>();
    private final Map<Long, LogEntry> committed = new TreeMap<>();
    private final Consumer<String> output;
    private Detail detail = Detail.ALL;
    private long millis;

    TranscriptGroup(Consumer<String> output) {
        this.output = output;
    }

    /// Starts a node with an empty disk.
    void add(NodeId id, Replicas replicas, boolean isVoter) {
        nodes.put(id, new Node(id, replicas, isVoter));
    }

    Node node(NodeId id) {
        return Objects.requireNonNull(nodes.get(id), () -> "there is no node " + TranscriptText.of(id));
    }

    List<Node> running() {
        return nodes.values().stream().filter(node -> node.isRunning).toList();
    }

    void pass(long moreMillis) {
        millis += moreMillis;
    }

    /// Separates these nodes from all others, and ends any earlier partition.
    void partition(List<NodeId> side) {
        cutOff.clear();
        cutOff.addAll(side);
        network.removeIf(sent -> !sent.from().isReachable(sent.to().id));
    }

    /// Removes the messages on one link from the network, oldest first.
    List<RaftMessage> take(Node from, Node to) {
        List<InFlight> taken = network.stream()
                .filter(sent -> sent.from() == from && sent.to() == to)
                .toList();
        network.removeAll(taken);
        return taken.stream().map(InFlight::message).toList();
    }

    void deliver(Node from, Node to) {
        take(from, to).forEach(message -> to.step(raft -> raft.receive(from.id, message, to)));
    }

    /// Syncs and delivers among these nodes until nothing is left. It shows no messages and no writes.
    void settle(List<Node> some) {
        detail = Detail.STATES;
        exchange(some, () -> false);
        detail = Detail.ALL;
    }

    /// Runs an election without showing it. The first messages of the new leader are shown, and stay in flight.
    void elect(Node candidate) {
        detail = Detail.NONE;
        candidate.step(raft -> raft.requireLeader(false, candidate));
        exchange(running(), candidate.raft::isLeader);
        assertTrue(candidate.raft.isLeader(), () -> TranscriptText.of(candidate.id) + " was not elected");
    }

    private void exchange(List<Node> some, BooleanSupplier isDone) {
        for (int round = 0; hasWork(some) && !isDone.getAsBoolean(); round++) {
            assertTrue(round < ROUNDS_MAX, "the nodes do not stop sending");
            some.forEach(from -> syncAndSend(from, some, isDone));
        }
    }

    private void syncAndSend(Node from, List<Node> receivers, BooleanSupplier isDone) {
        if (!isDone.getAsBoolean()) {
            from.sync();
        }
        for (Node to : receivers) {
            if (!isDone.getAsBoolean()) {
                deliver(from, to);
            }
        }
    }

    private boolean hasWork(List<Node> some) {
        return some.stream().anyMatch(node -> !node.unsynced.isEmpty())
                || network.stream().anyMatch(sent -> some.contains(sent.from()) && some.contains(sent.to()));
    }

    /// One replica and its disk.
    final class Node implements RaftStep {
        private final NodeId id;
        private final List<RaftRecord> synced = new ArrayList<>();
        private final List<RaftRecord> unsynced = new ArrayList<>();
        private final boolean startedAsVoter;
        private Replicas replicas;
        private RaftReplica raft;
        private boolean isRunning = true;

        private Node(NodeId id, Replicas replicas, boolean isVoter) {
            this.id = id;
            this.replicas = replicas;
            this.startedAsVoter = isVoter;
            this.raft = recover();
        }

        private RaftReplica recover() {
            LogState state = LogState.afterCheckpoint(
                    new RaftRecord.Ballot(0, null), 0, 0, Membership.initial(startedAsVoter), Safeguards.ALL);
            synced.forEach(state::apply);
            return new RaftReplica(id, replicas, state, SETTINGS, new SplittableRandom(id.bits()));
        }

        RaftReplica raft() {
            return raft;
        }

        /// Gives the replica one input, and shows what changed.
        void step(Consumer<RaftReplica> input) {
            assertTrue(isRunning, () -> TranscriptText.of(id) + " is down");
            long commitIndex = raft.commitIndex();
            boolean neededSnapshot = raft.needsSnapshot();
            input.accept(raft);
            if (raft.commitIndex() != commitIndex) {
                show("commits up to " + raft.commitIndex());
            }
            if (raft.needsSnapshot() && !neededSnapshot) {
                show("needs a snapshot");
            }
            for (long index = raft.baseIndex() + 1; index <= raft.commitIndex(); index++) {
                committed.putIfAbsent(index, raft.entry(index));
                assertEquals(committed.get(index), raft.entry(index), "State Machine Safety");
            }
        }

        void sync() {
            synced.addAll(unsynced);
            unsynced.clear();
            step(_ -> raft.synced(raft.writtenRecordCount(), this));
        }

        void follow(Replicas next) {
            replicas = next;
            step(_ -> {
                raft.updateReplicas(next, this);
                raft.flush(this);
            });
        }

        void crash() {
            isRunning = false;
            unsynced.clear();
            network.removeIf(sent -> sent.from() == this || sent.to() == this);
        }

        void restart() {
            crash();
            isRunning = true;
            raft = recover();
        }

        void restartWithEmptyDisk() {
            crash();
            add(id, replicas, false);
        }

        void show(String event) {
            if (detail != Detail.NONE) {
                output.accept(TranscriptText.of(id) + " " + event);
            }
        }

        @Override
        public Now now() {
            return new Now(millis * 1_000_000, millis);
        }

        @Override
        public boolean isReachable(NodeId other) {
            return node(other).isRunning && cutOff.contains(id) == cutOff.contains(other);
        }

        @Override
        public void write(RaftRecord record) {
            unsynced.add(record);
            if (detail == Detail.ALL) {
                show("writes " + TranscriptText.of(record));
            }
        }

        @Override
        public void send(NodeId to, Message sent) {
            RaftMessage message = (RaftMessage) sent;
            if (isReachable(to)) {
                network.add(new InFlight(this, node(to), message));
            }
            if (detail == Detail.ALL) {
                output.accept(TranscriptText.of(id) + ">" + TranscriptText.of(to) + " " + TranscriptText.of(message)
                        + (isReachable(to) ? "" : " (lost)"));
            }
        }

        @Override
        public void roleChanged(RaftRole role, long term) {
            if (role == RaftRole.LEADER && detail == Detail.NONE) {
                detail = Detail.ALL;
            }
            NodeId leader = raft.leader();
            String whose = role == RaftRole.FOLLOWER && leader != null ? " of " + TranscriptText.of(leader) : "";
            show("is " + TranscriptText.of(role) + whose + " in term " + term);
            if (role == RaftRole.LEADER) {
                assertEquals(id, leaders.computeIfAbsent(term, _ -> id), "Election Safety");
                committed.forEach((index, entry) -> assertTrue(
                        index <= raft.baseIndex() || (index <= raft.lastIndex() && entry.equals(raft.entry(index))),
                        "Leader Completeness"));
            }
        }
    }
}
