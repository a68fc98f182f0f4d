package io.murmur.cli.rebuild;

import io.murmur.cli.backup.ArchiveOptions;
import io.murmur.cli.backup.BackupActions;
import io.murmur.cli.backup.ReadOptions;
import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.cli.command.WaitConverter;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.RebuildDocument;
import io.murmur.server.http.status.StatusJson;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Json;
import io.murmur.tool.NodeClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Implements `murmur rebuild-region`, which refills a region from a healthy one.
///
/// The exit code is 0 if the region serves and its links are up. It is 1 if nothing was done or the rebuild has not
/// finished yet, and 2 for invalid arguments.
@Command(
        name = "rebuild-region",
        mixinStandardHelpOptions = true,
        description = {
            "Discards the leaderless keys of this region, refills it from a healthy one, and links it with all others.",
            "Run it on the machine of a node in a region that was restored, rolled back, recovered or unlinked, or in"
                    + " an empty replacement. The nodes restart by themselves.",
            "Without --accept-loss, the command only shows what would be discarded, unless the region is empty."
                    + " Run it again to continue after an interruption."
        })
public final class RebuildRegionCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--from",
            required = true,
            paramLabel = "NAME[=URL]",
            description = "The healthy region. The URL is needed if this region has no link of that name.")
    private String source = "";

    @Option(
            names = "--save",
            paramLabel = "TARGET",
            description = "First back this region up to a directory or s3://BUCKET/PREFIX, for murmur restore.")
    private @Nullable String saveTarget;

    @Option(
            names = "--accept-loss",
            description = "Perform the rebuild. Leaderless writes that only this region has are lost.")
    private boolean acceptLoss;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = WaitConverter.OrSeconds.class,
            description = "How long to wait for the copy and the links, such as 100s or 10m. A number without a unit"
                    + " is in seconds. Default: 30m.")
    private Duration waitTime = Duration.ofMinutes(30);

    @Option(names = "--json", description = "Print one JSON document at the end, and the progress to standard error.")
    private boolean isJson;

    @Mixin
    private final NodeAddressOptions nodeOptions;

    @Mixin
    private final ArchiveOptions archiveOptions;

    /// @param environment the environment variables
    public RebuildRegionCommand(Map<String, String> environment) {
        this.nodeOptions = new NodeAddressOptions(environment);
        this.archiveOptions = new ArchiveOptions(environment);
    }

    @Override
    public Integer call() throws CommandFailed, InterruptedException, IOException {
        CommandLine command = spec.commandLine();
        PrintWriter out = isJson ? command.getErr() : command.getOut();
        RebuildReport report = rebuild(out);
        out.println(report.conclusion());
        out.flush();
        if (isJson) {
            command.getOut().print(Json.format(report));
            command.getOut().flush();
        }
        return report.hasSucceeded() ? ExitCode.OK : ExitCode.FAILURE;
    }

    private RebuildReport rebuild(PrintWriter out) throws CommandFailed, InterruptedException, IOException {
        RebuildReport report;
        RegionWatch watch;
        long epoch;
        try (NodeClient client = nodeOptions.connect()) {
            RebuildDocument check = post(client, RebuildDocument.CHECK);
            report = RebuildReport.of(source.split("=", 2)[0], client.status(), check);
            out.print(report.preview());
            out.flush();
            if (check.mayLoseKeys() && !acceptLoss) {
                return report;
            }
            if (saveTarget != null && check.discards()) {
                out.println("Saving a backup first. If that fails, nothing is discarded.");
                new BackupActions(new CommandLine(CommandSpec.create())
                                .setOut(out)
                                .setErr(out))
                        .create(new ReadOptions(nodeOptions), archiveOptions.opener(), saveTarget, false, false);
            }
            watch = new RegionWatch(nodeOptions, client);
            // If the check has found nothing to discard, nothing was saved either.
            boolean mayLose = acceptLoss && check.discards();
            RebuildDocument begun = post(client, mayLose ? RebuildDocument.ACCEPT_LOSS : RebuildDocument.IF_EMPTY);
            epoch = begun.epoch();
            if (begun.discards()) {
                out.println("Discarding. The nodes restart, and copy the data of " + report.source() + ".");
                out.flush();
            }
        }
        List<String> reasons = watch.await(epoch, waitTime, out);
        watch.missingNodes().forEach(node -> out.println(node + " has not returned from its restart; see its log."));
        return report.after(reasons);
    }

    private RebuildDocument post(NodeClient client, String mode) throws CommandFailed, InterruptedException {
        NodeStatus.Cluster cluster = client.status().cluster();
        if (cluster == null) {
            throw new CommandFailed(ExitCode.FAILURE, "the node at " + client.address() + " belongs to no cluster yet");
        }
        return client.post(
                "/plan?cluster=" + cluster.id() + "&action=" + RebuildDocument.ACTION + "&word="
                        + URLEncoder.encode(source, StandardCharsets.UTF_8) + "&word=" + mode,
                StatusJson::readRebuild);
    }
}
