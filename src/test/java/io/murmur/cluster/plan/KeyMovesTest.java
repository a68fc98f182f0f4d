package io.murmur.cluster.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.namespace.Switches;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.Moves;
import io.murmur.machine.Safeguards;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class KeyMovesTest {

    private final PlannedCluster cluster = new PlannedCluster(3, 3, 4);

    private FormedCluster begin(FormedCluster formed) {
        return KeyMoves.begin(formed, cluster.viewpoint(), target -> new KeyMoves.RunRules(formed.rules(), target));
    }

    private void assertRefused(FormedCluster formed, String reason) {
        String message = String.valueOf(
                assertThrows(PlanRefused.class, () -> begin(formed)).getMessage());
        assertTrue(message.contains(reason), message);
    }

    @Test
    void refusesALeaderlessSideBesideALink() {
        cluster.draft(cluster.defaultWithLeader());
        var link = new Links.Link("west", "west.example:7356", new ClusterId(0, 0x78), 0, 0);
        assertRefused(cluster.formed().withLinks(Links.NONE.with(link)), "has a link");
    }

    @Test
    void needsAllMembers() {
        cluster.draft(cluster.defaultWithLeader());
        cluster.down.add("n2");
        assertRefused(cluster.formed(), "n2 cannot be reached");
    }

    @Test
    void recordsTheTimeOfTheSwitch() {
        cluster.draft(cluster.defaultWithLeader());
        cluster.order((last, _) -> begin(last));
        long run = cluster.formed().epoch();
        cluster.order((last, viewpoint) -> {
            NextEpoch next = new NextEpoch(last, viewpoint);
            var swept = new Steps.NodeProgress(new Moves.Done(Map.of(), Map.of()), run, Steps.KeySearchResult.FREE);
            KeyMoves.advance(next, Objects.requireNonNull(last.keyMove()), true, swept);
            return next.build();
        });
        cluster.order((last, viewpoint) -> KeyMoves.pause(last, viewpoint, run));
        cluster.order((last, viewpoint) -> KeyMoves.switchOver(last, viewpoint, last.epoch(), 0, Safeguards.ALL));
        assertEquals(
                Switches.NONE.after("default", cluster.viewpoint().wallMillis()),
                cluster.formed().planning().switches());
    }
}
