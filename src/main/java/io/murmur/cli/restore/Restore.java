package io.murmur.cli.restore;

import io.murmur.cli.archive.ClusterState;
import io.murmur.cli.command.CommandFailed;
import io.murmur.cli.command.ExitCode;
import io.murmur.cli.fit.Fit;
import io.murmur.cli.fit.FitReport;
import io.murmur.cli.load.KeyLoader;
import io.murmur.cli.load.LoadResult;
import io.murmur.cli.load.ProgressLine;
import io.murmur.cli.load.TargetCluster;
import io.murmur.cli.load.TargetNamespace;
import io.murmur.cli.load.TargetSession;
import io.murmur.machine.Key;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The steps of one restore: all checks first, then scripts, keys and users.
///
/// Users come last, because they can change the password that the other steps need.
record Restore(
        SelectedKeys keys, TargetCluster cluster, RestoreOptions options, PrintWriter out, ProgressLine progress) {

    private static final int LOOKUP_KEYS = 1000;
    private static final int REFUSALS_SHOWN = 10;

    /// @param isSameCluster whether the backup is of this cluster, which then still has its counters of tokens
    void run(boolean isSameCluster) throws IOException, CommandFailed, InterruptedException {
        Selection selection = keys.selection();
        ClusterState state = keys.backup().state();
        try (TargetSession session = cluster.session()) {
            if (selection.hasWholeNamespaces()) {
                refuseMissing(keys.namespaces());
            }
            Survey survey = survey(session);
            List<ClusterState.Namespace> sources = keys.namespaces().stream()
                    .filter(namespace -> selection.hasWholeNamespaces() || survey.hasKeysOf(namespace))
                    .toList();
            refuseMissing(sources);
            List<String> scripts = scriptsThatFit(selection.isFull() ? state.scripts() : List.of(), survey);
            UserRestore users = selection.isFull() && !options.skipsUsers
                    ? new UserRestore(state.users(), session, options.replaces)
                    : null;
            if (users != null) {
                users.printPlan(out);
            }
            long token = TokenCheck.highest(state, sources);
            if (token > 0 && !isSameCluster && !options.allowsLowerTokens) {
                TokenCheck.awaitClocks(token, cluster, out);
            }
            if (options.isDryRun) {
                out.println("This was a dry run; nothing was written.");
            } else {
                write(session, scripts, survey, users);
            }
        }
    }

    private void refuseMissing(List<ClusterState.Namespace> sources) throws CommandFailed {
        if (!options.allowsDefault) {
            MissingNamespaces.refuse(sources, keys.selection(), cluster);
        }
    }

    /// Reads all selected keys, and prints what would become of them. A dry run also asks which of them exist.
    private Survey survey(TargetSession session) throws IOException, CommandFailed, InterruptedException {
        Survey survey = new Survey(cluster, new FitReport(new Fit(cluster, session, true), options.fit, progress::say));
        List<Key> unasked = new ArrayList<>();
        AtomicLong existing = new AtomicLong();
        try {
            keys.forEach((source, key) -> {
                if (survey.add(source, key) && options.isDryRun) {
                    unasked.add(key.key());
                }
                if (unasked.size() == LOOKUP_KEYS) {
                    existing.addAndGet(session.existing(unasked).size());
                    unasked.clear();
                }
                progress.show(() -> "Checked " + survey.keys() + " keys");
            });
        } finally {
            progress.clear();
        }
        if (survey.keys() == 0 && !keys.selection().isFull()) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "the backup has no key that matches. Names and prefixes are literal, without wildcards. An older"
                            + " backup may have the key (--backup)");
        }
        survey.print(out);
        if (options.isDryRun) {
            existing.addAndGet(session.existing(unasked).size());
            out.println(existing + " keys exist, and would be "
                    + (options.replaces ? "overwritten." : "left as they are."));
        }
        return survey;
    }

    /// Also refuses the restore if scripts or keys do not fit, unless the user accepts that.
    private List<String> scriptsThatFit(List<String> scripts, Survey survey) throws CommandFailed {
        boolean fit = scripts.isEmpty() || !cluster.namespaces().stream().allMatch(TargetNamespace::isLeaderless);
        if (!fit) {
            out.println("Does not fit: " + scripts.size() + " scripts need a raft or paxos namespace.");
        }
        if ((!fit || survey.misfits() > 0) && !options.fit.skipsUnfit()) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "a part of the backup does not fit into this cluster; nothing was restored. Add --skip-unfit"
                            + " to restore the rest");
        }
        return fit ? scripts : List.of();
    }

    private void write(TargetSession session, List<String> scripts, Survey survey, @Nullable UserRestore users)
            throws IOException, CommandFailed, InterruptedException {
        for (String script : scripts) {
            session.require(0, "SCRIPT", "LOAD", script.getBytes(StandardCharsets.ISO_8859_1));
        }
        if (!scripts.isEmpty()) {
            out.println("Restored " + scripts.size() + " scripts.");
        }
        out.flush();
        LoadResult result = load(survey);
        if (users != null) {
            users.apply(out);
        }
        if (result.refused() > 0) {
            result.refusals().stream()
                    .limit(REFUSALS_SHOWN)
                    .forEach(refusal -> out.println("Refused: " + refusal.printable()));
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "the restore is incomplete: the cluster has refused " + result.refused() + " keys");
        }
    }

    private LoadResult load(Survey survey) throws IOException, CommandFailed, InterruptedException {
        long expected = survey.keys() - survey.misfits();
        try (KeyLoader loader = new KeyLoader(cluster, options.replaces)) {
            try {
                keys.forEach((source, key) -> {
                    if (survey.fits(source, key)) {
                        loader.add(key);
                    }
                    progress.show(() -> "Loaded " + loader.progress().keys() + " of " + expected + " keys");
                });
                return loader.finish();
            } finally {
                progress.clear();
                print(loader.progress());
            }
        }
    }

    /// After a failure too, so that the user knows that the cluster has changed.
    private void print(LoadResult result) {
        out.println("Restored " + result.loaded() + " keys.");
        if (result.existed() > 0) {
            out.println(result.existed() + " keys exist and were left as they are; --replace overwrites them.");
        }
    }
}
