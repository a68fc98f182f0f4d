package io.murmur.cluster.membership;

import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Chooses the links that a [LinkMeter] probes in each round: those to watched members, a few whose time is uncertain,
/// and now and then one of the others. Not thread-safe.
public final class LinkSchedule {

    private static final int ROUNDS_PER_IDLE_PROBE = 4;
    private static final int UNCERTAIN_LINKS_MAX = 8;

    private final LinkMeter meter;
    private long round;

    /// @param offset any number that differs between nodes, so that they do not all probe the same member
    public LinkSchedule(LinkMeter meter, long offset) {
        this.meter = meter;
        this.round = offset;
    }

    /// Returns the members to probe now.
    ///
    /// @param reachable the other members that are reachable
    public List<NodeId> nextRound(List<NodeId> reachable, Collection<NodeId> watched) {
        round++;
        Set<NodeId> probed = new TreeSet<>(watched);
        List<NodeId> idle = new ArrayList<>(reachable);
        idle.removeIf(probed::contains);
        if (!idle.isEmpty()) {
            Collections.rotate(idle, Math.floorMod(round / ROUNDS_PER_IDLE_PROBE, idle.size()));
            idle.stream().filter(meter::needsSamples).limit(UNCERTAIN_LINKS_MAX).forEach(probed::add);
            if (round % ROUNDS_PER_IDLE_PROBE == 0) {
                probed.add(idle.getFirst());
            }
        }
        return reachable.stream().filter(probed::contains).toList();
    }
}
