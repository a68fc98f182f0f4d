package io.murmur.script;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.resp.Request;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.RealRedis;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Sends the same commands about functions to Murmur and to a real Redis, and compares the replies byte for byte.
/// Redis lists in a random order, so each listing here has one library with one function.
final class FunctionRepliesTest {
    private static final String FIRST_LINE = "#!lua name=lib\n";

    /// The code of libraries after their first line. `R` stands for `redis.register_function`, and `F` for a function.
    private static final String LIBRARIES = """
        local x = string
        local x = type
        x = 1
        redis.x = 1
        redis.call('ping')
        redis.setresp(3)
        local x = nil + 1
        redis.log(redis.LOG_DEBUG, ('a'):upper(), redis.REDIS_VERSION_NUM)
        R()
        R('f')
        R('f', F, 1)
        R({}, F)
        R('f', 'g')
        R('', F)
        R('a b', F)
        R(1, F)
        R('f', F) R('f', F)
        R{}
        R{function_name = 'f'}
        R{callback = F}
        R{function_name = {}, callback = F}
        R{function_name = 'f', callback = 1}
        R{function_name = 'f', callback = F, other = 1}
        R{function_name = 'f', callback = F, [true] = 1}
        R{function_name = 'f', callback = F, description = {}}
        R{function_name = 'f', callback = F, flags = 'no-writes'}
        R{function_name = 'f', callback = F, flags = {'other'}}
        R{function_name = 'f', callback = F, flags = {1}}
        R{FUNCTION_NAME = 'f', Callback = F, description = 5, flags = {'NO-WRITES', ignored = 'allow-oom'}}
        R{function_name = 'f', callback = F, flags = {'allow-cross-slot-keys', 'no-cluster', 'allow-stale'}}
        R{function_name = 'f', callback = F, flags = {'allow-stale', 'allow-oom'}}
        R('F', function(keys, args) return {keys, args, #keys, cjson.encode(args), string.rep('a', 2)} end)
        R('f', function(keys, args) redis.call('set', keys[1], args[1]) return redis.call('get', keys[1]) end)
        R{function_name = 'f', flags = {'no-writes'}, callback = function(keys) return redis.call('del', keys[1]) end}
        R{function_name = 'f', flags = {'no-writes'}, callback = function(keys) return redis.call('get', keys[1]) end}
        R('f', function(keys) return redis.call('lpush', keys[1], 1) end)
        R('f', function(keys) return redis.pcall('lpush', keys[1], 1) end)
        R('f', function() redis.setresp(3) return {map = {a = {double = 1.5}}} end)
        R('f', function() return redis.error_reply('MINE text') end)
        R('f', function() error('text') end)
        R('f', function() return KEYS end)
        R('f', function() x = 1 end)
        R('f', function() return redis.register_function end)
        R('f', function() return redis.call('fcall', 'f', 0) end)
        R('f', function() return redis.call('function', 'flush') end)
        local saved = redis R('f', function() return saved.call('ping') end)
        local saved = redis R('f', function() saved.register_function('g', F) end)
        local t = {small = 1} local function size(name) return t[name] end R('f', function() return size('small') end)
        """;

