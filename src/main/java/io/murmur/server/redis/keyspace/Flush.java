package io.murmur.server.redis.keyspace;

import io.murmur.consensus.commit.FlushCoordinator;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ShownCluster;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import io.murmur.shard.ClientCommands;
import io.murmur.shard.GroupPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Executes `FLUSHDB` or `FLUSHALL`. It reads and deletes every key that existed when the command started, one
/// database after another. Before that, [GroupFlush] has the Raft and Paxos groups delete their own keys.
///
/// Each delete supersedes only the values that were read, so concurrent writes survive. The command has no overall
/// timeout: it stops early only after an error or when its connection closes. It handles a few keys at a time, so
/// that other clients are not delayed.
final class Flush implements KeyWalk.Visitor {

    private static final int BATCH_SIZE = 128;
    /// The tolerance for clock differences between nodes. A value counts as written after the start of the command
    /// only if its timestamp is later by more than this.
    private static final long CLOCK_SKEW_MILLIS = 500;

    private final Call call;
    private final DataDependencies dependencies;
    private final ShownCluster cluster;
    private final int lastDatabase;
    private KeyWalk walk;
    private int database;
    private final long startMillis;
    private final List<Key> batch = new ArrayList<>();
    private int pendingKeys;
    private long deleted;
    private long deletedBeforeBatch;
    private @Nullable Outcome failed;
    private boolean shouldStop;
    /// Whether keys may have been deleted in addition to those counted in `deleted`.
    private boolean mayHaveDeleted;

    /// Matches the keys of groups that were flushed completely. If such a key exists, it was written during the flush
    /// and must be kept.
    private Predicate<Key> mustKeep = _ -> false;

    /// Whether concurrent commands may have moved old data to keys that the flush had already passed.
    private boolean mayHaveMissedData;

    Flush(Call call, DataDependencies dependencies, ShownCluster cluster, int firstDatabase, int lastDatabase) {
        this.call = call;
        this.dependencies = dependencies;
        this.cluster = cluster;
        this.database = firstDatabase;
        this.lastDatabase = lastDatabase;
        this.walk = new KeyWalk(call, cluster, this, ScanCursor.START, firstDatabase);
        this.startMillis = dependencies.expiryOptions().now();
        Request request = call.request();
        boolean hasMode = request.size() == 2 && (request.is(1, "ASYNC") || request.is(1, "SYNC"));
        if (request.size() > 1 && !hasMode) {
            throw Arguments.syntaxError();
        }
    }

    void begin() {
        walk.proceed();
    }

    /// Starts the flush by having these groups delete their own keys, which costs far less per key. The remaining
    /// keys are then deleted one by one.
    void beginWithGroups(GroupPlan plan, List<GroupId> groups, ClientCommands commands, int timeoutMillis) {
        new GroupFlush(call, plan, commands, timeoutMillis, groupResult -> {
                    deleted = groupResult.deletedKeys();
                    mayHaveDeleted = groupResult.mayHaveDeletedMore();
                    mayHaveMissedData = groupResult.raftEnding() == FlushCoordinator.Outcome.FAILED;
                    if (groupResult.raftEnding() == FlushCoordinator.Outcome.COMPLETE) {
                        mustKeep = key -> plan.groupOf(key) != null
                                && !plan.namespaceOf(key).isPaxos();
                    }
                    begin();
                })
                .begin(groups, database, lastDatabase);
    }

    @Override
    public void onKeys(List<Key> keys) {
        keys.stream().filter(mustKeep.negate()).forEach(batch::add);
        if (batch.isEmpty() && !keys.isEmpty()) {
            // This page has no key to delete, and many such pages may follow. Free it and renew the timeout.
            call.setRetainedBytes(0);
            shouldStop |= !call.renewTimeout();
        }
    }

    /// An expired key counts in `DBSIZE` until it is purged, and another replica may have renewed it in time.
    @Override
    public boolean wantsExpiredKeys() {
        return true;
    }

    @Override
    public int keysWanted() {
        return shouldStop ? 0 : Math.max(0, BATCH_SIZE - batch.size());
    }

