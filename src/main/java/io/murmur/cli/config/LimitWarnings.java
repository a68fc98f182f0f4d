package io.murmur.cli.config;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.config.settings.DiskDemand;
import io.murmur.config.settings.NodeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Builds the warning of `murmur config check` that the size limits exceed the node's disk.
final class LimitWarnings {

    private LimitWarnings() {}

    static List<String> of(NodeSettings settings) {
        ClusterTerms terms = settings.cluster().terms();
        Path directory = settings.place().data().toAbsolutePath();
        // The node creates a missing data directory in the file system of its nearest existing parent.
        while (directory != null && !Files.exists(directory)) {
            directory = directory.getParent();
        }
        // A node that joins a cluster takes the limits from there.
        if (directory == null || !terms.nodes().contains(settings.place().name())) {
            return List.of();
        }
        try {
            long diskBytes = Files.getFileStore(directory).getTotalSpace();
            double share = (double) terms.replicas() / terms.members().size();
            return Stream.ofNullable(DiskDemand.warningFor(
                            settings.namespaces(),
                            settings.place().name(),
                            share,
                            diskBytes - settings.storage().reserveBytes()))
                    .toList();
        } catch (IOException unknownSize) {
            return List.of();
        }
    }
}
