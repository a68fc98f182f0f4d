package io.murmur.leaderless.rows;

/// The sizes that steer large collections.
///
/// @param headElements the number of elements from which further ones get rows. It is 0 if they never do
/// @param stepRows the number of rows in one step of a transfer, a rebuild or a sweep
/// @param wholeElements the size up to which a replica gets all missed changes of a collection in one step, so that its
///     readers never see a part of a write
public record RowLimits(int headElements, int stepRows, int wholeElements) {
    public static final RowLimits DEFAULT = above(64);

    /// The head also has a limit on its bytes, which is this much for each of [#headElements].
    static final long BYTES_PER_HEAD_ELEMENT = 64;

    public static RowLimits above(int headElements) {
        return new RowLimits(headElements, 512, 10_000);
    }
}
