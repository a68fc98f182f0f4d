package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;

/// The state of a node's bootstrap: its persistent record, and the replies that this process has received. Immutable.
///
/// If the events of a decision change `record`, the record must be written to disk before the new state is adopted.
public record BootstrapState(BootstrapRecord record, PeerAnswers answers, Callers callers) {

    /// Returns the state of a process that has just started.
    public static BootstrapState of(BootstrapRecord record) {
        return new BootstrapState(record, PeerAnswers.empty(), Callers.NONE);
    }

    public BootstrapPhase phase() {
        return record.phase();
    }

    public BootstrapState with(BootstrapPhase replacement) {
        return new BootstrapState(record.withPhase(replacement), answers, callers);
    }

    BootstrapState with(PeerAnswers replacement) {
        return new BootstrapState(record, replacement, callers);
    }

    BootstrapState with(Callers replacement) {
        return new BootstrapState(record, answers, replacement);
    }
}
