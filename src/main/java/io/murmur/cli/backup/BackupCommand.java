package io.murmur.cli.backup;

import io.murmur.backup.archive.ArchiveOpener;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `murmur backup`: the parent of the subcommands that create and manage backups and copies.
///
/// A *backup* holds the keys of a running cluster. A *copy* holds the data directory of a stopped node.
///
/// Earlier releases had no subcommands and chose the action by options, such as `--to` or `--list`. This class accepts
/// those options, so that existing scripts keep working. Both forms call [BackupActions].
@Command(
        name = "backup",
        customSynopsis = "murmur backup COMMAND [ARGUMENTS]",
        description = {
            "Creates and manages backups of a running cluster, and copies of data directories.",
            "'murmur restore' loads a backup into any cluster. A copy fits only the cluster that it was made from."
        },
        footer = {
            "",
            "'murmur backup COMMAND --help' lists the options of a command.",
            "Without a COMMAND, the older options still work: --to, --list, --verify, --prune, and --data with --to."
        },
        mixinStandardHelpOptions = true)
public final class BackupCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--data", paramLabel = "DIR")
    private @Nullable Path dataDirectory;

    @Option(names = "--to", paramLabel = "TARGET")
    private @Nullable String createTarget;

    @Option(names = "--require-existing")
    private boolean requiresExisting;

    @Option(names = "--list", paramLabel = "TARGET")
    private @Nullable String listTarget;

    @Option(names = "--verify", paramLabel = "TARGET")
    private @Nullable String verifyTarget;

    @Option(names = "--backup", paramLabel = "NAME")
    private @Nullable String backupName;

    @Option(names = "--prune", paramLabel = "TARGET")
    private @Nullable String pruneTarget;

    @Option(names = "--keep", paramLabel = "N")
    private @Nullable Integer keep;

    @Mixin
    private final ArchiveOptions archiveOptions;

    @Mixin
    private final ReadOptions readOptions;

    private final boolean isTerminal;

    private BackupCommand(Map<String, String> environment, boolean isTerminal) {
        this.archiveOptions = new ArchiveOptions(environment);
        this.readOptions = new ReadOptions(environment);
        this.isTerminal = isTerminal;
    }

    /// Returns the command with all its subcommands.
    ///
    /// @param environment the environment variables
    /// @param isTerminal whether the output is a terminal, on which the progress line can be redrawn
    public static CommandLine create(Map<String, String> environment, boolean isTerminal) {
        CommandLine command = new CommandLine(new BackupCommand(environment, isTerminal));
        // The help shows only the subcommands, and each subcommand describes its own options.
        command.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_OPTION_LIST);
        // In `backup --verify copy`, the last word is the name of a directory, not the subcommand.
        command.setAllowSubcommandsAsOptionParameters(true);
        return command.addSubcommand(new CreateSubcommand(environment, isTerminal))
                .addSubcommand(new FollowSubcommand(environment))
                .addSubcommand(new ListSubcommand(environment))
                .addSubcommand(new VerifySubcommand(environment))
                .addSubcommand(new PruneSubcommand(environment))
                .addSubcommand(new CopySubcommand());
    }

    /// Runs the action that the options select. Picocli calls this method only if no subcommand is given.
    @Override
    public Integer call() throws IOException, CommandFailed, InterruptedException {
        BackupActions actions = new BackupActions(spec.commandLine());
        if (keep != null && pruneTarget == null) {
            throw new CommandFailed(ExitCode.USAGE, "--keep needs a command of its own: backup prune TARGET --keep N");
        } else if (Stream.of(createTarget, listTarget, verifyTarget, pruneTarget)
                                .filter(Objects::nonNull)
                                .count()
                        != 1
                || (backupName != null && verifyTarget == null)) {
            throw usageError();
        }
        if (dataDirectory != null) {
            actions.copy(dataDirectory, copyDestination());
        } else if (createTarget != null) {
            actions.create(readOptions, archiveOptions.opener(), createTarget, requiresExisting, isTerminal);
        } else if (listTarget != null) {
            actions.list(archiveOptions.opener(), listTarget);
        } else if (verifyTarget != null) {
            actions.verify(archiveOptions.opener(), verifyTarget, backupName, false);
        } else if (pruneTarget != null && keep != null) {
            actions.prune(archiveOptions.opener(), pruneTarget, keep, null);
        } else {
            throw usageError();
        }
        return ExitCode.OK;
    }

    /// Returns the directory that `--to` names. A copy is never encrypted or uploaded, so it accepts neither a bucket
    /// nor any option besides `--data` and `--to`.
    private Path copyDestination() throws CommandFailed {
        boolean hasOtherOptions =
                spec.commandLine().getParseResult().matchedOptions().size() > 2;
        Path destination = createTarget == null || hasOtherOptions ? null : ArchiveOpener.directoryOf(createTarget);
        if (destination == null) {
            throw new ParameterException(
                    spec.commandLine(), "--data needs a directory in --to, and takes no other option.");
        }
        return destination;
    }

    private ParameterException usageError() {
        return new ParameterException(
                spec.commandLine(), "Give one of the commands create, follow, list, verify, prune and copy.");
    }
}
