package io.murmur.cli.restore;

import io.murmur.cli.archive.ClusterState;
import io.murmur.cli.command.CommandFailed;
import io.murmur.cli.command.ExitCode;
import io.murmur.cli.load.TargetCluster;
import java.util.List;

/// Keeps keys from landing in the default namespace because the cluster lacks their own.
final class MissingNamespaces {

    private MissingNamespaces() {}

    /// @param sources the namespaces of the backup that are restored
    /// @throws CommandFailed with the commands that create the missing ones
    static void refuse(List<ClusterState.Namespace> sources, Selection selection, TargetCluster cluster)
            throws CommandFailed {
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
        if (!commands.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "the cluster lacks namespaces of the backup; nothing was restored. Create them:\n" + commands
                            + "Or add --into-default to put their keys into the default namespace.");
        }
    }

    private static String quoted(String word) {
        return word.matches("[\\w=.,:-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
