package io.murmur.actor.background;

import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.repair.scrub.ScrubInput;
import io.murmur.leaderless.repair.scrub.ScrubMachine;
import io.murmur.leaderless.repair.scrub.ScrubNotice;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The scrub job. It reads all rows of this node in turn, to find corruption before a client does. [Restoring]
/// repairs the corrupt rows.
public final class Scrubbing {

    private static final Logger LOG = LoggerFactory.getLogger(Scrubbing.class);

    /// The maximum number of log lines. A corrupt file could otherwise flood the log. The metrics are not limited.
    private static final int LOG_LINES_MAX = 100;

    private final ScrubStatistics statistics;
    private final LaneSurveys lanes;
    private final JobContext context;
    private final Protocol<ScrubInput, ScrubNotice> protocol;
    private int loggedLines;

    public Scrubbing(ScrubMachine machine, ScrubStatistics statistics, LaneSurveys lanes, JobContext context) {
        this.statistics = statistics;
        this.lanes = lanes;
        this.context = context;
        this.protocol = new Protocol<>(machine, context, ScrubNotice.class, this::onNotice);
    }

    /// Handles this node's own reply to a scrub request.
    void onSyncReply(SyncReply reply) {
        protocol.on(new ScrubInput.Answered(reply));
    }

    void tick() {
        protocol.on(new ScrubInput.Ticked(context.operationsInFlight().applyAsInt(context.self())));
    }

    private void onNotice(ScrubNotice notice) {
        switch (notice) {
            case ScrubNotice.Read(var rows, var bytes) -> statistics.recordRead(rows, bytes);
            case ScrubNotice.Finished(var partition) -> statistics.finished(partition);
            case ScrubNotice.Found(var partition, var flaw) -> onFlaw(partition, flaw);
        }
    }

    /// Counts and logs a flaw. If the Merkle tree does not match the index, also asks the lane to correct the tree,
    /// so that anti-entropy finds the missing rows.
    private void onFlaw(int partition, Flaw flaw) {
        statistics.found(flaw.kind());
        if (flaw.kind() == Flaw.Kind.INDEX_UNLIKE_TREE) {
            lanes.correctTree(partition, flaw.segment());
        }
        if (loggedLines < LOG_LINES_MAX) {
            loggedLines++;
            LOG.error("Scrub found in partition {}: {}", partition, describe(flaw));
        }
    }

    private static String describe(Flaw flaw) {
        String ofKey = " of key \"" + flaw.key() + "\"";
        return switch (flaw.kind()) {
            case OBJECT_UNREADABLE ->
                "the object" + ofKey + " is unreadable or missing. It will be restored from other replicas";
            case OBJECT_UNLIKE_INDEX ->
                "the object" + ofKey + " does not match its index row. It will be restored from other replicas";
            case TOO_LARGE_TO_REPAIR -> "the object" + ofKey + " is too large to repair";
            case INDEX_UNREADABLE -> "the index of segment " + flaw.segment() + " cannot be read";
            case INDEX_UNLIKE_TREE ->
                "segment " + flaw.segment() + " of the Merkle tree does not match the stored rows. It will be"
                        + " rebuilt, and anti-entropy will fetch any missing rows";
        };
    }
}
