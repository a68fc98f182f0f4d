package io.murmur.load.upgrade;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.drill.Findings;
import io.murmur.load.target.Ports;
import io.murmur.load.target.RespClient;
import io.murmur.server.redis.RedisServerSettings;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Runs the checks of the upgrade drill against a server with an in-memory store.
final class LeaderlessCommandsTest {

    private static final List<Integer> NODES = List.of(0);

    @AutoClose
    private final ServerFixture server = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory());

    private final Findings findings = new Findings();
    private final LeaderlessCommands commands = new LeaderlessCommands(this::ask, List.of("", "last:"), 0, findings);

    LeaderlessCommandsTest() throws IOException {}

    private String ask(int node, String[]... lines) {
        try (RespClient client =
                new RespClient(Ports.loopback(server.server(node).singlePort()), 60_000)) {
            String reply = "";
            for (String[] line : lines) {
                reply = String.valueOf(client.call(line));
            }
            return reply;
        } catch (IOException refused) {
            return String.valueOf(refused.getMessage());
        }
    }

    @Test
    void acceptsAServerDuringAndAfterItsUpgrade() {
        server.leaderlessCommands(false);
        commands.checkDuringUpgrade(NODES, NODES);
        server.leaderlessCommands(true);
        commands.checkAfterUpgrade(NODES);
        assertTrue(findings.allKept(), findings.report()::toString);
    }

    @Test
    void reportsAWriteThatIsExecutedTooEarly() {
        commands.checkDuringUpgrade(NODES, NODES);
        String report = findings.report().toString();
        assertTrue(report.contains("answers GET {round-0}n with 1.5"), report);
    }
}
