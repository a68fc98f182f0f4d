package io.murmur.server.http.status;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The response to `GET /cuts`: the periods in which a node could not reach other nodes, and how the replicas
/// recovered afterwards. Immutable.
///
/// All times are by that node's clock, in ISO 8601.
///
/// @param format the format version of this document
/// @param node the node that handled the request
/// @param at the time of the request
/// @param cuts the outages, newest first
public record OutageDocument(int format, String node, String cluster, String at, List<PeerOutage> cuts) {

    /// The format version that this release writes.
    public static final int FORMAT = 1;

    public OutageDocument {
        Objects.requireNonNull(node, "the list of outages has no node");
        cuts = List.copyOf(cuts);
    }

    /// An outage between this node and one other node.
    ///
    /// @param peer the other node
    /// @param sinceStart whether the outage began when this process started. The time before the start was not
    ///     recorded.
    /// @param from the time at which this node noticed the outage
    /// @param until the time at which the other node became reachable again; null while it is unreachable
    /// @param seconds the duration of the outage so far
    /// @param writes the number of writes, deletes and expiries that this node coordinated during the outage
    /// @param objects the number of objects that this node fetched from the other node afterwards, until both held
    ///     the same data
    /// @param bytes the total size of those objects
    /// @param agreedSeconds the time from the end of the outage until this node had all data of the other node;
    ///     null if that has not happened yet, or did not happen before the next outage or restart
    /// @param conflicts the number of keys that were written on both sides
    /// @param keys the first of those keys; empty if the document contains only counters
    /// @param conflictingDecisions the number of keys on which both sides decided, for example with `SET NX` or a
    ///     pop. Two clients may both have won.
    /// @param decidedKeys the first of those keys, in the form of [Conflict#key]; empty if the document contains
    ///     only counters, or comes from an earlier release
    /// @param planned whether the other node had announced an orderly shutdown
    public record PeerOutage(
            String peer,
            boolean sinceStart,
            String from,
            @Nullable String until,
            double seconds,
            long writes,
            long objects,
            long bytes,
            @Nullable Double agreedSeconds,
            long conflicts,
            List<Conflict> keys,
            long conflictingDecisions,
            List<String> decidedKeys,
            boolean planned) {
        public PeerOutage {
            Objects.requireNonNull(peer, "an outage has no peer");
            keys = List.copyOf(keys);
            decidedKeys = decidedKeys == null ? List.of() : List.copyOf(decidedKeys);
        }
    }

    /// A key that was written on both sides of an outage.
    ///
    /// @param key the key as text; bytes other than printable ASCII are shown as `\xNN`
    /// @param fate a description of the key's current state
    public record Conflict(String key, String fate) {}
}
