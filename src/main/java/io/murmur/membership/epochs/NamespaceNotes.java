package io.murmur.membership.epochs;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.config.settings.ClusterRules;
import java.util.ArrayList;
import java.util.List;

/// Explains a draft that adds, removes or changes a namespace.
final class NamespaceNotes {

    private NamespaceNotes() {}

    /// @param canMove whether `plan commit --move-keys` can make the change
    static List<String> of(String name, Namespaces before, Namespaces after, boolean canMove) {
        List<String> notes = new ArrayList<>(lossesOf(name, before, after));
        notes.add("until the plan ends, commands on keys of the namespace " + name + " get TRYAGAIN");
        if (canMove) {
            notes.replaceAll(note -> "without --move-keys, " + note);
            notes.addFirst("if the namespace has keys, run murmur plan check, and then murmur plan commit --move-keys."
                    + " Commands then keep working, and the keys need twice their disk space for a while");
        }
        return List.copyOf(notes);
    }

    private static List<String> lossesOf(String name, Namespaces before, Namespaces after) {
        Namespace earlier = LimitNotes.find(before, name);
        if (earlier == null) {
            return List.of("this creates the new namespace " + name + ". To change an existing one ("
                    + String.join(
                            ", ", before.all().stream().map(Namespace::name).toList())
                    + "), discard the draft");
        }
        List<String> notes = new ArrayList<>();
        if (LimitNotes.find(after, name) == null) {
            notes.add("later keys that begin with \"" + name
                    + ":\" get the guarantees and the size limit of the namespace "
                    + after.defaultNamespace().describe());
        }
        if (!earlier.isLeaderless()) {
            notes.add("the namespace " + name + " loses its fences, its loaded scripts and the ids of KV.ONCE");
        }
        return List.copyOf(notes);
    }

    /// Returns a warning for each guarantee that the change gives up. Warnings that already applied are left out.
    static List<String> newWarnings(FormedCluster.Rules before, FormedCluster.Rules after) {
        List<String> warnings = new ArrayList<>(ClusterRules.warningsOf(after));
        warnings.removeAll(ClusterRules.warningsOf(before));
        return warnings;
    }
}
