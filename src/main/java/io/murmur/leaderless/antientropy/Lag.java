package io.murmur.leaderless.antientropy;

/// Tracks whether a [ClockCatchUp] gains on the clients that keep writing to a partition. Mutable.
///
/// The *lag* is the number of events that the peer has and this node lacks. It is measured every few pages. The
/// clients have *outrun* the catch-up if, between two measurements, they have added more than half as many events
/// as the fetched pages have covered. Otherwise the lag has shrunk. Every catch-up therefore either completes or is
/// outrun.
final class Lag {
    private final int pagesPerMeasurement;
    private int pages;
    private long coveredEvents;
    private long events = -1;
    private boolean isOutrun;

    /// @param pagesPerMeasurement see [SweepSettings]
    Lag(int pagesPerMeasurement) {
        this.pagesPerMeasurement = pagesPerMeasurement;
    }

    /// @param covered the number of events that the page has covered
    void onPage(long covered) {
        pages++;
        coveredEvents += covered;
    }

    boolean isMeasurementDue() {
        return pages >= pagesPerMeasurement && (pages > 0 || events < 0);
    }

    void onMeasured(long lackingEvents) {
        long added = lackingEvents - events + coveredEvents;
        isOutrun = pages == 0 ? lackingEvents > 0 : events >= 0 && 2 * added > coveredEvents;
        events = lackingEvents;
        pages = 0;
        coveredEvents = 0;
    }

    boolean isOutrun() {
        return isOutrun;
    }

    /// Returns the last measured lag, or -1 if there is none yet.
    long events() {
        return events;
    }
}
