package io.murmur.tracking;

import io.murmur.machine.Now;
import io.murmur.machine.Value;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// Repeats invalidations for clients that store a reply on another thread than the one that handles invalidations.
///
/// Such a client can store a reply after its invalidation. It would then keep the old value for ever, because it does
/// not read the key again. Not thread-safe.
final class Reminders {

    /// The client has this long to store a reply.
    static final int DELAY_MILLIS = 300;

    private record Reminder(Reader reader, Value name) {}

    private final SequencedMap<Reminder, Long> dueNanos = new LinkedHashMap<>();

    void add(Reader reader, Value name, Now now) {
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
