package io.murmur.server.redis.command;

import io.murmur.access.Audit;
import io.murmur.server.redis.session.Session;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Keeps the most recent permission denials for `ACL LOG`. As in Redis, equal denials within a minute are merged into
/// one entry. Commands that were denied because the client had not logged in are not kept. Every denial, including
/// those, is also reported to the [Audit], and so are the administrative actions of connections. Thread-safe.
public final class AccessLog {

    private static final int ENTRIES_MAX = 128;
    private static final long MERGE_WINDOW_MILLIS = 60_000;

    /// Describes a denial: the reason, the user, and what the user tried to access.
    ///
    /// @param object the command, key or channel that was denied
    /// @param isQueued whether the command was sent between `MULTI` and `EXEC`
    public record Subject(Audit.Reason reason, String user, String object, boolean isQueued) {}

    /// One entry of `ACL LOG`: equal denials that were at most a minute apart.
    ///
    /// @param id the number of the entry, counted since the node started
    /// @param client the client's line of `CLIENT LIST` at the time of the last denial
    public record Entry(long id, Subject subject, long count, long createdMillis, long updatedMillis, String client) {}

    private final Audit audit;
    private final InstantSource clock;
    private final Deque<Entry> entries = new ArrayDeque<>(ENTRIES_MAX);
    private long nextId;

    public AccessLog(Audit audit, InstantSource clock) {
        this.audit = audit;
        this.clock = clock;
    }

    /// Records a denial.
    ///
    /// @param user the user name, which must not be a password
    public void recordDenial(Audit.Reason reason, Session session, String user, String object) {
        audit.recordDenial(reason, user, session.remoteAddress(), object);
        if (reason != Audit.Reason.LOGIN) {
            Subject subject = new Subject(reason, user, object, session.transaction() != null);
            addEntry(subject, session.describe(clock.millis()));
        }
    }

    /// Writes an action of the session's user to the audit log.
    public void recordAction(Session session, String description) {
        audit.recordAction(session.user().name(), session.remoteAddress(), description);
    }

    /// Like [#recordAction], but with a rate limit.
    public void recordFrequentAction(Session session, String description) {
        audit.recordFrequentAction(session.user().name(), session.remoteAddress(), description);
    }

    private synchronized void addEntry(Subject subject, String client) {
        long now = clock.millis();
        Entry earlier = removeRecent(subject, now);
        entries.addFirst(new Entry(
                earlier == null ? nextId++ : earlier.id(),
                subject,
                earlier == null ? 1 : earlier.count() + 1,
                earlier == null ? now : earlier.createdMillis(),
                now,
                client));
        if (entries.size() > ENTRIES_MAX) {
            entries.removeLast();
        }
    }

    /// Removes and returns the entry into which a new denial can be merged, or returns null if there is none.
    private @Nullable Entry removeRecent(Subject subject, long now) {
        Iterator<Entry> iterator = entries.iterator();
        while (iterator.hasNext()) {
            Entry entry = iterator.next();
            if (now - entry.updatedMillis() > MERGE_WINDOW_MILLIS) {
                // The entries are ordered newest first, so all further entries are too old as well.
                return null;
            }
            if (entry.subject().equals(subject)) {
                iterator.remove();
                return entry;
            }
        }
        return null;
    }

    /// Returns up to `count` entries, newest first.
    public synchronized List<Entry> newest(long count) {
        return entries.stream().limit(count).toList();
    }

    public synchronized void clear() {
        entries.clear();
    }
}
