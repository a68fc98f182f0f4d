package io.murmur.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that the error message names a remedy whenever a member rejects a process. Each test applies the remedy and
/// checks that the member accepts the node's heartbeats again.
class RefusedMemberAdviceTest {

    private static final Contact HEARS = new Contact(false, false, Member.BOOT, PeerProgress.NOTHING);
    private static final long INCARNATION = 7;

    private Member a = Member.started("a", 3);

    @BeforeEach
    void begin() {
        a = Member.started("a", 3);
    }

    private void assertAdvised(String advice) {
        List<String> said = a.notices(HeartbeatRefused.class).stream()
                .map(HeartbeatRefused::message)
                .toList();
        assertTrue(said.stream().anyMatch(sentence -> sentence.contains(advice)), () -> advice + " is not in " + said);
    }

    /// Delivers heartbeats from these processes of node b, in turn, for three seconds.
    private void hearForAWhile(long... boots) {
        for (int i = 0; i < 12; i++) {
            for (long boot : boots) {
                a.hear(Member.heartbeat("b", boot));
            }
            a.pass(250);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {20, 21})
    void advisesStoppingOneOfTwoProcessesOnSameDataDirectory(long left) {
        hearForAWhile(20);
        hearForAWhile(20, 21);
        assertAdvised("runs twice, or a copy of its data directory does; stop one of the two processes");
        hearForAWhile(left);
        assertEquals(Member.peer("b", left), a.viewOf("b").peer());
        assertTrue(a.sees("b"));
        assertEquals(List.of(), a.notices(HeartbeatRefused.class));
    }

    private static Heartbeat onDisk(long incarnation, long boot, long synced, DataDirectoryStarts.Start... starts) {
        DataDirectoryStarts all = DataDirectoryStarts.NONE;
        for (DataDirectoryStarts.Start start : starts) {
            all = all.append(start);
        }
        Introduction peer = new Introduction("b", Member.idOf("b"), incarnation, boot);
        return new Heartbeat(Member.CLUSTER, peer, 1, Member.serversOf("b"), new OwnProgress(all, synced, true), HEARS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void advisesNewerCopyOrAcceptLossForRestoredDataDirectory(boolean isNewerThere) {
        var first = new DataDirectoryStarts.Start(20, 0);
        a.hear(onDisk(INCARNATION, 20, 500, first));
        a.pass(3_000);
        a.hear(onDisk(INCARNATION, 21, 100, new DataDirectoryStarts.Start(21, 100)));
        assertAdvised("restore the newer one, or start it with --accept-loss");
        assertFalse(a.sees("b"));
        a.hear(
                isNewerThere
                        ? onDisk(INCARNATION, 22, 500, first, new DataDirectoryStarts.Start(22, 500))
                        : onDisk(INCARNATION + 1, 22, 100, new DataDirectoryStarts.Start(22, 100)));
        assertTrue(a.sees("b"));
    }

    @Test
    void advisesCorrectingWrongDataDirectoryNameOrAddress() {
        refuse(Member.CLUSTER, new Introduction("b", new NodeId(1), INCARNATION, 20), "restore that data directory");
        refuse(Member.CLUSTER, new Introduction("x", new NodeId(1), INCARNATION, 20), "murmur plan lists the members");
        refuse(
                Member.CLUSTER,
                new Introduction("c", Member.idOf("b"), INCARNATION, 20),
                "use that directory only for its own node, or correct murmur.node.name");
        refuse(new ClusterId(0, 1), Member.peer("b", 20), "correct murmur.cluster.nodes on one of them");
    }

    private void refuse(ClusterId cluster, Introduction peer, String advice) {
        begin();
        a.hear(new Heartbeat(cluster, peer, 1, Member.serversOf("b"), Member.DATA_DIRECTORY, HEARS));
        assertAdvised(advice);
        assertFalse(a.sees("b"));
        a.hear(Member.heartbeat("b", 21));
        assertTrue(a.sees("b"), "nothing of the refusal is left");
    }
}
