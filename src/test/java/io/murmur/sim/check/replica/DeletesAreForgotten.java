package io.murmur.sim.check.replica;

import io.murmur.sim.Fact;
import io.murmur.sim.History;
import io.murmur.sim.check.Checker;

/// Checks that no replica keeps a deleted key some time after the faults. This holds even if a data directory was
/// lost with events that no other node had received. It does not hold with wrong clocks, because a delete with a
/// timestamp in the future stays until that time.
public final class DeletesAreForgotten implements Checker {

    @Override
    public void check(History history) {
        for (Fact.Held held : history.all(Fact.Held.class)) {
            boolean wasPurged =
                    held.bytes() == null && !history.creationsOf(held.key()).isEmpty();
            if (wasPurged || held.isDead()) {
                history.judged("DeletesAreForgotten");
            }
            if (held.isDead()) {
                history.violate(
                        held.replica() + " still keeps the deleted " + held.key() + ", which knows " + held.known());
            }
        }
    }
}
