package io.murmur.load.latency;

import io.murmur.load.raft.RaftTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The [SmallClient]s at the leader and at one follower.
final class SmallClients {

    /// The work beside which the clients run.
    interface Work {
        void run() throws IOException, InterruptedException;
    }

    private SmallClients() {}

    /// Runs a reader at each of the two nodes until `work` ends, and returns the stopped clients.
    ///
    /// @param withWriters whether each node also gets a writer
    /// @param perSecond the rate of each client
    /// @param pool the number of connections of each client
    static List<SmallClient> beside(RaftTarget target, boolean withWriters, int perSecond, int pool, Work work)
            throws IOException, InterruptedException {
        List<SmallClient> clients = new ArrayList<>();
        try {
            for (boolean writes : withWriters ? List.of(false, true) : List.of(false)) {
                clients.add(new SmallClient("leader", target.primary(), writes, perSecond, pool));
                clients.add(
                        new SmallClient("follower", target.plainAddress(target.follower()), writes, perSecond, pool));
            }
            work.run();
        } finally {
            for (SmallClient client : clients) {
                client.close();
            }
        }
        return clients;
    }
}
