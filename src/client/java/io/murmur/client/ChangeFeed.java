package io.murmur.client;

import io.murmur.client.data.Change;
import io.murmur.client.reply.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Follows the change feed of a namespace, across its groups and through failovers. Not thread-safe.
///
/// ```java
/// ChangeFeed feed = client.changes("orders", storedPosition);
/// while (true) {
///     feed.poll(Duration.ofSeconds(5)).forEach(index::apply);
///     store(feed.position());
/// }
/// ```
///
/// The changes of one key arrive in order. A transaction arrives whole within each group.
public final class ChangeFeed {

    /// The position before the oldest change that the feed still has.
    public static final String OLDEST = "0";

    private static final int PAGE_ENTRIES = 1_000;
    private static final long PAUSE_MILLIS_MIN = 10;
    private static final long PAUSE_MILLIS_MAX = 320;

    private final MurmurClient client;
    private final String namespace;
    private final List<String> streams = new ArrayList<>();
    private List<String> ids = new ArrayList<>();
    private int pageEntries = PAGE_ENTRIES;

    /// An entry's place in the feed.
    private record Place(int stream, String id) {}

    // The ids before the last poll that returned, and the place of each of its changes.
    private List<String> idsBeforePoll;
    private List<Place> polled = List.of();

    /// @param position null for the present
    ChangeFeed(MurmurClient client, String namespace, @Nullable String position) {
        this.client = client;
        this.namespace = namespace;
        for (Reply stream : client.call("KV.CHANGES", namespace).asList()) {
            Map<String, Reply> status = stream.asMap();
            streams.add(String.valueOf(status.get("stream")));
            ids.add(String.valueOf(status.get(position == null ? "last" : "first")));
        }
        if (position != null && !position.equals(OLDEST)) {
            ids = List.of(position.strip().split(",", -1));
        }
        if (ids.size() != streams.size() || !ids.stream().allMatch(id -> id.matches("[0-9]+-[0-9]+"))) {
            throw new IllegalArgumentException("this is not a position in the change feed of " + namespace);
        }
        idsBeforePoll = ids;
    }

    /// Returns the position after the changes that [#poll] has returned, for [MurmurClient#changes(String, String)].
    public String position() {
        return String.join(",", ids);
    }

    /// Returns the position after the first `count` changes of the last [#poll], for a program that applies them in
    /// parts.
    ///
    /// @throws IndexOutOfBoundsException if that poll has returned fewer changes
    public String positionAfter(int count) {
        List<String> reached = new ArrayList<>(idsBeforePoll);
        polled.subList(0, count).forEach(place -> reached.set(place.stream(), place.id()));
        return String.join(",", reached);
    }

    /// Returns the next changes, or none if there are none within `wait`. After an exception the position is unchanged,
    /// so the call can be repeated.
    ///
    /// @throws NotExecutedException with the code `TRIMMED` if changes are missing, because the position is too
    ///     old, or `NOFEED` if the feed was switched off
    public List<Change> poll(Duration wait) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + wait.toNanos();
        long pauseMillis = PAUSE_MILLIS_MIN;
        while (true) {
            long leftMillis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
            // Blocking on the streams of a spread namespace would take a connection for each.
            List<Change> changes = readAll(streams.size() == 1 ? leftMillis : 0);
            if (!changes.isEmpty()) {
                return changes;
            } else if (leftMillis <= 0 || streams.size() == 1) {
                checkIsOn();
                return changes;
            }
            TimeUnit.MILLISECONDS.sleep(Math.min(pauseMillis, leftMillis));
            pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
        }
    }

    /// Throws if the feed was switched off. In release 0.7.0, such a feed looks idle, and only `KV.CHANGES`
    /// reports the cause. That command writes to the log, so it is sent only if the stream is missing.
    private void checkIsOn() {
        if (client.call("EXISTS", streams.get(0)).asLong() == 0) {
            client.call("KV.CHANGES", namespace);
        }
    }

    private List<Change> readAll(long blockMillis) {
        List<CompletableFuture<Reply>> pages = new ArrayList<>();
        for (int i = 0; i < streams.size() && streams.size() > 1; i++) {
            pages.add(client.async().call(request(i, ids.get(i), 0)));
        }
        List<Change> changes = new ArrayList<>();
        List<Place> places = new ArrayList<>();
        List<String> reached = new ArrayList<>(ids);
        for (int i = 0; i < streams.size(); i++) {
            Reply page = pages.isEmpty()
                    ? null
                    : pages.get(i).exceptionally(failure -> null).join();
            for (Reply entry :
                    toEndOfTransaction(i, page == null ? read(i, ids.get(i), blockMillis) : page, blockMillis)) {
                changes.add(new Change(fieldsOf(entry)));
                reached.set(i, idOf(entry));
                places.add(new Place(i, idOf(entry)));
            }
        }
        idsBeforePoll = ids;
        polled = places;
        ids = reached;
        pageEntries = Math.min(PAGE_ENTRIES, pageEntries + 1);
        return changes;
    }

    /// Returns the entries of a page, and the rest of its last transaction. Every page may end within a transaction,
    /// so adding whole pages could load the whole backlog.
    private List<Reply> toEndOfTransaction(int stream, Reply page, long blockMillis) {
        List<Reply> entries = new ArrayList<>(entriesOf(page));
        Iterator<Reply> following = Collections.emptyIterator();
        while (!entries.isEmpty() && isFollowedInTransaction(entries.get(entries.size() - 1))) {
            if (!following.hasNext()) {
                following = entriesOf(read(stream, idOf(entries.get(entries.size() - 1)), blockMillis))
                        .iterator();
            }
            if (!following.hasNext()) {
                break;
            }
            entries.add(following.next());
        }
        return entries;
    }

    private static boolean isFollowedInTransaction(Reply entry) {
        Map<String, Reply> fields = fieldsOf(entry);
        return fields.containsKey("tx") && !fields.containsKey("end");
    }

    private static String idOf(Reply entry) {
        return entry.asList().get(0).toString();
    }

    private static Map<String, Reply> fieldsOf(Reply entry) {
        return entry.asList().get(1).asMap();
    }

    private Reply read(int stream, String id, long blockMillis) {
        while (true) {
            try {
                return client.call(request(stream, id, blockMillis));
            } catch (NotExecutedException refused) {
                if (!refused.errorCode().equals("TOOLARGE") || pageEntries == 1) {
                    throw refused;
                }
                pageEntries = Math.max(1, pageEntries / 8);
            }
        }
    }

    private Object[] request(int stream, String id, long blockMillis) {
        int count = Math.max(1, Math.min(pageEntries, 16 * PAGE_ENTRIES / streams.size()));
        return blockMillis > 0
                ? new Object[] {"XREAD", "COUNT", count, "BLOCK", blockMillis, "STREAMS", streams.get(stream), id}
                : new Object[] {"XREAD", "COUNT", count, "STREAMS", streams.get(stream), id};
    }

    /// The reply has one stream, as a map in RESP3 and as a list of pairs in RESP2.
    private static List<Reply> entriesOf(Reply page) {
        if (page.isNull()) {
            return List.of();
        }
        return (page.type() == Reply.Type.MAP ? page : page.asList().get(0))
                .asList()
                .get(1)
                .asList();
    }
}
