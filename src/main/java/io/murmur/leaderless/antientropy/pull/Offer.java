package io.murmur.leaderless.antientropy.pull;

import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A page that has arrived with an announcement. It answers the first request of a pull, so that this request need
/// not be sent. Mutable, owned by one [Fetch].
///
/// The peer has read the page before the request, and for clocks that it has only assumed. This class makes up for
/// both, so the page is as safe as any other.
public final class Offer {

    /// The assumed clocks of the partitions whose part of the page is unused.
    private final Map<Integer, PartitionClock> assumed = new TreeMap<>();

    private final SyncReply.MissingSent page;
    private final boolean checksClocks;
    private SyncReply.@Nullable MissingSent reply;

    public Offer(List<ReplicaClock> assumed, SyncReply.MissingSent page, Safeguards safeguards) {
        assumed.forEach(clock -> this.assumed.put(clock.partition(), clock.clock()));
        this.page = page;
        this.checksClocks = safeguards.has(Safeguard.OFFER_NEEDS_CLOCK);
    }

    /// Adapts a reply with this node's own clocks. The page may be older than this node's last purge, so it must not
    /// bring back what the replica has dropped.
    SyncReply adapt(SyncReply any) {
        return any instanceof SyncReply.ClocksShown(var correlation, var clocks) && !assumed.isEmpty()
                ? new SyncReply.ClocksShown(
                        correlation,
                        clocks.stream()
                                .map(ReplicaClock::withOutdatedPurgeEpoch)
                                .toList())
                : any;
    }

    /// Prepares the reply to a request, and returns false if the page has nothing for it.
    ///
    /// If this node lacks an assumed event, the page does not complete its partition, and the pull asks for the
    /// rest. The rows of a large collection depend on the assumed clock, so their partition is then left out.
    boolean answer(SyncRequest.SendMissing request) {
        Map<Integer, SyncReply.Looked> lookups = new TreeMap<>();
        page.replicas().forEach(looked -> lookups.put(looked.partition(), looked));
        Map<Integer, SyncReply.Looked> usable = new TreeMap<>();
        for (ReplicaClock own : request.known()) {
            int partition = own.partition();
            PartitionClock base = assumed.remove(partition);
            SyncReply.Looked looked = lookups.get(partition);
            if (base == null || looked == null) {
                continue;
            }
            if (own.clock().coversAll(base) || !checksClocks) {
                usable.put(partition, looked);
            } else if (!looked.dots().isEmpty() && !hasRows(partition)) {
                usable.put(partition, new SyncReply.Looked(partition, 0, looked.dots(), false, false));
            }
        }
        List<KeyedObject> objects = page.objects().stream()
                .filter(object -> usable.containsKey(object.partition()))
                .toList();
        reply = usable.isEmpty()
                ? null
                : new SyncReply.MissingSent(request.correlation(), objects, List.copyOf(usable.values()));
        return reply != null;
    }

    private boolean hasRows(int partition) {
        return page.objects().stream()
                .anyMatch(keyed -> keyed.partition() == partition
                        && (keyed.key().isElementRow() || keyed.object().hasRows()));
    }

    /// Returns the reply that [#answer] has prepared, once.
    SyncReply.@Nullable MissingSent takeReply() {
        SyncReply.MissingSent taken = reply;
        reply = null;
        return taken;
    }
}
