package io.murmur.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Reads the sectors of segments through a buffer, and classifies them for [Recovery]. Not thread-safe.
final class SectorReader {

    private static final int SECTORS_MAX = 512;

    /// The state of a sector.
    enum Kind {
        /// The sector was written for this place during the current use of the segment.
        WRITTEN,
        /// The sector has its old content: zeros, or data from an earlier use of the file.
        UNWRITTEN,
        /// The sector has a wrong checksum, or belongs to another place.
        DAMAGED
    }

    private final Sector sector = new Sector();
    private final int sectors;
    private final ByteBuffer buffer;
    private @Nullable Segment segment;
    private int first;

    /// @param segmentMax the number of sectors in the largest segment
    SectorReader(int segmentMax) {
        this.sectors = Math.min(SECTORS_MAX, segmentMax);
        this.buffer = ByteBuffer.allocateDirect(sectors * Sector.BYTES);
    }

    /// Loads a sector into [#buffer] if needed, and returns its offset in the buffer.
    int load(Segment wanted, int number) throws IOException {
        if (wanted != segment || number < first || number >= first + sectors) {
            segment = wanted;
            first = number;
            int count = Math.min(sectors, wanted.sectors() - number);
            buffer.clear().limit(count * Sector.BYTES);
            wanted.file().read(buffer, (long) number * Sector.BYTES);
            if (buffer.hasRemaining()) {
                throw new IOException("the segment ended while it was read");
            }
        }
        return (number - first) * Sector.BYTES;
    }

    ByteBuffer buffer() {
        return buffer;
    }

    /// Classifies a sector by its checksum and by the place (segment and index) that its header names.
    Kind kindOf(Segment wanted, int number) throws IOException {
        int at = load(wanted, number);
        if (!sector.hasValidChecksum(buffer, at)) {
            return Sector.isBlank(buffer, at) ? Kind.UNWRITTEN : Kind.DAMAGED;
        }
        long here = Sector.placeOf(wanted.number(), number);
        long place = Sector.place(buffer, at);
        if (place == here) {
            return Kind.WRITTEN;
        }
        // A reused file keeps sectors with the same index and a lower segment number. Any other place is a
        // misdirected write.
        return place < here && place % Sector.PLACES == number ? Kind.UNWRITTEN : Kind.DAMAGED;
    }
}
