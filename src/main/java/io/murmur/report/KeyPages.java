package io.murmur.report;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.resp.GlobPattern;
import io.murmur.resp.MatchLimit;
import io.murmur.server.http.KeyListing;
import io.murmur.server.http.KeyListing.Page;
import io.murmur.server.http.KeyListing.Position;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Lists the keys of all protocols for the dashboard, with the same operations as `SCAN`. Thread-safe.
///
/// A page ends when it is full, or when the search has examined many keys or taken long. A pattern that matches
/// nothing therefore costs a bounded amount of work for each request.
public final class KeyPages implements KeyListing {

    static final int PAGE_KEYS = 100;
    static final int EXAMINED_MAX = 20_000;

    private static final int REQUEST_KEYS = 250;
    private static final int CONCURRENT_PARTITIONS_MAX = 32;
    private static final long REQUEST_TIMEOUT_MILLIS = 5_000;
    private static final long SEARCH_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    private final ClientOperations operations;
    private final int partitionCount;

    public KeyPages(ClientOperations operations, int partitionCount) {
        this.operations = operations;
        this.partitionCount = partitionCount;
    }

    @Override
    public CompletionStage<Result> list(int database, String pattern, Position from) {
        Search search = new Search(database, new GlobPattern(pattern.getBytes(StandardCharsets.UTF_8)), from);
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return search.run();
                    } catch (CommandError _) {
                        return new TooComplex();
                    }
                },
                Thread::startVirtualThread);
    }

    /// The search for one page.
    private final class Search {

        private final int database;
        private final GlobPattern pattern;
        private final Position start;
        private final MatchLimit matchLimit = new MatchLimit();
        private final List<Key> found = new ArrayList<>();
        private Position position;
        private int examined;

        Search(int database, GlobPattern pattern, Position start) {
            this.database = database;
            this.pattern = pattern;
            this.start = start;
            this.position = start;
        }

        /// Blocks until the page is complete.
        Result run() {
            long startNanos = System.nanoTime();
            int concurrency = 1;
            do {
                // Small partitions are listed several at a time, because each costs a round trip.
                List<CompletableFuture<Outcome>> replies = requestPartitions(concurrency);
                concurrency = Math.min(2 * concurrency, CONCURRENT_PARTITIONS_MAX);
                for (CompletableFuture<Outcome> reply : replies) {
                    if (!(reply.join() instanceof Outcome.Listed listed)) {
                        return position.equals(start) ? new Unavailable(position.partition()) : page();
                    } else if (!finishesPartition(listed)) {
                        concurrency = 1;
                        break;
                    }
                }
            } while (position.partition() < partitionCount
                    && found.size() < PAGE_KEYS
                    && examined < EXAMINED_MAX
                    && System.nanoTime() - startNanos < SEARCH_NANOS_MAX);
            return page();
        }

        private List<CompletableFuture<Outcome>> requestPartitions(int count) {
            int first = position.partition();
            return IntStream.range(first, Math.min(first + count, partitionCount))
                    .mapToObj(partition -> request(partition, partition == first ? position.hash() : 0))
                    .toList();
        }

        private CompletableFuture<Outcome> request(int partition, long fromHash) {
            CompletableFuture<Outcome> reply = new CompletableFuture<>();
            operations.submit(
                    new ClientOperation.List(partition, fromHash, REQUEST_KEYS, database),
                    REQUEST_TIMEOUT_MILLIS,
                    (outcome, _) -> reply.complete(outcome));
            return reply;
        }

        /// Examines keys until the page is full. Returns whether the position has reached the next partition.
        private boolean finishesPartition(Outcome.Listed listed) {
            List<Key> keys = listed.keys().stream()
                    .sorted(Comparator.comparing(Key::hash, Long::compareUnsigned))
                    .toList();
            for (Key key : keys) {
                // A position cannot lie between two keys with the same hash.
                if (found.size() >= PAGE_KEYS && key.hash() != found.getLast().hash()) {
                    position = new Position(position.partition(), key.hash());
                    return false;
                }
                examined++;
                if (pattern.matches(key.name(), matchLimit)) {
                    found.add(key);
                }
            }
            position = listed.last()
                    ? new Position(position.partition() + 1, 0)
                    : new Position(position.partition(), listed.nextHash());
            return listed.last();
        }

        private Page page() {
            return new Page(found, examined, position.partition() < partitionCount ? position : null);
        }
    }
}
