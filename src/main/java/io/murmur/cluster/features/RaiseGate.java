package io.murmur.cluster.features;

import io.murmur.machine.Now;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Delays a rise of the feature level until Pekko Cluster has all members up, or until a timeout. After the rise, no
/// node can go back to its earlier release, so the last upgraded node should first prove that it works with all others.
/// The gate only adds to the checks of [FeatureAgreement]. Not thread-safe.
public final class RaiseGate {

    private final long waitMillis;
    private boolean areAllUp;
    private @Nullable Now possibleSince;

    public RaiseGate(long waitMillis) {
        this.waitMillis = waitMillis;
    }

    public void setAllUp(boolean allUp) {
        areAllUp = allUp;
    }

    /// Returns whether the level should rise now.
    ///
    /// @param isPossible whether all members support a higher level
    public boolean allows(boolean isPossible, Now now) {
        possibleSince = isPossible ? Objects.requireNonNullElse(possibleSince, now) : null;
        return possibleSince != null && (areAllUp || now.hasReached(possibleSince.nanosAfterMillis(waitMillis)));
    }
}
