package io.murmur.script;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Request;
import io.murmur.script.lua.Compiler;
import io.murmur.testing.Full;
import io.murmur.testing.Tier;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests that scripts are aborted before they exhaust time, memory or stack, and that no other exception is thrown.
@Execution(ExecutionMode.CONCURRENT)
final class ScriptLimitsTest {
    /// Scripts that never end, or do not end within the budget.
    static final List<String> EXCESSIVE = """
        while true do end
        local function f() return f() end f()
        while true do pcall(error) end
        local function f(n) if n == 0 then error() end f(n - 1) end while true do pcall(f, 50) end
        while true do redis.call('incr', 'a') end
        for i = 1, 1e9 do redis.call('zadd', 'z', i, i) end
        while true do redis.pcall('incrby', 'a', 'x') end
        redis.call('setrange', 'a', 1e6, 'x') while true do redis.call('bitcount', 'a') end
        while true do loadstring('return (') end
        while true do local s = tostring(1e-300) end
        while true do tonumber('1.5') end
        local t = {a=1} while true do for k, v in pairs(t) do t.a = t.a + 1 end end
        string.find(('a'):rep(40), ('a*'):rep(40) .. 'b')
        string.find(('a'):rep(1e6), ('a'):rep(1e5) .. 'b', 1, true)
        table.insert({}, -2e9, 1)
        local s = 'a' while true do s = s .. s end
        string.rep('abc', 2e9)
        local t = {} for i = 1, 1e9 do t[-i] = i end
        local f while true do local g = f f = function() return g end end
        local t = {} for i = 1, 40 do t = {t, t, t, t} end cjson.encode(t)
        local t = {} for i = 1, 40 do t = {t, t, t, t} end cmsgpack.pack(t)
        local t = {} for i = 1, 12 do t = {t, t, t, t, t, t} end return t
        local t = {} t[1] = t return t
        local function f() f() end f()
        local function f() string.gsub('a', '.', f) end f()
        return setmetatable({}, {__index=function(t, k) return t[k] end}).a
        string.find(('a'):rep(1e5), ('a?'):rep(1e5))
        cjson.decode(('['):rep(1e5))
        cmsgpack.unpack(string.char(0x91):rep(1e5))
        """.lines().toList();

    private final ScriptedKeys keys = new ScriptedKeys();

    @Test
    @Full
    void abortsExcessiveScriptsEvenInProtectedCalls() {
        // Comparing a string with itself uses up most of the steps in no time, which keeps the test short.
        String start = "local s = ('a'):rep(1.6e6) for i = 1, 150 do local _ = s == s end ";
        assertEquals("nil", keys.eval(start));
        for (String script : EXCESSIVE) {
            assertThrows(
                    Aborted.class, () -> keys.eval(start + "return {pcall(function() " + script + " end)}"), script);
            assertEquals("1", keys.eval("return 1"));
        }
    }

    @Test
    void sharesStepBudgetWithinATransaction() {
        Request half = Request.of("EVAL", "for i = 1, " + ScriptedKeys.LIMITS.scriptSteps() / 2 + " do end", "0");
        Workspace transaction = new Workspace(_ -> null, 0);
        assertEquals(Replies.NULL, keys.engine.run(half, transaction, Client.forDatabase(0)));
        assertThrows(Aborted.class, () -> keys.engine.run(half, transaction, Client.forDatabase(0)));
    }

    @Test
    void countsElementsThatCommandsScan() {
        keys.eval("for i = 1, 4000 do redis.call('rpush', 'l', i) redis.call('sadd', 's', i) end");
        keys.eval("redis.call('hset', 'h', ('a'):rep(4000), 1)");
        for (String command : List.of(
                "'lpos', 'l', 'absent'",
                "'lrem', 'l', 0, 'absent'",
                "'linsert', 'l', 'before', 'absent', 'x'",
                "'sdiff', 's', 's'",
                "'hscan', 'h', 0, 'match', '*' .. ('a'):rep(100) .. 'b'")) {
            assertEquals("nil", keys.eval("redis.call(" + command + ")"), command);
            String loop = "for i = 1, 2000 do redis.call(" + command + ") end";
            assertTrue(reasonFor(loop).contains("murmur.commands.script-steps-max"), command);
        }
    }

    @Test
    void emptiesALargeQueueWithinTheDefaultLimits() {
        String script = """
            for id = 1, 30000 do
              local job = 'queue:' .. id
              redis.call('hmget', job, 'owner', 'group')
              redis.call('del', job, job .. ':logs', job .. ':lock', job .. ':parents', job .. ':done')
              redis.call('zrem', 'queue:delayed', id)
            end
            return 1
            """;
        assertEquals("1", new ScriptedKeys(WorkLimits.DEFAULT).eval(script));
    }

