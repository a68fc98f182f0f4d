package io.murmur.config.settings;

import io.murmur.cluster.bootstrap.Founders;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.TermsDifference;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.config.BadSettings;
import java.util.ArrayList;
import java.util.List;

/// The settings that are in effect for a member of a formed cluster. These are the settings that the cluster has
/// agreed on, regardless of the configuration file. An edit of one file therefore cannot stop a node, and the same
/// edit on all nodes cannot stop the cluster.
///
/// @param namespaces the namespaces that the cluster has agreed on
/// @param overruled one message for each configured value that is not in effect
public record AgreedSettings(Namespaces namespaces, List<String> overruled) {

    public AgreedSettings {
        overruled = List.copyOf(overruled);
    }

    /// Reads the settings that are stored in the epoch `formed`.
    ///
    /// @param configured the configuration of this node
    /// @param ownName the name of this node
    /// @throws BadSettings if a later version has stored settings that this version does not know
    public static AgreedSettings of(ClusterTerms configured, String ownName, FormedCluster formed) throws BadSettings {
        List<String> overruled = new ArrayList<>();
        // While the members are still those that formed the cluster, the file should list exactly them.
        if (formed.isAsFormed()) {
            compareNodes(configured, formed, overruled);
        } else if (Founders.wouldFormAlone(configured, ownName, formed)) {
            overruled.add(Founders.configurationAdvice(ownName, formed));
        }
        // Two differences need no warning: a file that is unchanged since the cluster was formed, and the file of a
        // node that joined later.
        List<String> editedKeys = TermsDifference.inSettings(configured, formed.terms()).stream()
                .map(TermsDifference::key)
                .toList();
        for (TermsDifference difference : TermsDifference.inSettings(configured, formed)) {
            if (!editedKeys.contains(difference.key()) && isMissingNamespace(difference)) {
                overruled.add(difference.key() + " has no effect, since a plan has removed that namespace. Delete it"
                        + " from the configuration, or murmur plan apply adds it again");
            } else if (editedKeys.contains(difference.key())
                    && configured.nodes().contains(ownName)) {
                overruled.add(messageFor(difference));
            }
        }
        return new AgreedSettings(
                ClusterRules.effectiveNamespaces(formed)
                        .afterSwitches(formed.planning().switches()),
                overruled);
    }

    private static boolean isMissingNamespace(TermsDifference difference) {
        return difference.here().equals(TermsDifference.SET);
    }

    private static void compareNodes(ClusterTerms configured, FormedCluster formed, List<String> overruled) {
        for (FormedCluster.Member member : formed.members()) {
            if (!configured.nodes().contains(member.name())) {
                overruled.add("murmur.cluster.nodes does not name " + member.name()
                        + ", which is a member of the cluster: this node cannot reach it until it is named again");
            }
        }
        for (String name : configured.nodes()) {
            if (formed.idOf(name) == null) {
                overruled.add("murmur.cluster.nodes names " + name
                        + ", which is not a member of the cluster: it is not contacted unless it joins");
            }
        }
    }

    private static String messageFor(TermsDifference difference) {
        String key = difference.key();
        // `here` is the value in this node's configuration, and `there` is the value of the cluster.
        if (difference.there().equals(TermsDifference.NOT_SET)) {
            return key + " has no effect, since the cluster does not have it: its keys use"
                    + " murmur.namespaces.default";
        } else if (difference.here().equals(TermsDifference.NOT_SET)) {
            return key
                    + " is not in this node's configuration, but stays in effect, since the cluster was formed with it";
        }
        return key + " is " + difference.here() + " in this node's configuration, but stays " + difference.there()
                + ", the value that the cluster has agreed on";
    }
}
