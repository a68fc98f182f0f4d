package io.murmur.consensus.group.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.consensus.group.TestGroup;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests that `WATCH` notices when an absent key is created and removed again.
final class KeyVersionsTest {

    private static GroupMessage.Watched watchedIn(Reply versions) {
        Reply version = ((Reply.Array) versions).elements().getFirst();
        return new GroupMessage.Watched(Key.of("k"), ((Reply.Int) version).value());
    }

    @Test
    void noticesKeyThatWasCreatedAndHasExpired() {
        List<TestGroup> all = TestGroup.three(Safeguards.ALL);
        TestGroup leader = all.get(0);
        leader.lead(all.get(1));
        leader.submit(1, 1, "WATCH", "k");
        leader.submit(2, 1, "SET", "k", "v", "PX", "10");
        TestGroup.settle(leader, all.get(1));
        leader.wallMillis += 10;
        leader.transact(1, 2, watchedIn(leader.answer(1, 1)), Request.of("PING"));
        TestGroup.settle(leader, all.get(1));
        assertEquals(Replies.NULL_ARRAY, leader.answer(1, 2));
    }
}
