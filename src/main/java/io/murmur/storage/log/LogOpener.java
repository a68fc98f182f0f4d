package io.murmur.storage.log;

import io.murmur.machine.Safeguards;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Opens the files of a [Log] and replays them with [Recovery]. No file is changed until all checks have passed.
final class LogOpener {

    /// The initial state of an opened log.
    ///
    /// @param opening a number that is greater each time the log is opened
    /// @param lastRecord the number of the last record
    /// @param segments the segments that hold records, oldest first. The last one receives the next record
    record InitialState(SegmentSupply supply, int opening, long lastRecord, List<Segment> segments) {}

    private final LogDisk disk;
    private final LogSettings settings;
    private final LogFailure failure;
    private final long knownSyncedRecord;
    private final SegmentList segmentList;

    /// @param logId the id to give to a new log
    /// @param knownSyncedRecord the last record that the log must contain
    LogOpener(LogDisk disk, LogSettings settings, LogFailure failure, long logId, long knownSyncedRecord)
            throws IOException {
        this.disk = disk;
        this.settings = settings;
        this.failure = failure;
        this.knownSyncedRecord = knownSyncedRecord;
        this.segmentList = SegmentList.open(disk, logId, knownSyncedRecord);
    }

    /// See [Log#replay].
    static void replay(LogDisk disk, long knownSyncedRecord, Log.Reader reader, boolean isReadOnly) throws IOException {
        if (knownSyncedRecord == 0 && !SegmentList.hasSegments(disk)) {
            return;
        }
        SegmentList list = SegmentList.open(disk, 0, knownSyncedRecord);
        SegmentList.Content content = list.content();
        List<Segment> segments = new ArrayList<>();
        try {
            List<String> unlistedFiles = unlistedFiles(disk, content);
            for (long number = content.firstSegment(); number <= content.lastSegment(); number++) {
                segments.add(Segment.open(disk, number, content.logId()));
            }
            Recovery recovery = new Recovery(disk, Safeguards.ALL, reader, segments, content.firstRecord());
            recovery.run(knownSyncedRecord);
            if (!isReadOnly) {
                recovery.rewriteUnconfirmed();
                // The reader may need their space. An older list that names them must not return.
                list.write(content);
                for (String name : unlistedFiles) {
                    disk.delete(name);
                }
            }
        } finally {
            list.close();
            for (Segment segment : segments) {
                segment.file().close();
            }
        }
    }

    InitialState open(Log.Reader reader) throws IOException {
        SegmentList.Content content = segmentList.content();
        List<String> unlistedFiles = unlistedFiles(disk, content);
        List<Segment> listedSegments = new ArrayList<>();
        try {
            for (long number = content.firstSegment(); number <= content.lastSegment(); number++) {
                listedSegments.add(Segment.open(disk, number, content.logId()));
            }
            Recovery recovery =
                    new Recovery(disk, settings.safeguards(), reader, listedSegments, content.firstRecord());
            recovery.run(knownSyncedRecord);
            recovery.rewriteUnconfirmed();
            return finishOpening(listedSegments, unlistedFiles, recovery);
        } catch (IOException cause) {
            for (Segment segment : listedSegments) {
                segment.file().close();
            }
            segmentList.close();
            throw cause;
        }
    }

    /// Completes the opening after recovery. The listed segments fall into three consecutive ranges: those that
    /// hold records, spares of the configured size, which are kept, and further spares, which are deleted.
    private InitialState finishOpening(List<Segment> listedSegments, List<String> unlistedFiles, Recovery recovery)
            throws IOException {
        int usedCount = Math.min(listedSegments.size(), recovery.currentIndex() + 1);
        int keptCount = usedCount;
        while (keptCount < listedSegments.size()
                && listedSegments.get(keptCount).sectors() == settings.sectors()) {
            keptCount++;
        }
        // These spare segments are about to leave the list. An unlisted file must not appear to hold records, so
        // clear their first sector.
        for (Segment discarded : listedSegments.subList(keptCount, listedSegments.size())) {
            discarded.file().write(ByteBuffer.allocateDirect(Sector.BYTES), Sector.SECTORS_PER_PAGE * Sector.BYTES);
            discarded.file().sync();
        }
        // Write the list even if it is unchanged. It may exist only in the page cache, and each opening needs a new
        // number.
        SegmentList.Content content = segmentList.content();
        segmentList.write(new SegmentList.Content(
                content.logId(),
                content.firstSegment(),
                content.firstRecord(),
                content.firstSegment() + keptCount - 1));
        int opening = (int) segmentList.version();
        // Delete files only after the list is durable. Before that, a power failure could bring back a list that
        // names them.
        for (String name : unlistedFiles) {
            disk.delete(name);
        }
        for (Segment discarded : listedSegments.subList(keptCount, listedSegments.size())) {
            discarded.file().close();
            disk.delete(Segment.nameOf(discarded.number()));
        }
        SegmentSupply supply = new SegmentSupply(disk, settings, segmentList, failure::fail);
        listedSegments.subList(usedCount, keptCount).forEach(supply::add);
        List<Segment> segments = new ArrayList<>(listedSegments.subList(0, usedCount));
        if (segments.isEmpty()) {
            segments.add(createFirstSegment(supply));
        }
        supply.refill();
        return new InitialState(supply, opening, recovery.lastRecord(), segments);
    }

    /// Creates the first segment of a new log, on the calling thread.
    private Segment createFirstSegment(SegmentSupply supply) throws IOException {
        supply.replenish();
        failure.throwIfStopped();
        Segment first = supply.take();
        if (first == null) {
            IOException shortage = supply.spaceError();
            throw shortage == null ? new IOException("no segment could be created for the log") : shortage;
        }
        first.setFirstRecord(1);
        return first;
    }

    /// Returns the segment files that are not on the list. They were being created or discarded when the process
    /// ended.
    private static List<String> unlistedFiles(LogDisk disk, SegmentList.Content content) throws IOException {
        List<String> names = new ArrayList<>();
        for (String name : disk.fileNames()) {
            boolean isSegment = Segment.NAME_PATTERN.matcher(name).matches();
            long number = isSegment ? Segment.parseNumber(name) : content.firstSegment();
            if (number > content.lastSegment() && isSegment && hasRecords(disk, number)) {
                throw new DamagedLog(
                        disk.pathOf(SegmentList.NAME), 0, "the list lacks " + name + ", which has records");
            }
            if (isSegment && (number < content.firstSegment() || number > content.lastSegment())) {
                names.add(name);
            }
        }
        return names;
    }

    /// Returns whether a segment file holds records. A segment receives records only after it is on the list, so
    /// records in a later segment prove that the list is outdated.
    private static boolean hasRecords(LogDisk disk, long number) throws IOException {
        LogDisk.File file = disk.open(Segment.nameOf(number));
        ByteBuffer first = ByteBuffer.allocateDirect(Sector.BYTES);
        file.read(first, Sector.SECTORS_PER_PAGE * Sector.BYTES);
        file.close();
        return new Sector().hasValidChecksum(first, 0)
                && Sector.place(first, 0) == Sector.placeOf(number, Sector.SECTORS_PER_PAGE);
    }
}
