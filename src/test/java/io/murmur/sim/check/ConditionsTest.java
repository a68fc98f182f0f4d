package io.murmur.sim.check;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/// In these tests, a client's request to node 0 lasts from second 10 to second 11. Its key has replicas on nodes 0, 1
/// and 2. Node 3 has no replica.
class ConditionsTest {

    private static final long SECOND = 1_000_000_000;

    private final Conditions conditions = new Conditions(4);

    private boolean owes(int coordinator, int needed) {
        return conditions.owes(request(coordinator, needed, true));
    }

    private static Conditions.Request request(int coordinator, int needed, boolean writes) {
        return new Conditions.Request(coordinator, List.of(0, 1, 2), needed, writes, 10 * SECOND, 11 * SECOND);
    }

    @Test
    void requiresReplyWithoutFaults() {
        assertTrue(owes(0, 3));
        assertTrue(owes(3, 3));
        assertFalse(owes(0, 4));
    }

    @Test
    void doesNotCountReplicaThatWasDownAllTheTime() {
        conditions.away(2, true, 5 * SECOND);
        assertTrue(owes(0, 2));
        assertTrue(owes(3, 2));
        assertFalse(owes(0, 3));
    }

    @Test
    void requiresNoReplyRightAfterAPausedNodeWasHeard() {
        conditions.away(2, true, 5 * SECOND);
        conditions.heardWhileAway(2, 9 * SECOND - 1);
        assertTrue(owes(0, 2));
        conditions.heardWhileAway(2, 9 * SECOND + 1);
        assertFalse(owes(0, 2));
    }

    @Test
    void findsLinksSteadyOnlyIfNoneHasChangedRecently() {
        conditions.linkDown(1, 2, true, 5 * SECOND);
        conditions.linkDown(3, 1, true, 10 * SECOND);
        assertTrue(conditions.areLinksSteady(List.of(0, 1, 2), 10 * SECOND, 11 * SECOND));
        assertFalse(conditions.areLinksSteady(List.of(0, 1, 3), 10 * SECOND, 11 * SECOND));
    }

    @Test
    void requiresNoReplyRightAfterNodeReturned() {
        conditions.away(2, true, 2 * SECOND);
        conditions.away(2, false, 9 * SECOND + 1);
        assertFalse(owes(0, 2));
    }

    @Test
    void ignoresFaultsThatEndedLongBefore() {
        conditions.away(2, true, 2 * SECOND);
        conditions.away(2, false, 9 * SECOND - 1);
        assertTrue(owes(0, 3));
    }

    @Test
    void requiresNoReplyFromNodeThatIsDown() {
        conditions.away(0, true, 10 * SECOND);
        assertFalse(owes(0, 1));
    }

    @Test
    void countsOnlyReplicasAbleToServeTheRequest() {
        conditions.unable(0, EnumSet.of(Conditions.Ability.STORE), 9 * SECOND);
        assertTrue(owes(0, 2));
        assertFalse(owes(0, 3));
        assertTrue(conditions.owes(request(0, 3, false)));
        conditions.unable(0, EnumSet.of(Conditions.Ability.ANSWER), 9 * SECOND);
        assertFalse(conditions.owes(request(0, 3, false)));
    }

    @Test
    void requiresNoReplyWhenDiskFillsUpDuringRequest() {
        conditions.unable(1, EnumSet.of(Conditions.Ability.STORE), 10 * SECOND + 1);
        assertFalse(owes(0, 2));
    }

    @Test
    void needsOneReplicaThatCanCreateTheEvent() {
        conditions.unable(0, EnumSet.of(Conditions.Ability.NAME), 9 * SECOND);
        conditions.unable(1, EnumSet.of(Conditions.Ability.NAME), 9 * SECOND);
        assertTrue(owes(0, 3));
        conditions.unable(2, EnumSet.of(Conditions.Ability.NAME), 9 * SECOND);
        assertFalse(owes(0, 3));
    }

    /// The replica that the write is forwarded to first may wait for replicas that it cannot reach.
    @Test
    void needsForwardTargetsToReachEachOther() {
        conditions.unable(1, EnumSet.of(Conditions.Ability.STORE), 9 * SECOND);
        assertTrue(owes(3, 2));
        conditions.linkDown(1, 2, true, SECOND);
        assertFalse(owes(3, 2));
    }

    @Test
    void requiresNoReplyWithOneWayPartition() {
        conditions.linkDown(0, 1, true, SECOND);
        assertFalse(owes(0, 2));
        conditions.linkDown(1, 0, true, SECOND);
        assertTrue(owes(0, 2));
    }

    @Test
    void isCrowdedWhenRequestsExceedCapacity() {
        conditions.underWay(1, SECOND);
        conditions.underWay(1, 2 * SECOND);
        assertFalse(conditions.isCrowded(2, 0));
        assertTrue(conditions.isCrowded(1, 0));
        conditions.underWay(-1, 3 * SECOND);
        assertTrue(conditions.isCrowded(1, 3 * SECOND), "two were there when the last one came");
        assertFalse(conditions.isCrowded(1, 3 * SECOND + 1));
        conditions.underWay(1, 4 * SECOND);
        assertTrue(conditions.isCrowded(1, 3 * SECOND + 1));
    }

    @Test
    void needsReplicasToReachEachOtherIfOneCoordinates() {
        conditions.linkDown(1, 2, true, SECOND);
        conditions.linkDown(2, 1, true, SECOND);
        assertTrue(owes(0, 3));
        assertFalse(owes(3, 2));
    }
}
