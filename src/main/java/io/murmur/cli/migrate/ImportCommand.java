package io.murmur.cli.migrate;

import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.migrate.Import;
import io.murmur.backup.migrate.ImportOutput;
import io.murmur.backup.migrate.ImportSettings;
import io.murmur.backup.migrate.source.SourceUrl;
import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.storage.failure.FileErrors;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Json;
import io.murmur.tool.NodeClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `murmur import`: imports the keys of an RDB file or a running Redis. This class checks the options, and [Import]
/// does the work.
///
/// | exit code | meaning |
/// |---|---|
/// | 0 | All keys were imported, except those that the options leave out. |
/// | 1 | The import failed or is incomplete. |
/// | 2 | The arguments are invalid. |
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        description = {
            "Imports the keys of an RDB file, or of a running Redis or Valkey.",
            "It first checks all keys. If some do not fit or already exist, it writes nothing unless"
                    + " an option says how to handle them. An import from a server follows all changes"
                    + " until you cut over, and then compares the values."
        })
public final class ImportCommand implements Callable<Integer> {

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(
            paramLabel = "SOURCE",
            description = "An RDB file, or redis://[[USER]:PASSWORD@]HOST[:PORT] (rediss:// for TLS). The password can"
                    + " also be in " + SourceUrl.PASSWORD_VARIABLE + ".")
    private String source = "";

    @Mixin
    private final ImportOptions options = new ImportOptions();

    @Mixin
    private final NodeAddressOptions nodeOptions;

    private final Map<String, String> environment;
    private final boolean isTerminal;
    private final InputStream input;

    /// @param environment the environment variables
    /// @param input standard input, where the user presses Enter to start the cut-over
    public ImportCommand(Map<String, String> environment, boolean isTerminal, InputStream input) {
        this.nodeOptions = new NodeAddressOptions(environment);
        this.environment = Map.copyOf(environment);
        this.isTerminal = isTerminal;
        this.input = input;
    }

    @Override
    public Integer call() throws CommandFailed, InterruptedException, IOException {
        CommandLine commandLine = Objects.requireNonNull(spec).commandLine();
        ImportOutput output =
                new ImportOutput(options.isJson() ? commandLine.getErr() : commandLine.getOut(), isTerminal);
        // The JSON document reports this text if an unexpected exception escapes.
        String error = "the import has failed; see standard error";
        try {
            run(output);
            error = null;
            return ExitCode.OK;
        } catch (CommandFailed failed) {
            error = failed.getMessage();
            throw failed;
        } catch (IOException failed) {
            error = FileErrors.describe(failed);
            throw failed;
        } finally {
            output.progress().clear();
            if (options.isJson()) {
                commandLine.getOut().print(Json.format(output.document(error)));
                commandLine.getOut().flush();
            }
        }
    }

    private void run(ImportOutput output) throws CommandFailed, InterruptedException, IOException {
        ImportSettings settings = options.settings();
        SourceUrl url = SourceUrl.isUrl(source)
                ? SourceUrl.parse(source, environment.get(SourceUrl.PASSWORD_VARIABLE), settings.sourceCaFile())
                : null;
        checkOptions(settings, url != null);
        TargetCluster cluster;
        try (NodeClient node = nodeOptions.connect()) {
            cluster = TargetCluster.discover(node, output::printLine);
        }
        Import importer = new Import(cluster, settings, output);
        if (url == null) {
            importer.fromFile(source);
        } else {
            importer.fromServer(url, input);
        }
    }

    private void checkOptions(ImportSettings settings, boolean isServer) throws CommandFailed {
        Path cutOverFile = settings.cutOver().file();
        Path spool = settings.spoolDirectory();
        if (settings.replaces() && settings.keepsExisting()) {
            throw usageError("--replace and --keep-existing exclude each other");
        } else if (isServer && settings.keepsExisting()) {
            throw usageError("--keep-existing is only for files, because the changes of Redis would overwrite keys");
        } else if (!isServer && settings.needsServer()) {
            throw usageError("the options for cut-over, scan, spool and authorities need a redis:// URL");
        } else if (settings.usesScan() && settings.cutOver().isCustomized()) {
            throw usageError("--scan follows no changes, so it has no cut-over");
        } else if (cutOverFile != null && Files.exists(cutOverFile)) {
            throw usageError(cutOverFile + " exists already; remove it, or use --cut-over");
        } else if (spool != null && !(Files.isDirectory(spool) && Files.isWritable(spool))) {
            throw usageError(spool + " is not a directory that can be written");
        } else if (!isServer && isPipe(source)) {
            throw usageError("it reads the data twice, so it cannot read from standard input or a pipe."
                    + " Save the data to a file first, and name that file");
        } else if (!isServer && !Files.isRegularFile(Path.of(source))) {
            // Mask the password, in case the argument is a URL without its scheme.
            throw usageError(source.replaceFirst("(?s):.*@", ":...@")
                    + (Files.exists(Path.of(source)) ? " is not a regular file" : " does not exist")
                    + "; name an RDB file or a redis:// URL");
        }
    }

    /// Returns whether the argument stands for standard input, a pipe or a device.
    private static boolean isPipe(String argument) {
        Path path = Path.of(argument);
        return !Files.isRegularFile(path) && (argument.equals("-") || (Files.exists(path) && !Files.isDirectory(path)));
    }

    private static CommandFailed usageError(String reason) {
        return new CommandFailed(ExitCode.USAGE, "the import cannot start: " + reason);
    }
}
