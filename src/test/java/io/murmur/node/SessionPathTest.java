package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Tests sessions in a passive namespace, with real actors, data directories and frames. In such a namespace, a write
/// is on one replica when it is acknowledged, and a read queries one replica. A client must still read its own writes
/// through any node.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SessionPathTest {

    private static final int ROUNDS = Tier.choose(21, 100);

    private ThreeNodes trio;

    private VersionVector seen;
    private String prefix;
    private final Clients clients = new Clients();

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        trio = new ThreeNodes(folder);
    }

    @AfterAll
    void stop() throws Exception {
        trio.close();
    }

    @BeforeEach
    void beginSession(TestInfo test) {
        trio.reconnect();
        seen = VersionVector.EMPTY;
        prefix = "passive:{one}" + test.getDisplayName();
    }

    private Key key(int number) {
        return Key.of(prefix + number);
    }

    private Outcome ask(int node, ClientOperation.OfKey operation) {
        return trio.ask(node, new ClientOperation.InSession(operation, seen));
    }

    private void write(int node, Key key, String value) {
        var put = clients.put(node, key, Mutation.set(Value.of(value)));
        var written = assertInstanceOf(Outcome.Written.class, ask(node, put));
        seen = seen.merge(written.past().context());
    }

    private List<Value> read(int node, Key key) {
        var read = assertInstanceOf(Outcome.Read.class, ask(node, new ClientOperation.Get(key, 1)));
        seen = seen.merge(read.object().context());
        return read.object().siblings().stream().map(Sibling::value).toList();
    }

    @Test
    void readsOwnWritesThroughEveryNode() {
        for (int round = 0; round < ROUNDS; round++) {
            write(round % 3, key(round % 7), "v" + round);
            assertEquals(List.of(Value.of("v" + round)), read((round + 1) % 3, key(round % 7)));
        }
    }

    /// A write whose context did not contain the previous write would become a sibling of that write.
    @Test
    void writesSupersedeSeenVersionsThroughEveryNode() {
        for (int round = 0; round < ROUNDS; round++) {
            write(round % 3, key(0), "v" + round);
        }
        assertEquals(List.of(Value.of("v" + (ROUNDS - 1))), read(1, key(0)));
    }

    @Test
    void refusesReadWhileSeenVersionIsUnreachable() throws Exception {
        trio.isolate(2);
        write(2, key(0), "behind the cut");
        var read = new ClientOperation.InSession(new ClientOperation.Get(key(0), 1), seen);
        assertEquals(new Outcome.Failed(Failure.TRY_AGAIN), trio.askBriefly(0, read));
        trio.reconnect();
        assertEquals(List.of(Value.of("behind the cut")), read(0, key(0)));
    }

    private ClientOperation confirm(int waitMillis) {
        return new ClientOperation.Confirm(new Partitions(ThreeNodes.PARTITIONS).of(key(0)), seen, 3, waitMillis);
    }

    /// `WAIT` uses this operation. A passive write is on one replica when it is acknowledged, and the others
    /// fetch it later.
    @Test
    void countsReplicasThatHoldWrite() {
        trio.isolate(2);
        write(2, key(0), "behind the cut");
        assertEquals(new Outcome.Counted(1), trio.ask(2, confirm(100)));
        assertEquals(new Outcome.Counted(0), trio.ask(0, confirm(100)));
        trio.reconnect();
        assertEquals(new Outcome.Counted(3), trio.ask(0, confirm(Integer.MAX_VALUE)));
        assertEquals(List.of(Value.of("behind the cut")), read(1, key(0)));
    }
}
