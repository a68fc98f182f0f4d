package io.murmur.backup.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.load.TargetNamespace;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PreflightTest {

    private static final Differences.Rules TOGETHER = new Differences.Rules("raft", true, false);
    private static final Differences.Rules ACTIVE = new Differences.Rules("active", false, false);

    private static final List<Reply> SENT = List.of(
            Reply.array(Reply.number(7_200), use("SET", "DECIDES"), use("MSET", "SEVERAL_KEYS", "SEVERAL_SLOTS")),
            Reply.array(
                    Reply.number(60),
                    use("BLPOP", "NEEDS_GROUP"),
                    use("INCR", "IN_TRANSACTION"),
                    use("DEL", "SEVERAL_KEYS")));

    private static Reply use(String... words) {
        return Reply.texts(List.of(words));
    }

    private static List<String> treatments(Differences.Rules source, Differences.Rules target) {
        return Differences.describe(SENT, source, target).stream()
                .skip(1)
                .map(String::strip)
                .toList();
    }

    @Test
    void listsOnlyTheCommandsThatTheNewProtocolTreatsDifferently() {
        assertEquals(
                List.of(
                        "will be refused for several keys: MSET",
                        "will be refused in a transaction: INCR",
                        "will not be atomic for several keys: DEL"),
                treatments(TOGETHER, new Differences.Rules("paxos", false, false)));
        assertEquals(
                List.of("will be refused for keys of several slots, unless the plan also sets commit=two-phase: MSET"),
                treatments(ACTIVE, new Differences.Rules("raft", false, false)));
        assertEquals(List.of(), treatments(ACTIVE, TOGETHER));
        assertTrue(treatments(TOGETHER, ACTIVE).contains("will be refused: BLPOP"));
        assertTrue(treatments(TOGETHER, ACTIVE).toString().contains("conditions=best-effort: SET"));
    }

    @Test
    void refusesACopyThatWouldFillADisk() throws CommandFailed {
        Forecast forecast = Forecast.of(1_000, 40_000, 0.1);
        var together = new TargetNamespace("m", "raft", true, false, List.of());
        var spread = new TargetNamespace("m", "raft", false, false, List.of());
        assertEquals(1_000_000, forecast.bytesPerNode(together, 3, 6));
        assertEquals(500_000, forecast.bytesPerNode(spread, 3, 6));
        forecast.requireRoom(500_000, Map.of("n1", 500_000L));
        var refused = assertThrows(CommandFailed.class, () -> forecast.requireRoom(500_000, Map.of("n2", 499_999L)));
        assertTrue(String.valueOf(refused.getMessage()).contains("the disk of n2"), refused.getMessage());
    }
}
