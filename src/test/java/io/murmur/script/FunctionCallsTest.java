package io.murmur.script;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.KnownCommands;
import io.murmur.engine.Engine;
import io.murmur.engine.SortedKeys;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what a call sees of earlier calls, what it costs, and the limits of libraries.
final class FunctionCallsTest {
    private static final WorkLimits LIMITS = new WorkLimits(30_000, 1_000_000, 16 << 20);

    private final Engine engine;
    private Catalog.Versioned known = Catalog.Versioned.NONE;

    FunctionCallsTest() {
        ScriptCommands scripts = new ScriptCommands(KnownCommands.TABLE, LIMITS);
        this.engine = new Engine(1 << 20, scripts.functions(() -> known, Safeguards.ALL));
    }

    private static Library library(String name, String code) {
        return Library.load(Value.of("#!lua name=" + name + "\n" + code).bytes());
    }

    private void load(String name, String code) {
        known = new Catalog.Versioned(known.catalog().with(library(name, code), true), known.version() + 1);
    }

    private static Workspace workspace() {
        return new Workspace(new SortedKeys(new TreeMap<>()), 0);
    }

    private Reply call(String function) {
        return engine.run(Request.of("FCALL", function, "0"), workspace(), Client.forDatabase(0));
    }

    /// Calls `f` in one transaction, so that all calls share one limit of steps.
    private void callInTransaction(int times) {
        List<Request> calls = Collections.nCopies(times, Request.of("FCALL", "f", "0"));
        Reply reply = engine.runAll(calls, workspace(), Client.forDatabase(0));
        assertEquals(new Reply.Array(Collections.nCopies(times, Reply.number(1))), reply);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "n = n + 1 return n",
                "t.n = (t.n or 0) + 1 return t.n",
                "table.insert(t.inner, 1) return #t.inner",
                "rawset(t, #t + 1, 1) return #t",
                "local first = getmetatable(t) and 2 or 1 setmetatable(t, {}) return first",
                "table.sort(pair, function(a, b) return a == second end) second = pair[2] return pair[2]",
                "return count()",
                "return tonumber(digits())",
                "return tostring({}) ~= tostring(t) and tostring({}) ~= tostring(t.inner) and 1"
            })
    void callSeesNothingOfEarlierCalls(String body) {
        load("lib", """
            local n, t, pair, second = 0, {inner = {}}, {1, 2}, 2
            local count = (function() local calls = 0 return function() calls = calls + 1 return calls end end)()
            local digits = %s
            redis.register_function('f', function() %s end)
            """.formatted(body.contains("digits") ? "('123'):gmatch('.')" : "nil", body));
        for (int i = 0; i < 3; i++) {
            assertEquals(Reply.number(1), call("f"));
        }
    }

    @Test
    void abortedCallLeavesNothingBehind() {
        load("lib", """
            local n = 0
            redis.register_function('spin', function() while true do n = n + 1 end end)
            redis.register_function('f', function() return n end)
            """);
        assertThrows(Aborted.class, () -> call("spin"));
        assertEquals(Reply.number(0), call("f"));
    }

    /// Running this library takes a tenth of the limit of steps, so a hundred runs would exceed it.
    @Test
    void runsALibraryAgainOnlyAfterACallHasChangedIt() {
        String slow = "local t = {1} for i = 1, 100000 do end ";
        load("lib", slow + "redis.register_function('f', function() local own = {} own[1] = t[1] return own[1] end)");
        callInTransaction(100);
        load("lib", slow + "redis.register_function('f', function() t[1] = 1 return 1 end)");
        assertThrows(Aborted.class, () -> callInTransaction(100));
    }

    /// Compiling this library takes more than half of the limit of steps.
    @Test
    void compilesALibraryOnlyOnce() {
        String large = "local n redis.register_function('f', function() n = 1 return n end) --" + "x".repeat(50_000);
        load("lib", large);
        callInTransaction(100);
        load("other", large.replace("'f'", "'g'"));
        Reply reply = engine.runAll(
                List.of(Request.of("FCALL", "f", "0"), Request.of("FCALL", "g", "0")),
                workspace(),
                Client.forDatabase(0));
        assertEquals(Reply.array(Reply.number(1), Reply.number(1)), reply);
    }

    @Test
    void onlyAllowOomPermitsTheHeadroom() {
        load("lib", """
            redis.register_function('plain', function() end)
            redis.register_function{function_name = 'frugal', flags = {'allow-oom'}, callback = function() end}
            """);
        for (String function : List.of("plain", "frugal")) {
            Workspace workspace = new Workspace(
                    new SortedKeys(new TreeMap<>()), 0, CommandEnvironment.STANDALONE, () -> 0, Long.MAX_VALUE);
            engine.run(Request.of("FCALL", function, "0"), workspace, Client.forDatabase(0));
            assertEquals(function.equals("frugal"), workspace.mayUseHeadroom());
        }
    }

    private static void assertLimit(String part, int libraries, IntFunction<String> code) {
        CommandError error = assertThrows(CommandError.class, () -> {
            Catalog catalog = Catalog.EMPTY;
            for (int i = 0; i < libraries; i++) {
                String register = "redis.register_function('f" + i + "', function() return kept end)";
                catalog = catalog.with(library("lib" + i, "local kept " + code.apply(i) + "\n" + register), false);
            }
            catalog.encode(Catalog.STORED_BYTES_MAX);
        });
        assertTrue(
                error.reply() instanceof Reply.Failure(var errorCode, var message)
                        && errorCode.equals("TOOLARGE")
                        && message.contains(part),
                error::getMessage);
    }

    @Test
    void refusesLibrariesBeyondTheLimits() {
        assertLimit("256 libraries", 257, _ -> "");
        assertLimit("4096 functions", 1, _ -> "for i = 1, 1e9 do redis.register_function('g' .. i, redis.log) end");
        assertLimit(
                "4096 functions",
                2,
                n -> "for i = 1, 3e3 do redis.register_function(i .. '_" + n + "', redis.log) end");
        assertLimit("256 KiB", 1, _ -> "--" + "x".repeat(256 << 10));
        assertLimit("1 MiB of code", 5, _ -> "--" + "x".repeat(250 << 10));
        assertLimit("8 MiB in memory", 3, _ -> "kept = ('x'):rep(3e6)");
        assertLimit("16 MiB of memory", 1, _ -> "kept = ('x'):rep(2e7)");
        assertLimit("steps", 1, _ -> "local text = ('x'):rep(1e6) while text:find('y', 1, true) == nil do end");
        byte[] noise = new byte[100 << 10];
        assertLimit("after compression", 2, n -> {
            new Random(n).nextBytes(noise);
            return "--" + HexFormat.of().formatHex(noise);
        });
    }

    @Test
    void readsTheStoredFormOfThisRelease() {
        Catalog catalog = new Catalog(List.of(new Library(
                "l",
                Value.of("code"),
                List.of(
                        new Library.Function("f", null, List.of()),
                        new Library.Function("g", Value.of("d"), List.of("no-writes"))),
                300)));
        assertEquals(
                catalog,
                Catalog.decode(Value.ofOwned(HexFormat.of()
                        .parseHex("789c6364cc6149ce4f495dc3c4c498c6c0c098cec898c2c89997af5b5e9459925a0c006a8607a5"))));
        assertEquals(catalog, Catalog.decode(catalog.encode(Catalog.STORED_BYTES_MAX)));
        assertEquals(Catalog.EMPTY, Catalog.decode(Catalog.EMPTY.encode(0)));
    }

    @Test
    void loadsALibraryForValkeyOnceAllNodesCanRunIt() {
        String code = "server.register_function('f', function() return server.call('incr', 'k') end)";
        load("valkey", code);
        assertEquals(Reply.number(1), call("f"));

        Request load = Request.of("FUNCTION", "LOAD", "#!lua name=valkey\n" + code);
        assertEquals(Reply.bulk("valkey"), CatalogChange.parse(load, true).reply());
        CommandError refusal = assertThrows(CommandError.class, () -> CatalogChange.parse(load, false));
        assertTrue(refusal.reply().toString().contains("upgrade all of them first"), refusal.toString());
    }
}
