package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.KnownCommands;
import io.murmur.capacity.Evictable;
import io.murmur.capacity.FixedCapacity;
import io.murmur.capacity.NamespaceCapacity;
import io.murmur.capacity.Room;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.engine.lock.LockCommands;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.script.ScriptCommands;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests which writes run when a limit is reached or the disks are below their reserve.
final class RoomCheckTest implements CommandEnvironment {

    private static final String DONE = "done";

    // The following scripts have the shape of those of job queues.
    private static final String ADD_JOB = """
        local id = redis.call('INCR', 'id')
        redis.call('HSET', 'job:' .. id, 'data', string.rep('x', 100))
        redis.call('LPUSH', 'wait', id)
        redis.call('XADD', 'events', 'MAXLEN', ARGV[1], '*', 'event', 'added')
        """;
    private static final String FETCH_JOB = """
        local id = redis.call('RPOPLPUSH', 'wait', 'active')
        redis.call('SET', 'lock:' .. id, 'token', 'PX', 30000)
        redis.call('HSET', 'job:' .. id, 'processedOn', 1800000000000)
        redis.call('XADD', 'events', '*', 'event', 'active')
        """;
    private static final String FINISH_JOB = """
        redis.call('DEL', 'lock:' .. ARGV[1])
        redis.call('LREM', 'active', -1, ARGV[1])
        redis.call('ZADD', 'completed', 1, ARGV[1])
        redis.call('HSET', 'job:' .. ARGV[1], 'result', string.rep('x', 10000))
        """;
    private static final String CHECK_STALLED = """
        redis.call('SET', 'stalled-check', 1, 'PX', 30000)
        redis.call('SADD', 'stalled', unpack(redis.call('LRANGE', 'active', 0, -1)))
        """;
    private static final String REPORT_PROGRESS = """
        redis.call('HSET', 'job:1', 'progress', 50)
        redis.call('XADD', 'events', '*', 'event', 'progress')
        """;

    private final Engine engine = new Engine(1 << 20, (commands, self) -> {
        new ScriptCommands(KnownCommands.TABLE, WorkLimits.DEFAULT).addTo(commands, self);
        new LockCommands(KnownCommands.TABLE, Safeguards.ALL).addTo(commands, self);
    });
    private final TreeMap<Key, Item> rows = new TreeMap<>();
    private final FixedCapacity capacity = new FixedCapacity();
    private Room diskRoom = Room.FREE;

    @Override
    public NamespaceCapacity capacity() {
        return capacity;
    }

    @Override
    public Room diskRoom() {
        return diskRoom;
    }

    @Override
    public boolean hasSizeLimits() {
        return true;
    }

    /// Returns [#DONE], or the code of the error.
    private String execute(Function<Workspace, Reply> commands) {
        Workspace workspace = new Workspace(new SortedKeys(rows), 1_800_000_000_000L, this, () -> 0, 32 << 20);
        Reply reply;
        try {
            reply = commands.apply(workspace);
            workspace.changes().forEach((key, item) -> rows.compute(key, (_, _) -> item));
        } catch (Aborted aborted) {
            reply = aborted.reply();
        }
        return reply instanceof Reply.Failure failure ? failure.code() : DONE;
    }

    private String run(Request command) {
        return execute(workspace -> engine.runOrAbortIfUnknown(command, workspace, Client.forDatabase(0)));
    }

    /// Runs one command, or a transaction of commands that are separated by semicolons.
    private String run(String line) {
        List<Request> commands = Arrays.stream(line.split("; ", -1))
                .map(command -> Request.of(command.split(" ", -1)))
                .toList();
        return commands.size() == 1
                ? run(commands.getFirst())
                : execute(workspace -> engine.runAll(commands, workspace, Client.forDatabase(0)));
    }

