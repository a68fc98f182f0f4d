package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;

/// The state of a node's bootstrap: its persistent record, and what this process has heard from others. Immutable.
///
/// If the events of a decision change `record`, it must be written first. The new state is adopted only after that.
public record BootstrapState(BootstrapRecord record, PeerAnswers answers, Callers callers) {

    /// The state of a process that has just started.
    public static BootstrapState of(BootstrapRecord record) {
        return new BootstrapState(record, PeerAnswers.empty(), Callers.NONE);
    }

    public BootstrapPhase phase() {
        return record.phase();
    }

    public BootstrapState with(BootstrapPhase next) {
        return new BootstrapState(record.with(next), answers, callers);
    }

    BootstrapState with(PeerAnswers next) {
        return new BootstrapState(record, next, callers);
    }

    BootstrapState with(Callers next) {
        return new BootstrapState(record, answers, next);
    }
}
