package io.murmur.messaging.tracking;

import io.murmur.machine.Now;
import io.murmur.machine.Value;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// Sends invalidations a second time, for clients that cache replies and handle invalidations on different threads.
/// Not thread-safe.
///
/// Such a client can cache a reply after it has processed the invalidation. It would then keep the old value forever,
/// because it does not read the key again.
final class Reminders {

    /// The delay of the second invalidation. The client must cache a reply within this time.
    static final int DELAY_MILLIS = 300;

    private record Reminder(Reader reader, Value name) {}

    private final SequencedMap<Reminder, Long> dueNanos = new LinkedHashMap<>();

    void add(Reader reader, Value name, Now now) {
        // `putLast` moves an existing entry to the end, so the map stays ordered by due time.
        dueNanos.putLast(new Reminder(reader, name), now.nanosAfterMillis(DELAY_MILLIS));
    }

    void sendDue(Now now) {
        while (!dueNanos.isEmpty() && now.hasReached(dueNanos.firstEntry().getValue())) {
            Reminder due = dueNanos.pollFirstEntry().getKey();
            due.reader().invalidate(due.name());
        }
    }

    void clear() {
        dueNanos.clear();
    }
}
