package io.murmur.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/// Tests when a node concludes that its own clock is wrong.
class ClockGuardTest {

    private static final String[] OTHERS = {"b", "c", "d", "e"};

    /// Delivers a heartbeat of each other member every 250 ms for `millis`. Their clocks are ahead by
    /// `aheadMillis`, or behind if it is negative.
    private static void hearFor(Member a, long millis, long... aheadMillis) {
        for (long passed = 0; passed < millis; passed += 250) {
            for (int i = 0; i < aheadMillis.length; i++) {
                a.hear(Member.heartbeat(OTHERS[i], 20), aheadMillis[i]);
            }
            a.pass(250);
        }
    }

    private static boolean isAhead(long... aheadMillis) {
        Member a = Member.started("a", aheadMillis.length + 1);
        hearFor(a, 1_000, aheadMillis);
        return a.view().clock().isSkewed() && a.view().clock().leadMillis() > 0;
    }

    private static boolean isBehind(long... aheadMillis) {
        Member a = Member.started("a", aheadMillis.length + 1);
        hearFor(a, 1_000, aheadMillis);
        return a.view().clock().isSkewed() && a.view().clock().leadMillis() < 0;
    }

    @Test
    void isAheadWhenItLeadsMoreThanHalfOfAllMembers() {
        assertTrue(isAhead(-501, -501));
        assertTrue(isAhead(-501, -501, -501, 0));
        assertTrue(isAhead(-501, -501, -501));
    }

    @Test
    void isNotAheadWhenItLeadsHalfOrFewer() {
        assertFalse(isAhead(-10_000, 0));
        assertFalse(isAhead(-10_000, -10_000, 0));
        assertFalse(isAhead(-10_000, -10_000, 0, 0));
    }

    @Test
    void isBehindWhenItTrailsMoreThanHalfOfAllMembers() {
        assertTrue(isBehind(501, 501));
        assertTrue(isBehind(501, 501, 501, 0));
        assertFalse(isBehind(500, 500));
        assertFalse(isBehind(10_000, 0));
        assertFalse(isBehind(10_000, 10_000, 0));
        assertFalse(isBehind(10_000));
    }

    /// One other clock is ahead and one is behind, so this one is in the middle.
    @Test
    void isRightBetweenOneClockAheadAndOneBehind() {
        assertFalse(isAhead(90_000, -90_000));
        assertFalse(isBehind(90_000, -90_000));
    }

    @Test
    void isNotAheadWithinThreshold() {
        assertFalse(isAhead(-500, -500));
    }

    @Test
    void isNeverAheadWithFewerThanThreeMembers() {
        assertFalse(isAhead(-10_000));
        assertFalse(isAhead());
    }

    @Test
    void publishesTheSmallestLeadOverAMajority() {
        Member a = Member.started("a", 3);
        hearFor(a, 1_000, -700, -900);
        assertEquals(700, a.view().clock().leadMillis());
        Member behind = Member.started("a", 3);
        hearFor(behind, 1_000, 5_000, 6_000);
        assertEquals(-5_000, behind.view().clock().leadMillis());
        Member right = Member.started("a", 3);
        hearFor(right, 1_000, 0, 90_000);
        assertEquals(0, right.view().clock().leadMillis());
    }

    /// Network delay makes the sender's clock appear to be behind. The smallest lead among the recent heartbeats is
    /// the correct one.
    @Test
    void doesNotMistakeNetworkDelayForALead() {
        Member a = Member.started("a", 3);
        for (int i = 0; i < 40; i++) {
            long delay = i % 4 == 0 ? 20 : 3_000;
            hearFor(a, 250, -delay, -delay);
            assertFalse(a.view().clock().isSkewed(), "heartbeat " + i);
        }
    }

    @Test
    void detectsJumpOfOwnClockImmediately() {
        Member a = Member.started("a", 3);
        hearFor(a, 1_000, 0, 0);
        a.jumpWallClock(60_000);
        a.pass(50);
        assertTrue(a.view().clock().isSkewed());
        assertEquals(60_000, a.view().clock().leadMillis());
        a.jumpWallClock(-60_000);
        a.pass(50);
        assertFalse(a.view().clock().isSkewed());
    }

    @Test
    void detectsWithinWindowThatOtherClocksWereSetBack() {
        Member a = Member.started("a", 3);
        hearFor(a, 1_000, 0, 0);
        hearFor(a, 2_250, -60_000, -60_000);
        assertTrue(a.view().clock().isSkewed());
    }

