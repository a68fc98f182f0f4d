package io.murmur.metrics;

import io.murmur.consensus.paxos.PaxosMeter;
import io.murmur.shard.paxos.PaxosStatistics;
import java.util.Locale;
import java.util.function.LongSupplier;

/// Registers the metrics of `paxos` namespaces. Each metric is a sum over all these namespaces.
final class PaxosMetrics {

    private PaxosMetrics() {}

    static void bind(Bindings bindings, PaxosStatistics statistics) {
        for (PaxosMeter.Event event : PaxosMeter.Event.values()) {
            bind(bindings, event, () -> statistics.countOf(event));
        }
        bindings.gauge(
                "murmur.paxos.groups.without.majority",
                "Paxos groups with too few reachable replicas that have disk space",
                () -> statistics.view().withoutMajority().size());
        bindings.gauge(
                "murmur.paxos.replicas.catching.up",
                "Paxos replicas on this node that must be filled before they count for a majority",
                () -> statistics.view().filling().size());
    }

    private static void bind(Bindings bindings, PaxosMeter.Event event, LongSupplier count) {
        switch (event) {
            case READ, PREPARE, ACCEPT ->
                bindings.counter(
                        "murmur.paxos.rounds",
                        "Rounds that this node began as a proposer, by kind",
                        new Bindings.Tag("round", event.name().toLowerCase(Locale.ROOT)),
                        count);
            case SAMPLE, OFFER ->
                bindings.counter(
                        "murmur.paxos.shortcuts",
                        "Commands that the proposer and the client's node decided alone, by kind",
                        new Bindings.Tag("shortcut", event.name().toLowerCase(Locale.ROOT)),
                        count);
            case CONFLICT ->
                bindings.counter("murmur.paxos.conflicts", "Rounds that an acceptor refused for a later ballot", count);
            case TAKEOVER ->
                bindings.counter("murmur.paxos.takeovers", "Commands that this node resent to another proposer", count);
            case REPAIR ->
                bindings.counter("murmur.paxos.repairs", "Registers that this node copied or had decided again", count);
            case PURGE -> bindings.counter("murmur.paxos.purges", "Deleted keys that this node purged", count);
        }
    }
}
