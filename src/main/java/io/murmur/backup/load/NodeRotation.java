package io.murmur.backup.load;

import java.util.List;

/// Sessions on all nodes that take turns, so that the clients of one node do not bear all the work of a tool. Not
/// thread-safe.
public final class NodeRotation implements AutoCloseable {

    private final List<TargetSession> sessions;
    private int turn;

    public NodeRotation(TargetCluster cluster) {
        this.sessions = cluster.sessionsOnAllNodes();
    }

    public TargetSession next() {
        turn = (turn + 1) % sessions.size();
        return sessions.get(turn);
    }

    @Override
    public void close() {
        sessions.forEach(TargetSession::close);
    }
}
