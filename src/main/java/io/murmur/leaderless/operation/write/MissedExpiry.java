package io.murmur.leaderless.operation.write;

import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import java.util.List;
import java.util.Objects;

/// Finds out whether a new expiry time has extended values that had already expired. That happens if its replica has
/// missed a shorter expiry time, and still knew the one before as pending.
public final class MissedExpiry {

    private MissedExpiry() {}

    /// Returns whether other replicas report an expiry that has passed, and that nothing but the new event extends.
    ///
    /// @param applied the new event, followed by those that it has superseded
    /// @param extraState what the other replicas hold in addition to `written`
    public static boolean isReported(
            StoredObject written, List<Dot> applied, StoredObject extraState, long writtenMillis) {
        Sibling own = applied.isEmpty() ? null : written.find(applied.getFirst());
        if (own == null || !own.isExpiry()) {
            return false;
        }
        List<Sibling> missed = extraState.expiries().stream()
                .filter(event -> !written.context().covers(event.dot()))
                .toList();
        return missed.stream()
                .anyMatch(event -> hasPassed(event, writtenMillis)
                        && applied.stream().skip(1).allMatch(event::expiryCovers)
                        && missed.stream()
                                .allMatch(other -> hasPassed(other, writtenMillis) || hasEnded(event, other)));
    }

    private static boolean hasEnded(Sibling event, Sibling pending) {
        return event.expiryCovers(pending.dot())
                || hasPassed(event, Objects.requireNonNull(pending.expiry()).issuedMillis());
    }

    private static boolean hasPassed(Sibling event, long wallMillis) {
        return Objects.requireNonNull(event.expiry()).hasPassed(wallMillis);
    }
}
