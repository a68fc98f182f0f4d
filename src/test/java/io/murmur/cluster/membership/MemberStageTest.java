package io.murmur.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.heartbeat.HeartbeatExtension;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests when leaders may move back to a member.
class MemberStageTest {

    private final Member a = Member.started("a", 3);

    private void hear(long boot, long sentNanos, boolean isStopping) {
        a.hear(Member.heartbeat("b", boot)
                .with(new HeartbeatExtension(
                        sentNanos, a.now().nanos(), 0, true, isStopping, false, List.of(), List.of())));
    }

    @Test
    void leadersWaitForPekkoClusterButRequestsDoNot() {
        a.tell(new MembershipInput.StageChanged(19, MemberStage.UP));
        hear(20, 1, false);
        assertTrue(a.viewOf("b").isAvailable());
        assertFalse(a.viewOf("b").mayReceiveLeaders());

        a.tell(new MembershipInput.StageChanged(20, MemberStage.UP));
        assertTrue(a.viewOf("b").mayReceiveLeaders());
    }

    @Test
    void theWaitHasATimeLimit() {
        for (int second = 0; second < 10; second++) {
            hear(20, second, false);
            assertFalse(a.viewOf("b").mayReceiveLeaders());
            a.pass(1_000);
        }
        assertTrue(a.viewOf("b").mayReceiveLeaders());
    }

    @Test
    void onlyANewProcessEndsAPlannedStop() {
        hear(20, 2, true);
        hear(20, 1, false);
        a.pass(20_000);
        assertEquals(MemberStage.LEAVING, a.viewOf("b").stage());

        hear(21, 1, false);
        assertEquals(MemberStage.JOINING, a.viewOf("b").stage());
    }
}
