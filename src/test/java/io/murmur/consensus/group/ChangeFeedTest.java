package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.archive.PackedEntries;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.feed.FeedStatus;
import io.murmur.engine.keyspace.FeedSettings;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.stream.FeedStream;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.transport.redis.Resp;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The change feed of one group, whose clock and expiry sweep the test controls.
final class ChangeFeedTest {

    private static final FeedSettings ON = new FeedSettings("default", "__changes__", 3_600_000, 1 << 30, 1 << 30);
    private static final FeedSettings SPREAD = new FeedSettings("default", "__changes__", 3_600_000, 64 << 10, 1 << 20);
    private static final FeedSettings SMALL = new FeedSettings("default", "__changes__", 3_600_000, 64 << 10, 64 << 10);
    private static final FeedSettings MINUTE = new FeedSettings("default", "__changes__", 60_000, 1 << 30, 1 << 30);
    private static final String VALUE = "v".repeat(10_000);

    private List<TestGroup> all = List.of();

    private void start(Safeguards safeguards) {
        all = TestGroup.three(safeguards);
        all.getFirst().lead(all.get(1), all.get(2));
        setFeed(ON);
    }

    private void setFeed(@Nullable FeedSettings settings) {
        setFeeds(settings, null);
    }

    private void setFeeds(@Nullable FeedSettings on, @Nullable FeedSettings suspended) {
        for (TestGroup replica : all) {
            replica.feed = on;
            replica.suspendedFeed = suspended;
        }
        passSeconds(1);
    }

    private void changeLeader() {
        all = List.of(all.get(1), all.get(2), all.getFirst());
        all.getFirst().lead(all.get(1), all.get(2));
    }

    private boolean hasRow(Key row) {
        return all.getFirst().allRows().containsKey(row);
    }

    private void passSeconds(int seconds) {
        for (int second = 0; second < seconds; second++) {
            for (TestGroup replica : all) {
                replica.nanos += TimeUnit.SECONDS.toNanos(1);
                replica.wallMillis += 1_000;
            }
            all.getFirst().keepLimits();
            all.getFirst().endBatch();
            TestGroup.settle(all.toArray(TestGroup[]::new));
        }
    }

    private Reply ask(GroupOperation operation) {
        return Objects.requireNonNull(all.getFirst().ask(operation, all));
    }

    private Reply run(String... command) {
        return ask(new GroupOperation.Command(Request.of(command)));
    }

    private String position() {
        return FeedStatus.of(ask(new GroupOperation.DescribeFeed())).last();
    }

