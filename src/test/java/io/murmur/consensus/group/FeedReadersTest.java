package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.archive.PackedEntries;
import io.murmur.engine.keyspace.FeedSettings;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.transport.redis.Resp;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A reader of a change feed gets the next change or an error. A command of this group may return 16 MiB.
final class FeedReadersTest {

    private static final int RETENTION_SECONDS = 30;
    private static final FeedSettings ON =
            new FeedSettings("default", "__changes__", RETENTION_SECONDS * 1_000, 1 << 30, 1 << 30);
    private static final long CALLER = 7;
    private static final int BACKLOG = 36;

    private final List<TestGroup> all = TestGroup.three(Safeguards.ALL);
    private TestGroup leader = all.getFirst();
    private long commands;

    @BeforeEach
    void elect() {
        leader.lead(all.get(1), all.get(2));
    }

    private void setFeed(@Nullable FeedSettings settings) {
        all.forEach(replica -> replica.feed = settings);
        passSeconds(1);
    }

    private void passSeconds(int seconds) {
        for (int second = 0; second < seconds; second++) {
            for (TestGroup replica : all) {
                replica.nanos += TimeUnit.SECONDS.toNanos(1);
                replica.wallMillis += 1_000;
            }
            leader.keepLimits();
            leader.endBatch();
            TestGroup.settle(all.toArray(TestGroup[]::new));
        }
    }

    private void failOver(boolean acceptsLoss) {
        leader = all.get(1);
        if (acceptsLoss) {
            leader.raft.recover(Set.of(leader.node));
        }
        // Otherwise the new leader would hand the group back.
        leader.unreachable.add(all.getFirst().node);
        leader.winWithoutSyncingFirstEntry(all.get(2));
        leader.nanos += TimeUnit.MILLISECONDS.toNanos(100);
        leader.tick();
        passSeconds(1);
    }

    private Reply run(String line) {
        leader.submitLast(CALLER, ++commands, 1, line.split(" ", -1));
        TestGroup.settle(all.toArray(TestGroup[]::new));
        return Objects.requireNonNull(leader.answer(CALLER, commands));
    }

    private String errorOf(String line) {
        return run(line) instanceof Reply.Failure failure ? failure.code() : "none";
    }

    private static List<Reply> listIn(Reply reply) {
        assertFalse(reply instanceof Reply.Failure, reply::toString);
        return Resp.elements(reply);
    }

    private static List<String> idsOf(Reply entries) {
        return listIn(entries).stream()
                .map(entry -> Resp.text(listIn(entry).getFirst()))
                .toList();
    }

    /// Runs `XREAD` or `XREADGROUP`.
    private List<String> read(String line) {
        List<Reply> streams = listIn(run(line));
        return streams.isEmpty() ? List.of() : idsOf(listIn(streams.getFirst()).getLast());
    }

    private List<String> readPacked(String position) {
        List<String> ids = new ArrayList<>();
        for (Reply stream : listIn(run("XREAD PACKED STREAMS __changes__ " + position))) {
            var entries =
                    new PackedEntries(Value.ofOwned(((Reply.Bulk) listIn(stream).getLast()).bytes()));
            while (entries.next()) {
                ids.add(entries.id().toString());
            }
        }
        return ids;
    }

    /// Returns the ids of all pages, each of which is asked for with the last id so far.
    private static List<String> pages(String start, Function<String, List<String>> pageAfter) {
        List<String> ids = new ArrayList<>();
        for (List<String> page = pageAfter.apply(start); !page.isEmpty(); page = pageAfter.apply(ids.getLast())) {
            ids.addAll(page);
        }
        return ids;
    }

    private void assertEveryReaderGets(int count) {
        List<String> ids = pages("0", id -> read("XREAD STREAMS __changes__ " + id));
        assertEquals(count, ids.size());
        assertEquals(ids, pages("0", id -> read("XREAD COUNT 1000000000 BLOCK 1 STREAMS __changes__ " + id)));
        assertEquals(ids, pages("0", this::readPacked));
        assertEquals(ids, pages("-", id -> idsOf(run("XRANGE __changes__ " + after(id) + " +"))));
        assertEquals(ids.reversed(), pages("+", id -> idsOf(run("XREVRANGE __changes__ " + after(id) + " -"))));
        run("XGROUP CREATE __changes__ index 0");
        assertEquals(ids, pages("", _ -> read("XREADGROUP GROUP index one STREAMS __changes__ >")));
        assertEquals(ids, pages("0", id -> read("XREADGROUP GROUP index one STREAMS __changes__ " + id)));
        passSeconds(2);
        assertEquals(ids, pages("", _ -> idsOf(run("XCLAIM __changes__ index two 1000 " + String.join(" ", ids)))));
        List<String> claimed = new ArrayList<>();
        String cursor = "0-0";
        do {
            List<Reply> reply = listIn(run("XAUTOCLAIM __changes__ index three 0 " + cursor));
            cursor = Resp.text(reply.getFirst());
            claimed.addAll(idsOf(reply.get(1)));
        } while (!cursor.equals("0-0"));
        assertEquals(ids, claimed);
    }

    private static String after(String id) {
        return id.length() == 1 ? id : "(" + id;
    }

