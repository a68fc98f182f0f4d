package io.murmur.client;

import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.reply.Reply;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Objects;

/// A breakdown of the latency of one call.
///
/// `network`, `processing` and `waiting` describe the last attempt inside the cluster. The rest of `total` was spent
/// in the client, between the client and the node, and on earlier attempts. For a command on several partitions, the
/// three parts describe the slowest partition.
///
/// @param command the name of the command
/// @param node the address of the node that replied
/// @param attempts the number of times that the command was sent
/// @param total the latency that the application observed
/// @param network the time spent in the network between nodes
/// @param processing the time spent in nodes and their disks
/// @param waiting the time spent in queues, and waiting for nodes that did not reply
/// @param operations all steps, as `KV.DELAYS` reports them
public record Delays(
        String command,
        String node,
        int attempts,
        Duration total,
        Duration network,
        Duration processing,
        Duration waiting,
        Reply operations) {
    static Delays of(String command, Outcome outcome, long totalNanos) {
        Reply operations = Objects.requireNonNullElse(outcome.trace(), Reply.NULL);
        Reply slowest = operations.asList().stream()
                .max(Comparator.comparing(operation -> durationOf(operation, "total")))
                .orElse(Reply.NULL);
        return new Delays(
                command,
                Objects.requireNonNull(outcome.link()).address().toString(),
                outcome.attempts(),
                Duration.ofNanos(totalNanos),
                durationOf(slowest, "network"),
                durationOf(slowest, "processing"),
                durationOf(slowest, "waiting"),
                operations);
    }

    private static Duration durationOf(Reply operation, String name) {
        Reply micros = operation.get(name);
        return micros.isNull() ? Duration.ZERO : Duration.of(micros.asLong(), ChronoUnit.MICROS);
    }
}
