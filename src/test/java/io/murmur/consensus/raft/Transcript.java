package io.murmur.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.raft.TranscriptGroup.Node;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import java.util.List;

/// Plays a transcript on real [RaftReplica] objects. A line with `>` is a command, the lines with `<` after it are
/// its output, and all other lines are comments.
///
/// | command | effect |
/// |---|---|
/// | `group a b c` | starts a new group of voters, in which a is the preferred leader |
/// | `want a` | a needs a leader, as when a client's command arrives |
/// | `elect a` | `want a`, then syncs and delivers until a is the leader; hides everything before that |
/// | `append a x` | the leader a appends an entry and sends it; without a payload the entry is empty |
/// | `sync a` | everything that a has written reaches its disk |
/// | `deliver a b`, `drop a b` | the messages from a to b arrive, or are lost |
/// | `settle a b` | syncs and delivers among these nodes until nothing is left; hides messages and writes |
/// | `tick a 50` | 50 ms pass, and a checks its timeouts |
/// | `partition a b`, `heal` | cuts these nodes off from the others, which both sides notice at once; ends that |
/// | `crash a`, `restart a` | a loses its unsynced writes and its messages in flight; a starts from its disk |
/// | `wipe a` | a restarts with an empty disk, as a learner |
/// | `compact a` | a discards its committed entries, as after a checkpoint |
/// | `snapshot a c` | c installs a snapshot of what a has committed |
/// | `join d` | prepares the next epoch, in which the new node d is a learner |
/// | `joint c` | prepares the next epoch, the joint stage in which d replaces c |
/// | `finish` | prepares the next epoch, which has the new voters only |
/// | `adopt a b` | these nodes learn of the prepared epoch |
/// | `status a b` | shows the role, term, commit index and log of these nodes |
///
/// Without names, `settle`, `adopt` and `status` apply to all running nodes.
final class Transcript {

    private final StringBuilder text = new StringBuilder();
    private TranscriptGroup group = new TranscriptGroup(this::show);
    private Replicas replicas = Replicas.first(List.of());

    private Transcript() {}

    /// Returns the same comments and commands with the actual output.
    static String play(List<String> lines) {
        var transcript = new Transcript();
        for (String line : lines) {
            if (!line.startsWith("<")) {
                transcript.text.append(line).append('\n');
            }
            if (line.startsWith(">")) {
                List<String> words = List.of(line.substring(1).strip().split(" +", -1));
                transcript.run(words.getFirst(), words.subList(1, words.size()));
            }
        }
        return transcript.text.toString();
    }

    private void show(String line) {
        text.append("< ").append(line).append('\n');
    }

    private void run(String verb, List<String> words) {
        switch (verb) {
            case "group" -> start(ids(words));
            case "settle" -> group.settle(nodes(words));
            case "partition" -> group.partition(ids(words));
            case "heal" -> group.partition(List.of());
            case "join" -> join(TranscriptText.node(words.getFirst()));
            case "joint" ->
                replicas = new Replicas(
                        replicas.epoch() + 1,
                        replicas.voters(),
                        replicas.joining(),
                        TranscriptText.node(words.getFirst()),
                        true);
            case "finish" -> finish();
            case "adopt" -> nodes(words).forEach(node -> node.follow(replicas));
            case "status" -> nodes(words).forEach(node -> node.show("is " + TranscriptText.of(node.raft())));
            default -> runAt(node(words.getFirst()), verb, String.join(" ", words.subList(1, words.size())));
        }
    }

    private void runAt(Node node, String verb, String argument) {
        switch (verb) {
            case "want" -> node.step(raft -> raft.requireLeader(false, node));
            case "elect" -> group.elect(node);
            case "append" ->
                node.step(raft -> {
                    raft.append(Value.of(argument), node);
                    raft.flush(node);
                });
            case "sync" -> node.sync();
            case "deliver" -> group.deliver(node, node(argument));
            case "drop" -> assertTrue(!group.take(node, node(argument)).isEmpty(), "there is no message to drop");
            case "tick" -> {
                group.pass(Long.parseLong(argument));
                node.step(raft -> raft.tick(node));
            }
            case "crash" -> node.crash();
            case "restart" -> node.restart();
            case "wipe" -> node.restartWithEmptyDisk();
            case "compact" -> node.step(raft -> raft.compact(raft.commitIndex()));
            case "snapshot" -> installSnapshot(node.raft(), node(argument));
            default -> throw new IllegalArgumentException("unknown command: " + verb);
        }
    }

    private void start(List<NodeId> voters) {
        group = new TranscriptGroup(this::show);
        replicas = Replicas.first(voters);
        voters.forEach(id -> group.add(id, replicas, true));
    }

    private void join(NodeId learner) {
        replicas = new Replicas(replicas.epoch() + 1, replicas.voters(), learner, null, false);
        group.add(learner, replicas, false);
    }

    private void finish() {
        List<NodeId> voters = replicas.all().stream()
                .filter(id -> !id.equals(replicas.leaving()))
                .toList();
        replicas = new Replicas(replicas.epoch() + 1, voters, null, null, false);
    }

    /// Replaces the transfer of rows, which is outside [RaftReplica].
    private static void installSnapshot(RaftReplica leader, Node receiver) {
        assertTrue(receiver.raft().needsSnapshot(), "the receiver needs no snapshot");
        long index = leader.commitIndex();
        receiver.step(raft -> raft.installSnapshot(index, leader.termAt(index), receiver));
    }

    private Node node(String name) {
        return group.node(TranscriptText.node(name));
    }

    private List<Node> nodes(List<String> names) {
        return names.isEmpty()
                ? group.running()
                : names.stream().map(this::node).toList();
    }

    private static List<NodeId> ids(List<String> names) {
        return names.stream().map(TranscriptText::node).toList();
    }
}
