package io.murmur.sim.check.part;

import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.ElementTotals;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.value.type.collection.CountedElement;
import io.murmur.leaderless.value.type.counter.Amount;
import io.murmur.sim.History;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reduces an object to one of its elements, as if that element were a separate key. This lets one checker handle
/// both keys and elements.
///
/// @param element the element; null for the key itself
record ElementAsKey(@Nullable Element element) {

    StoredObject in(StoredObject object) {
        if (element == null) {
            return object;
        }
        List<Sibling> siblings = new ArrayList<>();
        for (Sibling sibling : object.siblings()) {
            if (sibling.isExpiry()) {
                siblings.add(sibling);
            } else if (element.equals(sibling.element())) {
                Amount amount = sibling.part() instanceof CountedElement(_, var added, _) ? added : null;
                siblings.add(new Sibling(
                        sibling.dot(),
                        sibling.hybridTime(),
                        sibling.operation(),
                        sibling.value(),
                        sibling.expiry(),
                        amount));
            }
        }
        Totals superseded = Totals.EMPTY;
        for (ElementTotals.Entry entry : object.superseded().ofElements().entries()) {
            superseded = element.equals(entry.element())
                    ? superseded.with(new Totals.Entry(entry.event(), entry.total()))
                    : superseded;
        }
        return StoredObject.of(object.context(), siblings, superseded);
    }

    History.Creating in(History.Creating creating) {
        return new History.Creating(
                creating.dot(),
                creating.key(),
                creating.operation(),
                in(creating.object()),
                creating.attempt(),
                creating.tryNanos());
    }
}
