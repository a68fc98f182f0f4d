package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;

/// Checks `MONITOR` on the running nodes n1 and n2.
final class MonitorChecks {

    private final OperatedNodes nodes;

    MonitorChecks(OperatedNodes nodes) {
        this.nodes = nodes;
    }

    void showsEchoOfSecondNode(RawClient monitor, String word) throws Exception {
        Callable<Boolean> command = () -> nodes.ask(2, "ECHO", word).contains(word);
        executeAndRead(command, monitor, "\"ECHO\" \"" + word + "\"");
    }

    void showsScriptsWhereverTheyRun() throws Exception {
        for (int node = 1; node <= 2; node++) {
            try (RawClient all = monitor(nodes.plainPort(node))) {
                for (String key : List.of("monitored", "paxos:monitored")) {
                    String[] script = {"EVAL", "return redis.call('set', KEYS[1], 1)", "1", key};
                    Callable<Boolean> command = () -> nodes.ask(1, script).equals("OK");
                    executeAndRead(command, all, "[0 lua] \"set\" \"" + key + "\" \"1\"");
                }
            }
        }
    }

    /// Executes a command, and reads up to its line. A starved node may lose the line, but the monitor must then get a
    /// notice. So the command is repeated only after a notice.
    private static void executeAndRead(Callable<Boolean> command, RawClient monitor, String end) throws Exception {
        await(end, command);
        for (String line = monitor.read(); !line.endsWith(end); line = monitor.read()) {
            if (line.contains("KV.MONITOR")) {
                await(end, command);
            }
        }
    }

    static RawClient monitor(int port) throws IOException {
        RawClient client = new RawClient(port);
        assertEquals("OK", client.ask("MONITOR"));
        return client;
    }
}
