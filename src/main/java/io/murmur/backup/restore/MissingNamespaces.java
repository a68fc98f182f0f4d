package io.murmur.backup.restore;

import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.load.TargetCluster;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.PrintWriter;
import java.util.List;

/// Checks that the cluster has the namespaces of a backup. Without this check, the keys of a missing namespace would
/// silently go to the default namespace.
final class MissingNamespaces {

    private MissingNamespaces() {}

    /// Fails the restore if the cluster lacks a namespace.
    ///
    /// @param sources the namespaces of the backup from which keys are restored
    /// @throws CommandFailed with a message that lists the commands to create the missing namespaces
    static void failIfMissing(List<ClusterState.Namespace> sources, Selection selection, TargetCluster cluster)
            throws CommandFailed {
        String commands = creationCommandsFor(sources, selection, cluster);
        if (!commands.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "the cluster lacks namespaces of the backup; nothing was restored. Create them:\n" + commands
                            + "Or add --into-default to put their keys into the default namespace.");
        }
    }

    /// Prints the missing namespaces that have nothing to restore. They do not stop the restore, but clients may
    /// still expect them.
    static void printIfMissing(
            List<ClusterState.Namespace> emptyNamespaces, Selection selection, TargetCluster cluster, PrintWriter out) {
        String commands = creationCommandsFor(emptyNamespaces, selection, cluster);
        if (!commands.isEmpty()) {
            out.print("The cluster lacks namespaces that have nothing to restore. Create those that clients use:\n"
                    + commands);
        }
    }

    private static String creationCommandsFor(
            List<ClusterState.Namespace> sources, Selection selection, TargetCluster cluster) {
        StringBuilder commands = new StringBuilder();
        for (ClusterState.Namespace source : sources) {
            String name = selection.expectedNamespaceFor(source.name());
            if (cluster.namespaces().stream()
                    .noneMatch(namespace -> namespace.name().equals(name))) {
                commands.append("  bin/murmur plan namespace ").append(name);
                // Copy only the `key=value` settings. The first argument is the old name, which the restore may
                // change.
                source.planArguments().stream()
                        .filter(argument -> argument.contains("="))
                        .forEach(argument -> commands.append(' ').append(quoteForShell(argument)));
                // Commit after each namespace, because a plan can change only one namespace.
                commands.append("\n  bin/murmur plan commit\n");
            }
        }
        return commands.toString();
    }

    private static String quoteForShell(String argument) {
        return argument.matches("[\\w=.,:-]+") ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }
}
