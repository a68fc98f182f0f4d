package io.murmur.leaderless.replica.message;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Tests which replies to a full run travel together.
final class RunRepliesTest {

    private static final NodeId SELF = new NodeId(1);
    private static final NodeId OTHER = new NodeId(2);

    private static final RunRequest RUN = new RunRequest.Merges(LongStream.range(0, RunRequest.SIZE_MAX)
            .mapToObj(id -> EncodedMerge.of(new Routing(id, 0, 1), Key.of("k" + id), StoredObject.ABSENT, List.of()))
            .toList());

    private static final List<ReplicaReply> ACKNOWLEDGEMENTS = LongStream.range(0, RunRequest.SIZE_MAX)
            .<ReplicaReply>mapToObj(ReplicaReply.Stored::new)
            .toList();

    private final List<ReplicaReply> together = new ArrayList<>();
    private final List<ReplicaReply> alone = new ArrayList<>();

    private void answerTwice(NodeId coordinator) {
        RunReplies replies = new RunReplies(SELF);
        replies.expect(coordinator, RUN, 0);
        for (int attempt = 0; attempt < 2; attempt++) {
            for (ReplicaReply reply : ACKNOWLEDGEMENTS) {
                if (!replies.add(coordinator, reply)) {
                    alone.add(reply);
                }
            }
        }
        replies.flush((_, run, _) -> together.addAll(run.replies()));
    }

    /// The other node would drop a longer message as malformed.
    @Test
    void sendsTheRepliesToRepeatedRequestsSeparately() {
        answerTwice(OTHER);

        assertEquals(ACKNOWLEDGEMENTS, together);
        assertEquals(ACKNOWLEDGEMENTS, alone);
    }

    @Test
    void keepsAllRepliesForItsOwnNodeTogether() {
        answerTwice(SELF);

        assertEquals(2 * RunRequest.SIZE_MAX, together.size());
        assertEquals(List.of(), alone);
    }
}
