package io.murmur.leaderless.rows;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.RunningTotal;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.leaderless.value.type.counter.CounterView;
import io.murmur.leaderless.version.Dot;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The one plain value that can replace all events that an element has in the head ([HeadConversion]). The counts in
/// its row stay, and readers add them to it.
///
/// @param visible the element as the head alone shows it
/// @param fieldExpiryTime the expiry time of the field, or [Expiry#NEVER]
record ElementCopy(ElementState state, Sibling visible, long fieldExpiryTime) {

    /// Returns the copy of an element, or null if readers could distinguish the copy from the original events. That
    /// is the case if the row has a competing value, or if the events of the element do not all expire together
    /// with the rows.
    ///
    /// @param keyExpiryTime the time at which the rows of the converting replica expire with the key
    static @Nullable ElementCopy of(ElementState state, long keyExpiryTime, long wallMillis) {
        StoredObject inHead = state.inHead();
        Sibling visible = CollectionView.find(inHead, state.element(), wallMillis);
        boolean isUniform = inHead.siblings().stream()
                .filter(Sibling::isValue)
                .allMatch(value -> state.element().equals(value.element())
                        && inHead.keyExpiryTimeOf(value) == keyExpiryTime
                        && inHead.expiryTimeOf(value) > wallMillis);
        boolean hasCompetitor = state.row().holdsExpiredAt(wallMillis)
                || state.row().siblings().stream().anyMatch(event -> event.isValue() && event.elementTotal() == null);
        return visible == null
                        || !isUniform
                        || hasCompetitor
                        || hidesCounts(visible, state)
                        || state.changesAt(wallMillis) != Expiry.NEVER
                ? null
                : new ElementCopy(state, visible, inHead.fieldExpiryTimeOf(visible));
    }

    /// Returns whether the copy would hide the counts in the row of a hash field. Readers add integer increments to
    /// a field's fractional counts, but not to a plain value with a fraction, such as the copy of those counts.
    private static boolean hidesCounts(Sibling copy, ElementState state) {
        List<RunningTotal> counts = state.row().siblings().stream()
                .map(Sibling::elementTotal)
                .filter(Objects::nonNull)
                .toList();
        return state.element().type() == KeyType.HASH
                && !counts.isEmpty()
                && counts.stream().allMatch(count -> count.fraction() == null)
                && CounterView.parseNumber(copy.value()) == null;
    }

    /// Returns the copy as an event. It keeps the timestamp, on which expiry and later conflicts depend.
    Sibling withDot(Dot dot) {
        return new Sibling(dot, visible.hybridTime(), visible.operation(), visible.value(), null, state.element());
    }

    /// Returns whether an event of `row` has the value and the expiry time of this copy.
    boolean matches(Sibling event, StoredObject row) {
        return Objects.equals(event, withDot(event.dot())) && row.fieldExpiryTimeOf(event) == fieldExpiryTime;
    }
}
