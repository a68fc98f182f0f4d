package io.murmur.backup.restore;

import io.murmur.backup.archive.ClusterHistory;
import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.changes.RestorePoint;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Tells for every namespace of the source and of the destination to which moment it is restored, or why it is not.
public final class NamespaceReport {

    private NamespaceReport() {}

    /// Returns one line for each namespace.
    ///
    /// @param history the cluster that the backup is of
    /// @param destination the namespaces of the cluster that is restored into
    public static List<String> lines(
            SelectedKeys keys, ClusterHistory history, Collection<String> destination, ZoneId zone) {
        SortedSet<String> ofSource = new TreeSet<>(keys.backup().state().namespaceNames());
        history.backups().forEach(backup -> ofSource.addAll(backup.state().namespaceNames()));
        SortedSet<String> all = new TreeSet<>(ofSource);
        all.addAll(destination);
        return all.stream()
                .map(namespace ->
                        "  " + namespace + ": " + outcomeOf(namespace, keys, ofSource, destination, zone) + ".")
                .toList();
    }

    private static String outcomeOf(
            String namespace, SelectedKeys keys, Set<String> ofSource, Collection<String> destination, ZoneId zone) {
        RestorePoint point = keys.point();
        Selection selection = keys.selection();
        ClusterState state = point.backup().state();
        RestorePoint.Source source = point.sources().get(namespace);
        if (source != null) {
            String reason = source.isReplayed() || point.replay() == null
                    ? ""
                    : state.cutOf(namespace).isEmpty() ? ", for lack of a change feed" : ", for lack of later changes";
            return (selection.hasWholeNamespaces() ? "to be restored " : "the selected keys are to be restored ")
                    + source.describe(zone)
                    + reason;
        } else if (selection.receives(namespace, destination)) {
            return "receives the selected keys";
        } else if (!ofSource.contains(namespace)) {
            return "not restored, because no backup of that cluster has it";
        } else if (!state.namespaceNames().contains(namespace)) {
            return "not restored, because it did not exist when the backup "
                    + point.backup().name() + " was made. Other backups have it";
        }
        return selection.namespaces().contains(namespace)
                ? "not restored, because this backup was made without the namespace " + namespace
                : "not restored, because it is not selected";
    }
}
