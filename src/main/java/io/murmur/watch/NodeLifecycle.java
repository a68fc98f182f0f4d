package io.murmur.watch;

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

    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile boolean isCleanStop;
    private volatile NodeView.Readiness readiness = new NodeView.Readiness(NodeView.State.FORMING, "starting");

    /// Changes the state and logs the change.
    public void transitionTo(NodeView.State state, String detail) {
        transitionTo(state, detail, Level.ERROR);
    }

    /// Marks the node as not serving because an operator has planned this. The change is not logged as an error.
    public void retire(String detail) {
        transitionTo(NodeView.State.REFUSED, detail, Level.INFO);
    }

    private synchronized void transitionTo(NodeView.State state, String detail, Level refusalLevel) {
        NodeView.Readiness next = new NodeView.Readiness(state, detail);
        if (readiness.state() == NodeView.State.STOPPING || readiness.equals(next)) {
            return;
        }
        readiness = next;
        if (state == NodeView.State.REFUSED) {
            LOG.atLevel(refusalLevel).log("Does not serve: {}", detail);
        } else {
            LOG.info("{}: {}", state.name().toLowerCase(Locale.ROOT), detail);
        }
    }

    /// Returns the current state.
    public NodeView.Readiness current() {
        return readiness;
    }

    /// Records that the data directory was closed cleanly.
    public void markCleanStop() {
        isCleanStop = true;
    }

    /// Records that the node has stopped.
    public void markStopped() {
        stopped.countDown();
    }

    /// Waits for [#markStopped], and returns whether the node stopped cleanly.
    public boolean awaitEnd() throws InterruptedException {
        stopped.await();
        return isCleanStop;
    }
}
