package io.murmur.cli.restore;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.changes.Scratch;
import io.murmur.backup.load.ProgressLine;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.restore.Restore;
import io.murmur.backup.restore.RestoreSettings;
import io.murmur.backup.restore.SelectedKeys;
import io.murmur.backup.restore.SurplusKeys;
import io.murmur.cli.backup.ArchiveOptions;
import io.murmur.cli.backup.ScratchOptions;
import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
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

/// `murmur restore`: loads a backup into a running cluster. This class parses the options, and [Restore] does the
/// work.
///
/// | exit code | meaning |
/// |---|---|
/// | 0 | All selected keys were restored or already existed. |
/// | 1 | Some selected keys were not restored. |
/// | 2 | The arguments are invalid. |
/// | 3 | The backup is damaged. |
@Command(
        name = "restore",
        mixinStandardHelpOptions = true,
        description = {
            "Loads an online backup into a running cluster: all keys, fences, scripts and functions, or some keys.",
            "With a change feed, --at and --before-flush restore a moment after the backup.",
            "Users are restored into another cluster, or with --users.",
            "It checks the backup and the cluster before it writes, and overwrites nothing without --replace."
        })
public final class RestoreCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--from",
            required = true,
            paramLabel = "TARGET",
            description = "A directory or s3://BUCKET/PREFIX with online backups.")
    private String target = "";

    @Option(
            names = "--backup",
            paramLabel = "NAME",
            description = "A name that 'murmur backup list' shows. Default: the newest backup.")
    private @Nullable String backupName;

    @Option(
            names = "--cluster",
            paramLabel = "ID",
            description =
                    "The cluster whose backups to use, if the target has several. 'murmur backup list' shows them.")
    private @Nullable String sourceId;

    @Mixin
    private final SelectionOptions selectionOptions = new SelectionOptions();

    @Mixin
    private final MomentOptions momentOptions = new MomentOptions();

    @Mixin
    private final ScratchOptions scratchOptions = new ScratchOptions();

    @Mixin
    private final RestoreOptions options = new RestoreOptions();

    @Mixin
    private final ArchiveOptions archiveOptions;

    @Mixin
    private final NodeAddressOptions nodeOptions;

    private final Map<String, String> environment;
    private final boolean isTerminal;

    /// @param environment the environment variables
    /// @param isTerminal whether the output is a terminal, on which the progress line can be redrawn
    public RestoreCommand(Map<String, String> environment, boolean isTerminal) {
        this.archiveOptions = new ArchiveOptions(environment);
        this.nodeOptions = new NodeAddressOptions(environment);
        this.environment = Map.copyOf(environment);
        this.isTerminal = isTerminal;
    }

    @Override
    public Integer call() throws IOException, CommandFailed, InterruptedException {
        selectionOptions.validate(spec.commandLine());
        RestoreSettings settings = options.settings();
        if (settings.forcesUsers() && (settings.skipsUsers() || !selectionOptions.selectsAll())) {
            throw new ParameterException(
                    spec.commandLine(), "--users cannot be combined with --skip-users, or with a selection of keys.");
        }
        if (options.isExact() && !selectionOptions.namesKeys()) {
            throw new ParameterException(
                    spec.commandLine(), "--exact deletes keys, so it needs --namespace, --prefix or --key.");
        }
        // This reports a malformed moment before any connection is made. Its value depends on the cluster's clock.
        boolean hasMoment = momentOptions.parse(spec.commandLine(), environment, System.currentTimeMillis()) != null;
        PrintWriter out = spec.commandLine().getOut();
        try (Archive archive = archiveOptions.opener().open(target);
                NodeClient node = nodeOptions.connect();
                Scratch scratch = hasMoment || options.isExact() ? scratchOptions.open() : null) {
            NodeStatus.Cluster cluster = node.status().cluster();
            String clusterId = cluster == null ? "" : cluster.id();
            ProgressLine progress = new ProgressLine(out, isTerminal);
            TargetCluster into = TargetCluster.discover(node, progress::printLine);
            MomentOptions.Parsed moment = momentOptions.parse(spec.commandLine(), environment, into.nowMillis());
            var source = new SourceChoice(archive, archive.survey(), backupName, sourceId, selectionOptions, out);
            SelectedKeys keys = moment == null
                    ? source.selectBackup(into, clusterId)
                    : source.selectMoment(into, clusterId, moment, Objects.requireNonNull(scratch));
            try {
                new Restore(keys, into, settings, out, progress)
                        .run(
                                clusterId.equals(keys.point().backup().clusterId()),
                                scratch != null && options.isExact() ? new SurplusKeys(keys, into, scratch) : null);
            } catch (DamagedFile damaged) {
                archive.notes().noteDamage(List.of(damaged.name()), false);
                throw damaged;
            }
            return ExitCode.OK;
        } catch (UncheckedIOException failure) {
            throw scratchOptions.explain(Objects.requireNonNull(failure.getCause()));
        } catch (DamagedFile damaged) {
            throw new CommandFailed(ExitCode.REFUSED, damaged.getMessage() + "; choose another backup with --backup");
        } catch (IOException failure) {
            throw scratchOptions.explain(failure);
        } finally {
            out.flush();
        }
    }
}
