package io.murmur.cli.backup;

import io.murmur.cli.archive.ArchiveOptions;
import io.murmur.cli.command.CommandFailed;
import io.murmur.cli.command.ExitCode;
import io.murmur.storage.Backup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Copies the data directory of a stopped node and verifies the copy, or verifies an existing copy.
@Command(
        name = "backup",
        description = {
            "Copies the data directory of a stopped node and checks every block of the copy; or, with --verify, checks"
                    + " a copy made before.",
            "A copy put back in place of a data directory lacks what was written since: start that node with"
                    + " --accept-loss."
        },
        mixinStandardHelpOptions = true)
public final class BackupCommand implements Callable<Integer> {

    private static final double MEBI = 1 << 20;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The data directory: murmur.node.data of a stopped node.")
    private @Nullable Path data;

    @Option(
            names = "--to",
            paramLabel = "DIR",
            description = "Where the copy goes: a folder that does not exist yet, or an empty one.")
    private @Nullable Path target;

    @Mixin
    private final ArchiveActionOptions actions = new ArchiveActionOptions();

    @Mixin
    private final ArchiveOptions archives;

    /// @param environment the environment variables
    public BackupCommand(Map<String, String> environment) {
        this.archives = new ArchiveOptions(environment);
    }

    @Override
    public Integer call() throws IOException, CommandFailed {
        if (actions.isOneAction() && data == null && target == null) {
            Path copy = actions.copyToVerify();
            if (copy != null) {
                return tell(Backup.verify(copy), copy);
            }
            actions.run(archives, spec.commandLine().getOut());
            return ExitCode.OK;
        }
        if (!actions.isGiven() && data != null && target != null) {
            return tell(Backup.copy(data, target), target);
        }
        throw new ParameterException(
                spec.commandLine(),
                "Give --data and --to, or --verify alone. Or give --list alone, or --prune and --keep.");
    }

    private int tell(Backup.Outcome outcome, Path where) throws CommandFailed {
        return switch (outcome) {
            case Backup.Outcome.Whole(Backup.Summary summary) -> {
                spec.commandLine().getOut().println(sentence(summary, where));
                yield ExitCode.OK;
            }
            case Backup.Outcome.Refused(String sentence) -> throw new CommandFailed(ExitCode.REFUSED, sentence);
        };
    }

    private static String sentence(Backup.Summary summary, Path where) {
        return String.format(
                Locale.ROOT,
                "%s is a whole backup of node %s: %d files, %.1f MiB",
                where.toAbsolutePath().normalize(),
                summary.node(),
                summary.files(),
                summary.bytes() / MEBI);
    }
}
