package io.murmur.server.http.status;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The response to `GET /explain`: the state of a key on each replica, and what clients see as a result. Immutable.
///
/// An event (one write) is identified by its writer and the writer's counter, such as `murmur-1/57`. Ids and digests
/// are hexadecimal. Bytes other than printable ASCII are shown as `\xNN`.
///
/// @param format the format version of this document
/// @param node the node that handled the request
/// @param at the time of the request by that node's clock, in ISO 8601
/// @param database the database of the key
/// @param owners the names of the replicas, in order of preference
/// @param type the type that clients see: `string`, `set`, `hash`, `sorted set`, `nothing` or [#UNDECIDED]; null if
///     an older release wrote the document
/// @param shown the first bytes of the value that clients see; null if there is none
/// @param why the reason why clients see that value
/// @param versions the writes and deletes that at least one replica holds and has not seen superseded. For a
///     collection, only the first elements are listed.
/// @param more the number of elements that are not listed
/// @param replicas the state of each replica that replied
/// @param silent the replicas that did not reply
/// @param declined the replicas that declined the request, each with its reason
/// @param led the details of a `raft` or `paxos` key, which has no `versions`; null for a leaderless key
public record Explanation(
        int format,
        String node,
        String cluster,
        String at,
        String key,
        int database,
        int slot,
        int partition,
        NamespaceSettings namespace,
        List<String> owners,
        @Nullable String type,
        @Nullable String shown,
        String why,
        List<Version> versions,
        int more,
        List<Replica> replicas,
        List<String> silent,
        Map<String, String> declined,
        @Nullable ConsensusDetails led) {

    /// The format version that this release writes.
    public static final int FORMAT = 1;

    /// The conflict rule that is reported for a `paxos` namespace.
    public static final String BY_MAJORITY = "a majority decides";

    /// The type that is reported for a `paxos` key if no majority of its replicas returned the same value.
    public static final String UNDECIDED = "undecided";

    public Explanation {
        Objects.requireNonNull(key, "an explanation has no key");
        owners = List.copyOf(owners);
        versions = List.copyOf(versions);
        replicas = List.copyOf(replicas);
        silent = List.copyOf(silent);
        declined = Collections.unmodifiableMap(new TreeMap<>(declined));
    }

    /// The details of a `raft` or `paxos` key.
    ///
    /// @param leader the name of the leader; null if the leader is unknown, and for `paxos`
    /// @param agree false if the replicas differ and no write explains the difference
    /// @param rows the row of each replica, sorted by the name of the replica
    public record ConsensusDetails(@Nullable String leader, boolean agree, List<Row> rows) {
        public ConsensusDetails {
            rows = List.copyOf(rows);
        }
    }

    /// The row of one replica. It complements the [Replica] entry of the same node.
    ///
    /// @param entry the index of the log entry that wrote the row, or the version of the Paxos register; 0 if the
    ///     replica does not have the key
    /// @param expires the expiry time in ISO 8601; null if the key does not expire
    /// @param value the first bytes of a string; null for other types, or if an older release wrote the document
    public record Row(
            String owner,
            long entry,
            @Nullable String expires,
            @Nullable String value) {}

    /// The settings of the key's namespace.
    ///
    /// @param owners the number of replicas (N)
    /// @param writeOwners the write quorum (W)
    /// @param readOwners the read quorum (R)
    /// @param conflict how concurrent writes are resolved: `siblings`, `last writer`, `a leader decides` or
    ///     [#BY_MAJORITY]
    public record NamespaceSettings(String name, int owners, int writeOwners, int readOwners, String conflict) {}

    /// A write or delete of the key or of one of its elements.
    ///
    /// @param event the id of the event, such as `murmur-1/57`
    /// @param writer the node that coordinated the write
    /// @param incarnation the incarnation of the writer
    /// @param time the time of the event, by the writer's clock
    /// @param operation the id of the client's operation
    /// @param kind what was written: "value", "delete", "added in all" or an expiry. In a collection it is "member"
    ///     or "field" with the name, an expiry "for field" with the name, or "removal of elements". If the value
    ///     expires, "until" and the expiry time follow.
    /// @param bytes the length of the value
    /// @param preview the first bytes of the value, or the score of a member
    /// @param heldBy the replicas that hold this event as a current version
    /// @param supersededAt the replicas at which a newer event has superseded this event
    /// @param missingAt the replicas that have not received this event
    /// @param fate the effect of this event on what clients see
    public record Version(
            String event,
            String writer,
            String incarnation,
            String time,
            String operation,
            String kind,
            int bytes,
            String preview,
            List<String> heldBy,
            List<String> supersededAt,
            List<String> missingAt,
            String fate) {
        public Version {
            heldBy = List.copyOf(heldBy);
            supersededAt = List.copyOf(supersededAt);
            missingAt = List.copyOf(missingAt);
        }
    }

    /// The state of the key on one replica.
    ///
    /// @param owner the name of the replica's node
    /// @param state `current`, `behind` (the replica lacks an event that another replica holds), `absent` or
    ///     `unreadable`. In `raft` and `paxos` namespaces, `different` takes the place of `behind`. A `raft`
    ///     replica can also be `newer` or `older`.
    /// @param digest the digest of the replica's object; empty if it has none
    /// @param knows the last event of each writer that the object's context covers
    /// @param lost the events that the replica has applied but that are missing from its object. If there are many,
    ///     the last entry gives the number of those that are not listed.
    /// @param eventsApplied the number of events that the replica has applied in the whole partition; for `raft`,
    ///     the index of the last applied log entry
    /// @param came how the object reached this replica: `written`, `sent`, `brought`, `fetched` or `restored` (see
    ///     [io.murmur.leaderless.replica.event.Provenance.Way]); null if this was not recorded
    /// @param cameAt when the object reached this replica, by the replica's clock, in ISO 8601; null if this was
    ///     not recorded
    public record Replica(
            String owner,
            String state,
            String digest,
            int bytes,
            Map<String, Long> knows,
            List<String> lost,
            long eventsApplied,
            @Nullable String came,
            @Nullable String cameAt) {
        public Replica {
            knows = Collections.unmodifiableMap(new TreeMap<>(knows));
            lost = List.copyOf(lost);
        }
    }
}