    private String eval(String script, String argument) {
        return run(Request.of("EVAL", script, "0", argument));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        GET text                                                    | done | done
        DEL text list                                               | done | done
        DELEX text IFEQ value                                       | done | done
        KV.ONCE id DELIFEQ text value                               | done | done
        KV.ONCE id XDELEX stream DELREF IDS 1 1-1                   | done | done
        SET text longer-value IFEQ value PX 30000                   | done | OOM
        SET text longer-value IFEQ value                            | OOM  | OOM
        MSETEX 1 new value EX 10                                    | OOM  | OOM
        XDELEX stream IDS 1 1-1; SET result value                   | done | OOM
        EXPIRE text 100000                                          | done | done
        HEXPIRE hash 100 FIELDS 1 f                                 | done | done
        SET text VALUE                                              | done | done
        SET text longer-value                                       | OOM  | OOM
        SET new value                                               | OOM  | OOM
        SET new value EX 10                                         | OOM  | OOM
        SET text value NX                                           | done | done
        HSET hash other value                                       | OOM  | OOM
        LPUSH list c                                                | OOM  | OOM
        XADD stream * f v                                           | OOM  | OOM
        COPY text new                                               | OOM  | OOM
        KV.ONCE id LPUSH list c                                     | OOM  | OOM
        KV.FENCE 5 LPUSH list c                                     | OOM  | OOM
        KV.FENCE 5 LPOP list                                        | done | done
        SCRIPT LOAD return                                          | done | done
        RENAME text longer-name                                     | done | OOM
        LMOVE list working LEFT RIGHT                               | done | OOM
        BLMOVE list working LEFT RIGHT 0                            | done | OOM
        XREADGROUP GROUP group worker STREAMS stream >              | done | OOM
        XGROUP CREATE other group 0 MKSTREAM                        | done | OOM
        SET lock token NX PX 30000                                  | done | OOM
        SET lock token NX EX 86400                                  | OOM  | OOM
        KV.LOCK new owner 30000                                     | done | OOM
        KV.LOCK held owner 60000                                    | done | done
        SADD queues a; LPUSH list c                                 | OOM  | OOM
        HSET job f v; EXPIRE job 60; LPUSH list c                   | OOM  | OOM
        SET forever v; SET lease v EX 60                            | OOM  | OOM
        LPUSH list c; LTRIM list 0 1                                | done | done
        LPOP missing; SET new value                                 | OOM  | OOM
        LPOP list; ZADD started 1 a                                 | done | OOM
        XDEL stream 1-1; SET result value                           | done | OOM
        XTRIM stream MAXLEN 0; SET a b                              | OOM  | OOM
        SADD workers w; HSET w beat 1; EXPIRE w 60                  | done | OOM
        """)
    void judgesWritesByTheirEffects(String line, String inHeadroom, String beyondHeadroom) {
        assertEquals(
                DONE,
                run("SET text value; RPUSH list a b; HSET hash f v; XADD stream 1-1 f v; XGROUP CREATE stream group 0;"
                        + " KV.LOCK held owner 30000"));
        var rowsBefore = new TreeMap<>(rows);
        capacity.setRoom(0, Room.HEADROOM);
        assertEquals(inHeadroom, run(line));

        rows.clear();
        rows.putAll(rowsBefore);
        capacity.setRoom(0, Room.NONE);
        assertEquals(beyondHeadroom, run(line));
        assertEquals(
                List.of(inHeadroom, beyondHeadroom).stream()
                        .filter("OOM"::equals)
                        .count(),
                capacity.refusals());
    }

    @ParameterizedTest
    @CsvSource({"false, OOM", "true, DISKFULL"})
    void workersDrainWhileProducersAreRefused(boolean isDisk, String refusal) {
        // The list and the stream have pages.
        for (int i = 0; i < 3_000; i++) {
            assertEquals(DONE, eval(ADD_JOB, "10000"));
        }
        setRoom(isDisk, Room.HEADROOM);
        assertEquals(refusal, eval(ADD_JOB, "10000"));
        assertEquals(refusal, eval(ADD_JOB, "10"), "trimming the events frees more than the job takes");
        assertEquals(DONE, eval(FETCH_JOB, ""));
        assertEquals(DONE, eval(CHECK_STALLED, ""));
        assertEquals(DONE, eval(REPORT_PROGRESS, ""));
        assertEquals(DONE, eval(FINISH_JOB, "1"));
        assertEquals(DONE, eval(FETCH_JOB, ""));

        setRoom(isDisk, Room.NONE);
        assertEquals(refusal, eval(FINISH_JOB, "2"));
        assertEquals(DONE, eval("redis.call('SET', 'lock:2', 'token', 'PX', 60000)", ""));
        assertEquals(DONE, eval("redis.call('DEL', 'job:1')" + FINISH_JOB.replace("10000", "100"), "2"));
    }

    @Test
    void overwritesEndBeforeTheDiskStopsRemovals() {
        assertEquals(DONE, run("SET a 1; SET b 1; RPUSH list a b; XADD stream 1-1 f v; XADD stream 1-2 f v"));
        diskRoom = Room.HEADROOM;
        assertEquals(DONE, run("SET a 2; SET b 2"));

        diskRoom = Room.NONE;
        assertEquals("DISKFULL", run("SET a 3; SET b 3"));
        assertEquals("DISKFULL", eval("redis.call('SET', 'a', '3', 'EX', 60)", ""));
        assertEquals(DONE, eval("redis.call('EXPIRE', 'a', 60)", ""));
        assertEquals(DONE, eval("redis.call('LPOP', 'list')", ""));
        assertEquals(DONE, eval("redis.call('XDEL', 'stream', '1-1')", ""));
        assertEquals(DONE, eval("redis.call('DEL', 'b')", ""));
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void workersFinishWithoutAnyRoom(boolean isDisk) {
        assertEquals(
                DONE,
                run("XGROUP CREATE s g 0 MKSTREAM; XGROUP CREATE s other 0; XADD s 1 f v; SET lock me PX 100;"
                        + " XREADGROUP GROUP g c STREAMS s >"));
        setRoom(isDisk, Room.NONE);
        for (String line : List.of(
                "SET lock me IFEQ me PX 30000",
                "XACKDEL s g ACKED IDS 1 1",
                "XDELEX s IDS 1 1",
                "DELEX lock IFEQ me")) {
            var rowsBefore = new TreeMap<>(rows);
            assertEquals(DONE, run(line), line);
            assertNotEquals(rowsBefore, rows, line);
        }
    }

    private void setRoom(boolean isDisk, Room room) {
        diskRoom = isDisk ? room : Room.FREE;
        capacity.setRoom(0, isDisk ? Room.FREE : room);
    }

    @Test
    void bookkeepingMustBeSmall() {
        capacity.setRoom(0, Room.HEADROOM);
        assertEquals("OOM", run("SET lock " + "x".repeat(5_000) + " NX EX 10"));
    }

    @Test
    void scriptWithAllowOomMayUseTheHeadroom() {
        String write = "return redis.pcall('LPUSH', 'list', 'a')";
        capacity.setRoom(0, Room.HEADROOM);
        assertEquals("OOM", eval(write, ""));
        assertEquals(DONE, eval("#!lua flags=no-writes\nreturn redis.call('LLEN', 'list')", ""));
        assertEquals(DONE, eval("#!lua flags=allow-oom\n" + write, ""));
        capacity.setRoom(0, Room.NONE);
        assertEquals("OOM", eval("#!lua flags=allow-oom\n" + write, ""));
    }

    @Test
    void onlyTheFullDatabaseRefuses() {
        capacity.setRoom(1, Room.HEADROOM);
        assertEquals(DONE, run("RPUSH list a"));
        assertEquals("OOM", run("MOVE list 1"));
        assertEquals("OOM", run("COPY list list DB 1"));
        assertEquals("OOM", run("LPOP list; SELECT 1; SET a b"));
        assertEquals(DONE, run("MOVE list 2"));
    }

    @Test
    void retryOfAnExecutedWriteIsNotRefused() {
        Request push = Request.of("LPUSH", "list", "a");
        Request sequenced = Sequenced.of(new byte[] {1}, 1, 0, List.of(push)).wrap(push);
        assertEquals(DONE, run("KV.ONCE first LPUSH list a"));
        assertEquals(DONE, run(sequenced));

        capacity.setRoom(0, Room.NONE);
        assertEquals(DONE, run("KV.ONCE first LPUSH list a"));
        assertEquals(DONE, run(sequenced));
        assertEquals("OOM", run("KV.ONCE second LPUSH list a"));

        capacity.setRoom(0, Room.FREE);
        assertEquals(DONE, run("KV.ONCE second LPUSH list a"));
    }

    @Test
    void keyMayOutgrowALimitThatWillEvictIt() {
        capacity.setBytesMax(1_000);
        capacity.setEvictable(Evictable.EXPIRING);
        for (String command : List.of("APPEND key ", "SADD key ", "RPUSH key ", "XADD key * f ")) {
            assertEquals(DONE, run("DEL key"));
            assertEquals(DONE, run(command + "x".repeat(600)));
            assertEquals("OOM", run(command + "y".repeat(600)), "the key does not expire");
            assertEquals(DONE, run("EXPIRE key 100"));
            assertEquals("OOM", run(command + "y".repeat(1_100)), "the value can never fit");
            assertEquals(DONE, run(command + "y".repeat(600)), command);
            assertEquals("OOM", run("COPY key other"));
        }
    }

    @Test
    void keyMustNotExceedTheWholeLimit() {
        capacity.setBytesMax(1_000);
        assertEquals(DONE, run("SET key " + "x".repeat(900)));
        assertEquals("OOM", run("APPEND key " + "x".repeat(200)));
        assertEquals("OOM", run("SET other " + "x".repeat(1_100)));
        assertTrue(rows.containsKey(Key.of("key")));
    }
}
