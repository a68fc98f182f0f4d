package io.murmur.server.redis.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.resp.Request;
import io.murmur.script.ScriptSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Runs three nodes, whose messages and compilations wait until the test calls [#settle].
final class NodeScriptsTest {

    private static final ScriptSource SCRIPT = script("return 1");
    private static final Request CALL = Request.of("EVALSHA", SCRIPT.digest(), "1", "key");

    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final Set<Integer> isolated = new TreeSet<>();
    private final List<Value> inGroups = new ArrayList<>();
    private final List<NodeScripts> nodes =
            IntStream.range(0, 3).mapToObj(this::newNode).toList();

    private NodeScripts newNode(int self) {
        var network = new ScriptPeers.Network() {
            @Override
            public List<NodeId> reachable() {
                return IntStream.range(0, 3)
                        .filter(other -> other != self && !isolated.contains(other) && !isolated.contains(self))
                        .mapToObj(other -> new NodeId(other + 1))
                        .toList();
            }

            @Override
            public void send(NodeId to, byte[] message) {
                int index = IntStream.range(0, 3)
                        .filter(other -> new NodeId(other + 1).equals(to))
                        .sum();
                tasks.add(() -> nodes.get(index).receive(new NodeId(self + 1), message));
            }
        };
        return new NodeScripts(network, _ -> CompletableFuture.completedFuture(inGroups), () -> 10 + self, tasks::add);
    }

    private static ScriptSource script(String code) {
        return ScriptSource.of(Value.of(code).bytes());
    }

    private void settle() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private List<Boolean> holders(ScriptSource script) {
        settle();
        return nodes.stream()
                .map(node -> node.find(script.digest()).join().isPresent())
                .toList();
    }

    @Test
    void loadAndFlushWaitForAllReachableNodes() {
        var loaded = nodes.getFirst().load(SCRIPT).toCompletableFuture();
        tasks.remove().run();
        assertFalse(loaded.isDone());
        assertEquals(List.of(true, true, true), holders(SCRIPT));
        assertTrue(loaded.isDone());
        Request translated = nodes.get(2).forReplica(Request.of("evalsha_ro", SCRIPT.digest(), "1", "key"));
        assertEquals(
                List.of("EVAL_RO", "return 1", "1", "key"),
                IntStream.range(0, translated.size()).mapToObj(translated::text).toList());

        var flushed = nodes.get(1).flush().toCompletableFuture();
        assertFalse(flushed.isDone());
        assertEquals(List.of(false, false, false), holders(SCRIPT));
        assertTrue(flushed.isDone());
    }

    @Test
    void evalSpreadsOnlyScriptsThatCompile() {
        nodes.getFirst().forReplica(Request.of("EVAL", "return 1", "0"));
        nodes.getFirst().forReplica(Request.of("EVAL", "return (", "0"));
        var early = nodes.getFirst().fetchMissing(List.of(CALL));
        assertFalse(early.isDone());
        assertEquals(List.of(true, true, true), holders(SCRIPT));
        assertTrue(early.isDone());
        assertEquals(List.of(false, false, false), holders(script("return (")));
    }

    @Test
    void flushAlsoDeletesAScriptThatWaitsForTheCompiler() {
        nodes.getFirst().forReplica(Request.of("EVAL", "return 1", "0"));
        var _ = nodes.getFirst().flush();
        assertEquals(List.of(false, false, false), holders(SCRIPT));
    }

    @Test
    void nodeThatHasMissedAScriptAsksTheOthers() {
        isolated.add(2);
        var _ = nodes.getFirst().load(SCRIPT);
        var _ = nodes.get(2).fetchMissing(List.of(CALL));
        assertEquals(List.of(true, true, false), holders(SCRIPT));
        isolated.clear();
        var _ = nodes.get(2).fetchMissing(List.of(CALL));
        assertEquals(List.of(true, true, true), holders(SCRIPT));
    }

    @Test
    void takesOnlyASourceWithTheRightDigest() {
        inGroups.add(Value.of("return 2"));
        var _ = nodes.getFirst().fetchMissing(List.of(CALL));
        assertEquals(List.of(false, false, false), holders(SCRIPT));
        inGroups.add(SCRIPT.code());
        var _ = nodes.getFirst().fetchMissing(List.of(CALL));
        assertEquals(List.of(true, false, false), holders(SCRIPT));
    }

    @Test
    void generatedScriptsEvictEachOtherButNoLoadedScript() {
        LocalScripts local = new LocalScripts(Runnable::run);
        local.put(SCRIPT, true);
        Value code = Value.ofOwned(new byte[(int) LocalScripts.OTHER_BYTES_MAX / 2]);
        for (int i = 0; i < 20; i++) {
            local.put(new ScriptSource("" + i, code), false);
        }
        assertEquals(SCRIPT, local.get(SCRIPT.digest()));
        assertEquals(
                List.of(18, 19),
                IntStream.range(0, 20)
                        .filter(i -> local.get("" + i) != null)
                        .boxed()
                        .toList());
    }

    @Test
    void reportsTheFunctionsVersionsOfReachableNodes() {
        isolated.add(1);
        var versions = nodes.getFirst().functionsVersionsOfOthers().toCompletableFuture();
        settle();
        assertEquals(List.of(12L), versions.join());
    }
}
