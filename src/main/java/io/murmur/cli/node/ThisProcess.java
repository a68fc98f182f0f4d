package io.murmur.cli.node;

import io.murmur.node.MurmurNode;
import io.murmur.node.StartRefused;
import io.murmur.node.settings.NodeSettings;
import io.murmur.node.watch.Fatal;
import io.murmur.node.watch.HeapGrowth;
import io.murmur.storage.failure.FileTrouble;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The production [NodeLauncher]. It also configures the JVM for the node, so a process may run only one node.
public final class ThisProcess implements NodeLauncher {

    private static final Logger LOG = LoggerFactory.getLogger(ThisProcess.class);

    @Override
    public RunningNode start(NodeSettings settings, boolean acceptLoss) throws RefusedStart, IOException {
        new Fatal().watchThreads();
        HeapGrowth.limit();
        return new Running(settings, begin(settings, acceptLoss));
    }

    private static MurmurNode begin(NodeSettings settings, boolean acceptLoss) throws RefusedStart, IOException {
        try {
            return MurmurNode.start(settings, acceptLoss);
        } catch (StartRefused refused) {
            Throwable cause = refused.getCause();
            if (cause != null && FileTrouble.isLackOfRoom(cause)) {
                // A full disk is not a reason to refuse the data directory. Report an ordinary failure, so that the
                // service manager retries until disk space has been freed.
                throw new IOException(refused.getMessage(), refused);
            }
            throw new RefusedStart(String.valueOf(refused.getMessage()));
        }
    }

    /// A running node. If the node stops because it has replaced a lost node, this class starts it again in the
    /// same process.
    private static final class Running implements RunningNode {

        private final NodeSettings settings;
        private MurmurNode node;
        private boolean stops;

        Running(NodeSettings settings, MurmurNode node) {
            this.settings = settings;
            this.node = node;
        }

        @Override
        public boolean awaitEnd() throws InterruptedException {
            while (true) {
                MurmurNode running = current();
                boolean clean = running.awaitEnd();
                if (!running.beginsAnew() || !beginAgain()) {
                    return clean;
                }
            }
        }

        private synchronized MurmurNode current() {
            return node;
        }

        private synchronized boolean beginAgain() {
            if (stops) {
                return false;
            }
            try {
                node = begin(settings, false);
                return true;
            } catch (RefusedStart | IOException refused) {
                LOG.error("The node could not be restarted: {}", refused.getMessage());
                return false;
            }
        }

        @Override
        public synchronized void stop() {
            stops = true;
            try {
                node.close();
            } catch (IOException failed) {
                LOG.error("The data directory was not closed cleanly: {}", failed.getMessage());
            }
        }
    }
}
