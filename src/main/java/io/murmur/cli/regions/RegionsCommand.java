package io.murmur.cli.regions;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.server.http.regions.RegionAnalysis;
import io.murmur.server.http.status.RegionsDocument;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Implements `murmur regions`, which shows how far the clients at each node are from the lower bound of latency.
///
/// The exit code is 0 if every node replied. Otherwise it is 1, or 2 for invalid arguments.
@Command(
        name = "regions",
        mixinStandardHelpOptions = true,
        description = {
            "Shows where the leaders are, what clients at each node wait, the lower bound that the network sets, and"
                    + " which change would help.",
            "Queries every node, and changes nothing. The exit code is 0 if all respond, otherwise 1."
        })
public final class RegionsCommand implements Callable<Integer> {

    /// Nodes forget older samples.
    private static final int SAMPLE_SECONDS_MAX = 30;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--json", description = "Print one JSON document instead of tables.")
    private boolean isJson;

    @Option(
            names = "--sample-seconds",
            paramLabel = "N",
            defaultValue = "3",
            description = "How long the nodes measure the commands of their clients, from 0 to 30. Default: 3.")
    private int sampleSeconds;

    @Mixin
    private final NodeAddressOptions nodeOptions;

    /// @param environment the environment variables
    public RegionsCommand(Map<String, String> environment) {
        this.nodeOptions = new NodeAddressOptions(environment);
    }

    /// The output of `murmur regions --json`.
    ///
    /// @param silent the nodes that did not reply, each with the reason
    private record Document(@JsonUnwrapped RegionsDocument regions, List<String> silent) {}

    @Override
    public Integer call() throws CommandFailed, IOException, InterruptedException {
        if (sampleSeconds < 0 || sampleSeconds > SAMPLE_SECONDS_MAX) {
            throw new ParameterException(
                    Objects.requireNonNull(spec).commandLine(),
                    "--sample-seconds is " + sampleSeconds + "; it must be from 0 to " + SAMPLE_SECONDS_MAX);
        }
        RegionsQuery.Result result = new RegionsQuery(nodeOptions, Duration.ofSeconds(sampleSeconds)).run();
        if (result.views().isEmpty()) {
            throw new CommandFailed(ExitCode.FAILURE, String.join("\n", result.silent()));
        }
        RegionsDocument regions = RegionAnalysis.of(result.views());
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        out.print(
                isJson
                        ? Json.format(new Document(regions, result.silent()))
                        : RegionsText.text(regions, result.silent()));
        out.flush();
        return result.silent().isEmpty() ? ExitCode.OK : ExitCode.FAILURE;
    }
}
