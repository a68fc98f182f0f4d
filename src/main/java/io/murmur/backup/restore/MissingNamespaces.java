package io.murmur.backup.restore;

import io.murmur.backup.archive.ClusterState;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.backup.load.TargetCluster;
import java.io.PrintWriter;
import java.util.List;

/// Keeps keys from landing in the default namespace because the cluster lacks their own.
final class MissingNamespaces {

    private MissingNamespaces() {}

    /// @param sources the namespaces of the backup that are restored
    /// @throws CommandFailed with the commands that create the missing ones
    static void refuse(List<ClusterState.Namespace> sources, Selection selection, TargetCluster cluster)
            throws CommandFailed {
        String commands = commandsFor(sources, selection, cluster);
        if (!commands.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "the cluster lacks namespaces of the backup; nothing was restored. Create them:\n" + commands
                            + "Or add --into-default to put their keys into the default namespace.");
        }
    }

    /// Names the missing ones among namespaces from which nothing is restored. Clients may still expect them.
    static void mention(
            List<ClusterState.Namespace> empty, Selection selection, TargetCluster cluster, PrintWriter out) {
        String commands = commandsFor(empty, selection, cluster);
        if (!commands.isEmpty()) {
            out.print("The cluster lacks namespaces that have nothing to restore. Create those that clients use:\n"
                    + commands);
        }
    }

    private static String commandsFor(
            List<ClusterState.Namespace> sources, Selection selection, TargetCluster cluster) {
        StringBuilder commands = new StringBuilder();
        for (ClusterState.Namespace source : sources) {
            String name = selection.expectedFor(source.name());
            if (cluster.namespaces().stream()
                    .noneMatch(namespace -> namespace.name().equals(name))) {
                commands.append("  bin/murmur plan namespace ").append(name);
                source.planWords().stream()
                        .filter(word -> word.contains("="))
                        .forEach(word -> commands.append(' ').append(quoted(word)));
                // A plan changes only one namespace.
                commands.append("\n  bin/murmur plan commit\n");
            }
        }
        return commands.toString();
    }

    private static String quoted(String word) {
        return word.matches("[\\w=.,:-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
