package io.murmur.client;

import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.Request;
import io.murmur.client.reply.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/// The two keys of a [JobQueue], and the scripts that change them. Each script is atomic, and the client retries it
/// with an operation id. Programs with different versions of the client share these keys, so the layout must stay.
///
/// | key | contents |
/// |---|---|
/// | `{name}:jobs`, a hash | the payload under `ID`, the last failure under `ID:failure`, the highest id under `last` |
/// | `{name}:schedule`, a sorted set | one *ticket* for each job. Its score is the time at which the job is due |
///
/// A ticket has 16 digits for the id, 4 for the attempts so far, and 16 characters that identify the lease. Taking a
/// job replaces its ticket, and makes it due at the end of the lease. So an expired lease needs no cleanup, and the
/// ticket of an earlier worker matches nothing. A dead job has a score that is never due.
///
/// All tickets have the same length and stay in one key. Workers therefore need no room in a full namespace.
final class QueueStore {
    static final int ATTEMPTS_MAX = 9_999;

    private static final int ID_LENGTH = 16;
    private static final int ATTEMPTS_END = 20;

    /// The start of every script. Times come from the leader, so the clocks of the clients do not matter.
    private static final String PRELUDE = """
        local schedule, jobs, DEAD, NO_LEASE = KEYS[1], KEYS[2], 1e15, '0000000000000000'
        local time = redis.call('TIME')
        local now = time[1] * 1000 + math.floor(time[2] / 1000)
        """;

    /// The start of the scripts that remove the ticket in `ARGV[1]`. They return 0 if it is no longer valid.
    private static final String WITH_TICKET = PRELUDE + """
        if redis.call('ZREM', schedule, ARGV[1]) == 0 then return 0 end
        local id, attempts = ARGV[1]:sub(1, 16), ARGV[1]:sub(17, 20)
        """;

    private static final String ADD = PRELUDE + """
        local capacity, due, count = tonumber(ARGV[1]), now + ARGV[2], #ARGV - 2
        if redis.call('ZCARD', schedule) + count > capacity then return false end
        local before = redis.call('HINCRBY', jobs, 'last', count) - count
        for i = 1, count do
          local id = string.format('%016d', before + i)
          redis.call('HSET', jobs, id, ARGV[i + 2])
          redis.call('ZADD', schedule, due, id .. '0000' .. NO_LEASE)
        end
        return before + 1
        """;

    /// The loop is bounded in steps and bytes, so that the script stays short and its reply small.
    private static final String TAKE = PRELUDE + """
        local wanted, attemptsMax, taken, bytes = tonumber(ARGV[1]), tonumber(ARGV[2]), {}, 0
        for step = 1, 1000 do
          local ticket = redis.call('ZRANGEBYSCORE', schedule, '-inf', now, 'LIMIT', 0, 1)[1]
          if not ticket then break end
          local id, attempts = ticket:sub(1, 16), tonumber(ticket:sub(17, 20))
          local payload = redis.call('HGET', jobs, id)
          redis.call('ZREM', schedule, ticket)
          if payload and attempts >= attemptsMax then
            redis.call('ZADD', schedule, DEAD + now, ticket:sub(1, 20) .. NO_LEASE)
          elseif payload then
            ticket = id .. string.format('%04d', attempts + 1) .. ARGV[4]
            redis.call('ZADD', schedule, now + ARGV[3], ticket)
            taken[#taken + 1] = {ticket, payload}
            bytes = bytes + #payload
            if #taken == wanted or bytes >= 1048576 then break end
          end
        end
        return taken
        """;

    private static final String REMOVE = WITH_TICKET + """
        redis.call('HDEL', jobs, id, id .. ':failure')
        return 1
        """;

    private static final String EXTEND = WITH_TICKET + """
        redis.call('ZADD', schedule, now + ARGV[2], ARGV[1])
        return 1
        """;

    private static final String FAIL = WITH_TICKET + """
        local isLast = tonumber(attempts) >= tonumber(ARGV[2])
        redis.call('ZADD', schedule, isLast and DEAD + now or now + ARGV[3], id .. attempts .. NO_LEASE)
        if ARGV[4] == '' then
          redis.call('HDEL', jobs, id .. ':failure')
        else
          redis.call('HSET', jobs, id .. ':failure', ARGV[4])
        end
        return 1
        """;

    /// A job that was revived can have the same ticket again, so the scripts for dead jobs also check the score.
    private static final String IF_DEAD = """
        if tonumber(redis.call('ZSCORE', KEYS[1], ARGV[1]) or 0) < 1e15 then return 0 end
        """;

    private static final String DISCARD = IF_DEAD + REMOVE;

    private static final String REVIVE = IF_DEAD + WITH_TICKET + """
        redis.call('ZADD', schedule, now, id .. '0000' .. NO_LEASE)
        redis.call('HDEL', jobs, id .. ':failure')
        return 1
        """;

    private static final String COUNT = PRELUDE + """
        local due, dead = redis.call('ZCOUNT', schedule, '-inf', now), redis.call('ZCOUNT', schedule, DEAD, '+inf')
        return {due, redis.call('ZCARD', schedule) - due - dead, dead}
        """;

