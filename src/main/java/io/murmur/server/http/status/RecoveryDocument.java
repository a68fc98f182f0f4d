package io.murmur.server.http.status;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The response of `/recover`: what data a node has left after data directories of the cluster were lost.
///
/// @param format the format version of this document
/// @param node the name of the node
/// @param cluster the id of the node's cluster
/// @param lacksData whether the node's data directory has lost data and is not complete again yet
/// @param newestWriteMillis the wall-clock time of the newest write on this node; 0 if there is none
/// @param recoveries the number of times that data directories of this cluster were declared lost, as far as this
///     node knows
/// @param left the number of nodes that remained in the last recovery; 0 if there was no recovery
/// @param supersededBy the running nodes whose newer data replaced a backup that was restored on this node within the
///     last day; null if the node runs an older release
/// @param waitsFor the reasons why the node does not serve all namespaces yet, or an empty list if it does; null if
///     the request lacked `?progress=true` or the node runs an older release
/// @param replaced the members that have had another data directory, which was declared lost; null if the node runs
///     an older release
/// @param spread the namespaces in which a transaction can span several groups; null if the node runs an older release
/// @param rows the comparison of the surviving Raft replicas; null if the request lacked `?compare`, or the cluster
///     cannot compare them
public record RecoveryDocument(
        int format,
        String node,
        String cluster,
        boolean lacksData,
        long newestWriteMillis,
        long recoveries,
        int left,
        @Nullable List<String> supersededBy,
        @Nullable List<String> waitsFor,
        @Nullable List<String> replaced,
        @Nullable List<String> spread,
        @Nullable RowDisputes rows) {

    public RecoveryDocument withRows(RowDisputes disputes) {
        return new RecoveryDocument(
                format,
                node,
                cluster,
                lacksData,
                newestWriteMillis,
                recoveries,
                left,
                supersededBy,
                waitsFor,
                replaced,
                spread,
                disputes);
    }
}
