package io.murmur.load.faults;

import io.murmur.lab.linear.HistoryFile;
import io.murmur.lab.linear.LinearizabilityChecker;
import io.murmur.lab.linear.Operation;
import io.murmur.lab.linear.Verdict;
import io.murmur.load.drill.Findings;
import io.murmur.load.target.Fleet;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Clients of `raft` and `paxos` namespaces during one fault. No other fault uses their keys.
final class LinearizableKeys implements Workload {

    private static final long RETRY_MILLIS = 10;

    private final Runner runner;
    private final int number;
    private final int clientsPerNode;
    private final int thinkMicros;
    private final List<KeyFamily> families;
    private final List<Recorded> history = new ArrayList<>();
    private @Nullable RecordingClients clients;
    private String name = "unfinished";

    /// @param number a number that makes the keys unique
    LinearizableKeys(Runner runner, int number, int clientsPerNode, int thinkMicros) {
        this.runner = runner;
        this.number = number;
        this.clientsPerNode = clientsPerNode;
        this.thinkMicros = thinkMicros;
        this.families = KeyFamily.of(number);
    }

    @Override
    public void start(Fleet nodes) {
        clients = new RecordingClients(nodes, number, families, clientsPerNode, thinkMicros);
    }

    @Override
    public void healed(Outage outage) {
        name = outage.name();
    }

    @Override
    public void stop() {
        clients().stop();
        history.addAll(clients().history());
    }

    RecordingClients clients() {
        return Objects.requireNonNull(clients);
    }

    /// Reads all keys through every node, and adds the reads to the history.
    ///
    /// @param pass a name that distinguishes this pass from others
    void read(String pass) {
        List<Step> reads = families.stream()
                .flatMap(family ->
                        family.keys().map(key -> new Step(family, null, false, List.of(List.of("GET", key)))))
                .toList();
        long limitNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(runner.limitMillis());
        for (int node : runner.all()) {
            String reader = pass + number + "." + node;
            try (RecordingClient client =
                    new RecordingClient(reader, node, runner.fleet().address(node))) {
                if (!reads.stream().allMatch(read -> retry(client, read, limitNanos))) {
                    runner.findings().fault(name + ": node " + node + " served no read afterwards: " + client.errors());
                }
                history.addAll(client.history());
            }
        }
    }

    private static boolean retry(RecordingClient client, Step step, long limitNanos) {
        while (!client.execute(step)) {
            if (System.nanoTime() > limitNanos) {
                return false;
            }
            Pause.millis(RETRY_MILLIS);
        }
        return true;
    }

    /// Saves the history in `directory`, and checks it.
    void check(Path directory) throws IOException {
        HistoryFile.write(directory.resolve(name + ".jsonl"), operations(_ -> true));
        clients().faults().forEach(fault -> runner.findings().fault(name + ": " + fault));
        for (Protocol protocol : Protocol.values()) {
            checkProtocol(name + ", " + protocol, family -> family.protocol() == protocol);
        }
    }

    private void checkProtocol(String title, Predicate<KeyFamily> isIncluded) {
        Findings findings = runner.findings();
        Marks marks = Marks.NONE;
        for (KeyFamily family : families.stream().filter(isIncluded).toList()) {
            List<Operation> operations = operations(family::equals);
            marks = marks.plus(Marks.of(family.marks(), operations));
            Verdict verdict = new LinearizabilityChecker(LinearizabilityChecker.RUNS_MAX).check(operations);
            if (verdict instanceof Verdict.NotLinearizable) {
                findings.fault(title + ": " + verdict);
            } else if (verdict instanceof Verdict.Undecided) {
                findings.notShown(title + ": the checker reached no verdict on " + family.prefix() + "*");
            }
        }
        if (!marks.equals(Marks.NONE)) {
            findings.fault(title + ": " + marks.lost() + " acknowledged operations are lost, " + marks.twice()
                    + " were done twice, " + marks.refused() + " rejected operations were applied");
        }
        List<Operation> all = operations(isIncluded);
        long answered = all.stream().filter(Operation::isAnswered).count();
        runner.say("%s: %d answered operations checked, %d refused or unknown", title, answered, all.size() - answered);
        // The reads after the fault do not count.
        if (clients().history().stream()
                .noneMatch(each ->
                        isIncluded.test(each.family()) && each.operation().isAnswered())) {
            findings.fault(title + ": no operation was answered: nothing was tested");
        }
    }

    private List<Operation> operations(Predicate<KeyFamily> isIncluded) {
        return history.stream()
                .filter(recorded -> isIncluded.test(recorded.family()))
                .map(Recorded::operation)
                .toList();
    }
}
