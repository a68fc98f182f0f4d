package io.murmur.sim.execution;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a command does to one [Cell].
public sealed interface Action {

    /// An increment by [Tally#amountOf].
    record Add(int digit, boolean isFractional) implements Action {}

    /// A write that replaces the cell's content.
    ///
    /// @param token identifies the written value. It is 0 for a member of a set or a HyperLogLog.
    /// @param isCertain false if the client cannot tell whether the command's condition held
    record Put(int token, boolean isCertain) implements Action {}

    /// A removal. It is not certain if the client cannot tell whether the command has chosen this cell.
    record Remove(boolean isCertain) implements Action {}

    /// A change of the expiry time.
    ///
    /// @param atMillis `Long.MAX_VALUE` if the command removes the expiry time
    /// @param isOwn whether the time belongs to the cell, so that a [Put] clears it, or else to its collection
    record Expire(long atMillis, boolean isOwn) implements Action {}

    /// A read. The value is null if the cell does not exist.
    record Read(@Nullable Tally value) implements Action {}

    /// A `SET NX` that succeeded.
    record Acquire() implements Action {}

    /// A pop that returned this cell, which is added only once.
    record Take() implements Action {}

    /// A push to the list that is the cell's key.
    record Push(String value, boolean isLeft) implements Action {}

    /// A read of the whole list that is the cell's key.
    record Sequence(List<String> values) implements Action {}
}
