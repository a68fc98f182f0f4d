package io.murmur.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatExtension;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests when a member forms or joins the Pekko cluster, and which processes it removes.
class TransportRuleTest {

    private static final Contact OUTSIDE = new Contact(false, false, Member.BOOT, PeerProgress.NOTHING);
    private static final Contact JOINED = new Contact(false, true, Member.BOOT, PeerProgress.NOTHING);
    private static final TransportNotice MAY_FORM = new TransportNotice.MayFormTransport();

    private static List<TransportNotice> noticesOf(Member member) {
        return member.notices(TransportNotice.class);
    }

    @Test
    void joinsThroughTheReachableMembersThatHaveJoinedUntilItIsIn() {
        var throughC = List.of(new TransportNotice.JoinTransport(List.of("c")));
        Member b = Member.started("b", 3);
        b.hear(Member.heartbeat(Member.peer("a", 20), OUTSIDE));
        assertEquals(List.of(), noticesOf(b));
        b.hear(Member.heartbeat(Member.peer("c", 30), JOINED));
        assertEquals(throughC, noticesOf(b));

        b.pass(6_000);
        assertEquals(List.of(), noticesOf(b));
        b.hear(Member.heartbeat(Member.peer("c", 30), JOINED));
        assertEquals(throughC, noticesOf(b));

        b.tell(new MembershipInput.TransportChanged(true));
        b.pass(6_000);
        b.hear(Member.heartbeat(Member.peer("c", 30), JOINED));
        assertEquals(List.of(), noticesOf(b));
    }

    /// Returns a member whose Pekko cluster has the process 99, of which it has had no heartbeat.
    private static Member withStrayProcess() {
        Member a = Member.started("a", 3);
        a.tell(new MembershipInput.TransportChanged(true));
        a.tell(new MembershipInput.ProcessesListed(List.of(Member.BOOT, 20L, 30L, 99L)));
        a.hear(echo(a, "b", 20, 1));
        a.hear(echo(a, "c", 30, 1));
        a.pass(4_000);
        return a;
    }

    /// Returns a heartbeat that confirms the member's latest one.
    private static Heartbeat echo(Member to, String name, long boot, long epoch) {
        long nanos = to.now().nanos();
        var extension = new HeartbeatExtension(nanos, nanos, 0, false, false, false, List.of(), List.of());
        return new Heartbeat(
                Member.CLUSTER,
                Member.peer(name, boot),
                epoch,
                Member.serversOf(name),
                Member.DATA_DIRECTORY,
                JOINED,
                extension);
    }

    @ParameterizedTest
    @CsvSource({"30, 1, true", "99, 1, false", "30, 2, false"})
    void removesStrayProcessOnlyIfNoMemberCanKnowBetter(long bootOfC, long epochOfC, boolean isRemoved) {
        Member a = withStrayProcess();
        a.hear(echo(a, "b", 20, 1));
        a.pass(500);
        assertEquals(List.of(), noticesOf(a));

        a.hear(echo(a, "c", bootOfC, epochOfC));
        a.pass(500);

        assertEquals(isRemoved ? List.of(new TransportNotice.RemoveProcesses(Set.of(99L))) : List.of(), noticesOf(a));
    }

    @Test
    void mayNotFormClusterWhileAMemberIsInAnotherEpoch() {
        Member a = Member.started("a", 2);
        a.hear(new Heartbeat(
                Member.CLUSTER, Member.peer("b", 20), 2, Member.serversOf("b"), Member.DATA_DIRECTORY, OUTSIDE));
        assertEquals(List.of(), noticesOf(a));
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
        assertEquals(List.of(new TransportNotice.JoinTransport(List.of("c"))), noticesOf(a));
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
