package io.murmur.backup.changes;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.ClusterHistory;
import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.archive.Period;
import io.murmur.backup.archive.Route;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Explains why a moment cannot be restored, and names the moments that can.
record GapReport(Timelines timelines, ZoneId zone) {

    /// Returns the refusal of a moment, with a line for each namespace. Its exit code tells whether damage is the
    /// cause.
    ///
    /// @param missing the namespaces that lack the moment
    /// @param others the selected namespaces that have it
    CommandFailed refusal(long millis, List<String> missing, List<String> others) {
        StringBuilder text = new StringBuilder("nothing was restored: " + describe(millis) + " cannot be restored.");
        missing.forEach(namespace -> text.append("\n  " + namespace + ": " + reasonFor(namespace, millis) + "."));
        if (!others.isEmpty()) {
            text.append(
                    "\nThe moment can be restored for " + String.join(", ", others) + ". To leave out the rest, add");
            missing.forEach(namespace -> text.append(" --skip-namespace " + namespace));
        }
        boolean isDamaged = missing.stream().anyMatch(namespace -> isLost(namespace, millis));
        return new CommandFailed(isDamaged ? ExitCode.REFUSED : ExitCode.FAILURE, text.toString());
    }

    private List<Period> lostPeriods(String namespace) {
        ClusterHistory cluster = timelines.cluster();
        return Period.subtract(
                cluster.lostPeriods(namespace, cluster.timeline(namespace).periods()),
                timelines.of(namespace).periods());
    }

    boolean isLost(String namespace, long millis) {
        return lostPeriods(namespace).stream().anyMatch(period -> period.contains(millis));
    }

    private String reasonFor(String namespace, long millis) {
        List<Period> periods = timelines.of(namespace).periods();
        Period before = periods.reversed().stream()
                .filter(period -> period.untilMillis() < millis)
                .findFirst()
                .orElse(null);
        Period after = periods.stream()
                .filter(period -> period.fromMillis() > millis)
                .findFirst()
                .orElse(null);
        String known = before == null ? "" : ". The changes are known up to " + describe(before.untilMillis());
        String next = after == null ? "" : ". The next moment that can be restored is " + describe(after.fromMillis());
        if (isLost(namespace, millis)) {
            return damageText() + known + next;
        } else if (before == null && after != null) {
            return "it is before the oldest moment that can be restored, " + describe(after.fromMillis());
        } else if (millis > System.currentTimeMillis()) {
            return "it is in the future" + known;
        }
        return missingText(namespace)
                + endingText(namespace, millis)
                + known
                + (before != null && after == null ? ", which --at " + before.untilMillis() + " restores" : next);
    }

    /// Tells whether the next backup shows that the namespace or its feed was removed.
    private String endingText(String namespace, long millis) {
        return timelines.backups().stream()
                .map(Manifest::state)
                .filter(state -> state.endMillis() > millis)
                .findFirst()
                .filter(state -> state.cutOf(namespace).isEmpty()
                        && !state.skippedNamespaces().contains(namespace))
                .map(state -> state.namespaceNames().contains(namespace)
                        ? ". Its feed was switched off around then"
                        : ". It was removed around then")
                .orElse("");
    }

    private String damageText() {
        return timelines.damage().stream()
                .map(damaged -> String.valueOf(damaged.getMessage()))
                .findFirst()
                .orElse("files of the target were deleted or are damaged");
    }

    private String missingText(String namespace) {
        String liveGap = timelines.liveGapOf(namespace);
        return "the target lacks its changes" + (liveGap == null ? "" : ", and " + liveGap);
    }

