package io.murmur.cluster.plan;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Member;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/// Checks the zones and node names in the setting `leaders` of namespaces against the members.
///
/// A plan cannot introduce an unknown name. But a name may become unknown, because removing a node must always be
/// possible. A configuration file may also name a zone that is assigned only after the cluster is formed. Such a name
/// is skipped, and causes a warning.
public final class PreferredLeaders {

    private PreferredLeaders() {}

    /// Refuses a change that adds a name which is neither the zone nor the name of a member.
    static void requireKnown(FormedCluster.Rules before, FormedCluster.Rules after, Collection<Member> members) {
        List<String> usedBefore = SettingsText.leadersIn(before.settings()).values().stream()
                .flatMap(List::stream)
                .toList();
        for (List<String> leaders : SettingsText.leadersIn(after.settings()).values()) {
            for (String name : unknownAmong(leaders, members)) {
                if (!usedBefore.contains(name)) {
                    throw new PlanRefused(
                            "leaders names " + name + ", which is neither a zone nor a node; " + describe(members));
                }
            }
        }
    }

    private static String describe(Collection<Member> members) {
        TreeSet<String> zones = new TreeSet<>(members.stream().map(Member::zone).toList());
        zones.remove("");
        return "the nodes are "
                + String.join(", ", members.stream().map(Member::name).toList())
                + (zones.isEmpty()
                        ? ", and murmur plan zone gives them zones"
                        : ", and the zones are " + String.join(", ", zones));
    }

    /// Returns a warning for each name that matches no member, or only members that are leaving.
    public static List<String> warningsOf(FormedCluster formed) {
        List<Member> staying = formed.members().stream()
                .filter(member -> member.state() != FormedCluster.State.LEAVING)
                .toList();
        List<String> warnings = new ArrayList<>();
        SettingsText.leadersIn(formed.rules().settings()).forEach((namespace, leaders) -> {
            for (String name : unknownAmong(leaders, staying)) {
                warnings.add("the namespace " + namespace + " prefers leaders in " + name + ", but no remaining node"
                        + " has that zone or name. Assign the zone with murmur plan zone, or change the list with"
                        + " murmur plan namespace " + namespace + " leaders=...");
            }
        });
        return warnings;
    }

    private static List<String> unknownAmong(List<String> leaders, Collection<Member> members) {
        return leaders.stream()
                .filter(name -> members.stream().noneMatch(member -> member.matches(name)))
                .toList();
    }
}
