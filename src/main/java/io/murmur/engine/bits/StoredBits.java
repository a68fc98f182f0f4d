package io.murmur.engine.bits;

import io.murmur.engine.keyspace.StoredString;

/// Counts and finds bits in a stored string without loading all of it. The string is read in pieces, which are the
/// byte ranges that are stored. Ranges are in bits, and exclude their end.
final class StoredBits {

    private StoredBits() {}

    /// Receives the part of a range that lies in one piece of the string.
    @FunctionalInterface
    private interface Visitor {
        /// Processes one piece, and returns whether the scan should continue.
        ///
        /// @param start the index in the string of the first bit of the piece
        /// @param from the start of the range. Like `to`, it is relative to the piece
        boolean visit(long start, byte[] piece, long from, long to);
    }

    private static void scan(StoredString string, long from, long to, Visitor visitor) {
        if (from < to) {
            string.scan((int) (from / Byte.SIZE), (int) Math.ceilDiv(to, Byte.SIZE), (offset, piece) -> {
                long start = (long) offset * Byte.SIZE;
                long end = Math.min(to - start, (long) piece.length * Byte.SIZE);
                return visitor.visit(start, piece, Math.max(0, from - start), end);
            });
        }
    }

    /// Counts the set bits in a range, like [Bits#count].
    static long count(StoredString string, long from, long to) {
        long[] count = {0};
        scan(string, from, to, (_, piece, first, end) -> {
            count[0] += Bits.count(piece, first, end);
            return true;
        });
        return count[0];
    }

    /// Finds the first set or clear bit in a range, like [Bits#find].
    static long find(StoredString string, boolean isSet, long from, long to) {
        return isSet ? findSet(string, from, to) : findClear(string, from, to);
    }

    private static long findSet(StoredString string, long from, long to) {
        long[] found = {-1};
        scan(string, from, to, (start, piece, first, end) -> {
            long bitInPiece = Bits.find(piece, true, first, end);
            found[0] = bitInPiece < 0 ? -1 : start + bitInPiece;
            return bitInPiece < 0;
        });
        return found[0];
    }

    /// Finds the first clear bit. Zeros may not be stored, so a gap between two pieces counts as clear bits.
    private static long findClear(StoredString string, long from, long to) {
        long[] firstClearCandidate = {from};
        scan(string, from, to, (start, piece, first, end) -> {
            if (start > firstClearCandidate[0]) {
                return false;
            }
            long bitInPiece = Bits.find(piece, false, first, end);
            firstClearCandidate[0] = Math.max(firstClearCandidate[0], start + (bitInPiece < 0 ? end : bitInPiece));
            return bitInPiece < 0;
        });
        return firstClearCandidate[0] < to ? firstClearCandidate[0] : -1;
    }
}
