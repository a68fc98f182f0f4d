package io.murmur.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.cluster.ring.LinkTimes;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests when a member counts as reachable.
class ReachabilityTest {

    private static Member knowing(String... others) {
        Member a = Member.started("a", 3);
        for (String other : others) {
            a.hear(Member.heartbeat(other, 20));
        }
        a.forget();
        return a;
    }

    @Test
    void memberIsReachableWhenHeartbeatsFlowBothWays() {
        Member a = Member.started("a", 3);
        a.hear(Member.heartbeat(Member.peer("b", 20), new Contact(false, true, Member.BOOT, PeerProgress.NOTHING)));

        assertEquals(
                new MemberView(
                        Member.idOf("b"),
                        "b",
                        Member.peer("b", 20),
                        true,
                        Member.serversOf("b"),
                        true,
                        true,
                        MemberStage.OUTSIDE),
                a.viewOf("b"));
        assertFalse(a.sees("c"));
    }

    @Test
    void silentMemberBecomesUnreachable() {
        Member a = knowing("b");
        a.pass(1_500);
        assertTrue(a.sees("b"));
        a.pass(50);
        assertFalse(a.sees("b"));
    }

    /// The last frames of the process may arrive after the notice of its end.
    @Test
    void memberIsUnreachableImmediatelyWhenItsProcessEnds() {
        Member a = knowing("b", "c");
        a.tell(new MembershipInput.ProcessEnded(Member.idOf("b"), 20));
        a.tell(new MembershipInput.FramesHeard(List.of(Member.idOf("b"))));
        assertFalse(a.sees("b"));
        assertTrue(a.sees("c"));
        a.hear(Member.heartbeat("b", 21));
        assertTrue(a.sees("b"));
    }

    @Test
    void ignoresTheEndOfAnEarlierProcessOfAMember() {
        Member a = knowing("b");
        a.tell(new MembershipInput.ProcessEnded(Member.idOf("b"), 19));
        assertTrue(a.sees("b"));
    }

    @Test
    void keepsTheAddressOfASilentMember() {
        Member a = knowing("b");
        a.pass(60_000);
        assertEquals(Member.peer("b", 20), a.viewOf("b").peer());
        assertEquals(Member.serversOf("b"), a.viewOf("b").endpoints());
    }

    @Test
    void keepsAMemberReachableWhileItsFramesArrive() {
        Member a = knowing("b", "c");
        for (int i = 0; i < 10; i++) {
            a.pass(1_000);
            a.tell(new MembershipInput.FramesHeard(List.of(Member.idOf("b"))));
        }
        assertTrue(a.sees("b"));
        assertFalse(a.sees("c"));
    }

    @Test
    void memberIsReachableAgainAfterItsFirstFrame() {
        Member a = knowing("b");
        a.pass(5_000);
        a.tell(new MembershipInput.FramesHeard(List.of(Member.idOf("b"), Member.idOf("b"))));
        assertTrue(a.sees("b"));
    }

    @Test
    void framesAloneDoNotMakeUnknownMemberReachable() {
        Member a = Member.started("a", 3);
        a.tell(new MembershipInput.FramesHeard(List.of(Member.idOf("b"), Member.idOf("a"))));
        assertFalse(a.sees("b"));
        assertNull(a.viewOf("b").peer());
    }

    /// Messages to the other member are lost. This node receives that member's heartbeats, but not the other way
    /// round.
    @Test
    void memberThatMissesOurHeartbeatsBecomesUnreachable() {
        Member a = knowing("b");
        Heartbeat deaf = Member.heartbeat(
                Member.peer("b", 20), new Contact(false, false, Contact.NO_BOOT, PeerProgress.NOTHING));
        a.hear(deaf);
        assertTrue(a.sees("b"), "what it says may be old");
        a.pass(800);
        a.hear(deaf);
        assertFalse(a.sees("b"));
        a.tell(new MembershipInput.FramesHeard(List.of(Member.idOf("b"))));
        assertFalse(a.sees("b"));
        a.hear(Member.heartbeat("b", 20));
        assertTrue(a.sees("b"));
    }

    /// A heartbeat that was sent before this node restarted confirms only this node's previous process.
    @Test
    void ignoresHeartbeatsAddressedToItsPreviousProcess() {
        Member a = Member.started("a", 3);
        a.hear(Member.heartbeat(
                Member.peer("b", 20), new Contact(false, false, Member.BOOT - 1, PeerProgress.NOTHING)));
        assertFalse(a.sees("b"));
    }

    @Test
    void publishesOneViewPerChangeOfAFlappingMember() {
        Member a = knowing("b");
        // The detector would learn to tolerate a shorter silence.
        a.pass(6_050);
        a.hear(Member.heartbeat("b", 20));
        long version = a.view().version();
        for (int i = 1; i <= 5; i++) {
            a.pass(6_050);
            assertFalse(a.sees("b"));
            assertEquals(version + 2L * i - 1, a.view().version());
            a.sent();
            a.hear(Member.heartbeat("b", 20));
            assertTrue(a.sees("b"));
            assertEquals(version + 2L * i, a.view().version());
            assertEquals(List.of(), a.sent());
        }
    }

    @Test
    void publishesNothingWhileNothingChanges() {
        Member a = knowing("b", "c");
        for (int i = 0; i < 40; i++) {
            a.pass(250);
            a.hear(Member.heartbeat("b", 20), i % 7 - 20);
            a.hear(Member.heartbeat("c", 20), i % 5 - 20);
        }
        assertEquals(1, a.notices(PeerProgressTable.class).size(), "what was heard first is kept");
        assertEquals(List.of(), a.notices(MembershipNotice.class));
    }

    /// No heartbeat was handled during the pause. That must not count as silence of the other members.
    @Test
    void keepsMembersReachableAfterItsOwnPause() {
        Member a = knowing("b", "c");
        a.standStill(10_000);
        a.tell(new MembershipInput.Ticked(Member.DATA_DIRECTORY, false));
        assertTrue(a.sees("b"));
        a.pass(1_550);
        assertFalse(a.sees("b"));
    }

    /// The other members missed this node's heartbeats during its pause, and they report that. This node must not
    /// refuse its clients because of those reports.
    @Test
    void doesNotMistakeItsOwnPauseForANetworkPartition() {
        Member a = knowing("b");
        a.standStill(3_000);
        a.hear(Member.heartbeat(
                Member.peer("b", 20), new Contact(false, false, Contact.NO_BOOT, PeerProgress.NOTHING)));
        assertTrue(a.sees("b"));
        a.pass(500);
        a.hear(Member.heartbeat("b", 20));
        assertTrue(a.sees("b"));
    }

    @Test
    void waitsARoundTripLongerForAFarMemberToHearItAgain() {
        Member a = knowing("b");
        a.tell(new MembershipInput.LinksMeasured(LinkTimes.builder()
                .put(Member.idOf("a"), Member.idOf("b"), 300_000)
                .build()));
        a.hear(Member.heartbeat(
                Member.peer("b", 20), new Contact(false, false, Contact.NO_BOOT, PeerProgress.NOTHING)));
        a.pass(1_000);
        assertTrue(a.sees("b"));
        a.pass(100);
        assertFalse(a.sees("b"));
    }

    @Test
    void unreachableMemberStaysUnreachableAfterOwnPause() {
        Member a = knowing("b");
        a.pass(1_550);
        a.standStill(10_000);
        a.tell(new MembershipInput.Ticked(Member.DATA_DIRECTORY, false));
        assertFalse(a.sees("b"));
    }
}
