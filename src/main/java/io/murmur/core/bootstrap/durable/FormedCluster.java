package io.murmur.core.bootstrap.durable;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.core.machine.Invariant;
import io.murmur.core.machine.NodeId;
import io.murmur.core.ring.ClusterId;
import io.murmur.core.ring.PartitionMap;
import io.murmur.core.ring.Partitions;
import io.murmur.core.ring.Planner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A cluster, as every member stores it.
///
/// @param cluster its id
/// @param terms the settings with which it was formed
/// @param members its members, sorted by name; names and ids are unique
/// @param partitionMap the replicas of each partition
/// @param settingsVersion version of the namespaces' settings; 1 at first
public record FormedCluster(
        ClusterId cluster, ClusterTerms terms, List<Member> members, PartitionMap partitionMap, long settingsVersion) {

    /// A member.
    public record Member(String name, NodeId node) {}

    public FormedCluster {
        members = List.copyOf(members);
        String flaw = flaw(members, partitionMap);
        Invariant.check(flaw == null, () -> String.valueOf(flaw));
    }

    private static @Nullable String flaw(List<Member> members, PartitionMap partitionMap) {
        TreeSet<NodeId> ids = new TreeSet<>();
        for (int at = 0; at < members.size(); at++) {
            if (at > 0 && members.get(at - 1).name().compareTo(members.get(at).name()) >= 0) {
                return "the members of a cluster have different names, ascending";
            }
            ids.add(members.get(at).node());
        }
        if (ids.size() != members.size()) {
            return "the members of a cluster have different ids";
        }
        return ids.containsAll(partitionMap.nodes()) ? null : "every replica of a partition is a member of its cluster";
    }

    /// A new cluster of `members`.
    public static FormedCluster first(ClusterId cluster, ClusterTerms terms, List<Member> members) {
        List<Member> sorted =
                members.stream().sorted(Comparator.comparing(Member::name)).toList();
        List<NodeId> ids = sorted.stream().map(Member::node).toList();
        PartitionMap partitionMap = Planner.first(ids, new Partitions(terms.partitions()), terms.replicas());
        return new FormedCluster(cluster, terms, sorted, partitionMap, 1);
    }

    /// The id of the member `name`; null if there is none.
    public @Nullable NodeId idOf(String name) {
        for (Member member : members) {
            if (member.name().equals(name)) {
                return member.node();
            }
        }
        return null;
    }

    /// The name of the member `node`; null if there is none.
    public @Nullable String nameOf(NodeId node) {
        for (Member member : members) {
            if (member.node().equals(node)) {
                return member.name();
            }
        }
        return null;
    }

    void writeTo(BytesWriter out) {
        cluster.writeTo(out);
        terms.writeTo(out);
        out.varint(members.size());
        for (Member member : members) {
            Texts.write(out, member.name());
            out.i64(member.node().bits());
        }
        out.bytes(partitionMap.encode()).varint(settingsVersion);
    }

    static FormedCluster readFrom(BytesReader in) {
        ClusterId cluster = ClusterId.readFrom(in);
        ClusterTerms terms = ClusterTerms.readFrom(in);
        int count = in.count(ClusterTerms.NODES_MAX);
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            members.add(new Member(Texts.read(in), new NodeId(in.i64())));
        }
        PartitionMap partitionMap = PartitionMap.decode(in.bytes());
        String flaw = flaw(members, partitionMap);
        if (flaw != null) {
            throw new MalformedBytes(flaw);
        }
        return new FormedCluster(cluster, terms, members, partitionMap, in.varint());
    }
}
