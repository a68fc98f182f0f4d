package io.murmur.sim;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Lists all keys of one partition through one node, page by page. After the faults it reads all pages. During the
/// faults it stops at the first failure.
final class SimScan {

    private static final long BREAK_NANOS = 5 * World.MILLI;
    private static final long TIMEOUT_MILLIS = 2000;

    private final SimCluster cluster;
    private final SimNode node;
    private final int partition;
    private final int limit;
    private final boolean isQuiet;
    private final List<Key> keys = new ArrayList<>();
    private boolean ended;

    /// @param isQuiet whether all keys were read after the faults, so that the scan must show exactly those
    SimScan(SimCluster cluster, SimNode node, int partition, int limit, boolean isQuiet) {
        this.cluster = cluster;
        this.node = node;
        this.partition = partition;
        this.limit = limit;
        this.isQuiet = isQuiet;
    }

    /// Requests the page that starts at `fromHash`, and then all later pages.
    void page(long fromHash) {
        var asked = new ClientOperation.List(partition, fromHash, limit, 0);
        long began = cluster.world().nanos();
        patiently(cluster.world(), node, asked, TIMEOUT_MILLIS, outcome -> {
            if (outcome instanceof Outcome.Listed listed) {
                cluster.history().note(new Fact.Page(asked, listed, began));
                take(listed);
            }
        });
    }

    private void take(Outcome.Listed listed) {
        keys.addAll(listed.keys());
        if (!listed.last()) {
            page(listed.nextHash());
            return;
        }
        ended = true;
        if (isQuiet) {
            cluster.history().note(new Fact.Scan(partition, keys));
        }
    }

    void judge() {
        if (!ended) {
            cluster.history().violate("no end of the pages of partition " + partition + " after the heal: " + keys);
        }
    }

    /// Submits an operation, and retries a little later if the node is overloaded.
    static void patiently(
            World world, SimNode node, ClientOperation operation, long timeoutMillis, Consumer<Outcome> whenDone) {
        node.submit(operation, timeoutMillis, outcome -> {
            if (outcome instanceof Outcome.Failed(var failure) && failure == Failure.OVERLOADED) {
                world.after(BREAK_NANOS, () -> patiently(world, node, operation, timeoutMillis, whenDone));
            } else {
                whenDone.accept(outcome);
            }
        });
    }
}
