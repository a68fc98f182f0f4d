package io.murmur.cluster.gossip;

import io.murmur.cluster.gossip.message.Delay;
import io.murmur.cluster.gossip.message.NodeCondition;
import io.murmur.cluster.gossip.message.Report;
import io.murmur.cluster.gossip.message.Version;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Creates the reports about this node, and decides when. Mutable, owned by one [GossipMachine].
final class OwnReports {

    private final NodeId self;
    private final GossipSettings settings;
    private Version version;
    private @Nullable Report last;
    private long roundsSince;
    /// Whether other nodes have a report about this node that counts as newer than its last one.
    private boolean outdone;

    /// @param past the known report about this node at the start; null if there is none
    OwnReports(GossipMachine.Identity identity, @Nullable Report past, GossipSettings settings) {
        this.self = identity.node();
        this.settings = settings;
        this.version = Version.ofBoot(identity.boot());
        if (past != null && past.version().boot() == identity.boot()) {
            version = past.version();
            last = past;
        } else if (past != null) {
            heard(past.version());
        }
    }

    /// A round has passed.
    ///
    /// @return the report to send now; null if there is none
    @Nullable
    Report tick(NodeCondition condition, RoundTrips trips, int members) {
        roundsSince++;
        Report before = last;
        NodeCondition steady = before == null ? condition : condition.steadiedBy(before.condition());
        return before == null || isDue(before, steady, members) ? make(steady, trips.delays()) : null;
    }

    /// Round trip times always change. They are included in the next report, but are no reason for one.
    private boolean isDue(Report before, NodeCondition condition, int members) {
        int pause = settings.pauseRounds(members);
        return outdone
                || condition.isUrgentAfter(before.condition())
                || (!condition.equals(before.condition()) && roundsSince >= pause)
                || (settings.repeatPauses() > 0 && roundsSince >= (long) pause * settings.repeatPauses());
    }

    private Report make(NodeCondition condition, List<Delay> delays) {
        version = version.next();
        Report report = new Report(self, version, condition, delays);
        last = report;
        roundsSince = 0;
        outdone = false;
        return report;
    }

    /// Another node has a report about this one. If this process did not create it, the next report must have a newer
    /// version.
    void heard(Version told) {
        if (settings.safeguards().has(Safeguard.OUTDO_OWN_PAST) && told.compareTo(version) > 0) {
            version = version.outdoing(told);
            outdone = true;
        }
    }

    /// After [#heard]: the last report with a newer version, if that is necessary; else null.
    @Nullable
    Report again() {
        Report before = last;
        return outdone && before != null ? make(before.condition(), before.delays()) : null;
    }
}
