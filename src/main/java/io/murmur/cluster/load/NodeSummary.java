package io.murmur.cluster.load;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;

/// What a node reports about itself with its load. Immutable.
///
/// @param version the version of Murmur
/// @param commit the commit that it was built from, followed by `+` if files had been changed; empty if unknown
/// @param connections the number of open client connections
/// @param lastBackupMillis the cluster's time at which the last backup was complete; 0 if the node knows of none
public record NodeSummary(String version, String commit, int connections, long lastBackupMillis) {

    void writeTo(BytesWriter out) {
        Names.write(version, out);
        Names.write(commit, out);
        out.varint(connections).i64(lastBackupMillis);
    }

    static NodeSummary readFrom(BytesReader in) {
        return new NodeSummary(Names.read(in), Names.read(in), in.count(Integer.MAX_VALUE), in.i64());
    }
}
