package io.murmur.sim.check.replica;

import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.sim.Fact;
import io.murmur.sim.History;
import io.murmur.sim.check.Checker;
import java.util.List;

/// Checks that a replica which counts an event as applied holds that event or one that superseded it, unless the
/// event is lost on all nodes. This must hold at every moment, because purges and sessions depend on it.
public final class ClocksMatchRows implements Checker {

    @Override
    public void check(History history) {
        List<Fact.DeclaredLost> losses = history.all(Fact.DeclaredLost.class);
        for (Fact.Knew knew : history.all(Fact.Knew.class)) {
            for (History.Creating creating : history.creationsIn(knew.partition())) {
                if (knew.clock().covers(creating.dot())
                        && !knew.nowhere().contains(creating.dot())
                        && !isAfterLoss(losses, creating)) {
                    checkHeld(history, knew, creating);
                }
            }
        }
    }

    private static void checkHeld(History history, Fact.Knew knew, History.Creating creating) {
        Key key = creating.key();
        VersionVector context = knew.contexts().getOrDefault(key, VersionVector.EMPTY);
        history.judged("ClocksMatchRows");
        if (!context.covers(creating.dot())) {
            history.violate(
                    knew.replica() + " counted " + creating.dot() + " of " + key + " as applied and knew " + context);
        }
    }

    private static boolean isAfterLoss(List<Fact.DeclaredLost> losses, History.Creating creating) {
        return losses.stream()
                .anyMatch(lost ->
                        lost.node().equals(creating.dot().actor().node()) && creating.tryNanos() >= lost.nanos());
    }
}
