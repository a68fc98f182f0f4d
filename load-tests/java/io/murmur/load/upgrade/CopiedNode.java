package io.murmur.load.upgrade;

import io.murmur.load.drill.Folders;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// A duplicate of a running node. It has the same name and a copy of the data directory, but its own addresses. It
/// can reach the other nodes.
final class CopiedNode implements AutoCloseable {

    private final MurmurFleet copy;

    /// Copies the data directory of a stopped node.
    ///
    /// @param program the start script for the copy
    /// @param settings the copy's settings, in addition to the usual ones
    CopiedNode(MurmurFleet original, int node, Path program, Path folder, String settings) throws IOException {
        this.copy = new MurmurFleet(
                new Beside(original.site(), node, Site.onLoopback(1)),
                program,
                folder,
                MurmurFleet.SHORT_LIVED,
                settings + "murmur.ports.single = 0\n");
        copy.list(node, UpgradeDrill.FIRST);
        Folders.copy(original.dataDirectory(node), copy.dataDirectory(node));
    }

    MurmurFleet fleet() {
        return copy;
    }

    @Override
    public void close() {
        copy.close();
    }

    /// A [Site] in which one node has different addresses.
    private record Beside(Site original, int moved, Site place) implements Site {

        @Override
        public int nodes() {
            return original.nodes();
        }

        @Override
        public String host(int node) {
            return node == moved ? place.host(0) : original.host(node);
        }

        @Override
        public int port(int node, int server) {
            return node == moved ? place.port(0, server) : original.port(node, server);
        }

        @Override
        public List<String> inside(int node) {
            return original.inside(node);
        }
    }
}