    /// Refuses to undo a flush if there is none, or if a later one may be among changes that are missing.
    ///
    /// @param last the last flush that was found, or null
    void requireNoLaterGap(List<String> namespaces, @Nullable Flush last) throws CommandFailed {
        long fromMillis = last == null ? 0 : last.startMillis();
        String advice = last == null
                ? "Choose a time with --at"
                : "The last flush that is known was at " + describe(fromMillis) + ". To restore the state before it,"
                        + " give --at " + (fromMillis - 1);
        // A flush shows in every feed, so one that has ended does not matter while another goes on.
        ClusterState newest = timelines.backups().getLast().state();
        List<String> current = namespaces.stream()
                .filter(namespace -> !newest.cutOf(namespace).isEmpty())
                .toList();
        for (String namespace : namespaces) {
            boolean needsEnd = current.isEmpty() || current.contains(namespace);
            long gapMillis = firstGapAfter(namespace, fromMillis, needsEnd);
            if (gapMillis != Long.MAX_VALUE) {
                boolean isDamaged = isLost(namespace, gapMillis + 1);
                throw new CommandFailed(
                        isDamaged ? ExitCode.REFUSED : ExitCode.FAILURE,
                        "nothing was restored: the last flush cannot be found. The changes of " + namespace + " after "
                                + describe(gapMillis) + " are missing, because "
                                + (isDamaged ? damageText() : missingText(namespace)) + ". " + advice);
            }
        }
        if (last == null) {
            List<Period> all = Period.union(namespaces.stream()
                    .flatMap(namespace -> timelines.of(namespace).routes().stream())
                    .map(route -> new Period(route.period().fromMillis(), endOf(route)))
                    .toList());
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "nothing was restored: no flush has deleted a key between "
                            + describe(all.getFirst().fromMillis()) + " and "
                            + describe(all.getLast().untilMillis()) + ". " + advice);
        }
    }

    /// Returns the time after which changes of a namespace are missing, or [Long#MAX_VALUE]. The end of its last route
    /// counts only if `needsEnd` is true, and the cluster is known to have run beyond it.
    private long firstGapAfter(String namespace, long millis, boolean needsEnd) {
        List<Route> routes = timelines.of(namespace).routes();
        for (int i = 0; i < routes.size() - 1; i++) {
            if (routes.get(i + 1).period().fromMillis() > millis) {
                return endOf(routes.get(i));
            }
        }
        long endMillis = endOf(routes.getLast());
        boolean goesOn = timelines.liveGapOf(namespace) != null
                || timelines.backups().getLast().state().startedAt().toEpochMilli() > endMillis
                || lostPeriods(namespace).stream().anyMatch(period -> period.untilMillis() > endMillis);
        return needsEnd && goesOn ? endMillis : Long.MAX_VALUE;
    }

    private static long endOf(Route route) {
        return Math.max(route.period().fromMillis(), route.period().untilMillis());
    }

    /// Refuses the latest moment if later ones were lost by damage, until the user has accepted that.
    void requireNoLossAfter(RestorePoint point, List<String> namespaces) throws CommandFailed {
        List<String> losses = new ArrayList<>();
        for (String namespace : namespaces) {
            RestorePoint.Source source = point.sources().get(namespace);
            long millis = source != null && source.isReplayed()
                    ? source.millis()
                    : point.backup().state().endMillis();
            lostPeriods(namespace).stream()
                    .filter(period -> period.untilMillis() > millis)
                    .reduce((_, later) -> later)
                    .ifPresent(lost -> losses.add("The changes of " + namespace + " between " + describe(millis)
                            + " and " + describe(lost.untilMillis()) + " are lost, because " + damageText() + "."));
            timelines.damagedBackups().tailMap(point.backup().name()).forEach((name, damaged) -> {
                if (source == null
                        || !source.isReplayed()
                        || Archive.timeIn(name).toEpochMilli() > millis) {
                    losses.add("The later backup " + name + " of " + namespace + " is lost, because "
                            + damaged.getMessage() + ".");
                }
            });
        }
        if (!losses.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "nothing was restored: the latest moments cannot be restored.\n" + String.join("\n", losses)
                            + "\nTo restore what is left, add --accept-loss");
        }
    }

    private String describe(long millis) {
        return Moments.describe(millis, zone);
    }
}
