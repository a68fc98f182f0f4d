package io.murmur.cli.restore;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.load.ProgressLine;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.restore.DefaultBackup;
import io.murmur.backup.restore.Restore;
import io.murmur.backup.restore.RestoreSettings;
import io.murmur.backup.restore.SelectedKeys;
import io.murmur.cli.backup.ArchiveOptions;
import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.temporal.ChronoUnit;
import java.util.Map;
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

    @Mixin
    private final SelectionOptions selectionOptions = new SelectionOptions();

    @Mixin
    private final RestoreOptions options = new RestoreOptions();

    @Mixin
    private final ArchiveOptions archiveOptions;

    @Mixin
    private final NodeAddressOptions nodeOptions;

    private final boolean isTerminal;

    /// @param environment the environment variables
    /// @param isTerminal whether the output is a terminal, on which the progress line can be redrawn
    public RestoreCommand(Map<String, String> environment, boolean isTerminal) {
        this.archiveOptions = new ArchiveOptions(environment);
        this.nodeOptions = new NodeAddressOptions(environment);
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
        PrintWriter out = spec.commandLine().getOut();
        try (Archive archive = archiveOptions.opener().open(target);
                NodeClient node = nodeOptions.connect()) {
            NodeStatus.Cluster cluster = node.status().cluster();
            String clusterId = cluster == null ? "" : cluster.id();
            Manifest backup = backupName == null ? DefaultBackup.choose(archive, clusterId) : archive.find(backupName);
            out.println("Backup " + backup.name() + " of cluster " + backup.clusterId() + ", started at "
                    + backup.state().startedAt().truncatedTo(ChronoUnit.SECONDS) + ".");
            if (backupName == null) {
                // Name the backup. Before the user runs the restore again, a scheduled backup may save the
                // half-restored cluster, and would then be chosen as the newest backup.
                out.println("If this restore is interrupted, run it again with --backup " + backup.name() + ".");
            }
            out.flush();
            SelectedKeys selectedKeys = new SelectedKeys(archive, backup, selectionOptions.toSelection(backup.state()));
            ProgressLine progress = new ProgressLine(out, isTerminal);
            new Restore(selectedKeys, TargetCluster.discover(node, progress::printLine), settings, out, progress)
                    .run(clusterId.equals(backup.clusterId()));
            return ExitCode.OK;
        } catch (DamagedFile damaged) {
            throw new CommandFailed(ExitCode.REFUSED, damaged.getMessage() + "; choose another backup with --backup");
        } finally {
            out.flush();
        }
    }
}
