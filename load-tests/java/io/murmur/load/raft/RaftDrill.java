package io.murmur.load.raft;

import io.murmur.lab.linear.HistoryFile;
import io.murmur.load.scene.FaultInjector;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Injects one fault after another under load. Each fault is a [Stage] with its own keys. At the end, the keys of all
/// stages are read again.
final class RaftDrill {

    private static final double NANOS = 1e9;

    private final FaultInjector nodes;
    private final RaftPlan plan;
    private final Path folder;
    private final Consumer<String> progress;
    private final Readers readers;
    private final List<Stage> stages = new ArrayList<>();

    /// @param folder the directory for the histories
    RaftDrill(FaultInjector nodes, RaftPlan plan, Path folder, Consumer<String> progress) throws IOException {
        this.nodes = nodes;
        this.plan = plan;
        this.folder = Files.createDirectories(folder);
        this.progress = progress;
        this.readers = new Readers(nodes.fleet(), plan.readyMillis());
    }

    /// Starts all nodes and waits until each of them serves.
    ///
    /// @throws IOException if a node does not serve in time
    void begin() throws IOException {
        for (int node : all()) {
            nodes.fleet().start(node);
        }
        if (!readers.awaitService()) {
            StringBuilder words = new StringBuilder("not all nodes serve after " + plan.readyMillis() + " ms");
            for (int node : all()) {
                words.append("\n--- node ")
                        .append(node)
                        .append(": ")
                        .append(nodes.fleet().logTail(node));
            }
            throw new IOException(words.toString());
        }
    }

    /// Runs the load without a fault, and discards its history. Nodes that have just started pause for hundreds of
    /// milliseconds while their code is compiled, which would count as a wait for the first fault.
    void warmUp(long millis) throws IOException {
        try (RecordingClients clients =
                new RecordingClients(nodes.fleet(), 0, KeyFamily.of(0), plan.clientsPerNode(), plan.thinkMicros())) {
            Pause.millis(millis);
            clients.stop();
        }
    }

    private Set<Integer> all() {
        return IntStream.range(0, nodes.fleet().size()).boxed().collect(Collectors.toSet());
    }

    /// Waits until all nodes serve again. Nodes that have exited by themselves are restarted.
    ///
    /// @param faults receives a message for each problem
    /// @return whether all nodes serve
    private boolean awaitService(List<String> faults) throws IOException {
        if (readers.awaitService()) {
            return true;
        }
        faults.add("not all nodes served again within " + plan.readyMillis() + " ms");
        List<String> ended = nodes.startEnded();
        faults.addAll(ended);
        return !ended.isEmpty() && readers.awaitService();
    }

    /// Injects and heals one fault.
    ///
    /// @param node the affected node, unless the fault affects all nodes
    /// @return whether all nodes serve afterwards. If they do not, further faults would show nothing new
    boolean run(NodeFault hit, int node) throws IOException {
        int number = stages.size() + 1;
        Set<Integer> victims = hit == NodeFault.ALL_KILLED ? all() : Set.of(node);
        List<KeyFamily> families = KeyFamily.of(number);
        try (RecordingClients clients =
                new RecordingClients(nodes.fleet(), number, families, plan.clientsPerNode(), plan.thinkMicros())) {
            Pause.millis(plan.steadyMillis());
            long fromNanos = System.nanoTime();
            nodes.begin(hit, victims);
            Pause.millis(plan.faultMillis());
            long healNanos = System.nanoTime();
            nodes.end(hit, victims);
            List<String> faults = new ArrayList<>();
            boolean isServed = awaitService(faults);
            long servedNanos = System.nanoTime();
            Pause.millis(plan.steadyMillis());
            clients.stop();
            faults.addAll(clients.faults());
            Stage stage = new Stage(
                    number,
                    hit,
                    victims,
                    fromNanos,
                    healNanos,
                    servedNanos,
                    families,
                    new ArrayList<>(clients.history()),
                    clients.waits(),
                    clients.errors(),
                    faults);
            stages.add(stage);
            readers.read(stage, "after");
            write(stage);
            progress.accept(String.format(
                    Locale.ROOT,
                    "%s: %d operations, others waited %.2f s with raft and %.2f s with paxos,"
                            + " all served %.1f s after its end, errors %s",
                    stage.name(),
                    stage.history().size(),
                    stage.waitNanos(Protocol.RAFT) / NANOS,
                    stage.waitNanos(Protocol.PAXOS) / NANOS,
                    (servedNanos - healNanos) / NANOS,
                    stage.errors()));
            faults.forEach(fault -> progress.accept("  " + fault));
            return isServed;
        }
    }

    /// Returns the file for a stage's history.
    Path fileOf(Stage stage) {
        return folder.resolve(stage.name() + ".jsonl");
    }

    private void write(Stage stage) throws IOException {
        HistoryFile.write(
                fileOf(stage), stage.history().stream().map(Recorded::operation).toList());
    }

    /// Reads all keys again, because a later fault may have undone the writes of an earlier stage.
    List<Stage> finish() throws IOException {
        for (Stage stage : stages) {
            readers.read(stage, "end");
            write(stage);
        }
        return stages;
    }
}