    private static final String LIST_DEAD = PRELUDE + """
        local dead, bytes = {}, 0
        for i, ticket in ipairs(redis.call('ZRANGEBYSCORE', schedule, DEAD, '+inf', 'LIMIT', 0, ARGV[1])) do
          local id = ticket:sub(1, 16)
          dead[i] = {ticket, redis.call('HGET', jobs, id) or '', redis.call('HGET', jobs, id .. ':failure') or ''}
          bytes = bytes + #dead[i][2]
          if bytes >= 1048576 then break end
        end
        return dead
        """;

    private final Caller caller;
    private final String scheduleKey;
    private final String jobsKey;
    private final String name;
    private volatile boolean isNamespaceChecked;

    QueueStore(Caller caller, String name) {
        // The prefix of the name selects the namespace. The rest is the hash tag, which keeps the keys in one slot.
        int prefixLength = name.indexOf(':') + 1;
        if (prefixLength == name.length() || name.contains("{") || name.contains("}")) {
            throw new IllegalArgumentException(
                    "a queue needs a name without braces, such as emails or jobs:emails, not '" + name + "'");
        }
        String stem = name.substring(0, prefixLength) + "{" + name.substring(prefixLength) + "}";
        this.caller = caller;
        this.scheduleKey = stem + ":schedule";
        this.jobsKey = stem + ":jobs";
        this.name = name;
        if (caller.loop().topology() != null) {
            checkNamespaceOnce();
        }
    }

    /// Refuses a namespace that could lose jobs. If the client had not connected yet, the first call does this.
    private void checkNamespaceOnce() {
        if (isNamespaceChecked) {
            return;
        }
        var namespace = caller.awaitTopology(caller.deadline()).namespaceOf(jobsKey.getBytes(StandardCharsets.UTF_8));
        if (!namespace.protocol().equals("raft")) {
            throw new IllegalArgumentException("a queue needs a namespace with protocol = raft, but " + name
                    + " is in the " + namespace.protocol() + " namespace " + namespace.name());
        }
        if (namespace.evictsAllKeysIn(caller.database())) {
            throw new IllegalArgumentException("a size limit could evict the jobs of " + name + " from the namespace "
                    + namespace.name() + " in database " + caller.database() + ". Use another namespace or database");
        }
        isNamespaceChecked = true;
    }

    static long idOf(String ticket) {
        return Long.parseLong(ticket.substring(0, ID_LENGTH));
    }

    static int attemptsOf(String ticket) {
        return Integer.parseInt(ticket.substring(ID_LENGTH, ATTEMPTS_END));
    }

    /// Returns the id of the first job, or the null reply if the jobs would exceed the capacity.
    Reply add(List<byte[]> payloads, long capacity, long delayMillis) {
        List<Object> arguments = new ArrayList<>(List.of(capacity, delayMillis));
        arguments.addAll(payloads);
        return write(ADD, arguments.toArray());
    }

    /// Returns the ticket and the payload of each job that was taken.
    List<Reply> take(int count, int attemptsMax, long leaseMillis) {
        String lease = HexFormat.of().toHexDigits(UUID.randomUUID().getLeastSignificantBits());
        return write(TAKE, count, attemptsMax, leaseMillis, lease).asList();
    }

    boolean acknowledge(String ticket) {
        return write(REMOVE, ticket).asLong() == 1;
    }

    boolean extend(String ticket, long leaseMillis) {
        return write(EXTEND, ticket, leaseMillis).asLong() == 1;
    }

    boolean fail(String ticket, int attemptsMax, long delayMillis, String reason) {
        try {
            return write(FAIL, ticket, attemptsMax, delayMillis, reason).asLong() == 1;
        } catch (NotExecutedException refused) {
            if (!refused.errorCode().equals("OOM")) {
                throw refused;
            }
            // Only the reason needs room.
            return write(FAIL, ticket, attemptsMax, delayMillis, "").asLong() == 1;
        }
    }

    boolean revive(String ticket) {
        return write(REVIVE, ticket).asLong() == 1;
    }

    boolean discard(String ticket) {
        return write(DISCARD, ticket).asLong() == 1;
    }

    JobQueue.Counts counts() {
        List<Reply> counts = read(COUNT).asList();
        return new JobQueue.Counts(
                counts.get(0).asLong(), counts.get(1).asLong(), counts.get(2).asLong());
    }

    /// Returns the ticket, the payload and the last failure of the oldest dead jobs.
    List<Reply> deadJobs(int count) {
        return read(LIST_DEAD, count).asList();
    }

    private Reply write(String script, Object... arguments) {
        checkNamespaceOnce();
        return caller.call(Request.of(commandOf("EVAL", script, arguments)));
    }

    private Reply read(String script, Object... arguments) {
        checkNamespaceOnce();
        return caller.call(caller.requestAvoidingStaleness(commandOf("EVAL_RO", script, arguments)));
    }

    private Command commandOf(String verb, String script, Object... arguments) {
        List<Object> words = new ArrayList<>(List.of(verb, script, 2, scheduleKey, jobsKey));
        Collections.addAll(words, arguments);
        return Command.of(words.toArray());
    }
}
