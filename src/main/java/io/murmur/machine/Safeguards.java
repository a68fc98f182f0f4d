package io.murmur.machine;

import java.util.EnumSet;
import java.util.List;

/// The set of enabled [Safeguard]s. Immutable.
@SuppressWarnings("EnumOrdinal") // The ordinals never leave this class.
public final class Safeguards {

    /// All safeguards, as in production.
    public static final Safeguards ALL = new Safeguards(EnumSet.allOf(Safeguard.class));

    /// Whether each safeguard is enabled, by its ordinal. Every command tests several of them.
    private final boolean[] isEnabled = new boolean[Safeguard.values().length];

    private Safeguards(EnumSet<Safeguard> enabled) {
        enabled.forEach(safeguard -> isEnabled[safeguard.ordinal()] = true);
    }

    /// Returns all safeguards except `disabled`. For tests only; an architecture rule keeps production code from
    /// calling it.
    public static Safeguards without(Safeguard... disabled) {
        EnumSet<Safeguard> remaining = EnumSet.allOf(Safeguard.class);
        List.of(disabled).forEach(remaining::remove);
        return new Safeguards(remaining);
    }

    public boolean has(Safeguard safeguard) {
        return isEnabled[safeguard.ordinal()];
    }

    @Override
    public String toString() {
        EnumSet<Safeguard> disabled = EnumSet.allOf(Safeguard.class);
        disabled.removeIf(this::has);
        return disabled.isEmpty() ? "all safeguards" : "all safeguards but " + disabled;
    }
}
