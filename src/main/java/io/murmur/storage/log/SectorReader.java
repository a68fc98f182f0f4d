package io.murmur.storage.log;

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
    private final int capacitySectors;
    private final ByteBuffer buffer;
    private @Nullable Segment loadedSegment;
    private int firstLoadedSector;

    /// @param segmentSectorsMax the number of sectors in the largest segment
    SectorReader(int segmentSectorsMax) {
        this.capacitySectors = Math.min(SECTORS_MAX, segmentSectorsMax);
        this.buffer = ByteBuffer.allocateDirect(capacitySectors * Sector.BYTES);
    }

    /// Loads a sector into [#buffer] if needed, and returns its offset in the buffer.
    int load(Segment segmentToRead, int sectorIndex) throws IOException {
        if (segmentToRead != loadedSegment
                || sectorIndex < firstLoadedSector
                || sectorIndex >= firstLoadedSector + capacitySectors) {
            loadedSegment = segmentToRead;
            firstLoadedSector = sectorIndex;
            int count = Math.min(capacitySectors, segmentToRead.sectors() - sectorIndex);
            buffer.clear().limit(count * Sector.BYTES);
            segmentToRead.file().read(buffer, (long) sectorIndex * Sector.BYTES);
            if (buffer.hasRemaining()) {
                throw new IOException("the segment ended while it was read");
            }
        }
        return (sectorIndex - firstLoadedSector) * Sector.BYTES;
    }

    ByteBuffer buffer() {
        return buffer;
    }

    /// Classifies a sector by its checksum and by the place (segment and index) that its header names.
    Kind classify(Segment segmentToRead, int sectorIndex) throws IOException {
        int offset = load(segmentToRead, sectorIndex);
        if (!sector.hasValidChecksum(buffer, offset)) {
            return Sector.isBlank(buffer, offset) ? Kind.UNWRITTEN : Kind.DAMAGED;
        }
        long expectedPlace = Sector.placeOf(segmentToRead.number(), sectorIndex);
        long place = Sector.place(buffer, offset);
        if (place == expectedPlace) {
            return Kind.WRITTEN;
        }
        // A reused file keeps sectors with the same index and a lower segment number. Any other place is a
        // misdirected write.
        return place < expectedPlace && place % Sector.SECTORS_PER_SEGMENT_MAX == sectorIndex
                ? Kind.UNWRITTEN
                : Kind.DAMAGED;
    }
}
