package io.murmur.sim.check.replica;

import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.sim.Fact;
import io.murmur.sim.History;
import io.murmur.sim.check.Checker;

/// At every moment, a replica that counts an event as applied holds the event or one that superseded it, unless
/// the event is lost on all nodes. Purges and sessions depend on that.
public final class ClocksTellTheTruth implements Checker {

    @Override
    public void check(History history) {
        for (Fact.Knew knew : history.all(Fact.Knew.class)) {
            for (History.Creating creating : history.creationsIn(knew.partition())) {
                Key key = creating.key();
                VersionVector context = knew.contexts().getOrDefault(key, VersionVector.EMPTY);
                if (knew.clock().covers(creating.dot())
                        && !context.covers(creating.dot())
                        && !knew.nowhere().contains(creating.dot())
                        && !isAfterLoss(history, creating)) {
                    history.violate(knew.replica() + " counted " + creating.dot() + " of " + key
                            + " as applied and knew " + context);
                }
            }
        }
    }

    private static boolean isAfterLoss(History history, History.Creating creating) {
        return history.all(Fact.DeclaredLost.class).stream()
                .anyMatch(lost ->
                        lost.node().equals(creating.dot().actor().node()) && creating.tryNanos() >= lost.nanos());
    }
}
