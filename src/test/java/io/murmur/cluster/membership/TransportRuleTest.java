package io.murmur.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests which member may form the Pekko cluster, and when.
class TransportRuleTest {

    private static final Contact OUTSIDE = new Contact(false, false, Member.BOOT, PeerProgress.NOTHING);
    private static final Contact JOINED = new Contact(false, true, Member.BOOT, PeerProgress.NOTHING);
    private static final TransportNotice MAY_FORM = new TransportNotice.MayFormTransport();

    private static List<TransportNotice> noticesOf(Member member) {
        return member.notices(TransportNotice.class);
    }

    @Test
    void triesToJoinTheOthersOnceAtTheStart() {
        Member b = new Member("b", 3);
        b.tell(new MembershipInput.Started(Member.DATA_DIRECTORY));
        assertEquals(List.of(new TransportNotice.JoinTransport(List.of("a", "c"))), noticesOf(b));
        b.pass(10_000);
        assertEquals(List.of(), noticesOf(b));
    }

    @Test
    void lowestMemberMayFormClusterOnceAllOthersAreOutside() {
        Member a = Member.started("a", 3);
        a.hear(Member.heartbeat(Member.peer("b", 20), OUTSIDE));
        assertEquals(List.of(), noticesOf(a));
        a.hear(Member.heartbeat(Member.peer("c", 20), OUTSIDE));
        assertEquals(List.of(MAY_FORM), noticesOf(a));
    }

    @Test
    void publishesThePermissionOnceWhileItLasts() {
        Member a = Member.started("a", 2);
        for (int i = 0; i < 20; i++) {
            a.hear(Member.heartbeat(Member.peer("b", 20), OUTSIDE));
            a.pass(250);
        }
        assertEquals(List.of(MAY_FORM), noticesOf(a));
    }

    @Test
    void publishesThePermissionAgainAfterLeaving() {
        Member a = Member.started("a", 2);
        a.hear(Member.heartbeat(Member.peer("b", 20), OUTSIDE));
        a.tell(new MembershipInput.TransportChanged(true));
        a.forget();
        a.tell(new MembershipInput.TransportChanged(false));
        assertEquals(List.of(MAY_FORM), noticesOf(a));
    }

    @Test
    void singleNodeMayFormClusterImmediately() {
        Member a = new Member("a", 1);
        a.tell(new MembershipInput.Started(Member.DATA_DIRECTORY));
        assertEquals(List.of(MAY_FORM), noticesOf(a));
    }

    @Test
    void onlyLowestMemberMayFormCluster() {
        Member b = Member.started("b", 3);
        b.hear(Member.heartbeat(Member.peer("a", 20), OUTSIDE));
        b.hear(Member.heartbeat(Member.peer("c", 20), OUTSIDE));
        assertEquals(List.of(), noticesOf(b));
    }

    @Test
    void mayNotFormClusterWhenAnotherMemberHasJoined() {
        Member a = Member.started("a", 3);
        a.hear(Member.heartbeat(Member.peer("b", 20), OUTSIDE));
        a.hear(Member.heartbeat(Member.peer("c", 20), JOINED));
        assertEquals(List.of(), noticesOf(a));
    }

    @Test
    void mayNotFormClusterAfterJoiningOne() {
        Member a = Member.started("a", 2);
        a.tell(new MembershipInput.TransportChanged(true));
        a.hear(Member.heartbeat(Member.peer("b", 20), OUTSIDE));
        assertEquals(List.of(), noticesOf(a));
    }

    @Test
    void mayNotFormClusterBasedOnStaleHeartbeat() {
        Member a = Member.started("a", 3);
        a.hear(Member.heartbeat(Member.peer("b", 20), OUTSIDE));
        a.pass(1_600);
        a.hear(Member.heartbeat(Member.peer("c", 20), OUTSIDE));
        assertEquals(List.of(), noticesOf(a));
    }

    @Test
    void framesDoNotShowWhetherAMemberHasJoined() {
        Member a = Member.started("a", 3);
        a.hear(Member.heartbeat(Member.peer("b", 20), OUTSIDE));
        a.pass(1_600);
        a.tell(new MembershipInput.FramesHeard(List.of(Member.idOf("b"))));
        a.hear(Member.heartbeat(Member.peer("c", 20), OUTSIDE));
        assertEquals(List.of(), noticesOf(a));
    }

    @Test
    void heartbeatsBecomeStaleDuringPause() {
        Member a = Member.started("a", 3);
        a.hear(Member.heartbeat(Member.peer("b", 20), OUTSIDE));
        a.standStill(5_000);
        a.hear(Member.heartbeat(Member.peer("c", 20), OUTSIDE));
        assertEquals(List.of(), noticesOf(a));
    }

    /// The heartbeat may have been sent to this node's previous process and delayed until now.
    @Test
    void mayNotFormClusterBasedOnHeartbeatToAnotherProcess() {
        for (long hears : new long[] {Contact.NO_BOOT, Member.BOOT - 1}) {
            Member a = Member.started("a", 2);
            a.hear(Member.heartbeat(Member.peer("b", 20), new Contact(true, false, hears, PeerProgress.NOTHING)));
            assertEquals(List.of(), noticesOf(a));
        }
    }
}
