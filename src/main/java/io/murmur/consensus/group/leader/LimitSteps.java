package io.murmur.consensus.group.leader;

import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.size.Evictions;
import io.murmur.consensus.group.size.SizeCounter;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Keeps the size limits of a group, one step at a time. A step either counts the keys of a database ([SizeCounter])
/// or evicts keys ([Evictions]). Each [LeaderTerm] has one instance. Not thread-safe.
public final class LimitSteps {

    /// The rows that a step of counting reads for each row of [GroupStep#stepRows]. It changes none of them.
    private static final int COUNTED_ROWS_PER_STEP_ROW = 4;

    private final RaftReplica raft;
    private final NewestState newest;
    private final LogBatches batches;
    private final SizeCounter sizes;
    private final Evictions evictions;
    private final RandomGenerator random;

    /// The last index of the log after the latest step of counting or eviction.
    private long limitsIndex;

    LimitSteps(
            RaftReplica raft,
            NewestState newest,
            LogBatches batches,
            SizeCounter sizes,
            Evictions evictions,
            RandomGenerator random) {
        this.raft = raft;
        this.newest = newest;
        this.batches = batches;
        this.sizes = sizes;
        this.evictions = evictions;
        this.random = random;
    }

    /// Returns whether a step of counting or eviction is due. The previous step must be committed first, because the
    /// excess over a limit follows the committed sizes.
    public boolean isDue(GroupStep step) {
        return (evictions.isDue(step.now().nanos()) || sizes.needsScan())
                && raft.commitIndex() >= limitsIndex
                && raft.isReady()
                && !raft.isHandingOver(step);
    }

    /// Runs the step that [#isDue] has found due, and ends the batch.
    public void run(GroupStep step) {
        Invariant.check(raft.commitIndex() >= limitsIndex, "the previous step for the limits must be committed");
        NewestKeys keys = newest.openKeys(true, step);
        Workspace workspace = newest.openWorkspace(keys, newest.groupTime(step), Long.MAX_VALUE);
        long index = raft.lastIndex() + 1;
        long writeIndex = index;
        if (evictions.isDue(step.now().nanos()) && (!sizes.needsScan() || random.nextBoolean())) {
            // After a recovery, the index of a row can be beyond the log.
            writeIndex = Math.min(evictions.evict(workspace, step), raft.lastIndex());
        } else if (sizes.needsScan()) {
            sizes.scan(keys, workspace, COUNTED_ROWS_PER_STEP_ROW * step.stepRows());
        }
        batches.addChanges(workspace, index, 0, writeIndex, false, step);
        batches.endBatch(step);
        limitsIndex = raft.lastIndex();
    }

    /// See [Evictions#exhaustedDatabases].
    public int exhaustedDatabases() {
        return evictions.exhaustedDatabases();
    }

    /// See [Evictions#onCommitted].
    void onCommitted(Key key, @Nullable Item item) {
        evictions.onCommitted(key, item);
    }
}
