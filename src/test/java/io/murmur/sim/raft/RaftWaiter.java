package io.murmur.sim.raft;

import io.murmur.resp.Reply;

/// A simulated client that waits for replies.
interface RaftWaiter {

    void answered(long id, Reply reply);

    /// Called when the reply did not arrive in time.
    void gaveUp(long id, boolean mayHaveRun);
}
