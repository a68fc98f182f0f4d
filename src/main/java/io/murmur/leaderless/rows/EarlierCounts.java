package io.murmur.leaderless.rows;

import io.murmur.encoding.KeyType;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.ElementTotals;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.value.type.collection.CountedElement;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Shows the elements of a collection without the increments that followed `past`. `RENAME` and `MOVE` read all pages
/// this way, so that they copy exactly the increments that they delete.
public record EarlierCounts(Key owner, LocalCollection local, LocalCollection.Source source, CausalPast past) {

    /// Returns the value of an element, or null if only later increments have created it.
    ///
    /// @param current the value that readers see now
    /// @throws Aborted if this replica has not kept the sum that a count had in `past`
    public @Nullable Value valueOf(Value name, Value current, long wallMillis) {
        StoredObject head = source.objectOf(owner);
        if (local.type() == KeyType.SET || past.context().dominates(head.context())) {
            return current;
        }
        ElementState now = local.statesOf(List.of(name), source).getFirst();
        Sibling visible = new ElementState(
                        now.element(), rewind(now.inHead(), true), rewind(now.row(), false), now.head())
                .visible(wallMillis);
        return visible == null ? null : visible.value();
    }

    private StoredObject rewind(StoredObject object, boolean isHead) {
        List<Sibling> earlier = new ArrayList<>(object.siblings().size());
        for (Sibling event : object.siblings()) {
            if (!(event.part() instanceof CountedElement count)
                    || past.context().covers(event.dot())) {
                earlier.add(event);
            } else if (count.since() <= past.context().counterOf(event.dot().actor())) {
                Totals.Entry sum = isHead ? sumInPast(event, count) : heldSum(event);
                if (sum == null) {
                    throw new Aborted("TRYAGAIN", "this replica lacks an earlier sum of a counter; nothing was done");
                } else if (!object.superseded().ofElements().covers(count.element(), sum.dot())) {
                    earlier.add(ElementState.withSum(event, sum));
                }
            }
        }
        return object.withSiblings(earlier);
    }

    private Totals.@Nullable Entry sumInPast(Sibling event, CountedElement count) {
        ElementTotals.Entry sum = past.totals()
                .ofElements()
                .supersededPart(count.element(), event.dot().actor(), count.since());
        return sum == null ? null : new Totals.Entry(sum.event(), sum.total(), sum.fraction());
    }

    private Totals.@Nullable Entry heldSum(Sibling event) {
        return local.heldSums().holds(past.context())
                ? local.heldSums()
                        .sumOf(event, past.context().counterOf(event.dot().actor()))
                : null;
    }
}
