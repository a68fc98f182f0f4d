package io.murmur.script;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.engine.keyspace.Client;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.RealRedis;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the same scripts in Murmur and in a real Redis, and compares the replies byte for byte, including errors.
///
/// Use `-Dmurmur.scripts=100000` to run more random scripts, and `-Dmurmur.seed=7` to run different ones.
final class ScriptRepliesTest {
    private static final int DIFFERENCES_SHOWN = 25;

    private final ScriptedKeys ours = new ScriptedKeys();
    private final List<String> differences = new ArrayList<>();
    private RealRedis server;
    private RawClient redis;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        server = new RealRedis(folder);
        redis = new RawClient(server.port());
    }

    @AfterEach
    void expectNoDifference() throws IOException {
        if (server != null) {
            server.close();
            redis.close();
        }
        assertTrue(differences.isEmpty(), () -> String.join("\n", differences));
    }

    private void compare(String... command) throws IOException {
        String expected = withoutSignOfNan(redis.askExact(command));
        String actual = withoutSignOfNan(ours.askExactly(command));
        if (!expected.equals(actual) && differences.size() < DIFFERENCES_SHOWN) {
            differences.add(List.of(command) + "\n  Redis: " + expected + "\n  here:  " + actual);
        }
    }

    /// Removes the sign of NaN and the string lengths from a reply that contains NaN. Both depend on the processor.
    private static String withoutSignOfNan(String reply) {
        return reply.contains("nan") ? reply.replace("-nan", "nan").replaceAll("\\$\\d+", "\\$") : reply;
    }

    private void compareExamples() throws IOException {
        try (InputStream in = Objects.requireNonNull(ScriptRepliesTest.class.getResourceAsStream("scripts.txt"))) {
            for (String script : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n(?! )", -1)) {
                compare("EVAL", script, "2", "first", "second", "10", "grüße");
            }
        }
    }

    @Test
    void repliesMatchRedis() throws IOException {
        compareExamples();
    }

    @Test
    void repliesMatchRedisInResp3() throws IOException {
        redis.askExact("HELLO", "3");
        ours.client = new Client(0, true, "", "");
        compareExamples();
    }

    @Test
    void repliesToRandomScriptsMatchRedis() throws IOException {
        RandomScripts scripts = new RandomScripts(new Random(Integer.getInteger("murmur.seed", 1)));
        for (int i = Integer.getInteger("murmur.scripts", Tier.choose(600, 3_000)); i > 0; i--) {
            compare("EVAL", scripts.next(), "0");
        }
    }

    @Test
    void compilesLargeTablesAndManyConstants() throws IOException {
        compare("EVAL", "local t = {" + "1,2,3,".repeat(9_000) + "} return {#t, t[26999]}", "0");
        String fields = IntStream.range(0, 600)
                .mapToObj(i -> "t.f" + i + " = " + i + ".5 ")
                .collect(Collectors.joining());
        compare("EVAL", "local t = {} " + fields + "return {t.f599 * 2, ('a'):rep(2), t.x == nil, type(t)}", "0");
    }

    @Test
    void managesScriptsAsRedisDoes() throws IOException {
        String digest = Script.digestOf("return 1".getBytes(StandardCharsets.UTF_8));
        String commands = """
            EVALSHA,SHA1,0;SCRIPT,EXISTS,SHA1,loaded;SCRIPT,LOAD,return 1;SCRIPT,EXISTS,SHA1,loaded;EVALSHA_RO,SHA1,0
            EVALSHA,SHA1,1;EVALSHA,SHA1,-1;EVALSHA,SHA1,x;EVALSHA,x,x;SCRIPT,FLUSH,x;SCRIPT,FLUSH,async
            EVALSHA,SHA1,0;EVAL,return 1,0;EVALSHA,SHA1,0;SCRIPT,KILL;SCRIPT,LOAD;SCRIPT,EXISTS;SCRIPT,other\
            """;
        for (String command : commands.replace("SHA1", digest).split("[;\n]", -1)) {
            compare(command.split(",", -1));
        }
        compare("EVALSHA", digest.toUpperCase(Locale.ROOT), "0");
        for (String start : List.of("", "#!lua\n", "#!lua flags=no-writes,allow-stale\n")) {
            compare("EVAL_RO", start + "return redis.call('get', 'a')", "0");
            compare("EVAL_RO", start + "return redis.call('set', 'a', 1)", "0");
        }
    }
}
