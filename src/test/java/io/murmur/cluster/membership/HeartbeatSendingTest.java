package io.murmur.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatExtension;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests to which nodes a member sends heartbeats, when it sends them, and what they contain.
class HeartbeatSendingTest {

    private static List<NodeId> receivers(Member member) {
        return member.sent().stream().map(Member.Sent::to).toList();
    }

    private static Heartbeat lastSentTo(Member member, String name) {
        return member.sent().stream()
                .filter(sent -> sent.to().equals(Member.idOf(name)))
                .map(Member.Sent::heartbeat)
                .toList()
                .getLast();
    }

    @Test
    void sendsHeartbeatToAllPeersAtStartAndRequestsReply() {
        Member a = new Member("a", 3);
        a.tell(new MembershipInput.Started(Member.DATA_DIRECTORY));

        Heartbeat first = new Heartbeat(
                Member.CLUSTER,
                a.self(),
                1,
                Member.serversOf("a"),
                new OwnProgress(DataDirectoryStarts.NONE, 0, false),
                new Contact(true, false, Contact.NO_BOOT, PeerProgress.NOTHING),
                new HeartbeatExtension(a.now().nanos() + 1, 0, 0, true, false, false, List.of(), List.of()));
        assertEquals(
                List.of(new Member.Sent(Member.idOf("b"), first), new Member.Sent(Member.idOf("c"), first)), a.sent());
    }

    @Test
    void publishesAViewWithUnreachableMembersAtTheStart() {
        Member a = new Member("a", 2);
        a.tell(new MembershipInput.Started(Member.DATA_DIRECTORY));

        MemberView b = new MemberView(Member.idOf("b"), "b", null, false, null, false, false, MemberStage.OUTSIDE);
        MemberView self = new MemberView(
                Member.idOf("a"), "a", a.self(), true, Member.serversOf("a"), false, false, MemberStage.OUTSIDE);
        assertEquals(
                new MembershipView(
                        1,
                        List.of(self, b),
                        new MembershipView.Clock(false, 0),
                        TimeOfDay.ofLocalClock(a.now()),
                        false),
                a.view());
        assertNull(a.view().member(new NodeId(9)));
    }

    @Test
    void sendsHeartbeatsAtASteadyInterval() {
        Member a = Member.started("a", 3);
        a.pass(1_000);
        assertEquals(4 * 2, a.sent().size());
    }

    @Test
    void doesNotMakeUpForMissedHeartbeats() {
        Member a = Member.started("a", 2);
        a.hear(Member.heartbeat("b", 20));
        a.forget();
        a.standStill(10_000);
        a.tell(new MembershipInput.Ticked(Member.DATA_DIRECTORY, false));
        a.tell(new MembershipInput.Ticked(Member.DATA_DIRECTORY, false));
        assertEquals(List.of(Member.idOf("b")), receivers(a));
    }

    @Test
    void repliesImmediatelyToFirstHeartbeatOfPeer() {
        Member a = Member.started("a", 3);
        a.hear(Member.heartbeat("b", 20));
        assertEquals(List.of(Member.idOf("b")), receivers(a));
        a.hear(Member.heartbeat("b", 20));
        assertEquals(List.of(), receivers(a));
    }

    @Test
    void repliesImmediatelyOnRequest() {
        Member a = Member.started("a", 3);
        a.hear(Member.heartbeat("b", 20));
        a.forget();
        a.hear(Member.heartbeat(Member.peer("b", 20), new Contact(true, false, Contact.NO_BOOT, PeerProgress.NOTHING)));
        assertEquals(List.of(Member.idOf("b")), receivers(a));
    }

    @Test
    void requestsReplyOnlyUntilPeerIsKnown() {
        Member a = Member.started("a", 2);
        a.pass(250);
        assertTrue(lastSentTo(a, "b").contact().wantsReply());
        a.hear(Member.heartbeat("b", 20));
        assertEquals(
                new Contact(false, false, 20, new PeerProgress(7, 20, 0)),
                lastSentTo(a, "b").contact());
    }

    @Test
    void notifiesPeerWhenItsHeartbeatsStopArriving() {
        Member a = Member.started("a", 2);
        a.hear(Member.heartbeat("b", 20));
        a.pass(1_500);
        assertEquals(20, lastSentTo(a, "b").contact().heardBoot());
        a.pass(300);
        assertEquals(Contact.NO_BOOT, lastSentTo(a, "b").contact().heardBoot());
    }

    @Test
    void reportsWhetherItHasJoinedPekkoCluster() {
        Member a = Member.started("a", 2);
        a.tell(new MembershipInput.TransportChanged(true));
        a.pass(250);
        assertTrue(lastSentTo(a, "b").contact().joined());
        assertTrue(a.viewOf("a").joined());
        a.tell(new MembershipInput.TransportChanged(false));
        a.pass(250);
        assertFalse(lastSentTo(a, "b").contact().joined());
    }

    @Test
    void ignoresItsOwnHeartbeat() {
        Member a = Member.started("a", 2);
        MembershipView before = a.view();
        a.hear(Member.heartbeat(a.self(), new Contact(true, true, Member.BOOT, PeerProgress.NOTHING)));
        assertEquals(List.of(), a.sent());
        assertEquals(before, a.view());
        assertEquals(List.of(), a.notices(MembershipNotice.class));
    }

    @Test
    void startsOnce() {
        Member a = new Member("a", 2);
        assertThrows(InvariantViolation.class, () -> a.tell(new MembershipInput.Ticked(Member.DATA_DIRECTORY, false)));
        a.tell(new MembershipInput.Started(Member.DATA_DIRECTORY));
        assertThrows(InvariantViolation.class, () -> a.tell(new MembershipInput.Started(Member.DATA_DIRECTORY)));
    }
}
