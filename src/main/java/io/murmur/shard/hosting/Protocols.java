package io.murmur.shard.hosting;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.NodeId;
import io.murmur.shard.context.ShardSettings;
import io.murmur.storage.rows.StoredRows;
import java.util.List;
import java.util.Set;

/// The consensus protocols that a shard runs. Thread-safe.
public record Protocols(List<GroupProtocol> all) {

    public Protocols {
        all = List.copyOf(all);
    }

    /// Returns the protocol that runs a group.
    GroupProtocol of(GroupId group) {
        for (GroupProtocol protocol : all) {
            if (protocol.runs(group)) {
                return protocol;
            }
        }
        throw new InvariantViolation("no protocol runs group " + group);
    }

    /// Returns the names of the protocols of the given groups, such as "raft and paxos". If there are no groups, it
    /// returns the name of the first protocol.
    String namesOf(Set<GroupId> groups) {
        List<String> names = all.stream()
                .filter(protocol -> groups.stream().anyMatch(protocol::runs))
                .map(GroupProtocol::name)
                .toList();
        return names.isEmpty() ? all.getFirst().name() : String.join(" and ", names);
    }

    /// Returns the protocol whose messages have the given kind.
    ///
    /// @throws MalformedBytes if this version has no such protocol
    GroupProtocol protocolOfKind(int kind) {
        for (GroupProtocol protocol : all) {
            if (protocol.kind() == kind) {
                return protocol;
            }
        }
        throw new MalformedBytes("a message between replicas has the unknown kind " + kind);
    }

    /// Returns the checkpoint of an empty replica. The replica may vote at once only if its group is new too.
    StoredRows.State blank(GroupId group, NodeId self, Replicas replicas, boolean hasForgottenNothing) {
        return of(group)
                .blankCheckpoint(hasForgottenNothing && replicas.voters().contains(self));
    }

    /// Restores a replica from a checkpoint that [#blank] has returned.
    StoredGroup restore(GroupId group, StoredRows.State blank, ShardSettings settings) {
        BytesWriter out = new BytesWriter(64);
        blank.writeTo(out);
        return of(group).restore(new BytesReader(out.toByteArray()), settings);
    }
}
