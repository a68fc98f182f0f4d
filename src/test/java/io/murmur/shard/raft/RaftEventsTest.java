package io.murmur.shard.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.shard.LoggedEvents;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class RaftEventsTest {

    private static final long SECOND = 1_000_000_000;

    @AutoClose
    private final LoggedEvents log = new LoggedEvents();

    private final RaftEvents events = new RaftEvents("wide", 0);

    private List<String> lines() {
        return log.lines().stream()
                .filter(line -> line.contains("namespace wide"))
                .toList();
    }

    @Test
    void summarisesGroupsWithTheSameEvent() {
        for (int group = 0; group < 256; group++) {
            if (group < 100) {
                events.onElectionWon(new GroupId(group), 2 + group % 3, ElectionReason.UNREACHABLE, "n1");
            } else {
                events.onNewLeader(new GroupId(group), 2, "n3", "n1");
            }
        }
        events.flushIfDue(true, 0);
        assertEquals(
                List.of(
                        "This node is now the leader of 100 groups of namespace wide (highest term 4): the previous"
                                + " leader n1 is unreachable",
                        "n3 is now the leader of 156 groups of namespace wide (highest term 2); previous leader: n1"),
                lines());
        assertEquals(Map.of(ElectionReason.UNREACHABLE, 100L), events.counts().won());
    }

    @Test
    void logsSpreadNamespaceEveryTenSecondsAtMost() {
        for (int second = 0; second <= 20; second++) {
            events.onSnapshotInstalled(new GroupId(second), 1);
            events.flushIfDue(true, second * SECOND);
        }
        assertEquals(
                List.of(
                        "Installed a snapshot of 1 group of namespace wide (term 1)",
                        "Installed a snapshot of 10 groups of namespace wide (highest term 1)",
                        "Installed a snapshot of 10 groups of namespace wide (highest term 1)"),
                lines());
        assertEquals(21, events.counts().snapshots());
    }
}
