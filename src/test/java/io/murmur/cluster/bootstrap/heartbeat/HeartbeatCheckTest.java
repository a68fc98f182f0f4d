package io.murmur.cluster.bootstrap.heartbeat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests which heartbeats a member accepts, and why it refuses the others.
class HeartbeatCheckTest {

    private static final NodeId A = new NodeId(0xA1);
    private static final NodeId B = new NodeId(0xB1);
    private static final ClusterId CLUSTER = new ClusterId(0, 0x77);
    private static final FormedCluster FORMED = FormedCluster.firstEpoch(
            CLUSTER,
            new ClusterTerms(List.of("a", "b"), List.of(), 1, 1, ""),
            List.of(new FormedCluster.Member("a", A), new FormedCluster.Member("b", B)));
    private static final HeartbeatCheck CHECK = new HeartbeatCheck(new Introduction("a", A, 1, 10), FORMED);

    private static Heartbeat heartbeat(ClusterId cluster, Introduction peer, long settingsVersion) {
        return new Heartbeat(
                cluster,
                peer,
                settingsVersion,
                new ClientEndpoints("bee", 7379, 7380),
                new OwnProgress(DataDirectoryStarts.NONE.append(new DataDirectoryStarts.Start(20, 100)), 120, true),
                new Contact(false, false, 0, PeerProgress.NOTHING));
    }

    private static HeartbeatVerdict judge(Introduction peer, HeartbeatCheck.@Nullable KnownProcess known) {
        return CHECK.check(heartbeat(CLUSTER, peer, 1), known, PeerProgress.NOTHING);
    }

    private static Introduction bee(long incarnation, long boot) {
        return new Introduction("b", B, incarnation, boot);
    }

    private static void assertRefused(HeartbeatVerdict.Reason reason, HeartbeatVerdict verdict) {
        assertEquals(
                reason,
                assertInstanceOf(HeartbeatVerdict.Refused.class, verdict).reason());
    }

    @Test
    void acceptsAMember() {
        assertEquals(new HeartbeatVerdict.Accepted(false, false), judge(bee(2, 20), null));
        assertEquals(
                new HeartbeatVerdict.Accepted(false, false),
                judge(bee(2, 20), new HeartbeatCheck.KnownProcess(bee(2, 20), true)));
    }

    @Test
    void detectsRestartAndNewIncarnation() {
        assertEquals(
                new HeartbeatVerdict.Accepted(true, false),
                judge(bee(2, 21), new HeartbeatCheck.KnownProcess(bee(2, 20), false)));
        assertEquals(
                new HeartbeatVerdict.Accepted(true, true),
                judge(bee(3, 21), new HeartbeatCheck.KnownProcess(bee(2, 20), false)));
    }

    @Test
    void refusesAForeignCluster() {
        assertRefused(
                HeartbeatVerdict.Reason.FOREIGN_CLUSTER,
                CHECK.check(heartbeat(new ClusterId(0, 0x78), bee(2, 20), 1), null, PeerProgress.NOTHING));
    }

    @Test
    void refusesABlankDataDirectoryAndANonMember() {
        assertRefused(
                HeartbeatVerdict.Reason.UNKNOWN_VOLUME, judge(new Introduction("b", new NodeId(0xB2), 2, 20), null));
        assertRefused(
                HeartbeatVerdict.Reason.NOT_A_MEMBER, judge(new Introduction("x", new NodeId(0xB2), 2, 20), null));
    }

    @Test
    void refusesADataDirectoryWithAnotherNodeName() {
        assertRefused(HeartbeatVerdict.Reason.WRONG_NAME, judge(new Introduction("a", B, 2, 20), null));
        assertRefused(HeartbeatVerdict.Reason.WRONG_NAME, judge(new Introduction("x", B, 2, 20), null));
    }

    @Test
    void refusesASecondProcessOnACopyOfADataDirectory() {
        assertRefused(HeartbeatVerdict.Reason.COPIED_VOLUME, judge(new Introduction("a", A, 1, 11), null));
        assertRefused(
                HeartbeatVerdict.Reason.COPIED_VOLUME,
                judge(bee(2, 21), new HeartbeatCheck.KnownProcess(bee(2, 20), true)));
    }

    @Test
    void refusesADataDirectoryRestoredFromAnOldCopy() {
        assertRefused(
                HeartbeatVerdict.Reason.PUT_BACK_VOLUME,
                CHECK.check(heartbeat(CLUSTER, bee(2, 20), 1), null, new PeerProgress(2, 19, 101)));
        for (PeerProgress acceptable : List.of(
                new PeerProgress(2, 19, 100), // it started with all remembered writes
                new PeerProgress(2, 20, 500), // the same process made these writes later
                new PeerProgress(1, 19, 500))) { // a new incarnation accepts the loss
            assertInstanceOf(
                    HeartbeatVerdict.Accepted.class, CHECK.check(heartbeat(CLUSTER, bee(2, 20), 1), null, acceptable));
        }
    }

    @Test
    void acceptsAMemberInAnotherEpoch() {
        assertInstanceOf(
                HeartbeatVerdict.Accepted.class,
                CHECK.check(heartbeat(CLUSTER, bee(2, 20), 2), null, PeerProgress.NOTHING));
    }
}
