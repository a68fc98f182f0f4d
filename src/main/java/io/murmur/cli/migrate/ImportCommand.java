package io.murmur.cli.migrate;

import io.murmur.cli.command.CommandFailed;
import io.murmur.cli.command.ExitCode;
import io.murmur.cli.command.Json;
import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.cli.command.NodeClient;
import io.murmur.cli.load.TargetCluster;
import io.murmur.cli.load.TargetSession;
import io.murmur.cli.migrate.source.Snapshot;
import io.murmur.cli.migrate.source.SourceServers;
import io.murmur.cli.migrate.source.SourceUrl;
import io.murmur.storage.failure.FileTrouble;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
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

/// `murmur import`. Exit code 0 when all keys were imported except those that the options leave out, 1 when not, 2 when
/// the command is wrong.
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        description = {
            "Imports the keys of an RDB file, or of a running Redis or Valkey.",
            "It first reports what does not fit, and then writes nothing unless an option says what to do. From a"
                    + " server it follows all changes until you cut over, and then compares the values."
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
    private final NodeAddressOptions servers;

    private final Map<String, String> environment;
    private final boolean isTerminal;
    private final InputStream input;

    /// @param environment the environment variables
    /// @param input standard input, on which a line asks for the cut-over
    public ImportCommand(Map<String, String> environment, boolean isTerminal, InputStream input) {
        this.servers = new NodeAddressOptions(environment);
        this.environment = Map.copyOf(environment);
        this.isTerminal = isTerminal;
        this.input = input;
    }

    @Override
    public Integer call() throws CommandFailed, InterruptedException, IOException {
        CommandLine line = Objects.requireNonNull(spec).commandLine();
        ImportOutput output = new ImportOutput(options.isJson ? line.getErr() : line.getOut(), isTerminal);
        String error = "the import has failed; see standard error";
        try {
            run(output);
            error = null;
            return ExitCode.OK;
        } catch (CommandFailed failed) {
            error = failed.getMessage();
            throw failed;
        } catch (IOException failed) {
            error = FileTrouble.sentence(failed);
            throw failed;
        } finally {
            output.progress().clear();
            if (options.isJson) {
                line.getOut().print(Json.of(output.document(error)));
                line.getOut().flush();
            }
        }
    }

    private void run(ImportOutput output) throws CommandFailed, InterruptedException, IOException {
        SourceUrl url = SourceUrl.isUrl(source)
                ? SourceUrl.parse(source, environment.get(SourceUrl.PASSWORD_VARIABLE), options.sourceAuthorities)
                : null;
        requireOptions(url != null);
        TargetCluster cluster;
        try (NodeClient node = servers.open()) {
            cluster = TargetCluster.of(node, output::say);
        }
        try (TargetSession session = cluster.session()) {
            KeyImport keys = new KeyImport(cluster, session, options, output);
            if (url == null) {
                importFile(keys, output);
            } else {
                importServer(url, keys, output);
            }
        }
    }

    private void requireOptions(boolean isServer) throws CommandFailed {
        Path cutOverFile = options.cutOverFile;
        Path spool = options.spool;
        if (options.replaces && options.keepsExisting) {
            throw wrong("--replace and --keep-existing exclude each other");
        } else if (isServer && options.keepsExisting) {
            throw wrong("--keep-existing is only for files, because the changes of Redis would overwrite keys");
        } else if (!isServer && options.isAboutServer()) {
            throw wrong("the options for cut-over, scan, spool and authorities need a redis:// URL");
        } else if (options.scans && options.isAboutCutOver()) {
            throw wrong("--scan follows no changes, so it has no cut-over");
        } else if (cutOverFile != null && Files.exists(cutOverFile)) {
            throw wrong(cutOverFile + " exists already; remove it, or use --cut-over");
        } else if (spool != null && !(Files.isDirectory(spool) && Files.isWritable(spool))) {
            throw wrong(spool + " is not a directory that can be written");
        } else if (!isServer && !Files.isRegularFile(Path.of(source))) {
            // A URL without its scheme can have a password.
            throw wrong(source.replaceFirst("(?s):.*@", ":...@")
                    + (Files.exists(Path.of(source)) ? " is not a regular file" : " does not exist")
                    + "; name an RDB file or a redis:// URL");
        }
    }

    private static CommandFailed wrong(String reason) {
        return new CommandFailed(ExitCode.USAGE, "the import cannot start: " + reason);
    }

    private void importFile(KeyImport keys, ImportOutput output)
            throws CommandFailed, InterruptedException, IOException {
        try (FileChannel file = FileChannel.open(Path.of(source))) {
            Snapshot snapshot = new Snapshot(source, file);
            keys.survey(source, snapshot);
            if (!snapshot.hasChecksum()) {
                output.say("The file has no checksum, so damage within its values cannot be detected.");
            }
            if (keys.mayLoad()) {
                keys.load(snapshot, (_, _) -> {});
            }
        }
    }

    private void importServer(SourceUrl url, KeyImport keys, ImportOutput output)
            throws CommandFailed, InterruptedException, IOException {
        try (SourceServers redis = SourceServers.find(url, output::say);
                ServerImport running = new ServerImport(redis, keys, options, output)) {
            running.run(new CutOverSignal(options, input));
        }
    }
}
