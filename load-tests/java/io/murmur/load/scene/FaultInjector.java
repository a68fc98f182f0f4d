package io.murmur.load.scene;

import io.murmur.load.target.Fleet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/// Injects each kind of [NodeFault] into the nodes of a cluster, and heals it.
///
/// @param pids returns the process id of a node
/// @param network null if the nodes share the machine's network, which cannot be partitioned
public record FaultInjector(
        Fleet fleet, IntToLongFunction pids, @Nullable Network network) {

    /// Injects a fault into these nodes.
    public void begin(NodeFault hit, Set<Integer> nodes) throws IOException {
        switch (hit) {
            case KILLED, ALL_KILLED -> {
                // Kill the process directly. The fleet would suspend it first, and other nodes would see that as
                // silence.
                nodes.forEach(
                        node -> ProcessHandle.of(pids.applyAsLong(node)).ifPresent(ProcessHandle::destroyForcibly));
                nodes.parallelStream().forEach(fleet::kill);
            }
            case PAUSED -> signal("STOP", nodes);
            case CUT_OFF -> silence(nodes, true, true);
            case CUT_FROM_ONE -> {
                for (int node : nodes) {
                    cuttable().silence(node, (node + 1) % fleet.size());
                    cuttable().silence((node + 1) % fleet.size(), node);
                }
            }
            case MUTE -> silence(nodes, true, false);
            case DEAF -> silence(nodes, false, true);
        }
    }

    /// Heals the fault, and restarts the nodes that were killed.
    public void end(NodeFault hit, Set<Integer> nodes) throws IOException {
        switch (hit) {
            case KILLED, ALL_KILLED -> {
                for (int node : nodes) {
                    fleet.start(node);
                }
            }
            case PAUSED -> signal("CONT", nodes);
            case CUT_OFF, CUT_FROM_ONE, MUTE, DEAF -> cuttable().heal();
        }
    }

    /// Restarts the nodes that have exited by themselves.
    ///
    /// @return one message for each such node, with the last error in its log
    public List<String> startEnded() throws IOException {
        List<String> ended = new ArrayList<>();
        for (int node = 0; node < fleet.size(); node++) {
            long pid = pids.applyAsLong(node);
            if (pid > 0 && ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isEmpty()) {
                List<String> words = fleet.logTail(node).lines().toList();
                String error = words.stream()
                        .filter(line -> line.contains(" ERROR "))
                        .reduce((_, last) -> last)
                        .orElse(words.isEmpty() ? "nothing" : words.getLast());
                ended.add("node " + node + " ended by itself: " + error);
                fleet.start(node);
            }
        }
        return ended;
    }

    private void signal(String name, Set<Integer> nodes) throws IOException {
        for (int node : nodes) {
            long pid = pids.applyAsLong(node);
            if (pid <= 0) {
                // "kill" would interpret zero or a negative number as a process group.
                throw new IOException("node " + node + " was never started");
            }
            Commands.succeed("kill -" + name + " " + pid);
        }
    }

    private void silence(Set<Integer> nodes, boolean isMute, boolean isDeaf) throws IOException {
        for (int node : nodes) {
            for (int other = 0; other < fleet.size(); other++) {
                if (isMute && other != node) {
                    cuttable().silence(node, other);
                }
                if (isDeaf && other != node) {
                    cuttable().silence(other, node);
                }
            }
        }
    }

    private Network cuttable() {
        return Objects.requireNonNull(network, "this network cannot be partitioned");
    }
}
