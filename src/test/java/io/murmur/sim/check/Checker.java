package io.murmur.sim.check;

import io.murmur.sim.History;

/// Checks one guarantee. A checker calls [History#violate] for every violation it finds, and
/// [History#judged] for every case in which the guarantee applied. Cases that it skips are not counted.
@FunctionalInterface
public interface Checker {
    void check(History history);
}
