package io.murmur.storage.rocks;

import java.io.IOException;
import java.util.function.LongPredicate;

/// A database whose space can be reclaimed. All methods block, and are called on one thread. Their parameter
/// `hasSpaceFor` tests whether the disk has space for a given number of bytes.
public interface Reclaimable {

    /// Looks for dead space. It is called at regular intervals, and costs nothing if nothing was written.
    void inspectSpace(boolean isShortOfSpace, LongPredicate hasSpaceFor) throws IOException;

    /// Does a bounded amount of the work that is worthwhile even without a shortage.
    ///
    /// @return false if there was nothing to do, or not enough space to do it
    boolean compactIfDue(LongPredicate hasSpaceFor) throws IOException;

    /// Does a bounded amount of any work that may free space.
    ///
    /// @return false if there was nothing to do, or not enough space to do it
    boolean reclaim(LongPredicate hasSpaceFor) throws IOException;
}