    @Test
    void cutsABacklogIntoPagesButNotARangeWithAnEnd() {
        setFeed(ON);
        for (int i = 0; i < BACKLOG; i++) {
            run("SET key " + "v".repeat(500_000));
        }

        assertEveryReaderGets(BACKLOG);
        String bounded = "XRANGE __changes__ - " + Long.MAX_VALUE;
        String advice = run(bounded).toString().replaceFirst(".*TOOLARGE.*(COUNT \\d+).*", "$1");
        assertEquals(advice, "COUNT " + idsOf(run(bounded + " " + advice)).size());
    }

    @Test
    void returnsAnEntryWithMoreFieldsThanAnOrdinaryReplyMayHave() {
        setFeed(ON);
        run("SET first 1");
        assertEquals("none", errorOf("XADD wide *" + " f v".repeat(130_000)));
        run("SET last 1");

        assertEveryReaderGets(3);
    }

    /// Leaves the group `index` with one pending entry, which is trimmed, and one that is not. Returns their ids.
    private List<String> trimAPendingEntry() {
        setFeed(ON);
        run("XGROUP CREATE __changes__ index $");
        run("SET key lost");
        List<String> ids = new ArrayList<>(read("XREADGROUP GROUP index dead STREAMS __changes__ >"));
        passSeconds(RETENTION_SECONDS - 5);
        run("SET key kept");
        ids.addAll(read("XREADGROUP GROUP index alive STREAMS __changes__ >"));
        passSeconds(10);
        return ids;
    }

    private void assertGroupGets(String code, String pendingId) {
        for (String line : List.of(
                "XREADGROUP GROUP index alive STREAMS __changes__ >",
                "XREADGROUP GROUP index dead STREAMS __changes__ 0",
                "XCLAIM __changes__ index alive 0 " + pendingId,
                "XAUTOCLAIM __changes__ index alive 0 0 JUSTID")) {
            assertEquals(code, errorOf(line), line);
        }
    }

    @Test
    void reportsATrimmedPendingEntryUntilTheGroupIsMoved() {
        List<String> ids = trimAPendingEntry();
        assertGroupGets("TRIMMED", ids.getFirst());
        failOver(false);
        assertGroupGets("TRIMMED", ids.getFirst());

        assertEquals(Replies.OK, run("XGROUP SETID __changes__ index $"));

        assertEquals(List.of(ids.getLast()), idsOf(run("XPENDING __changes__ index - + 10")));
        assertEquals(List.of(), read("XREADGROUP GROUP index dead STREAMS __changes__ 0"));
        assertGroupGets("none", ids.getFirst());
    }

    @Test
    void continuesOnceATrimmedPendingEntryIsAcknowledged() {
        String lost = trimAPendingEntry().getFirst();

        assertEquals(Reply.number(1), run("XACK __changes__ index " + lost));

        assertGroupGets("none", lost);
    }

    @Test
    void keepsAGroupThroughARecoveryAndReportsTheGap() {
        setFeed(ON);
        run("XGROUP CREATE __changes__ index $");
        run("SET key old");
        String pending =
                read("XREADGROUP GROUP index dead STREAMS __changes__ >").getFirst();

        failOver(true);

        assertGroupGets("TRIMMED", pending);
        run("XGROUP SETID __changes__ index 0");
        run("SET key new");
        assertEquals(
                1, read("XREADGROUP GROUP index alive STREAMS __changes__ >").size());
    }

    @Test
    void tellsAGroupThatTheFeedIsOffAndLaterThatItHasAGap() {
        setFeed(ON);
        run("XGROUP CREATE __changes__ index $");
        run("XGROUP CREATE __changes__ idle $");
        run("SET key old");
        String pending =
                read("XREADGROUP GROUP index dead STREAMS __changes__ >").getFirst();

        setFeed(null);
        for (int seconds : List.of(0, 15)) {
            passSeconds(seconds);
            assertGroupGets("NOFEED", pending);
            assertEquals("NOFEED", errorOf("XREAD BLOCK 0 STREAMS __changes__ " + pending));
            assertEquals("NOFEED", errorOf("XGROUP CREATE __changes__ index $ MKSTREAM"));
        }
        setFeed(ON);

        assertEquals("BUSYGROUP", errorOf("XGROUP CREATE __changes__ index $ MKSTREAM"));
        assertGroupGets("TRIMMED", pending);
        assertEquals("TRIMMED", errorOf("XREADGROUP GROUP idle one STREAMS __changes__ >"));
        run("XGROUP SETID __changes__ index $");
        run("SET key new");
        assertEquals(
                1, read("XREADGROUP GROUP index alive STREAMS __changes__ >").size());
    }

    @Test
    void reportsAFeedThatWasNeverOnUnlessAKeyHasItsName() {
        assertEquals("NOFEED", errorOf("XREAD STREAMS __changes__ 0"));
        assertEquals("NOFEED", errorOf("XRANGE __changes__{3} - +"));
        assertTrue(read("XREAD STREAMS other:__changes__ 0").isEmpty());

        assertEquals(Replies.OK, run("XGROUP CREATE __changes__ own $ MKSTREAM"));
        run("XADD __changes__ 1-1 field value");

        assertEquals(List.of("1-1"), read("XREAD STREAMS __changes__ 0"));
        assertEquals(Reply.number(1), run("DEL __changes__"));
    }
}
