package io.murmur.cli.dev;

import io.murmur.lab.dev.DevDirectory;
import io.murmur.lab.dev.TwoRegions;
import io.murmur.lab.local.DevNode;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeHttp;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `murmur dev` for two linked regions.
final class RegionOptions {

    private static final int DEFAULT_ROUND_TRIP_MILLIS = 60;
    private static final int DEFAULT_REGION_SIZE = 3;
    private static final int REGION_SIZE_MAX = DevDirectory.NODES_MAX / 2;

    /// Each region is reached at the plain port that a node with this number would have. No node has these numbers.
    private static final List<Integer> ENTRANCE_NUMBERS = List.of(11, 12);

    @Option(
            names = "--two-regions",
            description = "Run two linked clusters, east and west. --nodes is the size of each. Their directory is"
                    + " murmur-regions.")
    boolean isOn;

    @Option(
            names = "--round-trip",
            paramLabel = "MS",
            description = "The round-trip time between the two regions. Default: " + DEFAULT_ROUND_TRIP_MILLIS + ".")
    private @Nullable Integer roundTripMillis;

    @Option(names = "--cut", description = "Cut the link between the two running regions. --heal restores it.")
    boolean cuts;

    /// Returns the directory to use without `--data`. If it is new while the other default has data, a note says so,
    /// because a forgotten option would look like a loss of that data.
    DevDirectory defaultDirectory(Path parent, PrintWriter out) {
        DevDirectory regions = new DevDirectory(parent.resolve("murmur-regions"));
        DevDirectory cluster = new DevDirectory(parent.resolve("murmur-data"));
        DevDirectory chosen = isOn ? regions : cluster;
        DevDirectory other = isOn ? cluster : regions;
        if (chosen.nodeCount() == 0 && other.nodeCount() > 0) {
            out.println("Your earlier data is in " + other.root() + ". To use it, " + (isOn ? "leave out" : "add")
                    + " --two-regions.");
            out.flush();
        }
        return chosen;
    }

    /// Returns whether the directory has or gets two regions.
    boolean applyTo(DevDirectory directory) throws CommandFailed {
        boolean hasRegions = directory.nodeCount() > 0 && directory.hasTwoRegions();
        if (isOn && directory.nodeCount() > 0 && !hasRegions) {
            throw new CommandFailed(
                    ExitCode.USAGE, directory.root() + " has one cluster; choose another directory with --data");
        } else if (roundTripMillis != null && !isOn && !hasRegions) {
            throw new CommandFailed(ExitCode.USAGE, "--round-trip needs --two-regions");
        } else if (roundTrip().isNegative() || roundTrip().compareTo(TwoRegions.ROUND_TRIP_MAX) > 0) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--round-trip is " + roundTripMillis + "; it must be from 0 to "
                            + TwoRegions.ROUND_TRIP_MAX.toMillis());
        }
        return isOn || hasRegions;
    }

    private Duration roundTrip() {
        return Duration.ofMillis(Objects.requireNonNullElse(roundTripMillis, DEFAULT_ROUND_TRIP_MILLIS));
    }

    /// Returns the number of nodes in both regions together.
    int nodeCount(DevDirectory directory, @Nullable Integer requested) throws CommandFailed {
        int existing = directory.nodeCount() / 2;
        int size = requested != null ? requested : existing == 0 ? DEFAULT_REGION_SIZE : existing;
        if (size < 1 || size > REGION_SIZE_MAX) {
            throw new CommandFailed(ExitCode.USAGE, "--nodes is " + size + "; a region has 1 to " + REGION_SIZE_MAX);
        } else if (existing != 0 && size != existing) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--nodes is " + size + ", but the regions in " + directory.root() + " have " + existing
                            + " nodes each");
        }
        return 2 * size;
    }

    TwoRegions open(List<DevNode> nodes, int basePort) throws IOException {
        return new TwoRegions(
                nodes,
                ENTRANCE_NUMBERS.stream()
                        .map(number -> DevNode.Ports.fromBase(basePort, number).single())
                        .toList(),
                roundTrip(),
                NodeHttp.anonymous(null));
    }

    String describe(List<DevNode> nodes, DevDirectory directory, String baseOption) throws IOException {
        StringBuilder text = new StringBuilder(
                "Both regions are ready and linked, " + roundTrip().toMillis() + " ms apart.\n");
        for (int region = 0; region < TwoRegions.NAMES.size(); region++) {
            DevNode.Ports first = TwoRegions.split(nodes).get(region).getFirst().ports();
            text.append("  %s      redis-cli -p %d, dashboard http://%s:%d/\n"
                    .formatted(TwoRegions.NAMES.get(region), first.single(), DevNode.HOST, first.http()));
        }
        return text
                + "  shared    " + directory.namespaces().leaderlessKeys() + "; other keys stay in their region\n"
                + "  cut       bin/murmur dev --cut"
                + baseOption + ", and later --heal\n  data      " + directory.root() + "\n  stop      Ctrl-C";
    }
}
