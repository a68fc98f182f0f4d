package io.murmur.sim.check.eviction;

import io.murmur.sim.Fact;
import io.murmur.sim.History;
import io.murmur.sim.check.Checker;
import java.util.Objects;

/// Checks the sizes at the end of a run. Exactly the complete replicas report, their reports and the numbers of
/// tombstones equal a recount, and a namespace in which all keys may be evicted is within its limit.
public final class SizesFitRows implements Checker {

    @Override
    public void check(History history) {
        for (Fact.Size size : history.all(Fact.Size.class)) {
            if (size.recounted() != null && size.recounted().keys() > 0) {
                history.judged("SizesFitRows.reports");
            }
            if (!Objects.equals(size.reported(), size.recounted())) {
                history.violate("the report differs from the rows: " + size);
            }
        }
        for (Fact.Tombstones tombstones : history.all(Fact.Tombstones.class)) {
            if (tombstones.counted() != tombstones.rows()) {
                history.violate("the count differs from the rows: " + tombstones);
            }
        }
        for (Fact.Total total : history.all(Fact.Total.class)) {
            history.judged("SizesFitRows.limits");
            if (total.bytes() > total.bytesMax()) {
                history.violate("still above the limit: " + total);
            }
        }
    }
}
