package io.murmur.lab;

import io.murmur.lab.probe.Protocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// One run of `murmur lab`. It starts a local cluster, measures each protocol, injects faults and recommends a
/// protocol.
///
/// @param command the command-line arguments, which the report shows
public record Lab(
        Network network, Mix mix, List<Protocol> protocols, Need need, Durations durations, List<String> command) {

    /// The CPU usage at or above which the result notes that this machine limited the throughput.
    static final double BUSY_CPU_PERCENT = 75;

    private static final List<String> FAULTS = List.of(LabResult.Fault.PARTITION, LabResult.Fault.KILL);
    private static final List<String> MEMORY_FILE_SYSTEMS = List.of("tmpfs", "ramfs");

    public boolean isQuick() {
        return durations.equals(Durations.QUICK);
    }

    public int stepCount() {
        // One step for starting the nodes, then the measurements, then the faults.
        return 1 + Measurements.stepCount(protocols.size()) + FAULTS.size() * FaultScenario.STEPS;
    }

    /// Starts the nodes, runs all steps, and kills the nodes.
    ///
    /// @param directory an empty directory for the files of the nodes
    /// @param program the command that runs `murmur`, to which arguments are appended
    public LabResult run(Path directory, List<String> program, Map<String, String> environment, Progress progress)
            throws IOException, InterruptedException {
        try (Testbed testbed = new Testbed(directory, network, mix, program, environment)) {
            progress.beginStep("starting " + network.size() + " nodes");
            testbed.start();
            List<LabResult.OfProtocol> measured = new Measurements(testbed, protocols, durations, progress).run();
            List<LabResult.Fault> faults = new ArrayList<>();
            for (String kind : FAULTS) {
                faults.add(new FaultScenario(testbed, protocols, kind).run(durations.faultMillis(), progress));
            }
            String fileSystem = Files.getFileStore(directory).type();
            return new LabResult(
                    LabResult.FORMAT,
                    command,
                    Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                    describeMachine(fileSystem),
                    network,
                    mix,
                    measured,
                    faults,
                    new Advisor(measured, faults).recommend(need),
                    notes(measured, fileSystem));
        }
    }

    private static String describeMachine(String fileSystem) {
        return Runtime.getRuntime().availableProcessors() + " cores, " + System.getProperty("os.name") + " "
                + System.getProperty("os.arch") + ", " + fileSystem + ", Java "
                + Runtime.version().feature();
    }

    private List<String> notes(List<LabResult.OfProtocol> measured, String fileSystem) {
        List<String> notes = new ArrayList<>();
        if (protocols.contains(Protocol.RAFT) && leaderLocationMatters()) {
            notes.add(leaderNote());
        }
        String cpuBoundProtocols = namesOf(measured, result -> result.cpuPercent() >= BUSY_CPU_PERCENT);
        if (!cpuBoundProtocols.isEmpty()) {
            notes.add("This machine's processors limited the throughput of " + cpuBoundProtocols + ".");
        }
        String mispredictedProtocols = namesOf(
                measured,
                result -> result.locations().stream()
                        .anyMatch(location ->
                                location.writes() != null && !location.writes().asPredicted()));
        if (!mispredictedProtocols.isEmpty()) {
            notes.add("Writes of " + mispredictedProtocols
                    + " differ from their prediction by more than 20% plus 3 ms. The"
                    + " prediction leaves out disks, lost packets, contention and other programs on this machine.");
        }
        String failingProtocols = namesOf(
                measured,
                result -> result.locations().stream()
                        .anyMatch(location -> location.throughput().failedPercent() > 0));
        if (!failingProtocols.isEmpty()) {
            notes.add(
                    "Some commands of " + failingProtocols + " failed at full load. They do not count as throughput.");
        }
        if (mix.readPercent() == 100 || mix.readPercent() == 0) {
            notes.add("Your mix does not both read and write, so the throughput test cannot find stale reads. The"
                    + " latency test and the faults use both.");
        }
        if (MEMORY_FILE_SYSTEMS.contains(fileSystem)) {
            notes.add("The data was in memory (" + fileSystem
                    + "), where syncs cost nothing. Use --data with a directory on a disk.");
        }
        if (isQuick()) {
            notes.add("A quick run has few samples, so its p99 is rough, and its nodes run without the optimising"
                    + " compiler.");
        }
        return notes;
    }

    /// Returns whether the predicted latency of `raft` depends on the location of its leader.
    private boolean leaderLocationMatters() {
        return IntStream.range(0, network.size())
                        .mapToDouble(new Prediction(network)::meanMillisViaLeader)
                        .distinct()
                        .count()
                > 1;
    }

    private String leaderNote() {
        Prediction prediction = new Prediction(network);
        return "You cannot choose where raft has its leader. Its round trips predict a mean of "
                + IntStream.range(0, network.size())
                        .mapToObj(leader ->
                                Figures.formatBrief(prediction.meanMillisViaLeader(leader)) + " ms with the leader in "
                                        + network.locations().get(leader))
                        .collect(Collectors.joining(", "))
                + ".";
    }

    private static String namesOf(List<LabResult.OfProtocol> measured, Predicate<LabResult.OfProtocol> filter) {
        return measured.stream()
                .filter(filter)
                .map(result -> result.protocol().displayName())
                .collect(Collectors.joining(", "));
    }
}
