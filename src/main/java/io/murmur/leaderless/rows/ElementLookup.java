package io.murmur.leaderless.rows;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads single elements of a large collection from its head and their rows, without the tree and without the lane.
///
/// It serves only the simple case, in which all of these conditions hold:
///
/// - The collection has one type and no expiry time.
/// - No copy or conversion is running.
/// - The replica has all rows of the writes in the head.
/// - The element exists.
///
/// If several replicas return the same object in this case, their merged state also shows that element, even if
/// their heads differ otherwise. Immutable.
public final class ElementLookup {

    private final StoredObject head;
    private final @Nullable RowFilter filter;
    private final Set<Value> namesInHead = new LinkedHashSet<>();

    public ElementLookup(StoredObject head) {
        this.head = head;
        // The time and the conflict rule are arbitrary. The filter is used only if the head has no expiry times and
        // no plain values, and then neither matters.
        RowFilter shown = RowFilter.of(head, ConflictRule.SIBLINGS, 0);
        boolean isPlain = shown.type() != null
                && shown.stages().isEmpty()
                && shown.conversions().isEmpty()
                && head.expiries().isEmpty()
                && !head.holdsExpiredAt(Expiry.NEVER - 1)
                && head.siblings().stream().allMatch(event -> !event.isValue() || hasType(event, shown.type()));
        this.filter = isPlain ? shown : null;
        head.siblings().stream()
                .map(Sibling::elementName)
                .filter(Objects::nonNull)
                .forEach(namesInHead::add);
    }

    private static boolean hasType(Sibling value, @Nullable KeyType type) {
        return value.element() != null && value.element().type() == type;
    }

    public StoredObject head() {
        return head;
    }

    public boolean hasHead(byte[] encoded) {
        return Arrays.equals(head.encoded(), encoded);
    }

    /// Returns whether rows can be looked up.
    ///
    /// @param applied the events that the replica had applied without a gap before the head was read
    public boolean isPossible(VersionVector applied, Safeguards safeguards) {
        return filter != null && (applied.dominates(head.context()) || !safeguards.has(Safeguard.LOOK_UP_WHOLE_WRITES));
    }

    /// Returns an object that has only this element, or null if a program must read it.
    ///
    /// @param row the row of the element, which was read after the head
    public @Nullable StoredObject find(Element element, StoredObject row, long wallMillis) {
        RowFilter shown = Objects.requireNonNull(filter);
        if (element.type() != shown.type()
                || !head.context().dominates(row.context())
                || (namesInHead.contains(element.name()) && row.isKnown())) {
            return null;
        } else if (row.siblings().size() == 1
                && element.equals(row.siblings().getFirst().part())
                && row.superseded().isEmpty()) {
            // The usual row has one value, and nothing to add up.
            return shown.apply(row).isAliveAt(wallMillis) ? row : null;
        } else if (ConfirmedSums.areLackingIn(head, row)) {
            return null;
        }
        List<Value> name = List.of(Objects.requireNonNull(element.name()));
        ElementState state = ElementState.of(element.type(), name, head, _ -> shown.apply(row))
                .getFirst();
        if (state.visible(wallMillis) == null) {
            return null;
        }
        return row.isKnown() ? state.forReaders().getLast() : state.inHead();
    }
}
