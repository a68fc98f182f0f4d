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

/// All open sessions of this server. Thread-safe.
public final class SessionDirectory {

    private final ConcurrentHashMap<Long, Session> sessions = new ConcurrentHashMap<>();
    private final AtomicLong lastId = new AtomicLong();
    private final ConcurrentHashMap<String, UserUsage> usages = new ConcurrentHashMap<>();
    private final Users users;

    /// @param users whose changes reach all open sessions at once
    public SessionDirectory(Users users) {
        this.users = users;
        users.whenChanged(() -> sessions.values().forEach(session -> session.refresh(this)));
    }

    /// Opens a session under the next number.
    public Session open(String remote, String local, long nowMillis, SessionLink link) {
        Session session = new Session(lastId.incrementAndGet(), remote, local, nowMillis, link);
        sessions.put(session.id(), session);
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

    /// What a user takes up on this node; null if it has no limits.
    @Nullable
    UserUsage usageOf(String user) {
        UserLimits limits = users.limitsOf(user);
        return limits.equals(UserLimits.NONE)
                ? null
                : usages.computeIfAbsent(user, name -> new UserUsage(name, limits));
    }

    /// The open session with this id; null if there is none.
    public @Nullable Session find(long id) {
        return sessions.get(id);
    }

    public int size() {
        return sessions.size();
    }

    /// Goes through all open sessions.
    public SessionTotals totals() {
        return SessionTotals.of(sessions.values());
    }

    /// The open sessions, oldest first.
    public List<Session> all() {
        Collection<Session> now = sessions.values();
        List<Session> ordered = new ArrayList<>(now);
        ordered.sort(Comparator.comparingLong(Session::id));
        return ordered;
    }
}
