package io.murmur.server.http.status;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The document of `/recover`: what data a node has left after data directories were lost.
///
/// @param format version of this document
/// @param node its name
/// @param cluster it belongs to
/// @param lacksData whether its data directory lost data and is not complete again
/// @param newestWriteMillis wall clock of the newest write on this node, 0 if there is none
/// @param recoveries how often data directories of this cluster were declared lost, as far as this node knows
/// @param left number of nodes that remained the last time; 0 if it never happened
/// @param supersededBy the running nodes whose newer data has replaced that of a backup which was restored here within
///     the last day; null from older versions
/// @param waitsFor why the node does not serve all namespaces yet, empty if it does; null unless it was asked for with
///     `?progress=true`, and from older versions
public record RecoveryDocument(
        int format,
        String node,
        String cluster,
        boolean lacksData,
        long newestWriteMillis,
        long recoveries,
        int left,
        @Nullable List<String> supersededBy,
        @Nullable List<String> waitsFor) {}
