package io.murmur.node.watch;

import io.murmur.server.http.NodeView;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Holds the lifecycle state of the node, and logs its changes. Once the node is stopping, the state does not change
/// any more. Thread-safe.
public final class NodeLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(NodeLifecycle.class);

    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean clean;
    private volatile NodeView.Readiness now = new NodeView.Readiness(NodeView.State.FORMING, "starting");

    /// Changes the state and logs the change.
    public void become(NodeView.State state, String detail) {
        become(state, detail, Level.ERROR);
    }

    /// Marks the node as not serving because an operator has planned this. The change is not logged as an error.
    public void retire(String detail) {
        become(NodeView.State.REFUSED, detail, Level.INFO);
    }

    private synchronized void become(NodeView.State state, String detail, Level refusalLevel) {
        NodeView.Readiness next = new NodeView.Readiness(state, detail);
        if (now.state() == NodeView.State.STOPPING || now.equals(next)) {
            return;
        }
        now = next;
        if (state == NodeView.State.REFUSED) {
            LOG.atLevel(refusalLevel).log("Does not serve: {}", detail);
        } else {
            LOG.info("{}: {}", state.name().toLowerCase(Locale.ROOT), detail);
        }
    }

    /// Returns the current state.
    public NodeView.Readiness current() {
        return now;
    }

    /// Records that the data directory was closed cleanly.
    public void endedCleanly() {
        clean = true;
    }

    /// Records that the node has stopped.
    public void end() {
        ended.countDown();
    }

    /// Waits for [#end], and returns whether the node stopped cleanly.
    public boolean awaitEnd() throws InterruptedException {
        ended.await();
        return clean;
    }
}