    /// Deletes the collected batch. If there is none, continues with the next database or replies.
    @Override
    public void onStopped() {
        if (batch.isEmpty() && database < lastDatabase && !shouldStop) {
            database++;
            walk = new KeyWalk(call, cluster, this, ScanCursor.START, database);
            walk.proceed();
            return;
        } else if (batch.isEmpty()) {
            call.answer(reply());
            return;
        }
        List<Key> keys = List.copyOf(batch);
        batch.clear();
        pendingKeys = keys.size();
        deletedBeforeBatch = deleted;
        keys.forEach(key -> call.submit(new ClientOperation.Get(key, 0), outcome -> onRead(key, outcome)));
    }

    private void onRead(Key key, Outcome outcome) {
        if (outcome instanceof Outcome.Read(var object)) {
            if (existedAtStart(object)) {
                call.submit(newDelete(key, object.past()), this::deleted);
                return;
            }
        } else if (outcome instanceof Outcome.Described(var type, _)) {
            // A `raft` or `paxos` key: a read returns only its type, which is null if the key does not exist.
            if (type != null) {
                call.submit(newDelete(key, CausalPast.of(VersionVector.EMPTY)), this::deleted);
                return;
            }
        } else {
            recordFailure(outcome);
        }
        finishKey();
    }

    /// Returns whether the key has a value that may have been written before the command started. A timestamp in the
    /// future comes from a wrong clock, so such a value counts too.
    private boolean existedAtStart(StoredObject object) {
        long nowMillis = dependencies.expiryOptions().now();
        for (Sibling sibling : object.siblings()) {
            long writtenMillis = HybridTime.millisOf(sibling.hybridTime()) - CLOCK_SKEW_MILLIS;
            if (sibling.isValue() && (writtenMillis <= startMillis || writtenMillis > nowMillis)) {
                return true;
            }
        }
        return false;
    }

    private ClientOperation newDelete(Key key, CausalPast past) {
        return dependencies.newWrite(key, Mutation.of(null, Lifetime.PLAIN), past);
    }

    private void deleted(Outcome outcome) {
        if (outcome instanceof Outcome.Written) {
            deleted++;
        } else {
            recordFailure(outcome);
        }
        finishKey();
    }

    private void recordFailure(Outcome outcome) {
        failed = failed == null ? outcome : failed;
    }

    private void finishKey() {
        pendingKeys--;
        if (pendingKeys == 0) {
            call.setRetainedBytes(0);
            // After a failure, the flush continues only as long as each batch deletes something.
            boolean madeNoProgress = failed != null && deleted == deletedBeforeBatch;
            shouldStop |= madeNoProgress || (!call.renewTimeout() && !isAtEnd());
            walk.proceed();
        }
    }

    private boolean isAtEnd() {
        return walk.cursor().isEnd() && database == lastDatabase;
    }

    /// Skips a partition that has no quorum. Any other error ends the command, because it may affect all partitions.
    @Override
    public void onFailure(Outcome outcome) {
        recordFailure(outcome);
        if (outcome instanceof Outcome.Failed(var failure) && failure == Failure.TOO_FEW_OWNERS) {
            walk.skipPartition();
        } else {
            shouldStop = true;
        }
        walk.proceed();
    }

    private Reply reply() {
        if (failed == null && mayHaveMissedData) {
            return incompleteError("a Raft group was unavailable, or a transaction kept its keys locked");
        } else if (failed == null) {
            return shouldStop ? incompleteError("the connection is closing") : Replies.OK;
        }
        Reply reason = FailureReplies.of(failed);
        if (deleted == 0 && !mayHaveDeleted) {
            return reason;
        }
        return incompleteError(reason instanceof Reply.Failure(var code, var message) ? code + ", " + message : "");
    }

    private Reply incompleteError(String reason) {
        return new Reply.Failure(
                "UNKNOWN", deleted + " keys were deleted, but others may remain; it is safe to retry (" + reason + ")");
    }
}
