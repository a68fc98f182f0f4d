package io.murmur.server.redis.session;

/// Totals over the open sessions of a server, for `INFO`.
///
/// @param blocked the number of sessions that wait in a blocking command
/// @param subscribed the number of sessions with at least one subscription
/// @param watching the number of sessions that watch at least one key
/// @param bytes the memory of the requests and replies of all sessions
public record SessionTotals(int blocked, int subscribed, int watching, long bytes) {

    static SessionTotals of(Iterable<Session> sessions) {
        int blocked = 0;
        int subscribed = 0;
        int watching = 0;
        long bytes = 0;
        for (Session session : sessions) {
            blocked += session.isBlocked() ? 1 : 0;
            subscribed += session.isSubscribed() ? 1 : 0;
            watching += session.watched().keys().isEmpty() ? 0 : 1;
            bytes += session.buffers().totalBytes();
        }
        return new SessionTotals(blocked, subscribed, watching, bytes);
    }
}
