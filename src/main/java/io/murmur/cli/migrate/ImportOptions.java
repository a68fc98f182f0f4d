package io.murmur.cli.migrate;

import io.murmur.backup.migrate.ImportSettings;
import io.murmur.cli.restore.FitOptions;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options of `murmur import`. Except for `--json`, they are converted to [ImportSettings].
///
/// The *cut-over* is the moment at which the import stops following Redis, and the cluster takes over.
final class ImportOptions {

    @Option(names = "--dry-run", description = "Only report what would be imported.")
    private boolean isDryRun;

    @Option(names = "--replace", description = "Overwrite keys that the cluster has already.")
    private boolean replaces;

    @Option(
            names = "--keep-existing",
            description = "Skip keys that the cluster already has. Only for an import from a file.")
    private boolean keepsExisting;

    @Mixin
    private final FitOptions fitOptions = new FitOptions();

    @Option(
            names = "--use-namespaces",
            description = "Import keys whose prefix selects a namespace other than the default one.")
    private boolean usesNamespaces;

    @Option(names = "--json", description = "Print the result as JSON, and all other text to standard error.")
    private boolean isJson;

    @Option(names = "--cut-over", description = "Cut over as soon as the cluster has caught up with Redis.")
    private boolean cutsOverAtOnce;

    @Option(
            names = "--cut-over-file",
            paramLabel = "FILE",
            description = "Cut over when this file appears. Enter does the same. Default: murmur-cut-over-PID.")
    private @Nullable Path cutOverFile;

    @Option(
            names = "--stop-writes",
            description = "At the cut-over, make Redis refuse writes (min-replicas-to-write). Without this option,"
                    + " the cut-over waits until you have stopped the clients that write.")
    private boolean stopsWrites;

    @Option(names = "--scan", description = "Copy with SCAN and DUMP, and follow no changes. Redis need not fork.")
    private boolean usesScan;

    @Option(
            names = "--spool",
            paramLabel = "DIRECTORY",
            description = "The directory that buffers the snapshot and the changes of Redis."
                    + " Default: the temporary directory.")
    private @Nullable Path spoolDirectory;

    @Option(
            names = "--source-authorities",
            paramLabel = "FILE",
            description = "The certificates (PEM) of the authorities for a rediss:// server."
                    + " Default: those that Java trusts.")
    private @Nullable Path sourceCaFile;

    boolean isJson() {
        return isJson;
    }

    ImportSettings settings() {
        return new ImportSettings(
                isDryRun,
                replaces,
                keepsExisting,
                fitOptions.settings(),
                usesNamespaces,
                new ImportSettings.CutOverSettings(cutsOverAtOnce, cutOverFile, stopsWrites),
                usesScan,
                spoolDirectory,
                sourceCaFile);
    }
}
