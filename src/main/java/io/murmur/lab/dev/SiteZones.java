package io.murmur.lab.dev;

import io.murmur.lab.Network;
import io.murmur.lab.local.DevNode;
import io.murmur.lab.probe.Inspector;
import io.murmur.server.http.status.PlanDocument;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Names the zone of each node after its location in a simulated network. Zones are part of the epoch, so this takes
/// a plan.
///
/// @param replacesZones whether to also change nodes that have a zone already
public record SiteZones(List<DevNode> nodes, Network network, boolean replacesZones) {

    /// Runs the plan, if one is needed, and waits for its end. All nodes must be ready.
    ///
    /// @return a warning for the user, or an empty text if all zones are set
    public String assign() throws InterruptedException {
        try (Inspector inspector = new Inspector(nodes)) {
            List<List<String>> changes = changesFor(inspector.plan(0).nodes());
            if (!changes.isEmpty()) {
                inspector.runPlan(0, "zone", changes);
            }
            return "";
        } catch (IOException failed) {
            return "The zones were not named after the sites: " + failed.getMessage();
        }
    }

    /// Returns the arguments of each `plan zone` that is needed.
    List<List<String>> changesFor(List<PlanDocument.Node> members) {
        List<String> names = nodes.stream().map(DevNode::name).toList();
        List<List<String>> changes = new ArrayList<>();
        for (PlanDocument.Node member : members) {
            int index = names.indexOf(member.name());
            String zone = index < 0 ? member.zone() : network.zones().get(index);
            if (!zone.equals(member.zone()) && (replacesZones || member.zone().isEmpty())) {
                changes.add(List.of(member.name(), zone));
            }
        }
        return changes;
    }
}
