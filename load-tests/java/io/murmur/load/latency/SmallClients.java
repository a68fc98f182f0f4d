package io.murmur.load.latency;

import io.murmur.load.latency.SmallClient.Kind;
import io.murmur.load.target.RaftTarget;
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
            for (Kind kind : withWriters ? List.of(Kind.GET, Kind.SET) : List.of(Kind.GET)) {
                clients.add(new SmallClient("leader", target.primary(), kind, perSecond, pool, new Samples()));
                clients.add(new SmallClient(
                        "follower", target.plainAddress(target.follower()), kind, perSecond, pool, new Samples()));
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
