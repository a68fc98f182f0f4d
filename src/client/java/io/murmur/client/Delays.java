package io.murmur.client;

import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.reply.Reply;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Objects;

/// Where the time of a call went.
///
/// The three parts are those of the last attempt within the cluster. The rest of `total` was spent in the client, on
/// the way to the node, and on earlier attempts. For a command on several partitions, they are those of the slowest.
///
/// @param command its name
/// @param node the address of the node that has replied
/// @param attempts how often the command was sent
/// @param total as the caller has seen it
/// @param network between nodes
/// @param processing in nodes and their disks
/// @param waiting in queues, and for nodes that did not reply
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
    static Delays of(String command, Outcome outcome, long nanos) {
        Reply operations = Objects.requireNonNullElse(outcome.trace(), Reply.NULL);
        Reply slowest = operations.asList().stream()
                .max(Comparator.comparing(one -> part(one, "total")))
                .orElse(Reply.NULL);
        return new Delays(
                command,
                Objects.requireNonNull(outcome.link()).address().toString(),
                outcome.attempts(),
                Duration.ofNanos(nanos),
                part(slowest, "network"),
                part(slowest, "processing"),
                part(slowest, "waiting"),
                operations);
    }

    private static Duration part(Reply operation, String name) {
        Reply micros = operation.get(name);
        return micros.isNull() ? Duration.ZERO : Duration.of(micros.asLong(), ChronoUnit.MICROS);
    }
}
