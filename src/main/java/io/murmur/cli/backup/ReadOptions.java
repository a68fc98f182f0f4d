package io.murmur.cli.backup;

import io.murmur.backup.export.ClusterReader;
import io.murmur.backup.export.ReadThrottle;
import io.murmur.backup.load.ProgressLine;
import io.murmur.backup.load.TargetCluster;
import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options of the commands that read all keys of a cluster: `backup create` and `export`.
public final class ReadOptions {

    @Option(
            names = "--max-rate",
            paramLabel = "MIB",
            description = "Read at most MIB mebibytes per second; 0 for no limit. Default: 20.")
    private double maxMebibytesPerSecond = 20;

    @Option(
            names = "--skip-namespace",
            paramLabel = "NAME",
            description = "Leave out the keys of a namespace, such as a cache. May be repeated.")
    private List<String> skippedNamespaces = new ArrayList<>();

    @Mixin
    private final NodeAddressOptions nodeOptions;

    /// @param environment the environment variables
    public ReadOptions(Map<String, String> environment) {
        this(new NodeAddressOptions(environment));
    }

    /// Creates the default options for the cluster that another command has selected.
    public ReadOptions(NodeAddressOptions nodeOptions) {
        this.nodeOptions = nodeOptions;
    }

    /// Connects to the cluster.
    public ClusterReader open(ProgressLine progress) throws CommandFailed, InterruptedException {
        if (Double.isNaN(maxMebibytesPerSecond) || maxMebibytesPerSecond < 0) {
            throw new CommandFailed(ExitCode.USAGE, "--max-rate must be 0 or a positive number");
        }
        // The HTTP client is needed only to discover the cluster. The reader has its own connections.
        try (NodeClient node = nodeOptions.connect()) {
            ClusterReader reader = new ClusterReader(
                    TargetCluster.discover(node, progress::printLine),
                    new ReadThrottle(maxMebibytesPerSecond, progress));
            try {
                reader.skip(skippedNamespaces);
            } catch (CommandFailed invalid) {
                reader.close();
                throw invalid;
            }
            return reader;
        }
    }
}
