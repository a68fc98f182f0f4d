package io.murmur.testing;

import java.util.stream.LongStream;

/// The consecutive seeds that a randomized test runs. A wrong property causes an `AssertionError`, because a
/// static initializer would hide the message of an exception.
///
/// @param fullCount the number of seeds with `-Pfull`, for which a test states its coverage minimums
/// @param isReplay whether the user has asked for one seed
public record Seeds(long first, int count, int fullCount, boolean isReplay) {

    public Seeds {
        if (count < 1) {
            throw new AssertionError("murmur.seeds must be at least 1, but is " + count);
        }
    }

    /// Returns the seeds of the current [Tier], or those that `murmur.seed`, `murmur.seeds` and `murmur.from` name.
    public static Seeds of(int standardCount, int fullCount) {
        if (System.getProperty("murmur.seed") != null) {
            return new Seeds(property("murmur.seed", 0), 1, fullCount, true);
        }
        int count = Math.toIntExact(property("murmur.seeds", Tier.choose(standardCount, fullCount)));
        return new Seeds(property("murmur.from", 0), count, fullCount, false);
    }

    public LongStream stream() {
        return LongStream.range(first, first + count);
    }

    /// Scales a coverage minimum from the full tier's seeds to these. It rounds up, so that no minimum becomes zero.
    /// Only a replay has no minimums, because one seed cannot reach every situation.
    public long minimum(long ofFullTier) {
        return isReplay ? 0 : Math.ceilDiv(ofFullTier * count, fullCount);
    }

    /// Unlike `Long.getLong`, this does not ignore a mistyped number.
    private static long property(String name, long otherwise) {
        String text = System.getProperty(name);
        try {
            return text == null ? otherwise : Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new AssertionError(name + " must be a whole number, but is '" + text + "'", e);
        }
    }
}
