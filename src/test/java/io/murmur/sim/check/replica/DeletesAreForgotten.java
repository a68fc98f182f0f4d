package io.murmur.sim.check.replica;

import io.murmur.sim.Fact;
import io.murmur.sim.History;
import io.murmur.sim.check.Checker;

/// Some time after the faults no replica keeps a deleted key, even if a data directory was lost with events
/// that no other node had received. This does not hold with wrong clocks: a delete with a timestamp in the
/// future stays until that time.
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