    private final List<String> differences = new ArrayList<>();
    private RealRedis redisServer;
    private RaftServer ourServer;
    private RawClient redis;
    private RawClient ours;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        redisServer = new RealRedis(folder);
        redis = new RawClient(redisServer.port());
        ourServer =
                new RaftServer(folder.resolve("ours"), new Namespaces(Namespace.raft("default", 1, true), List.of()));
        ours = ourServer.connect();
    }

    @AfterEach
    void expectNoDifference() throws IOException {
        if (redisServer != null) {
            redis.close();
            ours.close();
            redisServer.close();
            ourServer.close();
        }
        assertTrue(differences.isEmpty(), () -> String.join("\n", differences));
    }

    private void compare(String... words) throws IOException {
        Request command = Request.ofBytes(Stream.of(words)
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .toArray(byte[][]::new));
        String expected = redis.askExact(command);
        // Unlike Redis, Murmur names the key that a user may not access.
        String actual = ours.askExact(command).replaceFirst(": user app may not [a-z ]+'other'", "");
        if (!expected.equals(actual)) {
            differences.add(List.of(words) + "\n  Redis: " + expected + "\n  here:  " + actual);
        }
    }

    private void compareAll(String commands) throws IOException {
        for (String command : commands.split("[;\n]", -1)) {
            compare(command.split(" ", -1));
        }
    }

    private static String library(String name, String function, int result) {
        // The comment is long enough for Redis to compress it in a dump.
        return "#!lua name=" + name + "\nredis.register_function('" + function + "', function() return " + result
                + " end) --" + "\u00ff".repeat(100);
    }

    private static String dumpOf(RawClient client) throws IOException {
        String reply = client.askExact("FUNCTION", "DUMP");
        return reply.substring(reply.indexOf('\n') + 1, reply.length() - 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "3"})
    void loadsAndCallsLibrariesAsRedisDoes(String protocol) throws IOException {
        redis.askExact("HELLO", protocol);
        ours.askExact("HELLO", protocol);
        for (String code : LIBRARIES.lines().toList()) {
            String expanded = code.replaceAll("\\bR(?=[({])", "redis.register_function")
                    .replaceAll("(?<= )F\\b", "function() return 1 end");
            compare("FUNCTION", "LOAD", FIRST_LINE + expanded);
            compareAll("FCALL f 1 key value;FCALL_RO F 1 key;FUNCTION LIST WITHCODE;FUNCTION STATS;FUNCTION FLUSH");
        }
    }

    @Test
    void readsTheFirstLineAsRedisDoes() throws IOException {
        String lines = """
            ;lua name=a;#!;#!lua;#!lua name=;#!lua name=a-b;#!lua name=a name=b;#!lua name=a flags=no-writes
            #! lua name=a;#!js name=a;#! name=a;#!LUA NAME=a;#!lua   "name=b"  ;#!lua "name=c;#!lua name=d\r\
            """;
        for (String line : lines.split("[;\n]", -1)) {
            compare("FUNCTION", "LOAD", line + "\nredis.register_function('f', function() error('x') end)");
            compareAll("FCALL f 0;FUNCTION LIST;FUNCTION FLUSH");
        }
        compare("FUNCTION", "LOAD", "#!lua name=a");
        compare("FUNCTION", "LOAD", "");
    }

    @Test
    void managesLibrariesAsRedisDoes() throws IOException {
        compare("FUNCTION", "LOAD", library("one", "f", 1));
        compare("FUNCTION", "LOAD", library("one", "f", 1));
        compare("FUNCTION", "LOAD", library("a", "F", 2));
        compare("FUNCTION", "LOAD", library("two", "g", 2));
        compare("FUNCTION", "LOAD", "replace", library("two", "f", 3));
        compare("FUNCTION", "LOAD", "REPLACE", "REPLACE", library("one", "h", 4));
        compareAll("""
            FCALL f 0;FCALL g 0;FCALL H 0;FCALL h x;FCALL h -1;FCALL h 1;FCALL f x;FCALL h;FCALL_RO h 0;FUNCTION STATS
            FUNCTION LIST LIBRARYNAME O*;FUNCTION LIST withcode libraryname t?o;FUNCTION LIST LIBRARYNAME none
            FUNCTION LIST LIBRARYNAME;FUNCTION LIST WITHCODE WITHCODE;FUNCTION LIST LIBRARYNAME a LIBRARYNAME b
            MULTI;SET a 1;FCALL g 1 a;FUNCTION STATS;FCALL f 0;FUNCTION LIST LIBRARYNAME one;FUNCTION KILL;GET a;EXEC
            FLUSHALL;SCRIPT FLUSH;FCALL g 0;FUNCTION DELETE TWO;FUNCTION DELETE two;FUNCTION DELETE two;FCALL g 0
            FUNCTION;FUNCTION other;FUNCTION LOAD;FUNCTION LOAD a b;FUNCTION LOAD REPLACE;FUNCTION DELETE;FUNCTION KILL
            FUNCTION KILL a;FUNCTION STATS a;FUNCTION DUMP a;FUNCTION RESTORE;FUNCTION RESTORE a;FUNCTION RESTORE a b
            FUNCTION restore a b c;FUNCTION FLUSH a;FUNCTION flush a b;FCALL h 0;FUNCTION FLUSH async;FCALL h 0\
            """);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void restoresTheDumpsOfEither(boolean isFromRedis) throws IOException {
        RawClient source = isFromRedis ? redis : ours;
        String empty = dumpOf(source);
        compare("FUNCTION", "LOAD", library("one", "f", 1));
        compare("FUNCTION", "LOAD", library("two", "g", 2));
        String dump = dumpOf(source);
        compareAll("FUNCTION DELETE one");
        compare("FUNCTION", "RESTORE", dump);
        compare("FUNCTION", "LOAD", "REPLACE", library("two", "f", 3));
        compare("FUNCTION", "LOAD", library("three", "g", 4));
        compare("FUNCTION", "RESTORE", dump, "REPLACE");
        compareAll("FCALL f 0;FUNCTION DELETE three");
        compare("FUNCTION", "RESTORE", dump, "replace");
        compare("FUNCTION", "LOAD", library("three", "h", 5));
        compare("FUNCTION", "RESTORE", empty, "APPEND");
        compareAll("FCALL f 0;FCALL g 0;FCALL h 0");
        compare("FUNCTION", "RESTORE", dump, "FLUSH");
        compare("FUNCTION", "RESTORE", dump.substring(1), "FLUSH");
        compareAll("FCALL h 0;FUNCTION LIST LIBRARYNAME one WITHCODE;SET key value");
        assertEquals(":2\r\n", ours.askExact("FCALL", "g", "0"));
        String key = source.askExact("DUMP", "key");
        compare("FUNCTION", "RESTORE", key.substring(key.indexOf('\n') + 1, key.length() - 2));
    }

    @Test
    void checksPermissionsAsRedisDoes() throws IOException {
        compare("FUNCTION", "LOAD", FIRST_LINE + """
            redis.register_function('f', function(keys, args) return redis.call(unpack(args)) end)
            """);
        compareAll("""
            ACL SETUSER app on >secret ~mine* +@scripting +@transaction +get +set -@write;AUTH app secret
            FCALL f 1 mine GET mine;FCALL f 1 other GET mine;FCALL f 0 GET other;FCALL f 0 SET mine 1
            FUNCTION FLUSH;FUNCTION DELETE lib
            FUNCTION LOAD x;FUNCTION RESTORE x;FUNCTION STATS;MULTI;FCALL f 0 GET other;EXEC\
            """);
    }
}
