package io.murmur.shard.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.operation.message.ShardFrame;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Value;
import io.murmur.shard.context.ShardLinks;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Nodes 0 and 2 cannot reach each other, and node 1 reaches both.
class DetoursTest {
    private static final List<NodeId> IDS = List.of(new NodeId(0), new NodeId(1), new NodeId(2));

    private final List<Detours> nodes = new ArrayList<>(List.of(started(0, 1), started(1, 1), started(2, 1)));
    private final List<String> arrived = new ArrayList<>();
    private final List<Boolean> areProbes = new ArrayList<>();
    private Now now = new Now(0, 0);
    private int deaf = -1;
    private int unaware = -1;

    private Detours started(int place, long start) {
        Detours detours = new Detours(IDS.get(place), new TreeSet<>(IDS), new ShardLinks() {
            @Override
            public void send(NodeId to, byte[] frame) {
                areProbes.add(new ShardFrame(Value.ofOwned(frame)).isRelayProbe());
                if (Math.abs(to.bits() - place) < 2 && to.bits() != deaf) {
                    nodes.get((int) to.bits())
                            .receive(
                                    IDS.get(place),
                                    frame,
                                    now,
                                    (from, content) -> arrived.add(content[0] + " from " + from.bits()));
                }
            }

            @Override
            public boolean isReachable(NodeId node) {
                return Math.abs(node.bits() - place) < 2 || place == unaware;
            }
        });
        detours.setStartNumber(start);
        return detours;
    }

    private void pass(int millis) {
        now = new Now(now.nanosAfterMillis(millis), 0);
        nodes.forEach(node -> node.tick(now));
    }

    @Test
    void carriesFramesBothWaysWhileTheOtherNodeAnswers() {
        assertFalse(nodes.get(0).isReachable(IDS.get(2)));
        pass(100);
        assertTrue(nodes.get(0).isReachable(IDS.get(2)));
        nodes.get(0).send(IDS.get(2), new byte[] {7});
        nodes.get(2).send(IDS.get(0), new byte[] {8});
        assertEquals(List.of("7 from 0", "8 from 2"), arrived);
        deaf = 2;
        pass(1_000);
        assertFalse(nodes.get(0).isReachable(IDS.get(2)), "though its probes still arrive");
    }

    @Test
    void answersThroughTheThirdNodeBeforeItNoticesTheCutItself() {
        unaware = 2;
        pass(100);
        nodes.get(2).send(IDS.get(0), new byte[] {8});
        assertEquals(List.of("8 from 2"), arrived);
    }

    @Test
    void dropsFramesForEarlierProcess() {
        pass(100);
        nodes.set(2, started(2, 2));
        nodes.get(0).send(IDS.get(2), new byte[] {7});
        pass(100);
        nodes.get(0).send(IDS.get(2), new byte[] {8});
        assertEquals(List.of("8 from 0"), arrived);
    }

    @Test
    void probesOfADeadNodeDoNotCountAsTraffic() {
        deaf = 1;
        pass(100);
        nodes.get(0).send(IDS.get(1), new byte[] {0, 1, 0});

        assertEquals(List.of(true, true, false), areProbes);
    }
}
