package io.murmur.server.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.cluster.namespace.Remedy;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that each refusal of a leaderless namespace is counted once, and that its remedy really helps. In the
/// commands, `@` stands for the prefix of a namespace.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class NamespaceRefusalsTest {

    private static final String REFUSAL = "-(NOTSUPPORTED|EXECABORT|CROSSSLOT) .*";

    private RaftServer server;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new RaftServer(
                folder,
                new Namespaces(
                        Namespace.raft("default", 1, true),
                        List.of(
                                TestNamespace.active("strict", 1, 1),
                                TestNamespace.active("best", 1, 1).withBestEffortConditions(true))));
    }

    @AfterAll
    void stop() throws IOException {
        server.close();
    }

    /// Sends the commands, which `;` separates, and returns the last reply.
    private String send(String prefix, String commands) throws IOException {
        try (RawClient client = server.connect()) {
            String last = "";
            for (String command : commands.replace("@", prefix).split(";", -1)) {
                last = client.ask(command.split(" ", -1));
            }
            return last;
        }
    }

    /// Returns one entry for each refusal so far.
    private List<String> counted() {
        List<String> all = new ArrayList<>();
        for (RefusedCommand refused : server.refused().recent()) {
            for (int i = 0; i < refused.times(); i++) {
                all.add(refused.namespace() + " " + refused.command() + " " + refused.remedy());
            }
        }
        return all;
    }

    private List<String> countedSince(List<String> earlier) {
        List<String> added = counted();
        earlier.forEach(added::remove);
        return added;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        LPOP @a | LPOP | CONDITIONS
        SET @a 1 NX | SET with a condition | CONDITIONS
        EVAL return 1 @a | EVAL | CONDITIONS
        RPOPLPUSH @{t}a @{t}b | RPOPLPUSH | CONDITIONS
        MULTI;LPOP @l;EXEC | LPOP in a transaction | CONDITIONS
        MULTI;INCR @{t}c;INCR @{t}d;EXEC | MULTI | CONDITIONS
        WATCH @w;MULTI;SET @w 1;EXEC | WATCH | CONDITIONS
        WATCH @w;MULTI;EXEC | WATCH | CONDITIONS
        BLPOP @l 0.001 | BLPOP | RAFT
        XADD @s * f v | XADD | RAFT
        XREAD STREAMS @s 0 | XREAD | RAFT
        XGROUP CREATE @s g 0 MKSTREAM | XGROUP CREATE | RAFT
        MULTI;XADD @s * f v;EXEC | XADD | RAFT
        KV.ONCE id INCR @n | KV.ONCE | RAFT
        MULTI;INCR @n;KV.ONCE other EXEC | KV.ONCE | RAFT
        KV.FENCE 1 SET @f 1 | KV.FENCE | RAFT
        RPOPLPUSH @l @m | RPOPLPUSH | ONE_GROUP
        EVAL return 2 @a @b | EVAL | ONE_GROUP
        MULTI;SMOVE @x @y m;EXEC | SMOVE in a transaction | ONE_GROUP
        MULTI;MOVE @v 1;EXEC | MOVE in a transaction | ONE_GROUP
        WATCH @w;MULTI;SET @z 1;EXEC | WATCH | ONE_GROUP
        WATCH @w;WATCH @z;MULTI;SET @w 1;EXEC | WATCH | ONE_GROUP
        """)
    void countsARefusalWithTheRemedyThatHelps(String commands, String name, Remedy remedy) throws IOException {
        List<String> earlier = counted();
        String strict = send("strict:", commands);
        assertTrue(strict.matches(REFUSAL), strict);
        assertEquals(List.of("strict " + name + " " + remedy), countedSince(earlier));

        earlier = counted();
        String best = send("best:", commands);
        assertEquals(remedy != Remedy.CONDITIONS, best.matches(REFUSAL), best);
        String raft = send("", commands);
        assertFalse(raft.matches(REFUSAL), raft);
        assertEquals(
                remedy == Remedy.CONDITIONS ? List.of() : List.of("best " + name + " " + remedy),
                countedSince(earlier));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET @a 1",
                "LPOP",
                "NONSENSE @a",
                "WATCH @w;UNWATCH;MULTI;SET @w 1;EXEC",
                "MULTI;GET @a;CONFIG SET a b;EXEC"
            })
    void countsNothingElse(String commands) throws IOException {
        List<String> earlier = counted();
        var _ = send("strict:", commands);
        assertEquals(earlier, counted());
    }
}
