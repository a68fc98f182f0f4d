package io.murmur.machine;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// The set of enabled [Safeguard]s. Immutable.
public final class Safeguards {

    /// All safeguards, as in production.
    public static final Safeguards ALL = new Safeguards(EnumSet.allOf(Safeguard.class));

    private final Set<Safeguard> enabled;

    private Safeguards(EnumSet<Safeguard> enabled) {
        this.enabled = Collections.unmodifiableSet(enabled);
    }

    /// Returns all safeguards except `disabled`. For tests only; an architecture rule keeps production code from
    /// calling it.
    public static Safeguards without(Safeguard... disabled) {
        EnumSet<Safeguard> remaining = EnumSet.allOf(Safeguard.class);
        List.of(disabled).forEach(remaining::remove);
        return new Safeguards(remaining);
    }

    public boolean has(Safeguard safeguard) {
        return enabled.contains(safeguard);
    }

    @Override
    public String toString() {
        EnumSet<Safeguard> disabled = EnumSet.allOf(Safeguard.class);
        disabled.removeAll(enabled);
        return disabled.isEmpty() ? "all safeguards" : "all safeguards but " + disabled;
    }
}
