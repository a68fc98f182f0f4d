package io.murmur.leaderless.rows;

import io.murmur.cluster.namespace.Namespace;

/// The size limits of large collections.
///
/// @param headElements the number of elements that a head may hold before new elements get rows. If it is 0, no
///     collection becomes large
/// @param stepRows the number of rows in one step of a transfer, a rebuild or a sweep
/// @param wholeElements the size up to which a replica gets all missed changes of a collection in one step, so that its
///     readers never see a part of a write
public record RowLimits(int headElements, int stepRows, int wholeElements) {
    public static final RowLimits DEFAULT = above(64);

    /// The head also has a limit on its bytes, which is this much for each of [#headElements].
    static final long BYTES_PER_HEAD_ELEMENT = 64;

    /// The bound for [#wholeElements] where a replica hides a write until it is whole. Other clients of a lane wait
    /// while it reads or merges one step.
    private static final int WHOLE_ELEMENTS_WITH_HIDING = 512;

    /// Returns the limits for sending a collection of this namespace to another replica.
    ///
    /// @param canHideWrites whether the feature level lets replicas hide partial writes
    public RowLimits forTransfer(Namespace namespace, boolean canHideWrites) {
        return namespace.sloppy() || !canHideWrites
                ? this
                : new RowLimits(headElements, stepRows, Math.min(wholeElements, WHOLE_ELEMENTS_WITH_HIDING));
    }

    /// Returns the number of elements above which a head of this size is converted. Ordinary use stays below it.
    static int oversizedAbove(int headElements, long valueBytes) {
        return valueBytes > 16 * BYTES_PER_HEAD_ELEMENT * headElements
                ? Math.max(1, headElements / 8)
                : headElements + headElements / 2;
    }

    /// Returns the number of elements in one page of a conversion.
    int conversionElements() {
        return Math.min(2 * stepRows, 1_000);
    }

    public static RowLimits above(int headElements) {
        return new RowLimits(headElements, 512, 10_000);
    }
}
