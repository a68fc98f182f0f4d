package io.murmur.consensus.group.caller;

import io.murmur.machine.NodeId;

/// The time that the reads of a [ReadRun] had spent at their leader when the run was dissolved. It is added to the
/// latency breakdown of the ordinary commands that replace the run. Used only on the shard's thread.
///
/// The caller cannot tell why a confirmation is late. The followers may be slow, or their acknowledgement may be
/// waiting behind a long command. The leader can tell, and still confirms the run when it is due. If that has not
/// happened when the ordinary command has its reply, the run was waiting for the majority all the time.
final class DissolvedRun {
    final long number;

    final long submittedNanos;
    private final NodeId leader;
    private final long waitedNanos;

    /// The part of `waitedNanos` that was spent waiting for the majority. The rest counts as queueing.
    private long majorityNanos;

    DissolvedRun(ReadRun run, long nowNanos) {
        this.number = run.id().number();

        this.submittedNanos = run.submittedNanos;
        this.leader = run.id().caller().node();
        this.waitedNanos = nowNanos - submittedNanos;
        this.majorityNanos = Math.min(waitedNanos, nowNanos - run.departure.sentNanos(nowNanos));
    }

    /// Records the times that the leader has measured for the run.
    void onConfirmed(Served run) {
        majorityNanos = Math.min(majorityNanos, run.majorityNanos());
    }

    /// Returns the times of a read including those of the run. If another leader has replied, the run is left out like
    /// any earlier attempt.
    Served addTo(Served read) {
        if (!read.leader().equals(leader)) {
            return read;
        }
        return new Served(
                leader,
                read.nanos() + waitedNanos,
                read.queuedNanos() + waitedNanos - majorityNanos,
                read.ranNanos(),
                read.linkNanos(),
                read.rounds(),
                read.logIndex());
    }
}
