package io.murmur.membership.recovery;

import io.murmur.storage.DataDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Marks a data directory whose node has formed a second cluster, although the cluster that the node originally
/// founded still exists. The data is kept, because clients may have written to it, but the node refuses to start with
/// it.
public final class SecondClusterMark {

    private static final Logger LOG = LoggerFactory.getLogger(SecondClusterMark.class);
    private static final String FILE_NAME = "second-cluster";

    private SecondClusterMark() {}

    /// Writes the marker file.
    ///
    /// @param evidence a description of the evidence that another cluster exists
    /// @return the message with which the node stops
    public static String write(DataDirectory dataDirectory, String evidence) {
        try {
            dataDirectory.file(FILE_NAME).write(evidence.getBytes(StandardCharsets.UTF_8));
        } catch (IOException failed) {
            LOG.error("The data directory could not be marked as that of a second cluster: {}", failed.getMessage());
        }
        return withAdvice(dataDirectory, evidence);
    }

    /// Returns why the node must not start, or null if the directory is not marked.
    public static @Nullable String refusalReason(DataDirectory dataDirectory) throws IOException {
        byte[] evidence = dataDirectory.file(FILE_NAME).read();
        return evidence == null ? null : withAdvice(dataDirectory, new String(evidence, StandardCharsets.UTF_8));
    }

    private static String withAdvice(DataDirectory dataDirectory, String evidence) {
        return evidence + ". The data that clients wrote here is not in that cluster. Move " + dataDirectory.path()
                + " away, start this node again, and run murmur plan replace on a member. If that cluster is obsolete"
                + " instead, stop its nodes and delete "
                + dataDirectory.file(FILE_NAME).path();
    }
}
