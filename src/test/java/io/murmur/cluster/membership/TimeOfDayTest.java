package io.murmur.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/// Tests the time that decides whether values have expired, and the time from which lifetimes are counted.
class TimeOfDayTest {

    private static final String[] OTHERS = {"b", "c", "d", "e"};

    /// Delivers a heartbeat of each other member every 250 ms for `millis`. Their clocks are ahead by
    /// `aheadMillis`, or behind if it is negative.
    private static void hearFor(Member a, long millis, long... aheadMillis) {
        for (long passed = 0; passed < millis; passed += 250) {
            hear(a, aheadMillis);
            a.pass(250);
        }
    }

    private static void hear(Member a, long... aheadMillis) {
        for (int i = 0; i < aheadMillis.length; i++) {
            a.hear(Member.heartbeat(OTHERS[i], 20), aheadMillis[i]);
        }
    }

    private static Member afterHeartbeats(long... aheadMillis) {
        Member a = Member.started("a", aheadMillis.length + 1);
        hearFor(a, 1_500, aheadMillis);
        return a;
    }

    /// Checks how far two times are ahead of the member's own clock: the one by which values expire, and the
    /// one from which lifetimes are counted.
    private static void assertTime(long expiryLead, long lifetimeLead, Member a) {
        TimeOfDay time = a.view().time();
        assertEquals(expiryLead, time.wallMillis(a.now().nanos()) - a.now().ownMillis(), "ends");
        assertEquals(
                lifetimeLead,
                time.latestMillis(a.now().nanos(), a.now().ownMillis())
                        - a.now().ownMillis(),
                "counted");
    }

    @Test
    void followsMedianClock() {
        assertTime(90_000, 90_000, afterHeartbeats(90_000, 90_000));
        assertTime(-90_000, -90_000, afterHeartbeats(-90_000, -90_000));
        assertTime(0, 0, afterHeartbeats(90_000, -90_000));
        assertTime(0, 0, afterHeartbeats(90_000, 0));
        assertTime(7_000, 7_000, afterHeartbeats(90_000, 7_000, -90_000, 80_000));
    }

    @Test
    void liesBetweenMiddleClocksWithEvenMemberCount() {
        assertTime(0, 90_000, afterHeartbeats(90_000));
        assertTime(-90_000, 0, afterHeartbeats(-90_000));
        assertTime(0, 0, afterHeartbeats(0, 90_000, 0));
        assertTime(0, 5_000, afterHeartbeats(-90_000, 5_000, 90_000));
    }

    @Test
    void usesOwnClockWhenClocksAgree() {
        assertTime(0, 0, afterHeartbeats());
        assertTime(0, 0, afterHeartbeats(0, 0));
        assertTime(0, 0, afterHeartbeats(-20, 30));
    }

    /// Network delay makes other clocks look behind. Values then expire late, but no lifetime is shortened.
    @Test
    void networkDelayNeverShortensALifetime() {
        assertTime(-150, 0, afterHeartbeats(-150, -150));
    }

    /// The time must be correct before the node serves its first request.
    @Test
    void isRightAfterTheFirstHeartbeats() {
        Member a = Member.started("a", 3);
        hear(a, 90_000, 90_000);
        assertTime(90_000, 90_000, a);
    }

    @Test
    void keepsTheLastKnownTimeWhenOthersFallSilent() {
        Member a = afterHeartbeats(90_000, 90_000);
        a.pass(3_600_000);
        assertTime(90_000, 90_000, a);
        hearFor(a, 5_000, 90_000);
        assertTime(90_000, 90_000, a);
    }

    @Test
    void isUnaffectedWhenTheOwnClockIsSet() {
        Member a = afterHeartbeats(0, 0);
        a.jumpWallClock(-3_600_000);
        assertEquals(
                3_600_000, a.view().time().wallMillis(a.now().nanos()) - a.now().ownMillis());
        a.pass(50);
        assertTime(3_600_000, 3_600_000, a);
        a.jumpWallClock(7_200_000);
        assertEquals(
                -3_600_000,
                a.view().time().wallMillis(a.now().nanos()) - a.now().ownMillis());
        hearFor(a, 1_000, -3_600_000, -3_600_000);
        assertTime(-3_600_000, -3_600_000, a);
    }

    /// The monotonic clock stands still while the machine is suspended. Other clocks seem to be behind until
    /// their next heartbeat.
    @Test
    void startsNoLifetimeInThePastAfterASuspension() {
        Member a = afterHeartbeats(0, 0);
        a.jumpWallClock(3_600_000);
        for (int tick = 0; tick < 4; tick++) {
            TimeOfDay time = a.view().time();
            assertTrue(time.latestMillis(a.now().nanos(), a.now().ownMillis())
                    >= a.now().ownMillis());
            a.pass(50);
        }
        hearFor(a, 1_000, 0, 0);
        assertTime(0, 0, a);
    }

    /// The clock is set a moment before the next comparison with the others.
    @Test
    void correctingSlowClockDoesNotExtendLifetimes() {
        long day = 86_400_000;
        long now = 100 * day;
        TimeOfDay behind = new TimeOfDay(now - day, -day, -day);
        assertEquals(now, behind.latestMillis(0, now - day));
        assertEquals(now + 20, behind.latestMillis(0, now + 20));
        assertEquals(now + 60_000, behind.latestMillis(0, now - day + 60_000), "it was suspended for a minute");
    }
}