    @Test
    void detectsImmediatelyThatOtherClocksWereSetForward() {
        Member a = Member.started("a", 3);
        hearFor(a, 1_000, -60_000, -60_000);
        assertTrue(a.view().clock().isSkewed());
        hearFor(a, 250, 0, 0);
        assertFalse(a.view().clock().isSkewed());
    }

    @Test
    void ignoresClocksOfSilentMembers() {
        Member a = Member.started("a", 3);
        hearFor(a, 1_000, -60_000, -60_000);
        a.pass(4_000);
        assertFalse(a.view().clock().isSkewed());
        assertEquals(0, a.view().clock().leadMillis());
    }

    @Test
    void measuresARestartedPeerAgain() {
        Member a = Member.started("a", 3);
        hearFor(a, 1_250, 0, 0);
        a.pass(1_550);
        for (int i = 0; i < 4; i++) {
            a.hear(Member.heartbeat("b", 21), -60_000);
            a.hear(Member.heartbeat("c", 21), -60_000);
            a.pass(250);
        }
        assertTrue(a.view().clock().isSkewed());
    }

    /// Heartbeats that a network partition held back are old. They do not show that other clocks are behind.
    @Test
    void isNotAheadBecauseOfHeartbeatsDelayedByAPartition() {
        Member a = Member.started("a", 3);
        hearFor(a, 1_000, 0, 0);
        a.pass(60_000);
        for (long age = 60_000; age > 0; age -= 250) {
            a.hear(Member.heartbeat("b", 20), -age);
            a.hear(Member.heartbeat("c", 20), -age);
            assertFalse(a.view().clock().isSkewed(), "heartbeats of " + age + " ms ago");
        }
        a.pass(250);
        assertFalse(a.view().clock().isSkewed());
        hearFor(a, 2_000, 0, 0);
        assertFalse(a.view().clock().isSkewed());
    }

    /// A node that is cut off cannot forward its clients' writes, so they would get `CLOCKAHEAD`.
    @Test
    void isNotAheadBecauseTheLastHeartbeatsBeforeASilenceWereLate() {
        for (long promptMillis = 1_000; promptMillis < 3_000; promptMillis += 250) {
            Member a = Member.started("a", 3);
            hearFor(a, promptMillis, 0, 0);
            a.pass(600);
            hearFor(a, 250, -600, -600);
            assertNotSkewedDuringSilence(a);
        }
    }

    @Test
    void isNotAheadBecauseOfOneBurstOfLateHeartbeats() {
        Member a = Member.started("a", 3);
        a.pass(5_000);
        for (long age = 5_000; age > 4_000; age -= 250) {
            a.hear(Member.heartbeat("b", 20), -age);
            a.hear(Member.heartbeat("c", 20), -age);
        }
        assertNotSkewedDuringSilence(a);
    }

    private static void assertNotSkewedDuringSilence(Member a) {
        for (long silence = 0; silence < 4_000; silence += 50) {
            a.pass(50);
            assertFalse(a.view().clock().isSkewed(), "after a silence of " + silence + " ms");
        }
    }

    /// Heartbeats that waited while this node was paused are old. They do not show that other clocks are
    /// behind.
    @Test
    void isNotAheadBecauseOfItsOwnPause() {
        Member a = Member.started("a", 3);
        hearFor(a, 1_000, 0, 0);
        a.standStill(10_000);
        for (long age = 10_000; age >= 0; age -= 250) {
            a.hear(Member.heartbeat("b", 20), -age);
            a.hear(Member.heartbeat("c", 20), -age);
            a.tell(new MembershipInput.Ticked(Member.DATA_DIRECTORY, false));
            assertFalse(a.view().clock().isSkewed(), "heartbeats of " + age + " ms ago");
        }
        hearFor(a, 1_000, 0, 0);
        assertFalse(a.view().clock().isSkewed());
    }

    @Test
    void detectsSmallDriftBeyondThreshold() {
        Member a = Member.started("a", 3);
        hearFor(a, 1_000, -480, -480);
        assertFalse(a.view().clock().isSkewed());
        hearFor(a, 3_000, -520, -520);
        assertTrue(a.view().clock().isSkewed());
        assertEquals(520, a.view().clock().leadMillis());
    }

    @Test
    void publishesNoViewForSmallClockDrift() {
        Member a = Member.started("a", 3);
        hearFor(a, 1_000, -100, -100);
        long version = a.view().version();
        hearFor(a, 3_000, -140, -140);
        assertEquals(version, a.view().version());
        hearFor(a, 3_000, -160, -160);
        assertEquals(version + 1, a.view().version());
    }
}
