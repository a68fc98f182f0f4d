package io.murmur.leaderless.antientropy;

import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.ArrayDeque;

/// The dots that this node's replicas add to their clocks once all fetched objects are stored. Mutable.
final class Adoptions {

    /// The maximum number of requests that are sent to the lanes at once.
    private static final int BATCH_SIZE = 256;

    private final FetchedObjects stores;
    private final ArrayDeque<FetchedObjects.Adoption> unsent = new ArrayDeque<>();

    Adoptions(FetchedObjects stores) {
        this.stores = stores;
    }

    void add(int partition, long epoch, PartitionClock dots) {
        dots.byActor().forEach((actor, counters) -> {
            for (int i = 0; i < counters.intervalCount(); i++) {
                unsent.add(new FetchedObjects.Adoption(partition, epoch, actor, counters.from(i), counters.to(i)));
            }
        });
    }

    /// Sends the next adoptions if all objects are stored.
    ///
    /// @return whether all objects are stored and no adoption is left to send
    boolean drain(Now now, Outputs<ExchangeNotice> out) {
        if (!stores.isDone()) {
            return false;
        }
        sendNext(now, out);
        return unsent.isEmpty();
    }

    /// Sends the next adoptions, except those of partitions in which an object could not be stored.
    void sendNext(Now now, Outputs<ExchangeNotice> out) {
        for (int i = 0; i < BATCH_SIZE && !unsent.isEmpty(); i++) {
            FetchedObjects.Adoption next = unsent.remove();
            if (!stores.isIncomplete(next.partition())) {
                stores.adopt(next, now, out);
            }
        }
    }
}