    /// Returns the cause and the command of each entry, or the code of the error.
    private List<String> entriesAfter(String position) {
        Reply reply = run("XRANGE", ON.stream(), "(" + position, "+");
        if (reply instanceof Reply.Failure failure) {
            return List.of(failure.code());
        }
        return Resp.elements(reply).stream()
                .map(entry -> Resp.elements(Resp.elements(entry).getLast()))
                .map(fields -> Resp.text(fields.get(7)) + " " + Resp.text(fields.get(9)))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reportsTheExpiryOfAKeyThatIsOverwrittenBeforeTheSweep(boolean isOn) {
        start(isOn ? Safeguards.ALL : Safeguards.without(Safeguard.OVERWRITE_REPORTS_EXPIRY));
        run("SET", "key", "old", "PX", "5");
        String position = position();
        all.getFirst().wallMillis += 10;

        run("SET", "key", "new");

        assertEquals(isOn ? List.of("expired DEL", "write SET") : List.of("write SET"), entriesAfter(position));
    }

    @Test
    void packsTheEntriesOfAFeedButOfNoOtherStream() {
        start(Safeguards.ALL);
        String position = position();
        run("XADD", "other", "1-1", "field", "value");

        Reply stream = Resp.elements(run("XREAD", "PACKED", "STREAMS", ON.stream(), position))
                .getFirst();
        List<String> entries = new ArrayList<>();
        var packed = new PackedEntries(
                Value.ofOwned(((Reply.Bulk) Resp.elements(stream).getLast()).bytes()));
        while (packed.next()) {
            entries.add(packed.id() + " " + packed.entry().effect().command().text(0));
        }

        assertEquals(List.of(position() + " XADD"), entries);
        assertEquals(Reply.error("syntax error"), run("XREAD", "PACKED", "STREAMS", "other", "0"));
    }

    private void rewriteKey(int times) {
        for (int i = 0; i < times; i++) {
            run("SET", "key", VALUE);
        }
    }

    private void assertKeepsAbout(long bytes) {
        long kept = ((Reply.Int) run("XLEN", ON.stream())).value() * VALUE.length();
        assertTrue(kept > bytes * 0.85 && kept < bytes + VALUE.length(), kept + " bytes");
    }

    @Test
    void hotKeyExceedsTheShareOfItsGroupOnlyWithRecentChanges() {
        start(Safeguards.ALL);
        setFeed(SPREAD);
        String first = position();
        for (int round = 0; round < 20; round++) {
            String position = position();
            rewriteKey(20);
            passSeconds(5);
            assertEquals(Collections.nCopies(20, "write SET"), entriesAfter(position));
        }
        assertEquals(List.of("TRIMMED"), entriesAfter(first));
        assertKeepsAbout(SPREAD.bytesMax());

        passSeconds(60);

        assertKeepsAbout(SPREAD.shareBytes());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keepsAChangeAboveTheLimitAndItsNeighboursWhileItIsRecent(boolean isOneValue) {
        start(Safeguards.ALL);
        setFeed(SMALL);
        String position = position();
        List<String> large = new ArrayList<>(List.of("MSET"));
        for (int key = 0; key < (isOneValue ? 1 : 10); key++) {
            Collections.addAll(large, "large" + key, VALUE.repeat(isOneValue ? 10 : 1));
        }

        run("SET", "before", "1");
        run(large.toArray(String[]::new));
        changeLeader();
        rewriteKey(10);
        passSeconds(55);
        assertEquals(1 + large.size() / 2 + 10, entriesAfter(position).size());

        passSeconds(10);
        assertEquals(List.of("TRIMMED"), entriesAfter(position));
        assertKeepsAbout(SMALL.bytesMax());
        rewriteKey(10);
        assertKeepsAbout(SMALL.bytesMax());
    }

    @Test
    void freesTrimmedPagesAtOnce() {
        start(Safeguards.ALL);
        setFeed(SPREAD);
        rewriteKey(100);
        assertKeepsAbout(SPREAD.bytesMax());
        all.forEach(replica -> {
            replica.wallMillis += FeedStream.RECENT_MILLIS + 1;
            replica.nanos += TimeUnit.MILLISECONDS.toNanos(FeedStream.RECENT_MILLIS);
        });

        rewriteKey(1);

        assertKeepsAbout(SPREAD.shareBytes());
        long pages = all.getFirst().allRows().keySet().stream()
                .filter(HiddenKeys::isPage)
                .count();
        assertTrue(pages < 10, pages + " pages");
    }

    @Test
    void missesNothingIfItIsOffOnlyBriefly() {
        start(Safeguards.ALL);
        String position = position();

        setFeed(null);
        run("SET", "key", "value");
        passSeconds(5);
        setFeed(ON);

        assertEquals(List.of("write SET"), entriesAfter(position));
    }

    @Test
    void isDeletedWithItsPagesOnceItHasBeenOffForAWhile() {
        start(Safeguards.ALL);
        for (int i = 0; i < 20; i++) {
            run("SET", "key", "v".repeat(2_000));
        }
        String position = position();
        assertTrue(all.getFirst().allRows().keySet().stream().anyMatch(HiddenKeys::isPage));

        setFeed(null);
        passSeconds(15);
        run("DEL", "key");

        assertFalse(all.getFirst().allRows().containsKey(HiddenKeys.FEED));
        assertFalse(all.getFirst().allRows().keySet().stream().anyMatch(HiddenKeys::isPage));
        setFeed(ON);
        assertEquals(List.of("TRIMMED"), entriesAfter(position));
    }

    @Test
    void returnsFromEachSuspensionWithoutAGap() {
        start(Safeguards.ALL);
        for (int round = 0; round < 2; round++) {
            String position = position();
            run("SET", "key", "before");
            setFeeds(null, MINUTE);
            passSeconds(25);
            changeLeader();
            passSeconds(25);
            run("DEL", "key");
            setFeed(MINUTE);
            assertEquals(List.of("write SET", "write DEL"), entriesAfter(position));
            assertFalse(hasRow(HiddenKeys.FEED_SUSPENSION));
        }
    }

    @Test
    void isDeletedOnceItHasBeenSuspendedForItsRetentionTimeUnderAnyLeaders() {
        start(Safeguards.ALL);
        run("XGROUP", "CREATE", ON.stream(), "billing", "$");
        setFeeds(null, MINUTE);
        passSeconds(40);
        changeLeader();
        run("SET", "key", "value");
        passSeconds(19);
        assertTrue(hasRow(HiddenKeys.FEED));

        passSeconds(3);
        assertFalse(hasRow(HiddenKeys.FEED));
        assertFalse(hasRow(HiddenKeys.FEED_SUSPENSION));
        run("SET", "key", "unrecorded");
        passSeconds(2);
        assertFalse(hasRow(HiddenKeys.FEED));

        setFeed(MINUTE);
        Reply read = run("XREADGROUP", "GROUP", "billing", "worker", "STREAMS", ON.stream(), ">");
        assertEquals("TRIMMED", ((Reply.Failure) read).code());
    }

    @Test
    void keepsItsSizeLimitWhileSuspendedAndCanBeDeletedAtOnce() {
        start(Safeguards.ALL);
        setFeeds(null, SMALL);
        rewriteKey(100);
        passSeconds(15);
        long pages = all.getFirst().allRows().keySet().stream()
                .filter(HiddenKeys::isPage)
                .count();
        assertTrue(pages > 0 && pages < 10, pages + " pages");

        setFeed(null);
        assertFalse(hasRow(HiddenKeys.FEED));
        assertFalse(hasRow(HiddenKeys.FEED_SUSPENSION));
    }
}
