package io.murmur.cli.lab;

import io.murmur.lab.Amounts;
import io.murmur.lab.Durations;
import io.murmur.lab.Lab;
import io.murmur.lab.Mix;
import io.murmur.lab.Need;
import io.murmur.lab.Network;
import io.murmur.lab.RoundTripFile;
import io.murmur.lab.probe.Protocol;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The options of `murmur lab` that describe the network and the workload.
final class LabOptions {

    private static final int CONNECTIONS_MAX = 256;
    private static final int KEY_CHARS_MAX = 200;
    private static final double LOSS_PERCENT_MAX = 10;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "A built-in network: " + Network.PROFILES + ". Default: zones.")
    private @Nullable String profile;

    @Option(
            names = "--latency",
            paramLabel = "TIME",
            converter = MillisConverter.class,
            description = "Use three locations with this round-trip time between them, such as 20ms.")
    private @Nullable Double latencyMillis;

    @Option(
            names = "--round-trips",
            paramLabel = "FILE",
            description = "A file with your own 3 to 5 locations. Each line has two locations and their round-trip"
                    + " time in ms, such as: Paris, Berlin, 18")
    private @Nullable Path roundTripFile;

    @Option(
            names = "--jitter",
            paramLabel = "AMOUNT",
            converter = JitterConverter.class,
            description = "Each round trip varies by up to this time or share, such as 2ms or 20%%. Default: 0ms.")
    private Jitter jitter = new Jitter(0, 0);

    @Option(
            names = "--loss",
            paramLabel = "PERCENT",
            converter = PercentConverter.class,
            description = "The share of lost packets, up to 10%%. TCP delivers them late. Default: 0%%.")
    private double lossPercent;

    @Option(
            names = "--reads",
            paramLabel = "PERCENT",
            converter = PercentConverter.class,
            description = "The share of reads. Default: 50%%.")
    private double readPercent = 50;

    @Option(
            names = "--value-size",
            paramLabel = "SIZE",
            converter = ValueBytesConverter.class,
            description = "Bytes per value, such as 4KiB. Default: 100.")
    private int valueBytes = 100;

    @Option(
            names = "--contention",
            paramLabel = "PERCENT",
            converter = PercentConverter.class,
            description = "The share of commands that go to one hot key. Default: 2%%.")
    private double contentionPercent = 2;

    @Option(
            names = "--connections",
            paramLabel = "COUNT",
            description = "Connections per location while throughput is measured. Default: 32.")
    private int connections = 32;

    @Option(
            names = "--key",
            paramLabel = "NAME",
            description = "The name of the keys, to which the lab adds a prefix and a number. Default: key.")
    private String key = "key";

    @Option(
            names = "--protocols",
            paramLabel = "NAME",
            split = ",",
            description =
                    "The protocols to compare: active, passive, raft, paxos, two-phase, three-phase. Default: all.")
    private List<String> protocols = List.of();

    @Option(
            names = "--needs",
            paramLabel = "NEED",
            description =
                    "What the recommendation must offer: cache (reads may be stale), durability (fresh reads, no lost"
                            + " writes), conditions (SET NX, locks) or transactions. Default: durability.")
    private String need = Need.DURABILITY.word();

    @Option(
            names = "--quick",
            description = "Finish within three minutes, with fewer samples. A full run takes about eight.")
    private boolean isQuick;

    @Option(
            names = "--latency-only",
            description = "Measure only the latency at low load, without throughput and faults. Takes about two"
                    + " minutes, or one with --quick.")
    private boolean isLatencyOnly;

    @Mixin
    private final ExperimentOptions experiments = new ExperimentOptions();

    record Jitter(double millis, double percent) {}

    static final class JitterConverter implements ITypeConverter<Jitter> {
        @Override
        public Jitter convert(String text) {
            return text.contains("%")
                    ? new Jitter(0, parse(text, Amounts::percent))
                    : new Jitter(parse(text, Amounts::millis), 0);
        }
    }

    static final class MillisConverter implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            return parse(text, Amounts::millis);
        }
    }

    static final class PercentConverter implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            return parse(text, Amounts::percent);
        }
    }

    static final class ValueBytesConverter implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return parse(text, Amounts::valueBytes);
        }
    }

    /// Applies `parser`, and reports invalid text in the way that picocli expects.
    static <T> T parse(String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException invalid) {
            throw new TypeConversionException(invalid.getMessage());
        }
    }

    /// Validates the options and returns the run that they describe.
    ///
    /// @param command the command-line arguments, which the report shows
    Lab toLab(List<String> command) throws CommandFailed {
        require(lossPercent <= LOSS_PERCENT_MAX, "--loss must be from 0% to 10%");
        require(
                connections >= 1 && connections <= CONNECTIONS_MAX,
                "--connections must be from 1 to " + CONNECTIONS_MAX);
        require(key.length() <= KEY_CHARS_MAX, "--key must have at most " + KEY_CHARS_MAX + " characters");
        Set<Protocol> selectedProtocols =
                protocols.isEmpty() ? EnumSet.allOf(Protocol.class) : EnumSet.noneOf(Protocol.class);
        for (String word : protocols) {
            selectedProtocols.add(parseChoice("--protocols", word, Protocol.values(), Protocol::displayName));
        }
        return new Lab(
                network().withJitter(jitter.millis(), jitter.percent()).withLoss(lossPercent),
                new Mix(readPercent, valueBytes, contentionPercent, connections, key),
                List.copyOf(selectedProtocols),
                parseChoice("--needs", need, Need.values(), Need::word),
                isQuick ? Durations.QUICK : isLatencyOnly ? Durations.LATENCY_ONLY : Durations.FULL,
                isLatencyOnly,
                experiments.toExperiments(selectedProtocols, valueBytes),
                command);
    }

    /// Returns whether `file`, which must exist, is the file given with `--round-trips`.
    boolean isRoundTripFile(Path file) throws IOException {
        return roundTripFile != null && Files.isSameFile(file, roundTripFile);
    }

    private Network network() throws CommandFailed {
        require(
                Stream.of(profile, latencyMillis, roundTripFile)
                                .filter(Objects::nonNull)
                                .count()
                        <= 1,
                "give only one of --profile, --latency and --round-trips");
        if (latencyMillis != null) {
            return Network.uniform(latencyMillis);
        } else if (roundTripFile != null) {
            return RoundTripFile.read(roundTripFile);
        }
        return Network.requireProfile(profile == null ? "zones" : profile);
    }

    private static <T> T parseChoice(String option, String given, T[] choices, Function<T, String> word)
            throws CommandFailed {
        return Stream.of(choices)
                .filter(candidate -> word.apply(candidate).equalsIgnoreCase(given.strip()))
                .findFirst()
                .orElseThrow(() -> usageError(option + " has \"" + given + "\"; it takes "
                        + Stream.of(choices).map(word).collect(Collectors.joining(", "))));
    }

    static void require(boolean condition, String message) throws CommandFailed {
        if (!condition) {
            throw usageError(message);
        }
    }

    static CommandFailed usageError(String message) {
        return new CommandFailed(ExitCode.USAGE, message);
    }
}
