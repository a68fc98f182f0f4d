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
import java.util.stream.Stream;

/// One run of `murmur lab`. It starts a local cluster, measures each protocol, injects faults and recommends a
/// protocol.
///
/// @param isLatencyOnly whether to leave out the measurements under load and the faults
/// @param experiments the optional steps, which run last
/// @param command the command-line arguments, which the report shows
public record Lab(
        Network network,
        Mix mix,
        List<Protocol> protocols,
        Need need,
        Durations durations,
        boolean isLatencyOnly,
        List<Experiment> experiments,
        List<String> command) {

    /// The CPU usage at or above which the result notes that this machine limited the throughput.
    static final double BUSY_CPU_PERCENT = 75;

    /// The error of the simulated round trips above which the result has a note.
    private static final double PROXY_ERROR_MILLIS_MAX = 1;

    private static final List<String> FAULTS = List.of(LabResult.Fault.PARTITION, LabResult.Fault.KILL);
    private static final List<String> MEMORY_FILE_SYSTEMS = List.of("tmpfs", "ramfs");

    /// Returns whether the run is too short for Java's optimising compiler to pay off.
    public boolean isShort() {
        return !durations.equals(Durations.FULL);
    }

    private List<String> faultKinds() {
        return isLatencyOnly ? List.of() : FAULTS;
    }

    public int stepCount() {
        // One step for starting the nodes, then the measurements, the faults and the experiments.
        return 1
                + Measurements.stepCount(protocols, isLatencyOnly)
                + faultKinds().size() * FaultScenario.STEPS
                + experiments.size();
    }

    /// Starts the nodes, runs all steps, and kills the nodes.
    ///
    /// @param directory an empty directory for the files of the nodes
    /// @param program the command that runs `murmur`, to which arguments are appended
    public LabResult run(Path directory, List<String> program, Map<String, String> environment, Progress progress)
            throws IOException, InterruptedException {
        try (Testbed testbed = new Testbed(directory, network, mix, program, environment)) {
            progress.beginStep("starting " + network.size() + " nodes");
            for (Experiment experiment : experiments) {
                testbed.addSettings(experiment.settings());
            }
            testbed.start();
            Measurements.Results measured =
                    new Measurements(testbed, protocols, durations, progress).run(isLatencyOnly);
            List<LabResult.Fault> faults = new ArrayList<>();
            for (String kind : faultKinds()) {
                faults.add(new FaultScenario(testbed, protocols, kind).run(durations.faultMillis(), progress));
            }
            List<TradeOff> tradeOffs = new ArrayList<>();
            for (Experiment experiment : experiments) {
                progress.beginStep(experiment.activity());
                tradeOffs.add(experiment.run(testbed, protocols));
                testbed.requireRunning();
            }
            String fileSystem = Files.getFileStore(directory).type();
            return new LabResult(
                    LabResult.FORMAT,
                    command,
                    Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                    describeMachine(fileSystem),
                    network,
                    mix,
                    measured.proxyErrorMillis(),
                    measured.protocols(),
                    measured.localReads(),
                    faults,
                    tradeOffs,
                    new Advisor(network, measured.protocols(), faults).recommend(need),
                    notes(measured, fileSystem));
        }
    }

    private static String describeMachine(String fileSystem) {
        return Runtime.getRuntime().availableProcessors() + " cores, " + System.getProperty("os.name") + " "
                + System.getProperty("os.arch") + ", " + fileSystem + ", Java "
                + Runtime.version().feature();
    }

    private List<String> notes(Measurements.Results results, String fileSystem) {
        List<LabResult.OfProtocol> measured = results.protocols();
        List<String> notes = new ArrayList<>();
        if (!results.areLeadersSettled()) {
            notes.add("Some leaders did not reach the best location in time, or moved while latency was measured.");
        }
        if (Math.abs(results.proxyErrorMillis()) > PROXY_ERROR_MILLIS_MAX) {
            notes.add("The simulated round trips were off by " + Figures.formatExact(results.proxyErrorMillis())
                    + " ms on average, because this machine was busy.");
        }
        String unansweredProtocols = namesOf(
                measured,
                result -> result.locations().stream()
                        .flatMap(location -> Stream.of(location.writes(), location.reads()))
                        .anyMatch(latency -> latency == null || latency.failed() > 0));
        if (!unansweredProtocols.isEmpty()) {
            notes.add("Some commands of " + unansweredProtocols
                    + " failed at low load. The median and p99 do not include them.");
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
                        .anyMatch(location -> location.throughput() != null
                                && location.throughput().failedPercent() > 0));
        if (!failingProtocols.isEmpty()) {
            notes.add(
                    "Some commands of " + failingProtocols + " failed at full load. They do not count as throughput.");
        }
        if (isLatencyOnly) {
            notes.add("The recommendation rests only on latency, and does not consider faults.");
        } else if (mix.readPercent() == 100 || mix.readPercent() == 0) {
            notes.add("Your mix does not both read and write, so the throughput test cannot find stale reads. The"
                    + " latency test and the faults use both.");
        }
        if (MEMORY_FILE_SYSTEMS.contains(fileSystem)) {
            notes.add("The data was in memory (" + fileSystem
                    + "), where syncs cost nothing. Use --data with a directory on a disk.");
        }
        if (isShort()) {
            notes.add("A short run has few samples, so its p99 is rough, and its nodes run without the optimising"
                    + " compiler.");
        }
        return notes;
    }

    private static String namesOf(List<LabResult.OfProtocol> measured, Predicate<LabResult.OfProtocol> filter) {
        return measured.stream()
                .filter(filter)
                .map(result -> result.protocol().displayName())
                .collect(Collectors.joining(", "));
    }
}
