package io.murmur.lab.probe;

import io.murmur.lab.local.DevNode;
import io.murmur.lab.local.LocalCluster;
import io.murmur.storage.Directories;
import java.io.IOException;
import java.util.List;

/// Destroys the disk of a node and replaces the node, with the steps of `src/docs/operate/recovery.md`.
public final class DiskLoss {

    private DiskLoss() {}

    /// Declares a killed node lost, and deletes its data directory. The caller then starts the node, and the other
    /// nodes fill it.
    ///
    /// @throws IOException if the cluster refuses the replacement. The data directory is then unchanged
    public static void replace(LocalCluster cluster, Inspector inspector, int node)
            throws IOException, InterruptedException {
        DevNode lost = cluster.nodes().get(node);
        int witness = (node + 1) % cluster.nodes().size();
        for (int other = 0; other < cluster.nodes().size(); other++) {
            if (other != node) {
                Waits.untilNoticed(inspector, other, node, false);
            }
        }
        inspector.commitPlan(witness, "replace", List.of(List.of(lost.name())));
        Directories.delete(lost.data());
    }
}
