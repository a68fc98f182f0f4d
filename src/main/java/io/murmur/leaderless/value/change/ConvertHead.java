package io.murmur.leaderless.value.change;

import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.InvariantViolation;
import org.jspecify.annotations.Nullable;

/// Takes the next step of a conversion, which moves the elements of a head into rows (`rows.HeadConversion`). It
/// changes nothing for readers.
///
/// In its [WriteResult], `number` is the counter of the new `ConversionMark`, or 0 if no step follows. `existed`
/// says whether the next step must wait.
///
/// @param confirmed the counter of this replica's last mark, if all replicas had stored that mark before this
///     replica merged their state for this step. Otherwise 0
/// @param abandonedBeforeMillis the time before which another replica's mark counts as abandoned
public record ConvertHead(long confirmed, long abandonedBeforeMillis) implements Mutation.Recorded {

    @Override
    public @Nullable Refusal refusalOf(StoredObject current, Terms terms) {
        return null;
    }

    @Override
    public StoredObject applyTo(StoredObject current, NewEvents events, Terms terms) {
        throw new InvariantViolation("a conversion needs the rows of its key");
    }
}
