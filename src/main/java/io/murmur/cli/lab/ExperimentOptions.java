package io.murmur.cli.lab;

import io.murmur.lab.Amounts;
import io.murmur.lab.Experiment;
import io.murmur.lab.experiment.ClientCache;
import io.murmur.lab.experiment.LimitedBandwidth;
import io.murmur.lab.experiment.LostDisk;
import io.murmur.lab.experiment.WrongClock;
import io.murmur.lab.local.FakeTime;
import io.murmur.lab.probe.Protocol;
import io.murmur.tool.CommandFailed;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/// The options of `murmur lab` that each add an [Experiment] to the run.
final class ExperimentOptions {

    @Option(
            names = "--client-cache",
            description = "Also compare a client-side cache with local and linearizable reads of raft.")
    private boolean hasClientCache;

    @Option(
            names = "--bandwidth",
            paramLabel = "RATE",
            converter = BitsConverter.class,
            description = "Also measure how long bursts of writes wait on links of this rate, such as 10Mbit. The"
                    + " other measurements have no limit.")
    private @Nullable Long bitsPerSecond;

    @Option(
            names = "--wrong-clock",
            paramLabel = "TIME",
            converter = ClockErrorConverter.class,
            description = "Also set one clock ahead by this time, such as 300ms, and count the writes that last-writer"
                    + " and siblings lose. Needs Linux and libfaketime.")
    private @Nullable Long clockErrorMillis;

    @Option(
            names = "--lose-disk",
            description = "Also destroy the disk of a node during writes, and count the acknowledged writes that each"
                    + " protocol loses.")
    private boolean hasLostDisk;

    static final class BitsConverter implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return LabOptions.parse(text, Amounts::bitsPerSecond);
        }
    }

    static final class ClockErrorConverter implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return LabOptions.parse(text, Amounts::clockErrorMillis);
        }
    }

    /// Validates the options, and returns the experiments in the order in which they run. Those that measure
    /// latency come before those that restart a node.
    List<Experiment> toExperiments(Set<Protocol> protocols, int valueBytes) throws CommandFailed {
        List<Experiment> experiments = new ArrayList<>();
        if (hasClientCache) {
            LabOptions.require(
                    protocols.contains(Protocol.RAFT), "--client-cache reads raft keys, so --protocols must have raft");
            experiments.add(new ClientCache());
        }
        if (bitsPerSecond != null) {
            LimitedBandwidth bandwidth = new LimitedBandwidth(bitsPerSecond);
            long needed = LimitedBandwidth.megabitsNeededFor(valueBytes);
            LabOptions.require(
                    bandwidth.megabits() >= needed,
                    "values of " + valueBytes + " bytes need a --bandwidth of at least " + needed
                            + "Mbit, or the lab would measure timeouts; raise it, or lower --value-size");
            experiments.add(bandwidth);
        }
        if (clockErrorMillis != null) {
            FakeTime fakeTime = FakeTime.find()
                    .orElseThrow(() -> LabOptions.usageError(
                            "--wrong-clock needs Linux and libfaketime; on Debian or Ubuntu, run apt install"
                                    + " libfaketime"));
            experiments.add(new WrongClock(clockErrorMillis, fakeTime));
        }
        if (hasLostDisk) {
            experiments.add(new LostDisk());
        }
        return experiments;
    }
}
