package io.murmur.leaderless.repair.scrub;

import io.murmur.cluster.ring.ClusterMachine;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.RequestSender;
import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.machine.Budget;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import java.util.List;

/// The state machine for scrub, the background task that checks stored rows for corruption. It reads the partitions
/// of one node in an endless cycle, page by page. For each page it waits until the page is due, and then asks this
/// node to read and check it.
///
/// The first partition is chosen randomly at each start, so that a node that restarts often does not always miss the
/// same partition. The state is not persistent.
public final class ScrubMachine implements ClusterMachine<ScrubInput, ScrubNotice> {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long REQUEST_TIMEOUT_MILLIS = 60_000;

    private final NodeId self;
    private final ScrubSettings settings;
    private final Budget budget;
    private final RequestSender requests;
    private List<Integer> partitions;
    private int partitionIndex;
    private int segment;
    private boolean isStarted;
    private long partitionStartNanos;
    private long dueNanos;

    /// Creates the machine when the process starts.
    ///
    /// @param cluster the cluster state at the start. Each input brings a newer state
    /// @param seed a random number that selects the first partition
    public ScrubMachine(ClusterState cluster, ScrubSettings settings, Correlations correlations, long seed) {
        this.self = cluster.self();
        this.partitions = cluster.partitions();
        this.settings = settings;
        this.budget = new Budget(settings.bytesPerSecond());
        this.requests = new RequestSender(REQUEST_TIMEOUT_MILLIS, 1, correlations);
        this.partitionIndex = partitions.isEmpty() ? 0 : (int) Long.remainderUnsigned(seed, partitions.size());
    }

    @Override
    public void on(ScrubInput input, ClusterState cluster, Now now, Outputs<ScrubNotice> out) {
        if (segment > 0 && !cluster.partitions().equals(partitions)) {
            // The partitions have changed, so the next page may belong to another partition. Start it from its first
            // segment.
            segment = 0;
        }
        partitions = cluster.partitions();
        switch (input) {
            case ScrubInput.Ticked(var clients) -> {
                budget.tick(clients);
                tick(now, out);
            }
            case ScrubInput.Answered(var reply) -> onReply(reply, now, out);
        }
    }

    private void tick(Now now, Outputs<ScrubNotice> out) {
        if (!isStarted) {
            isStarted = true;
            partitionStartNanos = now.nanos();
            dueNanos = now.nanosAfterMillis(settings.cycleMillis() / Math.max(1, partitions.size()));
        }
        boolean isDue = !requests.isWaiting(now) && now.hasReached(dueNanos) && budget.mayProceed(now);
        if (isDue && !partitions.isEmpty()) {
            requestPage(now, out);
        }
    }

    private void requestPage(Now now, Outputs<ScrubNotice> out) {
        if (segment == 0) {
            partitionStartNanos = now.nanos();
        }
        int partition = partitions.get(partitionIndex % partitions.size());
        int bytes = budget.begin(settings.pageBytes(), now);
        requests.send(self, new SyncRequest.Inspect(requests.nextCorrelation(), partition, segment, bytes), now, out);
    }

    private void onReply(SyncReply reply, Now now, Outputs<ScrubNotice> out) {
        if (!requests.acceptReply(self, reply)) {
            return;
        }
        budget.end(now);
        dueNanos = now.nanos();
        if (reply instanceof SyncReply.Inspected page && page.nextSegment() > segment) {
            reportPage(page, now, out);
        } else {
            // The reply is unusable. Leave this partition unread, and continue with the next one.
            nextPartition(now);
        }
        tick(now, out);
    }

    private void reportPage(SyncReply.Inspected page, Now now, Outputs<ScrubNotice> out) {
        budget.spend(page.bytes());
        out.publish(new ScrubNotice.Read(page.rows(), page.bytes()));
        for (Flaw flaw : page.flaws()) {
            if (flaw.kind().isDamage()) {
                out.publish(new ScrubNotice.Found(page.partition(), flaw));
            }
        }
        segment = page.nextSegment();
        if (segment >= MerkleTree.SEGMENTS) {
            out.publish(new ScrubNotice.Finished(page.partition()));
            nextPartition(now);
        }
    }

    private void nextPartition(Now now) {
        partitionIndex++;
        segment = 0;
        // Each partition gets an equal share of the cycle. The next partition starts when this share has passed.
        long nanosPerPartition = settings.cycleMillis() / Math.max(1, partitions.size()) * NANOS_PER_MILLI;
        long nextStartNanos = partitionStartNanos + nanosPerPartition;
        dueNanos = now.hasReached(nextStartNanos) ? now.nanos() : nextStartNanos;
    }
}
