package io.murmur.sim.check.replica;

import io.murmur.leaderless.version.VersionVector;
import io.murmur.sim.Fact;
import io.murmur.sim.History;
import io.murmur.sim.check.Checker;
import java.util.List;

/// Checks durability: when a write is acknowledged, the disks of W replicas must hold its event.
public final class SyncedBeforeAnswer implements Checker {

    @Override
    public void check(History history) {
        for (Fact.Disks disks : history.all(Fact.Disks.class)) {
            VersionVector acknowledged = disks.write().acknowledged();
            if (acknowledged != null) {
                checkHolders(history, disks, acknowledged);
            }
        }
    }

    private static void checkHolders(History history, Fact.Disks disks, VersionVector acknowledged) {
        List<History.Creating> events = history.creationsOf(disks.write().key()).stream()
                .filter(creating -> creating.operation().equals(disks.write().write()))
                .filter(creating -> acknowledged
                        .merge(history.purgedBefore(
                                creating.key(), disks.write().endNanos()))
                        .covers(creating.dot()))
                .toList();
        long holders = disks.known().stream()
                .filter(known -> !events.isEmpty() && events.stream().allMatch(event -> known.covers(event.dot())))
                .count();
        if (disks.lost() < disks.writeQuorum()) {
            history.judged("SyncedBeforeAnswer");
        }
        // The former content of a lost data directory cannot be checked any more.
        if (holders + disks.lost() < disks.writeQuorum()) {
            history.violate("answered too early: " + disks.write() + " is on " + holders + " disks");
        }
    }
}
