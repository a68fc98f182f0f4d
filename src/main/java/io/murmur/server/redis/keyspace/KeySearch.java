package io.murmur.server.redis.keyspace;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.server.redis.cluster.ShownCluster;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Searches all slots of some databases for the first key that matches a predicate.
public final class KeySearch implements KeyWalk.Visitor {

    private static final int PAGE_KEYS = 1_000;

    private final Call call;
    private final ShownCluster cluster;
    private final Predicate<Key> predicate;
    private final Consumer<@Nullable Key> onDone;
    private int remainingDatabases;
    private @Nullable Key match;

    /// @param databases the databases to search, with one bit for each
    /// @param onDone receives the key, or null if there is none. If the search fails, `call` gets the error reply
    ///     instead
    public KeySearch(
            Call call, ShownCluster cluster, int databases, Predicate<Key> predicate, Consumer<@Nullable Key> onDone) {
        this.call = call;
        this.cluster = cluster;
        this.remainingDatabases = databases;
        this.predicate = predicate;
        this.onDone = onDone;
    }

    /// Searches the next database, or reports the result if a key was found or no database is left.
    public void searchNextDatabase() {
        if (match != null || remainingDatabases == 0) {
            onDone.accept(match);
            return;
        }
        // Takes the lowest remaining database out of the bit mask.
        int database = Integer.numberOfTrailingZeros(remainingDatabases);
        remainingDatabases &= ~(1 << database);
        new KeyWalk(call, cluster, this, ScanCursor.START_OF_ALL, database).proceed();
    }

    @Override
    public void onKeys(List<Key> keys) {
        keys.stream().filter(predicate).findFirst().ifPresent(key -> match = key);
        call.setRetainedBytes(0);
        // Give each page a new timeout. Otherwise a large namespace could never be searched.
        var _ = call.renewTimeout();
    }

    @Override
    public int keysWanted() {
        return match == null ? PAGE_KEYS : 0;
    }

    @Override
    public void onStopped() {
        searchNextDatabase();
    }

    @Override
    public void onFailure(Outcome outcome) {
        call.answer(FailureReplies.of(outcome));
    }
}