    @Test
    void countsOnlyTheMemoryThatAScriptStillHolds() {
        ScriptedKeys small = new ScriptedKeys(new WorkLimits(30_000, 400_000_000, 1 << 20));
        String make = "local function make(i) return ('a'):rep(1e4) .. i end local t = {} ";
        assertEquals("nil", small.eval(make + "for i = 1, 1000 do t[i % 10] = make(i) end"));
        assertEquals("nil", small.eval(make + "pcall(function() for i = 1, 1000 do t[1] = make(i) end end)"));
        for (String holder : List.of(
                "for i = 1, 1000 do t[i] = make(i) end",
                "for i = 1, 1000 do t[make(i)] = true end",
                "for i = 1, 1000 do t = setmetatable({make(i)}, t) end",
                "for i = 1, 1000 do local s = make(i) t[i] = function() return s end end",
                "for i = 1, 1000 do t[i] = make(i):gmatch('b') end",
                "for i = 1, 1000 do t[i] = loadstring('return \"' .. make(i) .. '\"') end",
                "local function f(n, ...) if n > 0 then f(n - 1, make(n)) end end f(150)",
                "local g local function f(n) return g(n) end g = function(n) if n > 0 then f(n - 1, make(n)) end end"
                        + " g(150)",
                "local function f(n) if n > 0 then (make(n) .. 'b'):gsub('b', function() f(n - 1) end) end end"
                        + " f(60)")) {
            Aborted aborted = assertThrows(Aborted.class, () -> small.eval(make + holder), holder);
            assertTrue(String.valueOf(aborted.getMessage()).contains("script-bytes-max"), holder);
        }
    }

    @Test
    void checksTimeLimitWhileRunning() {
        StoredKeys late = new StoredKeys() {
            @Override
            public @Nullable Item find(Key key) {
                return null;
            }

            @Override
            public void checkTime() {
                throw new Aborted("TOOLARGE", "late");
            }
        };
        Request endless = Request.of("EVAL", "while true do end", "0");
        Aborted aborted = assertThrows(
                Aborted.class, () -> keys.engine.run(endless, new Workspace(late, 0), Client.forDatabase(0)));
        assertEquals("late", aborted.getMessage());
    }

    @Test
    void errorNamesExceededLimit() {
        assertTrue(reasonFor("string.rep('a', 2^26)").contains("64 MiB of memory"));
        assertTrue(reasonFor("local function f() f() end f()").contains("200 levels"));
    }

    private String reasonFor(String script) {
        return String.valueOf(
                assertThrows(Aborted.class, () -> keys.eval(script)).getMessage());
    }

    @Test
    void nestsRepliesUpToTheLimit() {
        String deepest = "{".repeat(14) + "}".repeat(14);
        assertEquals("[".repeat(14) + "]".repeat(14), keys.eval("return " + deepest));
        assertThrows(Aborted.class, () -> keys.eval("return {" + deepest + "}"));
    }

    @Test
    void refusesSourcesThatAreInvalidOrTooComplex() {
        for (String source : List.of(
                "return (",
                "return 1..2",
                "break",
                "\033Lua",
                "return " + "(".repeat(10_000),
                "local a " + "a,".repeat(100_000) + "a = 1",
                "return " + "1,".repeat(300) + "1",
                " ".repeat(Compiler.SOURCE_BYTES_MAX + 1))) {
            String answer = keys.eval(source);
            assertTrue(answer.startsWith("-ERR Error compiling script (new function): user_script:"), answer);
        }
        assertThrows(Aborted.class, () -> keys.eval("local a return " + "a or ".repeat(40_000) + "a"));
        assertTrue(keys.stored.isEmpty());
    }

    @Test
    void throwsOnlyLuaErrorsForRandomArguments() {
        String script = """
            math.randomseed(ARGV[1])
            local values = {0, 1, -1, 2, 40, 0.5, 2^31, -2^31, 1/0, 0/0, 1e300, '', 'a', '%', '=', '%s%c%x', '(.)%1',
              'i0c0s', 'get', '[1]', true, false, {}, {3, 2, 1}, {a={}}, type, cjson.null}
            local function any(count)
              if count > 0 then return values[math.random(#values + 1)], any(count - 1) end
            end
            local functions = {}
            for _, library in ipairs{_G, string, table, math, bit, cjson, cmsgpack, struct, redis} do
              for _, f in pairs(library) do table.insert(functions, f) end
            end
            for i = 1, 200 do pcall(functions[math.random(#functions)], any(math.random(0, 4))) end
            return 1
            """;
        for (int seed = 0;
                seed < Math.ceilDiv(Integer.getInteger("murmur.scripts", Tier.choose(600, 3_000)), 20);
                seed++) {
            try {
                assertEquals("1", keys.ask("EVAL", script, "0", Integer.toString(seed)), "seed " + seed);
            } catch (Aborted _) {
                // Some arguments make the script exceed a limit.
            }
        }
    }
}
