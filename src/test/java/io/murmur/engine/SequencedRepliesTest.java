package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class SequencedRepliesTest {

    private static final long HOUR = 3_600_000;
    private static final long MINUTE = 60_000;

    private final TreeMap<Key, Item> rows = new TreeMap<>();
    private Engine engine = new Engine(1 << 20);
    private long millis = 5;

    private void restartWithout(Safeguard off) {
        rows.clear();
        engine = new Engine(1 << 20, (_, _) -> {}, Safeguards.without(off));
    }

    private Reply run(Request command) {
        Workspace keys = new Workspace(rows::get, millis);
        Reply reply = engine.run(command, keys, Client.forDatabase(0));
        keys.changes().forEach((key, item) -> rows.compute(key, (_, _) -> item));
        return reply;
    }

    private static Sequenced operation(long number, String... words) {
        return Sequenced.of(Value.of("id").bytes(), number, 0, List.of(Request.of(words)));
    }

    private Reply once(long number, String... words) {
        return run(operation(number, words).wrap(Request.of(words)));
    }

    @Test
    void keepsOneSmallRowForAllOperationsOfAnId() {
        for (int i = 1; i <= 300; i++) {
            assertEquals(Reply.number(i), once(7L * i, "INCR", "n"));
            assertEquals(Reply.number(i), once(7L * i, "INCR", "n"));
        }
        assertEquals(2, rows.size());
        assertEquals(19, lastOperation().content().value().length());
    }

    private Item lastOperation() {
        return Objects.requireNonNull(rows.get(operation(1, "PING").row()));
    }

    @Test
    void refusesADelayedCopyOfAnEarlierOperation() {
        assertEquals(Reply.bulk("2"), afterDelayedIncrement());
        restartWithout(Safeguard.REFUSE_SUPERSEDED);
        assertEquals(Reply.bulk("3"), afterDelayedIncrement());
    }

    private Reply afterDelayedIncrement() {
        once(1, "INCR", "n");
        once(2, "INCR", "n");
        once(1, "INCR", "n");
        return run(Request.of("GET", "n"));
    }

    @Test
    void remembersErrorsAndRepliesWithoutEffect() {
        assertEquals(List.of(Replies.NULL, Replies.NULL), afterDelayedFailures());
        restartWithout(Safeguard.REMEMBER_WITHOUT_EFFECT);
        assertEquals(List.of(Reply.bulk("1"), Reply.bulk("1")), afterDelayedFailures());
    }

    private List<Reply> afterDelayedFailures() {
        return List.of(afterDelayedFailure(1, "SET", "k", "1", "NX"), afterDelayedFailure(2, "INCR", "k"));
    }

    private Reply afterDelayedFailure(long number, String... words) {
        run(Request.of("SET", "k", "text"));
        once(number, words);
        run(Request.of("DEL", "k"));
        once(number, words);
        return run(Request.of("GET", "k"));
    }

    @Test
    void settlesOnlyUnfinishedOperation() {
        once(1, "INCR", "n");
        assertEquals(Reply.number(1), run(operation(1, "INCR", "n").settleCommand(new byte[0], Replies.NULL_ARRAY)));
        assertEquals(Replies.NULL_ARRAY, run(operation(2, "INCR", "n").settleCommand(new byte[0], Replies.NULL_ARRAY)));
        assertEquals(Replies.NULL_ARRAY, once(2, "INCR", "n"));
        assertEquals(Reply.bulk("1"), run(Request.of("GET", "n")));
    }

    @Test
    void keepsReplyForAnHourAndExtendsExpiryOnceAMinute() {
        Set<Long> ends = new TreeSet<>();
        for (; millis < 2 * MINUTE; millis += 1_000) {
            once(millis, "INCR", "n");
            ends.add(lastOperation().expiresAt());
        }
        assertEquals(List.of(HOUR + MINUTE, HOUR + 2 * MINUTE), List.copyOf(ends));

        long last = millis - 1_000;
        millis = last + HOUR;
        assertEquals(Reply.number(120), once(last, "INCR", "n"));
        millis += MINUTE;
        assertEquals(Reply.number(121), once(last, "INCR", "n"));
    }
}
