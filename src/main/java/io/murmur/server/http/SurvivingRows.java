package io.murmur.server.http;

import io.murmur.consensus.audit.ComparedSurvivors;
import io.murmur.machine.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Compares and discards the Raft replicas that have survived a loss. [RecoverPage] calls it. Thread-safe, and its
/// methods block.
public interface SurvivingRows {

    /// The comparison of one group.
    ///
    /// @param partition the partition on whose nodes the group runs
    record Group(String namespace, int partition, ComparedSurvivors comparison) {}

    /// A replica, as a comparison has found it.
    ///
    /// @param node the name of its node
    record Replica(int group, String node, long generation) {}

    /// Returns the namespaces in which a transaction can span several groups.
    List<String> spreadNamespaces();

    /// Compares the replicas on the named nodes, and returns the results after at most a few seconds. A call with
    /// the same ticket continues an unfinished comparison. Returns null if a member cannot take part yet, or this
    /// node is busy with other audits.
    @Nullable
    List<Group> compare(List<String> survivors, long ticket);

    /// Replaces replicas with blank ones, and returns whether all their nodes have confirmed that.
    boolean discard(List<Replica> replicas);

    /// Returns the name of a member.
    String nameOf(NodeId node);
}
