package io.murmur.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatVerdict;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests which processes a node accepts as peers, and how it reports the rejected ones.
class IdentityTest {

    private static final Contact HEARS = new Contact(true, false, Member.BOOT, PeerProgress.NOTHING);

    private static List<HeartbeatVerdict.Reason> refusals(Member member) {
        return member.notices(HeartbeatRefused.class).stream()
                .map(HeartbeatRefused::reason)
                .toList();
    }

    private static void assertHeartbeatIgnored(Member member) {
        assertNull(member.viewOf("b").peer());
        assertFalse(member.sees("b"));
        assertEquals(List.of(), member.sent());
    }

    @Test
    void refusesAForeignCluster() {
        Member a = Member.started("a", 3);
        a.hear(new Heartbeat(
                new ClusterId(0, 0x78), Member.peer("b", 20), 1, Member.serversOf("b"), Member.DATA_DIRECTORY, HEARS));

        assertHeartbeatIgnored(a);
        HeartbeatRefused refused = a.notices(HeartbeatRefused.class).getFirst();
        assertEquals(Member.idOf("b"), refused.node());
        assertEquals(HeartbeatVerdict.Reason.FOREIGN_CLUSTER, refused.reason());
        assertTrue(refused.message().contains("murmur.cluster.nodes"), refused.message());
    }

    @Test
    void acceptsMemberInLaterEpoch() {
        Member a = Member.started("a", 3);
        a.hear(new Heartbeat(
                Member.CLUSTER, Member.peer("b", 20), 2, Member.serversOf("b"), Member.DATA_DIRECTORY, HEARS));

        assertEquals(List.of(), refusals(a));
    }

    @Test
    void refusesUnknownDataDirectoriesNonMembersAndWrongNames() {
        Member a = Member.started("a", 3);
        a.hear(Member.heartbeat(new Introduction("b", new NodeId(1), 7, 20), HEARS));
        a.hear(Member.heartbeat(new Introduction("x", new NodeId(1), 7, 20), HEARS));
        a.hear(Member.heartbeat(new Introduction("c", Member.idOf("b"), 7, 20), HEARS));

        assertHeartbeatIgnored(a);
        assertEquals(
                List.of(
                        HeartbeatVerdict.Reason.UNKNOWN_VOLUME,
                        HeartbeatVerdict.Reason.NOT_A_MEMBER,
                        HeartbeatVerdict.Reason.WRONG_NAME),
                refusals(a));
    }

    @Test
    void aRefusedHeartbeatDoesNotKeepAMemberReachable() {
        Member a = Member.started("a", 3);
        a.hear(Member.heartbeat("b", 20));
        for (int i = 0; i < 20; i++) {
            a.pass(100);
            a.hear(new Heartbeat(
                    new ClusterId(0, 0x78),
                    Member.peer("b", 20),
                    1,
                    Member.serversOf("b"),
                    Member.DATA_DIRECTORY,
                    HEARS));
        }
        assertFalse(a.sees("b"));
    }

    @Test
    void acceptsARestartedProcessOnceTheOldOneIsSilent() {
        Member a = Member.started("a", 3);
        a.hear(Member.heartbeat("b", 20));
        a.pass(2_000);
        a.forget();
        Introduction again = new Introduction("b", Member.idOf("b"), 8, 21);
        a.hear(Member.heartbeat(again, HEARS));

        assertEquals(again, a.viewOf("b").peer());
        assertTrue(a.sees("b"));
        assertEquals(21, a.sent().getFirst().heartbeat().contact().heardBoot());
        assertEquals(List.of(), refusals(a));
    }

    @Test
    void acceptsAQuickRestartWithoutReportingACopy() {
        Member a = Member.started("a", 3);
        a.hear(Member.heartbeat("b", 20));
        a.pass(100);
        for (int i = 0; i < 9; i++) {
            a.hear(Member.heartbeat("b", 21));
            a.pass(200);
        }
        assertEquals(Member.peer("b", 21), a.viewOf("b").peer());
        assertTrue(a.sees("b"));
        assertEquals(List.of(), refusals(a));
    }

    /// Frames of the new process arrive before its heartbeat is accepted. They must not keep the old process
    /// reachable.
    @Test
    void acceptsAQuickRestartWhoseFramesArriveFirst() {
        Member a = Member.started("a", 3);
        a.hear(Member.heartbeat("b", 20));
        for (int i = 0; i < 10; i++) {
            a.pass(200);
            a.tell(new MembershipInput.FramesHeard(List.of(Member.idOf("b"))));
            a.hear(Member.heartbeat("b", 21));
        }
        assertEquals(Member.peer("b", 21), a.viewOf("b").peer());
    }

    @Test
    void keepsTheKnownProcessWhenACopyOfItsDataDirectoryRuns() {
        Member a = Member.started("a", 3);
        a.hear(Member.heartbeat("b", 20));
        a.forget();
        for (int i = 0; i < 20; i++) {
            a.pass(100);
            a.hear(Member.heartbeat("b", 66));
            a.pass(100);
            a.hear(Member.heartbeat("b", 20));
            assertEquals(Member.peer("b", 20), a.viewOf("b").peer());
        }
        assertEquals(List.of(HeartbeatVerdict.Reason.COPIED_VOLUME), refusals(a));
    }

    @Test
    void reportsASecondProcessOnItsOwnDataDirectory() {
        Member a = Member.started("a", 3);
        a.hear(Member.heartbeat(Member.peer("a", 66), HEARS));
        assertEquals(List.of(HeartbeatVerdict.Reason.COPIED_VOLUME), refusals(a));
        assertEquals(List.of(), a.sent());
        assertEquals(a.self(), a.viewOf("a").peer());
    }

    @Test
    void reportsTheSameRefusalOnlyEveryTenSeconds() {
        Member a = Member.started("a", 3);
        Heartbeat foreign = new Heartbeat(
                new ClusterId(0, 0x78), Member.peer("b", 20), 1, Member.serversOf("b"), Member.DATA_DIRECTORY, HEARS);
        for (int i = 0; i < 99; i++) {
            a.hear(foreign);
            a.pass(100);
        }
        assertEquals(List.of(HeartbeatVerdict.Reason.FOREIGN_CLUSTER), refusals(a));
        a.hear(Member.heartbeat(new Introduction("c", Member.idOf("b"), 7, 20), HEARS));
        assertEquals(List.of(HeartbeatVerdict.Reason.WRONG_NAME), refusals(a));
        a.pass(200);
        a.hear(foreign);
        assertEquals(List.of(HeartbeatVerdict.Reason.FOREIGN_CLUSTER), refusals(a));
    }

    @Test
    void limitsReportsAboutNonMembers() {
        Member a = Member.started("a", 3);
        for (int i = 0; i < 10_000; i++) {
            a.hear(Member.heartbeat(new Introduction("x", new NodeId(0xF000 + i), 7, 20), HEARS));
        }
        assertEquals(RefusalLog.ENTRIES_MAX, refusals(a).size());
    }
}
