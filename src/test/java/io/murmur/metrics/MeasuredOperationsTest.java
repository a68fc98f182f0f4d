package io.murmur.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.actor.coordinator.OutcomeReceiver;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests how client operations are measured. The test completes the operations in place of a coordinator, and
/// controls the clock.
final class MeasuredOperationsTest {

    private final NodeMetrics metrics = new NodeMetrics();
    private final AtomicLong nanos = new AtomicLong(-5);
    private final List<OutcomeReceiver> waiting = new ArrayList<>();
    private final MeasuredOperations operations = new MeasuredOperations(
            (_, _, receiver) -> waiting.add(receiver), metrics.operations(), metrics.latencies(), nanos::get);

    @AfterEach
    void close() {
        metrics.close();
    }

    @Test
    void measuresOperationUntilReplyAndForwardsReply() {
        List<Outcome> answers = new ArrayList<>();
        operations.submit(new ClientOperation.Count(3), 1_000, (outcome, _) -> answers.add(outcome));
        assertEquals(1, metrics.operations().inFlight());
        nanos.addAndGet(2_000_000_000L);
        Outcome outcome = new Outcome.Counted(9);
        waiting.getFirst().onOutcome(outcome, null);
        assertEquals(List.of(outcome), answers);
        assertEquals(0, metrics.operations().inFlight());
        assertEquals(2.0, sample("_sum", "count", "ok"));
    }

    @Test
    void measuresEachKindOfOperationSeparately() {
        List.of(
                        new ClientOperation.Get(key(), 0),
                        put(Value.of("v")),
                        put(null),
                        new ClientOperation.List(1, 0, 10, 0),
                        new ClientOperation.Count(1))
                .forEach(operation -> operations.submit(operation, 1_000, (_, _) -> {}));
        waiting.forEach(answer -> answer.onOutcome(new Outcome.Failed(Failure.TRY_AGAIN), null));
        for (String kind : List.of("get", "put", "delete", "list", "count")) {
            assertEquals(1.0, sample("_count", kind, "try_again"), kind);
        }
    }

    private double sample(String ending, String kind, String result) {
        String name = "murmur_operation_seconds";
        String tags = "{kind=\"" + kind + "\",result=\"" + result + "\"}";
        return PrometheusPage.parse(metrics.scrape()).sample(name, name + ending + tags);
    }

    private static Key key() {
        return Key.of("k");
    }

    private static ClientOperation put(@Nullable Value value) {
        return new ClientOperation.Put(
                key(), Mutation.of(value, Lifetime.PLAIN), null, new OperationId(1, 1), AttemptCount.FIRST, 0);
    }
}
