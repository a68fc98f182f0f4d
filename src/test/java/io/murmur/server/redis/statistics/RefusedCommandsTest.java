package io.murmur.server.redis.statistics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.cluster.namespace.Remedy;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.machine.Key;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RefusedCommandsTest {

    private static final Namespace ACTIVE = TestNamespace.active("default", 2, 2);
    private static final Key KEY = Key.of("jobs:" + "long".repeat(100));

    private Namespaces namespaces = new Namespaces(ACTIVE, List.of());
    private Duration time = Duration.ZERO;
    private final RefusedCommands refused = new RefusedCommands(() -> namespaces, () -> time.toNanos());

    private List<String> names() {
        return refused.recent().stream().map(RefusedCommand::command).toList();
    }

    @Test
    void forgetsACommandAnHourAfterItsLastRefusal() {
        refused.record(KEY, "LPOP", Remedy.CONDITIONS);
        time = Duration.ofMinutes(30);
        refused.record(KEY, "LPOP", Remedy.CONDITIONS);
        time = Duration.ofMinutes(89);
        assertEquals(
                List.of(new RefusedCommand("default", "LPOP", Remedy.CONDITIONS, 2, 59 * 60_000)), refused.recent());
        time = Duration.ofMinutes(90);
        assertEquals(List.of(), names());
    }

    @Test
    void forgetsOnlyTheCommandsThatAChangeAllows() {
        refused.record(KEY, "LPOP", Remedy.CONDITIONS);
        refused.record(KEY, "XADD", Remedy.RAFT);
        refused.record(Key.of("other"), "LSET", Remedy.RAFT);
        namespaces = new Namespaces(ACTIVE.withBestEffortConditions(true), List.of());
        assertEquals(List.of("XADD", "LSET"), names());
        namespaces = new Namespaces(ACTIVE, List.of(Namespace.raft("jobs", 2, true)));
        assertEquals(List.of("LSET"), names());
        namespaces = new Namespaces(Namespace.raft("default", 2, true), List.of());
        assertEquals(List.of(), names());
    }

    @Test
    void limitsTheNumberOfCommands() {
        for (int i = 0; i < RefusedCommands.COMMANDS_MAX + 50; i++) {
            refused.record(KEY, "C" + i, Remedy.RAFT);
        }
        assertEquals(RefusedCommands.COMMANDS_MAX + 1, refused.recent().size());
        assertEquals(
                new RefusedCommand("default", "other commands", Remedy.RAFT, 50, 0),
                refused.recent().getLast());
    }
}
