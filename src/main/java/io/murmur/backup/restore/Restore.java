package io.murmur.backup.restore;

import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.fit.Findings;
import io.murmur.backup.fit.Fit;
import io.murmur.backup.fit.FitReport;
import io.murmur.backup.fit.SizeCheck;
import io.murmur.backup.load.ExistingKeys;
import io.murmur.backup.load.KeyLoader;
import io.murmur.backup.load.KeyNames;
import io.murmur.backup.load.LibraryLoader;
import io.murmur.backup.load.LoadResult;
import io.murmur.backup.load.ProgressLine;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetNamespace;
import io.murmur.backup.load.TargetSession;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Restores a backup into a running cluster. `murmur restore` calls this class.
///
/// All checks come before the first write. The restore then writes the token counters, fences, replies of `KV.ONCE`,
/// scripts, libraries of functions, keys and users, in that order. A *token counter* issues the fencing tokens of
/// locks, and a *fence* is the highest token that a key has seen.
///
/// - Counters precede fences, because a restored fence could otherwise reject the token of a lock's new holder.
/// - Fences and replies precede keys, so that no key is ever unprotected against a stale holder or a retry.
/// - Users come last, because they can change the password that the other steps need.
public record Restore(
        SelectedKeys selectedKeys,
        TargetCluster cluster,
        RestoreSettings settings,
        PrintWriter out,
        ProgressLine progress) {

    private static final int REFUSALS_SHOWN_MAX = 10;

    /// Runs the restore, or only its checks in a dry run.
    ///
    /// @param isSameCluster whether the backup was made from the cluster that it is restored into
    /// @param surplus deletes the keys that the restore has not written, or null
    public void run(boolean isSameCluster, @Nullable SurplusKeys surplus)
            throws IOException, CommandFailed, InterruptedException {
        Selection selection = selectedKeys.selection();
        ClusterState state = selectedKeys.backup().state();
        failIfAllSkipped();
        try (TargetSession session = cluster.session()) {
            if (selection.isFull()) {
                // The manifest shows which namespaces have data, so this check can fail before any key is read.
                failIfNamespacesMissing(selectedKeys.namespaces().stream()
                        .filter(namespace -> selectedKeys.backup().parts().stream()
                                .anyMatch(part -> part.belongsTo(namespace.name())))
                        .toList());
            }
            Survey survey = survey(session, surplus);
            List<ClusterState.Namespace> sources =
                    selectedKeys.namespaces().stream().filter(survey::hasKeysOf).toList();
            failIfNamespacesMissing(sources);
            if (selection.hasWholeNamespaces() && !settings.allowsDefaultNamespace()) {
                // The missing namespaces with keys have already failed the restore, so only empty ones are printed.
                MissingNamespaces.printIfMissing(selectedKeys.namespaces(), selection, cluster, out);
            }
            LibraryLoader.Plan libraries = planLibraries(session, selection.isFull() ? state.libraries() : List.of());
            List<String> scripts =
                    scriptsThatFit(session, selection.isFull() ? state.scripts() : List.of(), survey, libraries);
            UserRestore userRestore = planUsers(session, isSameCluster);
            boolean needsTokens = selection.isFull()
                    || sources.stream()
                            .anyMatch(source -> List.of("raft", "paxos").contains(source.protocol()));
            TokenRestore tokenRestore = needsTokens && !settings.allowsLowerTokens()
                    ? TokenRestore.prepare(state, isSameCluster, cluster, session, out)
                    : TokenRestore.NONE;
            if (settings.isDryRun()) {
                deleteSurplus(surplus, session);
                out.println("This was a dry run; nothing was written.");
            } else {
                session.announce(
                        "restore",
                        "backup " + selectedKeys.backup().name() + (settings.replaces() ? " with --replace" : ""));
                tokenRestore.apply(isSameCluster, cluster, session, out);
                write(session, scripts, libraries, survey, userRestore);
                deleteSurplus(surplus, session);
            }
        }
    }

    private void deleteSurplus(@Nullable SurplusKeys surplus, TargetSession session)
            throws CommandFailed, InterruptedException {
        if (surplus != null) {
            surplus.delete(session, settings, out::println);
        }
    }

    /// Fails the restore if all selected namespaces were left out of the backup.
    private void failIfAllSkipped() throws CommandFailed {
        List<String> selected = selectedKeys.selection().namespaces();
        List<String> skipped = selectedKeys.backup().state().skippedNamespaces().stream()
                .filter(selected::contains)
                .toList();
        if (!skipped.isEmpty() && skipped.containsAll(selected)) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "this backup was made without the namespace " + String.join(", ", skipped)
                            + ". Another backup may have it (--backup)");
        }
    }

    /// Prints what will happen to the users, and returns the step that restores them. Returns null if users are not
    /// restored.
    ///
    /// Restoring users into the backup's own cluster requires `--users`, because a user may have been deleted or
    /// changed after a password leak.
    private @Nullable UserRestore planUsers(TargetSession session, boolean isSameCluster)
            throws CommandFailed, InterruptedException {
        if (!selectedKeys.selection().isFull() || settings.skipsUsers()) {
            return null;
        }
        UserRestore userRestore = new UserRestore(selectedKeys.backup().state().users(), session, settings.replaces());
        if (isSameCluster && !settings.forcesUsers()) {
            userRestore.printSkipped(out);
            return null;
        }
        userRestore.printPlan(out);
        return userRestore;
    }

    private void failIfNamespacesMissing(List<ClusterState.Namespace> sources) throws CommandFailed {
        if (!settings.allowsDefaultNamespace()) {
            MissingNamespaces.failIfMissing(sources, selectedKeys.selection(), cluster);
        }
    }

    /// Reads and checks all selected keys, and prints what the restore would do with them. A dry run also compares
    /// them with the existing keys.
    private Survey survey(TargetSession session, @Nullable SurplusKeys surplus)
            throws IOException, CommandFailed, InterruptedException {
        // The `true` lets keys go to any namespace.
        FitReport report = new FitReport(
                new Fit(cluster, session, true), SizeCheck.of(cluster, session), settings.fit(), progress::printLine);
        Survey survey = new Survey(cluster, report);
        DryRun dryRun = new DryRun(new ExistingKeys(cluster, session), new SkippedKeys(settings, progress::printLine));
        AtomicLong checked = new AtomicLong();
        try (var _ = progress.showDuring(() -> "Checked " + checked.get() + " keys")) {
            selectedKeys.forEach((source, key) -> {
                if (survey.add(source, key) && settings.isDryRun()) {
                    dryRun.add(key);
                }
                if (surplus != null) {
                    surplus.keep(key);
                }
                checked.incrementAndGet();
            });
            selectedKeys.forEachFence(survey::addFence);
            if (selectedKeys.selection().keepsNamespaces()) {
                selectedKeys.checkReplies();
            }
        }
        boolean matchesNoKey = survey.keyCount() == 0
                && !selectedKeys.selection().isFull()
                && (surplus == null || !surplus.restoresEmptiness());
        if (matchesNoKey && survey.fenceCount() > 0) {
            out.println("The backup has only fences for this selection, and no values."
                    + " An older backup may have the values (--backup).");
        } else if (matchesNoKey) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "the backup has no key that matches. Names and prefixes are literal, without wildcards. An older"
                            + " backup may have the key (--backup), or another moment (--at)"
                            + (surplus == null
                                    ? ""
                                    : ". Without a match, --exact deletes only under the same name and namespace"));
        }
        survey.print(out);
        if (settings.isDryRun()) {
            dryRun.finish();
        }
        report.requireRoom(settings.replaces());
        return survey;
    }

    /// Checks the libraries of functions, and prints what the restore would do with them.
    private LibraryLoader.Plan planLibraries(TargetSession session, List<Value> sources)
            throws CommandFailed, InterruptedException {
        LibraryLoader.Plan plan = new LibraryLoader(session).plan(sources, _ -> settings.replaces());
        if (!sources.isEmpty()) {
            out.println("Libraries of functions to restore: " + plan.toLoad().size() + " of " + sources.size() + ".");
        }
        printOmitted("These libraries do not fit:", plan.unfit());
        printOmitted("These libraries stay unchanged; --replace overwrites them:", plan.existing());
        return plan;
    }

    private void printOmitted(String heading, List<LibraryLoader.Omitted> libraries) {
        Findings findings = new Findings();
        libraries.forEach(library -> findings.add(library.reason(), library.name()));
        Findings.print(heading, findings.all(), out::println);
    }

    /// Returns the scripts to restore. Fails the restore if any script, library or key does not fit, unless the user
    /// gave `--skip-unfit`.
    private List<String> scriptsThatFit(
            TargetSession session, List<String> scripts, Survey survey, LibraryLoader.Plan libraries)
            throws CommandFailed, InterruptedException {
        boolean scriptsFit = scripts.isEmpty() || acceptsScripts(session);
        if (!scriptsFit) {
            out.println("Does not fit: " + KeyNames.count(scripts.size(), "script")
                    + "; scripts need a raft or paxos namespace, or an upgrade.");
        }
        if ((!scriptsFit || survey.unfitCount() > 0 || !libraries.unfit().isEmpty())
                && !settings.fit().skipsUnfit()) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "a part of the backup does not fit into this cluster; nothing was restored. Add --skip-unfit"
                            + " to restore the rest");
        }
        if (survey.unfitCount() > 0 && settings.replaces()) {
            out.println("Not replaced: " + KeyNames.count(survey.unfitCount())
                    + " that cannot be restored. If such a key exists, it keeps its current value.");
        }
        return scriptsFit ? scripts : List.of();
    }

    /// Earlier releases store scripts only in groups.
    private boolean acceptsScripts(TargetSession session) throws CommandFailed, InterruptedException {
        return !cluster.namespaces().stream().allMatch(TargetNamespace::isLeaderless)
                || !(session.send(0, "SCRIPT", "EXISTS", "-") instanceof Reply.Failure failure
                        && LibraryLoader.isBeforeUpgrade(failure));
    }

    private void write(
            TargetSession session,
            List<String> scripts,
            LibraryLoader.Plan libraries,
            Survey survey,
            @Nullable UserRestore userRestore)
            throws IOException, CommandFailed, InterruptedException {
        LoadResult fenceResult = loadFences(survey);
        ReplyRestore replies = new ReplyRestore(selectedKeys, cluster, session);
        replies.run(out);
        for (String script : scripts) {
            session.sendOrThrow(0, "SCRIPT", "LOAD", script.getBytes(StandardCharsets.ISO_8859_1));
        }
        if (!scripts.isEmpty()) {
            out.println("Restored " + KeyNames.count(scripts.size(), "script") + ".");
        }
        new LibraryLoader(session).load(libraries);
        if (!libraries.toLoad().isEmpty()) {
            out.println("Restored " + LibraryLoader.count(libraries.toLoad().size()) + ".");
        }
        out.flush();
        LoadResult result = loadKeys(survey);
        if (userRestore != null) {
            userRestore.apply(out);
        }
        failIfRefused(result, "key");
        failIfRefused(fenceResult, "fence");
        replies.failIfRefused();
    }

    private void failIfRefused(LoadResult result, String noun) throws CommandFailed {
        if (result.refused() > 0) {
            result.refusals().stream()
                    .limit(REFUSALS_SHOWN_MAX)
                    .forEach(refusal -> out.println("Refused: " + refusal.printable()));
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "the restore is incomplete: the cluster has refused " + KeyNames.count(result.refused(), noun));
        }
    }

    private LoadResult loadFences(Survey survey) throws IOException, CommandFailed, InterruptedException {
        try (KeyLoader loader = KeyLoader.forFences(cluster);
                var _ = showLoading(loader, survey.fenceCount(), "fences")) {
            selectedKeys.forEachFence((_, fence) -> {
                if (survey.canRestoreFence(fence)) {
                    loader.add(fence);
                }
            });
            LoadResult result = loader.finish();
            if (result.totalKeys() > 0) {
                progress.printLine("Restored " + KeyNames.count(result.loaded(), "fence")
                        + (result.existed() == 0
                                ? "."
                                : "; " + result.existed() + " more " + (result.existed() == 1 ? "is" : "are")
                                        + " higher in the cluster."));
            }
            return result;
        }
    }

    private ProgressLine.Step showLoading(KeyLoader loader, long total, String noun) {
        return progress.showDuring(() -> "Loaded " + loader.progress().totalKeys() + " of " + total + " " + noun);
    }

    private LoadResult loadKeys(Survey survey) throws IOException, CommandFailed, InterruptedException {
        long expectedKeys = survey.keyCount() - survey.unfitCount();
        SkippedKeys skipped = new SkippedKeys(settings, progress::printLine);
        try (KeyLoader loader = new KeyLoader(cluster, settings.replaces(), skipped::add)) {
            try (var _ = showLoading(loader, expectedKeys, "keys")) {
                selectedKeys.forEach((source, key) -> {
                    if (survey.fits(source, key)) {
                        loader.add(key);
                    }
                });
                return loader.finish();
            } finally {
                // Print the counts even after a failure, so that the user knows that the cluster has changed.
                Optional<String> incomplete = loader.incompleteCountNotice();
                progress.printLine(
                        "Restored " + KeyNames.count(loader.progress().loaded()) + ".");
                incomplete.ifPresent(progress::printLine);
                long expired = loader.progress().expired() - survey.expiredCount();
                if (expired > 0) {
                    progress.printLine(KeyNames.count(expired) + " expired since the check.");
                }
                skipped.print();
                loader.evictionNotice().ifPresent(progress::printLine);
            }
        }
    }
}
