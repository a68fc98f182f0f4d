package io.murmur.actor.coordinator;

import io.murmur.leaderless.operation.CombinedWrite;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.machine.trace.OperationTrace;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Collects the writes of one batch that can travel as a [CombinedWrite]. No write waits for a later batch. Not
/// thread-safe.
final class CombinedWrites {

    private static final class Group implements OutcomeReceiver {
        private final CombinedWrite write = new CombinedWrite();
        private final List<CoordinatorActor.Command.Submit> parts = new ArrayList<>();
        private final Consumer<CoordinatorActor.Command.Submit> retry;

        Group(Consumer<CoordinatorActor.Command.Submit> retry) {
            this.retry = retry;
        }

        CoordinatorActor.Command.Submit submission() {
            long timeoutMillis = parts.stream()
                    .mapToLong(CoordinatorActor.Command.Submit::timeoutMillis)
                    .min()
                    .orElseThrow();
            return parts.size() == 1
                    ? parts.getFirst()
                    : new CoordinatorActor.Command.Submit(
                            write.operation(),
                            timeoutMillis,
                            this,
                            parts.getLast().arrivedNanos());
        }

        @Override
        public void onOutcome(Outcome outcome, @Nullable OperationTrace trace) {
            List<Outcome> outcomes = write.split(outcome);
            if (outcomes.isEmpty()) {
                parts.forEach(retry);
            }
            for (int i = 0; i < outcomes.size(); i++) {
                parts.get(i).receiver().onOutcome(outcomes.get(i), trace);
            }
        }
    }

    private final Map<Key, Group> groups = new LinkedHashMap<>();
    private final Consumer<CoordinatorActor.Command.Submit> start;
    private final Consumer<CoordinatorActor.Command.Submit> retry;

    /// @param retry must start a write alone, but not before the coordinator has finished its current input
    CombinedWrites(Consumer<CoordinatorActor.Command.Submit> start, Consumer<CoordinatorActor.Command.Submit> retry) {
        this.start = start;
        this.retry = retry;
    }

    /// Starts an operation now, or with the next [#flush].
    void add(CoordinatorActor.Command.Submit submit) {
        if (submit.receiver().wantsDetail() || !CombinedWrite.isCandidate(submit.operation())) {
            start.accept(submit);
            return;
        }
        var put = (ClientOperation.Put) submit.operation();
        Group group = groups.get(put.key());
        if (group == null || !group.write.add(put)) {
            Group next = new Group(retry);
            if (!next.write.add(put)) {
                start.accept(submit);
                return;
            } else if (group != null) {
                start.accept(group.submission());
            }
            group = next;
            groups.put(put.key(), next);
        }
        group.parts.add(submit);
    }

    void flush() {
        groups.values().forEach(group -> start.accept(group.submission()));
        groups.clear();
    }
}
