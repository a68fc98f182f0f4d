package io.murmur.shard;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.GroupId;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.NodeId;
import io.murmur.storage.rows.StoredRows;
import java.util.List;
import java.util.Set;

/// The protocols of a shard. Thread-safe.
record Protocols(List<GroupProtocol> all) {

    Protocols {
        all = List.copyOf(all);
    }

    /// The protocol that runs a group.
    GroupProtocol of(GroupId group) {
        for (GroupProtocol protocol : all) {
            if (protocol.runs(group)) {
                return protocol;
            }
        }
        throw new InvariantViolation("no protocol runs group " + group);
    }

    /// Names the protocols of some groups, such as "raft and paxos". Without groups it names the first protocol.
    String wordsOf(Set<GroupId> groups) {
        List<String> words = all.stream()
                .filter(protocol -> groups.stream().anyMatch(protocol::runs))
                .map(GroupProtocol::word)
                .toList();
        return words.isEmpty() ? all.getFirst().word() : String.join(" and ", words);
    }

    /// The protocol of a message.
    ///
    /// @throws MalformedBytes if this version has none of that kind
    GroupProtocol ofKind(int kind) {
        for (GroupProtocol protocol : all) {
            if (protocol.kind() == kind) {
                return protocol;
            }
        }
        throw new MalformedBytes("no message between groups is of kind " + kind);
    }

    /// The checkpoint of a replica without rows. It votes at once only if the group is as new as the replica.
    StoredRows.State blank(GroupId group, NodeId self, Replicas replicas, boolean hasForgottenNothing) {
        return of(group).blank(hasForgottenNothing && replicas.voters().contains(self));
    }

    /// The replica that has such a checkpoint.
    StoredGroup restore(GroupId group, StoredRows.State blank, ShardSettings settings) {
        BytesWriter out = new BytesWriter(64);
        blank.writeTo(out);
        return of(group).restore(new BytesReader(out.toByteArray()), settings);
    }
}
