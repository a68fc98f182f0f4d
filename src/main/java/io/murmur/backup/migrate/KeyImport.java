package io.murmur.backup.migrate;

import io.murmur.backup.fit.Fit;
import io.murmur.backup.fit.FitReport;
import io.murmur.backup.fit.SizeCheck;
import io.murmur.backup.load.KeyLoader;
import io.murmur.backup.load.KeyNames;
import io.murmur.backup.load.LibraryLoader;
import io.murmur.backup.load.LoadResult;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetSession;
import io.murmur.backup.migrate.follow.Destination;
import io.murmur.backup.migrate.source.KeySource;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.encoding.rdb.RdbEntry;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Runs the steps that imports from a file and from a server share. Callers invoke them in this order:
///
/// 1. [#survey] checks, without writing, whether each key *fits*: whether the cluster can store it.
/// 2. [#mayLoad] decides from that result whether to continue.
/// 3. [#load] writes the libraries of functions and the keys.
final class KeyImport {

    private final TargetCluster cluster;
    private final TargetSession session;
    private final ImportSettings settings;
    private final ImportOutput output;
    private final Fit fit;
    private final FitReport fitReport;
    private final Survey survey;
    private Survey.@Nullable Report report;
    private LibraryLoader.@Nullable Plan libraries;

    KeyImport(TargetCluster cluster, TargetSession session, ImportSettings settings, ImportOutput output)
            throws CommandFailed, InterruptedException {
        this.cluster = cluster;
        this.session = session;
        this.settings = settings;
        this.output = output;
        this.fit = new Fit(cluster, session, settings.usesNamespaces());
        this.fitReport = new FitReport(fit, SizeCheck.of(cluster, session), settings.fit(), output::printLine);
        this.survey = new Survey(cluster, session, fitReport);
    }

    TargetCluster cluster() {
        return cluster;
    }

    boolean isTargetEmpty() {
        return survey.isTargetEmpty();
    }

    /// Returns a [Destination] for the same cluster, which is used to follow changes and to compare keys.
    Destination destination() {
        return new Destination(cluster, session, fit, settings.fit().skipsUnfit());
    }

    /// Checks all keys of the source without writing, and prints the report.
    void survey(String name, KeySource source) throws CommandFailed, InterruptedException {
        source.forEach(entry -> {
            survey.add(entry);
            output.progress().show(() -> String.format(Locale.ROOT, "Checking: %,d keys", survey.entryCount()));
        });
        libraries = new LibraryLoader(session).plan(survey.librarySources(), _ -> settings.replaces());
        report = survey.report(libraries);
        output.printSurvey(name, report, fitReport);
    }

    /// Returns what the survey has planned for the libraries of functions.
    LibraryLoader.Plan libraries() {
        return Objects.requireNonNull(libraries);
    }

    /// Returns whether to load the keys after the survey. Returns false for a dry run.
    ///
    /// @throws CommandFailed if the survey found unfit or existing keys, and no option says how to handle them, or
    ///     if the keys exceed a size limit
    boolean mayLoad() throws CommandFailed {
        Survey.Report surveyReport = Objects.requireNonNull(report);
        List<String> advice = new ArrayList<>();
        if (!surveyReport.unfit().isEmpty() && !settings.fit().skipsUnfit()) {
            advice.add("some data does not fit: remove the causes, or add --skip-unfit to leave it out");
        }
        if (!surveyReport.existing().isEmpty() && !settings.replaces() && !settings.keepsExisting()) {
            advice.add("some keys or libraries exist already: add --replace or, for a file, --keep-existing");
        }
        if (!advice.isEmpty()) {
            throw new CommandFailed(ExitCode.FAILURE, "nothing was imported, because " + String.join("; and ", advice));
        }
        fitReport.requireRoom(settings.replaces());
        if (settings.isDryRun()) {
            warnIfOldValuesRemain(surveyReport);
            output.printLine("This was a dry run. Nothing was written.");
        }
        return !settings.isDryRun();
    }

    /// Loads the libraries and keys that fit.
    ///
    /// @param observer receives each key, and whether the key is passed to the loader
    void load(KeySource source, BiConsumer<DumpedKey, Boolean> observer) throws CommandFailed, InterruptedException {
        Survey.Report surveyReport = Objects.requireNonNull(report);
        session.announce(
                "import", KeyNames.count(surveyReport.fittingKeys()) + (settings.replaces() ? " with --replace" : ""));
        new LibraryLoader(session).load(libraries());
        if (!libraries().toLoad().isEmpty()) {
            output.printLine(
                    "Loaded " + LibraryLoader.count(libraries().toLoad().size()) + ".");
        }
        long startNanos = System.nanoTime();
        LoadResult result;
        try (KeyLoader loader = new KeyLoader(cluster, settings.replaces())) {
            try (var _ = output.progress()
                    .showDuring(() -> String.format(
                            Locale.ROOT,
                            "Loading: %,d of %,d keys",
                            loader.progress().loaded(),
                            surveyReport.fittingKeys()))) {
                source.forEach(entry -> loadEntry(entry, loader, observer));
                result = loader.finish();
                loader.evictionNotice().ifPresent(output::printLine);
            } catch (CommandFailed failed) {
                // Show how far the load got before the error is reported.
                Optional<String> incomplete = loader.incompleteCountNotice();
                output.printLoadResult(loader.progress(), startNanos);
                incomplete.ifPresent(output::printLine);
                throw failed;
            }
        }
        output.printLoadResult(result, startNanos);
        warnIfOldValuesRemain(surveyReport);
        if (result.refused() > 0) {
            throw new CommandFailed(
                    ExitCode.FAILURE, "the import is incomplete, because the cluster has refused the keys above");
        }
    }

    /// Warns that `--replace` does not apply to skipped keys, because the user may expect no old value to remain.
    private void warnIfOldValuesRemain(Survey.Report surveyReport) {
        if (settings.replaces() && !surveyReport.unfit().isEmpty() && !isTargetEmpty()) {
            output.printLine("Existing values of the skipped keys stay unchanged in the cluster, even with --replace.");
        }
    }

    private void loadEntry(RdbEntry entry, KeyLoader loader, BiConsumer<DumpedKey, Boolean> observer)
            throws CommandFailed, InterruptedException {
        if (entry instanceof RdbEntry.Stored(var key)) {
            boolean fits = fitReport.fits(key, Fit.SOURCE_REDIS);
            observer.accept(key, fits);
            if (fits) {
                loader.add(key);
            }
        }
    }
}
