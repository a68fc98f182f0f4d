package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.message.BootstrapMessage;
import io.murmur.machine.Decision;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Output;
import java.util.ArrayList;
import java.util.List;

/// Collects the events and outputs of one decision, and the state after these events.
final class BootstrapDraft {

    private final BootstrapDecider decider;
    private final List<BootstrapEvent> events = new ArrayList<>();
    private final List<Output<BootstrapMessage.Answer>> sendNow = new ArrayList<>();
    private final List<Output<BootstrapMessage.Answer>> afterDurable = new ArrayList<>();
    private BootstrapState state;

    BootstrapDraft(BootstrapDecider decider, BootstrapState state) {
        this.decider = decider;
        this.state = state;
    }

    /// Returns the state after all events recorded so far.
    BootstrapState state() {
        return state;
    }

    boolean hasEvents() {
        return !events.isEmpty();
    }

    void record(BootstrapEvent event) {
        events.add(event);
        state = decider.evolve(state, event);
    }

    /// Sends a reply without waiting for the disk. The reply must be based on the state before this decision, which
    /// is already durable.
    void answerNow(long correlation, BootstrapMessage.Answer answer) {
        sendNow.add(new Output.Answer<>(correlation, answer));
    }

    void sendAfterDurable(NodeId receiver, Message message) {
        afterDurable.add(new Output.Send<>(receiver, message));
    }

    void publishAfterDurable(Message message) {
        afterDurable.add(new Output.Publish<>(message));
    }

    Decision<BootstrapEvent, BootstrapMessage.Answer> toDecision() {
        return new Decision<>(events, sendNow, afterDurable);
    }
}
