package io.murmur.load.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.load.target.ProcessCpu.Task;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class BusiestThreadTest {

    private static final Task SHARD = new Task(1, "shard");
    private static final Task FIRST_SOCKETS = new Task(2, "sockets");
    private static final Task SECOND_SOCKETS = new Task(3, "sockets");

    @Test
    void dividesByTheTimeOfItsOwnProcessAndKeepsThreadsOfOneNameApart() {
        Map<Task, Long> followerBefore = Map.of(SHARD, 9_000L);
        Map<Task, Long> followerAfter = Map.of(SHARD, 9_300L);
        Map<Task, Long> leaderBefore = Map.of(SHARD, 100L, FIRST_SOCKETS, 5_000L);
        Map<Task, Long> leaderAfter = Map.of(SHARD, 500L, FIRST_SOCKETS, 5_300L, SECOND_SOCKETS, 300L);
        assertEquals(
                new BusiestThread("shard", 0.4),
                BusiestThread.between(List.of(followerBefore, leaderBefore), List.of(followerAfter, leaderAfter)));
    }

    @Test
    void isUnknownWithoutCpuTime() {
        List<Map<Task, Long>> idle = List.of(Map.of(SHARD, 100L));
        assertEquals(BusiestThread.UNKNOWN, BusiestThread.between(idle, idle));
    }
}
