package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests hinted handoff with real actors, data directories and frames. Each partition has one replica, and the
/// namespace uses a sloppy quorum. A fallback node must therefore accept the writes for an unreachable replica.
final class HandoffPathTest {

    private static final int KEYS = 40;

    private final Clients clients = new Clients();

    @AutoClose
    private ThreeNodes trio;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        trio = new ThreeNodes(folder, new ThreeNodes.Rules(1, 1, 1, true));
    }

    private static Key key(int number) {
        return Key.of("k" + number);
    }

    private void write(int node, int number, String value) {
        clients.write(trio, node, key(number), Mutation.set(Value.of(value)));
    }

    private boolean isShown(int node, int number, String value) {
        var read = assertInstanceOf(Outcome.Read.class, trio.ask(node, new ClientOperation.Get(key(number), 0)));
        return read.object().siblings().stream().anyMatch(sibling -> value.equals(String.valueOf(sibling.value())));
    }

    private boolean areShown(int node, String value) {
        boolean shown = true;
        for (int number = 0; shown && number < KEYS; number++) {
            shown = isShown(node, number, value);
        }
        return shown;
    }

    private int holders(int number) throws Exception {
        int holders = 0;
        for (int node = 0; node < 3; node++) {
            holders += trio.rowOf(node, key(number)) == null ? 0 : 1;
        }
        return holders;
    }

    private boolean everyKeyHasOneHolder() throws Exception {
        boolean single = true;
        for (int number = 0; single && number < KEYS; number++) {
            single = holders(number) == 1;
        }
        return single;
    }

    @Test
    void sendsHintedKeysOnceReplicaReturns() throws Exception {
        for (int number = 0; number < KEYS; number++) {
            write(number % 3, number, "before");
        }
        assertTrue(everyKeyHasOneHolder(), "nobody stands in while all replicas can be reached");
        trio.isolate(2);
        for (int number = 0; number < KEYS; number++) {
            write(number % 2, number, "during");
        }
        assertTrue(areShown(0, "during"));
        assertTrue(areShown(1, "during"));
        trio.reconnect();
        await("all keys are where they belong", () -> areShown(2, "during") && everyKeyHasOneHolder());
    }

    @Test
    void sendsHintedKeysAfterCrash() throws Exception {
        trio.isolate(2);
        for (int number = 0; number < KEYS; number++) {
            write(0, number, "during");
        }
        trio.restartAfterACrash(1, new ClientOperation.Get(key(0), 0));
        await("all keys are where they belong", () -> areShown(1, "during") && everyKeyHasOneHolder());
    }
}
