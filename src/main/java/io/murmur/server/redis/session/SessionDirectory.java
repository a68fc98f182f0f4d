package io.murmur.server.redis.session;

import io.murmur.access.UserLimits;
import io.murmur.access.Users;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The registry of all open sessions of this server. Thread-safe.
public final class SessionDirectory {

    private final ConcurrentHashMap<Long, Session> sessions = new ConcurrentHashMap<>();
    private final AtomicLong lastId = new AtomicLong();
    private final ConcurrentHashMap<String, UserUsage> usages = new ConcurrentHashMap<>();
    private final Users users;

    /// @param users the users of the cluster. A change to a user is applied to all open sessions at once
    public SessionDirectory(Users users) {
        this.users = users;
        users.addChangeListener(() -> sessions.values().forEach(session -> session.refresh(this)));
    }

    /// Opens a session with the next id.
    public Session open(String remote, String local, long nowMillis, SessionLink link) {
        Session session = new Session(lastId.incrementAndGet(), remote, local, nowMillis, link);
        sessions.put(session.id(), session);
        // Logs the session in as the default user if that user needs no password.
        session.refresh(this);
        return session;
    }

    public void close(Session session) {
        sessions.remove(session.id());
        session.close();
    }

    Users users() {
        return users;
    }

    /// Returns the resources that a user occupies on this node, or null if the user has no limits.
    @Nullable
    UserUsage usageOf(String user) {
        UserLimits limits = users.limitsOf(user);
        return limits.equals(UserLimits.NONE)
                ? null
                : usages.computeIfAbsent(user, name -> new UserUsage(name, limits));
    }

    /// Returns the open session with this id, or null if there is none.
    public @Nullable Session find(long id) {
        return sessions.get(id);
    }

    public int size() {
        return sessions.size();
    }

    /// Computes the totals for `INFO` by iterating over all open sessions.
    public SessionTotals totals() {
        return SessionTotals.of(sessions.values());
    }

    /// Returns the open sessions, oldest first.
    public List<Session> all() {
        Collection<Session> openSessions = sessions.values();
        List<Session> ordered = new ArrayList<>(openSessions);
        ordered.sort(Comparator.comparingLong(Session::id));
        return ordered;
    }
}
