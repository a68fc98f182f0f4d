package io.murmur.capacity;

import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The nodes through which reads cross the links between regions. A partition without a reachable gateway has no
/// entry.
///
/// @param self this node, or null if no reads cross
/// @param own the gateway of each partition in this region
/// @param linked the same for each linked region that understands [LinkedReads], by the id of its cluster
public record Gateways(@Nullable NodeId self, Map<Integer, NodeId> own, Map<String, Map<Integer, NodeId>> linked) {

    public static final Gateways NONE = new Gateways(null, Collections.emptyMap(), Collections.emptyMap());
}
