package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.data.ScanOptions;
import io.murmur.client.data.Script;
import io.murmur.client.internal.routing.Command;
import io.murmur.client.reply.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests the methods that send more than one command, or whose commands could be misread, with scripted replies.
final class ScriptedCommandsTest {
    private static final Script SCRIPT = Script.of("return 1");

    private final List<Object> sent = new ArrayList<>();

    /// Returns commands that return or throw the results in turn, and record the word at `index` of each command.
    private Commands replying(int index, Object... results) {
        return words -> {
            sent.add(words[index]);
            if (results[sent.size() - 1] instanceof MurmurException failure) {
                throw failure;
            }
            return (Reply) results[sent.size() - 1];
        };
    }

    @Test
    void sourceIsSentOnlyAfterNoScript() {
        Commands db = replying(0, new NotExecutedException("unknown", "NOSCRIPT"), Reply.NULL, Reply.NULL);
        db.eval(SCRIPT, List.of(), List.of());
        db.eval(SCRIPT, List.of(), List.of());
        assertEquals(List.of("EVALSHA", "EVAL", "EVALSHA"), sent);
    }

    @Test
    void scriptIsNotSentAgainAfterOtherFailures() {
        Commands db = replying(
                0,
                new NotExecutedException("refused", "NOPERM"),
                new OutcomeUnknownException("", "", "NOSCRIPT", null));
        assertThrows(NotExecutedException.class, () -> db.eval(SCRIPT, List.of(), List.of()));
        assertThrows(OutcomeUnknownException.class, () -> db.eval(SCRIPT, List.of(), List.of()));
        assertEquals(List.of("EVALSHA", "EVALSHA"), sent);
    }

    @Test
    void scanSkipsEmptyPagesAndContinuesAfterAFailure() {
        Commands db =
                replying(1, page("5", "a"), page("6"), new NotExecutedException("down", "CLUSTERDOWN"), page("0", "b"));
        Iterator<String> keys = db.scanAll(ScanOptions.ALL).iterator();
        assertEquals("a", keys.next());
        assertThrows(NotExecutedException.class, keys::hasNext);
        assertEquals("b", keys.next());
        assertFalse(keys.hasNext());
        assertEquals(List.of("0", "5", "6", "6"), sent);
    }

    private static Reply page(String cursor, String... keys) {
        return Reply.list(List.of(
                Reply.string(cursor),
                Reply.list(Stream.of(keys).map(Reply::string).toList())));
    }

    @Test
    void onlyTheOptionBlockMakesAStreamReadWait() {
        Command blocking = Command.of("XREADGROUP", "GROUP", "block", "0", "BLOCK", 5_000, "STREAMS", "jobs", ">");
        assertTrue(blocking.mayBlock());
        assertEquals(Duration.ofSeconds(5).toNanos(), BlockingTime.nanosOf(blocking));
        assertFalse(Command.of("XREAD", "STREAMS", "block", "0").mayBlock());
    }
}
