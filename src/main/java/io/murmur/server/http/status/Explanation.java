package io.murmur.server.http.status;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What the replicas of a key know of it, and what clients see. Immutable.
///
/// An event is named by its writer and the writer's counter, such as `murmur-1/57`. Ids and digests are
/// hexadecimal. Bytes other than printable ASCII are shown as `\xNN`.
///
/// @param format version of this document
/// @param node the node that was asked
/// @param at when, by the clock of that node, in ISO 8601
/// @param database of the key
/// @param owners names of the replicas, preferred first
/// @param type as clients see it: string, set, hash, sorted set, nothing or [#UNDECIDED]; null from older
///     versions
/// @param shown the first bytes of the value that clients see; null if there is none
/// @param why clients see it
/// @param versions events that are alive at some replica: writes and deletes that nothing known there has
///     superseded; of a collection the first elements only
/// @param more number of further elements
/// @param replicas what each replica holds that answered
/// @param silent replicas that did not answer
/// @param declined replicas that refused to answer, and why
/// @param led for keys of `raft` and `paxos` namespaces, which have no versions; else null
public record Explanation(
        int format,
        String node,
        String cluster,
        String at,
        String key,
        int database,
        int slot,
        int partition,
        Rules namespace,
        List<String> owners,
        @Nullable String type,
        @Nullable String shown,
        String why,
        List<Version> versions,
        int more,
        List<Replica> replicas,
        List<String> silent,
        Map<String, String> declined,
        @Nullable Led led) {

    /// The version of the document that this program writes.
    public static final int FORMAT = 1;

    /// The conflict rule of a `paxos` namespace.
    public static final String BY_MAJORITY = "a majority decides";

    /// The type of a `paxos` key for which no majority has shown the same value.
    public static final String UNDECIDED = "undecided";

    public Explanation {
        Objects.requireNonNull(key, "an explanation has no key");
        owners = List.copyOf(owners);
        versions = List.copyOf(versions);
        replicas = List.copyOf(replicas);
        silent = List.copyOf(silent);
        declined = Collections.unmodifiableMap(new TreeMap<>(declined));
    }

    /// What there is to say of a key of a `raft` or `paxos` namespace.
    ///
    /// @param leader name of the node that leads; null if nobody knows it, and with Paxos
    /// @param agree false if replicas differ without a write that explains it
    /// @param rows what the replicas hold, sorted by name
    public record Led(@Nullable String leader, boolean agree, List<Row> rows) {
        public Led {
            rows = List.copyOf(rows);
        }
    }

    /// The row of one replica, beside what [Replica] says of it.
    ///
    /// @param entry the log entry that has written it, or the version of its register; 0 if the key does not exist
    ///     there
    /// @param expires when, in ISO 8601; null if it does not
    /// @param value the first bytes of a string; null for other types, and from older versions
    public record Row(
            String owner,
            long entry,
            @Nullable String expires,
            @Nullable String value) {}

    /// The settings of the key's namespace.
    ///
    /// @param conflict siblings, last writer, that a leader decides, or [#BY_MAJORITY]
    public record Rules(String name, int owners, int writeOwners, int readOwners, String conflict) {}

    /// A write or delete of the key or of an element.
    ///
    /// @param event its name
    /// @param writer the node that coordinated the write
    /// @param incarnation of the writer
    /// @param time wall time of the event, by the writer's clock
    /// @param operation id of the client's operation
    /// @param kind value, delete, "added in all", an expiry; of collections "member" or "field" with its name, or
    ///     "removal of elements"; then "until" with its expiry, if there is one
    /// @param bytes length of the value
    /// @param preview first bytes of the value; the score of a member
    /// @param heldBy replicas at which it is alive
    /// @param supersededAt replicas that have a newer event instead
    /// @param missingAt replicas that have not received it
    /// @param fate what clients see of it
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

    /// What one replica holds.
    ///
    /// @param state current, behind (it lacks an event that is alive elsewhere), absent or unreadable; in `raft`
    ///     and `paxos` namespaces different instead of behind
    /// @param digest of its object; empty if there is none
    /// @param knows for each writer the last event that this object accounts for
    /// @param lost events that the replica has applied, but whose object it does not know; if there are many, the
    ///     last entry is the number of the others
    /// @param eventsApplied in the whole partition; in `raft` namespaces the last log entry that it has applied
    /// @param came how the object came to this replica: written, sent, brought, fetched or restored
    ///     ([io.murmur.leaderless.replica.event.Provenance.Way]); null if not recorded
    /// @param cameAt when, by the clock of the replica, in ISO 8601; null if not recorded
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
