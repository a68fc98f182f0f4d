package io.murmur.server.redis.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.ring.Partitions;
import io.murmur.consensus.group.message.GroupId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GroupOrderTest {

    private static final GroupId GROUP = GroupId.of(0, 0, new Partitions(4));

    private final GroupOrder order = new GroupOrder();
    private final List<String> started = new ArrayList<>();

    private void submit(boolean keepsOrder, String... commands) {
        for (String command : commands) {
            boolean isRead = command.startsWith("read");
            order.submit(GROUP, isRead, isRead, keepsOrder, () -> started.add(command));
        }
    }

    @Test
    void sendsAllCommandsAtOnceToOrderedGroup() {
        submit(true, "write 1", "read", "write 2");
        assertEquals(List.of("write 1", "read", "write 2"), started);
    }

    @Test
    void overlapsOnlyReadsInUnorderedGroup() {
        submit(false, "write 1", "write 2", "read 1", "read 2", "write 3");
        List<Integer> counts = new ArrayList<>(List.of(started.size()));
        for (int i = 0; i < 4; i++) {
            order.onReply();
            counts.add(started.size());
        }
        assertEquals(List.of(1, 2, 4, 4, 5), counts);
    }
}
