package io.murmur.leaderless.antientropy;

/// Decides how fast a [Fill] fetches, so that it gains on the clients that keep writing. Mutable.
///
/// A partition is complete only when its latest changes fit into one page. Every few pages, the fill therefore measures
/// its *lag*: the number of events that the peer has and this node lacks. If clients have added more than half as many
/// events as those pages have covered, the pages double in size, and no longer wait for clients. A larger page keeps
/// the lanes of both nodes busy for longer, which slows the writers.
final class MovePace {
    private static final int PAGES_PER_MEASUREMENT = 8;
    private static final int DOUBLINGS_MAX = 6;

    private int pages;
    private long coveredEvents;
    private long lag = -1;
    private int doublings;

    /// @param events the number of events that the page has covered
    void onPage(long events) {
        pages++;
        coveredEvents += events;
    }

    /// Large pages are measured more often, so that they shrink again soon.
    boolean isMeasurementDue() {
        return pages >= Math.max(2, PAGES_PER_MEASUREMENT >> doublings);
    }

    void onLagMeasured(long events) {
        long added = lag < 0 ? 0 : events - lag + coveredEvents;
        if (2 * added > coveredEvents) {
            doublings = Math.min(DOUBLINGS_MAX, doublings + 1);
        } else if (8 * added < coveredEvents) {
            doublings = Math.max(0, doublings - 1);
        }
        lag = events;
        pages = 0;
        coveredEvents = 0;
    }

    /// Returns whether the next page must not wait for clients.
    boolean isChasing() {
        return doublings > 0;
    }

    /// Returns the room that the next page gets in addition.
    long extraBytes(int pageBytes) {
        return ((long) pageBytes << doublings) - pageBytes;
    }

    /// Returns the last measured lag, or -1 if there is none yet.
    long lag() {
        return lag;
    }
}
