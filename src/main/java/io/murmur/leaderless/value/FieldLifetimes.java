package io.murmur.leaderless.value;

import io.murmur.encoding.KeyType;
import io.murmur.machine.LookupTable;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The [FieldLifetime] events of one object, by field. Immutable. The rules follow those for whole keys:
///
/// - An event applies to the values of its field that its writer had seen.
/// - It also applies to increments whose count began before it passed, unless the field was set concurrently.
/// - Among concurrent events, the latest expiry time wins.
/// - A count that had expired before the events were issued stays expired.
final class FieldLifetimes {

    private final LookupTable<Value, List<FieldLifetime>> byField = new LookupTable<>();

    /// The events whose field has a value that their writer had not seen.
    private final LookupTable<FieldLifetime, Boolean> overtaken = new LookupTable<>();

    private FieldLifetimes(List<Sibling> siblings) {
        for (Sibling sibling : siblings) {
            if (sibling.part() instanceof FieldLifetime lifetime) {
                List<FieldLifetime> events = new ArrayList<>(eventsOf(lifetime.field()));
                events.add(lifetime);
                byField.put(lifetime.field(), events);
            }
        }
        for (Sibling sibling : siblings) {
            for (FieldLifetime lifetime : eventsOf(sibling)) {
                if (sibling.value() != null && !lifetime.appliesTo().covers(sibling.dot())) {
                    overtaken.put(lifetime, Boolean.TRUE);
                }
            }
        }
    }

    /// Returns the events among the siblings, or null if there are none.
    static @Nullable FieldLifetimes among(List<Sibling> siblings) {
        for (int i = 0; i < siblings.size(); i++) {
            if (siblings.get(i).part() instanceof FieldLifetime) {
                return new FieldLifetimes(siblings);
            }
        }
        return null;
    }

    private List<FieldLifetime> eventsOf(Sibling value) {
        Element element = value.element();
        return element != null && element.type() == KeyType.HASH ? eventsOf(element.name()) : List.of();
    }

    private List<FieldLifetime> eventsOf(@Nullable Value field) {
        List<FieldLifetime> events = field == null ? null : byField.get(field);
        return events == null ? List.of() : events;
    }

    /// Returns the time at which a value or a count of a field expires.
    ///
    /// @param inherited see [Part#inheritedFieldExpiry]
    long expiryTimeOf(Sibling value, long inherited) {
        long latest = Long.MIN_VALUE;
        long firstIssued = Expiry.NEVER;
        for (FieldLifetime lifetime : eventsOf(value)) {
            if (applies(lifetime, value)) {
                latest = Math.max(latest, lifetime.atMillis());
                firstIssued = Math.min(firstIssued, lifetime.issuedMillis());
            }
        }
        return inherited <= firstIssued ? inherited : latest;
    }

    private boolean applies(FieldLifetime lifetime, Sibling value) {
        RunningTotal count = value.elementTotal();
        return lifetime.appliesTo().covers(value.dot())
                || (count != null && count.sinceMillis() < lifetime.atMillis() && !overtaken.contains(lifetime));
    }
}
