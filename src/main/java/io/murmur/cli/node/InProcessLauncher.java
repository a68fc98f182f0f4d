package io.murmur.cli.node;

import io.murmur.config.settings.NodeSettings;
import io.murmur.node.MurmurNode;
import io.murmur.node.StartRefused;
import io.murmur.storage.failure.FileErrors;
import io.murmur.watch.Fatal;
import io.murmur.watch.HeapGrowth;
import io.murmur.watch.NativeHeap;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The production [NodeLauncher]. It also configures the JVM for the node, so a process should serve only one node.
public final class InProcessLauncher implements NodeLauncher {

    private static final Logger LOG = LoggerFactory.getLogger(InProcessLauncher.class);

    @Override
    public RunningNode start(NodeSettings settings, boolean acceptLoss) throws RefusedStart, IOException {
        new Fatal().installUncaughtExceptionHandler();
        HeapGrowth.limit();
        NativeHeap.limit(settings.storage().cacheBytes() + settings.resources().consensusCacheBytes());
        return new RestartingNode(settings, startNode(settings, acceptLoss));
    }

    private static MurmurNode startNode(NodeSettings settings, boolean acceptLoss) throws RefusedStart, IOException {
        try {
            return MurmurNode.start(settings, acceptLoss);
        } catch (StartRefused refused) {
            Throwable cause = refused.getCause();
            if (cause != null && FileErrors.isDiskFull(cause)) {
                // A full disk is not a reason to refuse the data directory. Report an ordinary failure, so that the
                // service manager retries until disk space has been freed.
                throw new IOException(refused.getMessage(), refused);
            }
            throw new RefusedStart(String.valueOf(refused.getMessage()));
        }
    }

    /// A running node. If the node stops in order to be restarted, this class starts it again in the same process.
    private static final class RestartingNode implements RunningNode {

        private final NodeSettings settings;
        private MurmurNode node;
        private boolean isStopping;

        RestartingNode(NodeSettings settings, MurmurNode node) {
            this.settings = settings;
            this.node = node;
        }

        @Override
        public boolean awaitEnd() throws InterruptedException {
            while (true) {
                MurmurNode currentNode = current();
                boolean hasStoppedCleanly = currentNode.awaitEnd();
                if (!currentNode.wantsRestart()) {
                    return hasStoppedCleanly;
                } else if (!restart()) {
                    // A failed restart is a failure, so that a service manager starts the node again.
                    return hasStoppedCleanly && isStopping();
                }
            }
        }

        private synchronized MurmurNode current() {
            return node;
        }

        private synchronized boolean isStopping() {
            return isStopping;
        }

        private synchronized boolean restart() {
            if (isStopping) {
                return false;
            }
            try {
                // Permission to accept data loss applies only to the first start.
                node = startNode(settings, false);
                // The row cache of the previous run may consist of direct buffers, which only a full collection frees.
                System.gc();
                return true;
            } catch (RefusedStart | IOException refused) {
                LOG.error("The node could not be restarted: {}", refused.getMessage());
                return false;
            }
        }

        @Override
        public synchronized void stop() {
            isStopping = true;
            try {
                node.close();
            } catch (IOException failed) {
                LOG.error("The data directory was not closed cleanly: {}", failed.getMessage());
            }
        }
    }
}
