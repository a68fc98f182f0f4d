package io.murmur.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Opens the files of a [Log] and replays them with [Recovery]. No file is changed until all checks have passed.
final class LogOpener {

    /// The initial state of an opened log.
    ///
    /// @param opening a number that is greater each time the log is opened
    /// @param last the number of the last record
    /// @param segments the segments that hold records, oldest first. The last one receives the next record
    record Start(SegmentSupply supply, int opening, long last, List<Segment> segments) {}

    private final LogDisk disk;
    private final LogSettings settings;
    private final LogFailure failure;
    private final long known;
    private final SegmentList list;

    /// @param log the id to give to a new log
    /// @param known the last record that the log must contain
    LogOpener(LogDisk disk, LogSettings settings, LogFailure failure, long log, long known) throws IOException {
        this.disk = disk;
        this.settings = settings;
        this.failure = failure;
        this.known = known;
        this.list = SegmentList.open(disk, log, known);
    }

    Start open(Log.Reader reader) throws IOException {
        List<String> unlisted = unlisted();
        SegmentList.Content content = list.content();
        List<Segment> found = new ArrayList<>();
        try {
            for (long number = content.first(); number <= content.last(); number++) {
                found.add(Segment.open(disk, number, content.log()));
            }
            Recovery recovery = new Recovery(disk, settings.safeguards(), reader, found, content.firstRecord());
            recovery.run(known);
            return start(found, unlisted, recovery);
        } catch (IOException cause) {
            for (Segment segment : found) {
                segment.file().close();
            }
            list.close();
            throw cause;
        }
    }

    /// Completes the opening after recovery. The listed segments fall into three consecutive ranges: those that
    /// hold records, spares of the configured size, which are kept, and further spares, which are deleted.
    private Start start(List<Segment> found, List<String> unlisted, Recovery recovery) throws IOException {
        int used = Math.min(found.size(), recovery.current() + 1);
        int fitting = used;
        while (fitting < found.size() && found.get(fitting).sectors() == settings.sectors()) {
            fitting++;
        }
        // These spare segments are about to leave the list. An unlisted file must not appear to hold records, so
        // clear their first sector.
        for (Segment other : found.subList(fitting, found.size())) {
            other.file().write(ByteBuffer.allocateDirect(Sector.BYTES), Sector.PAGE * Sector.BYTES);
            other.file().sync();
        }
        // Write the list even if it is unchanged. It may exist only in the page cache, and each opening needs a new
        // number.
        SegmentList.Content now = list.content();
        list.write(new SegmentList.Content(now.log(), now.first(), now.firstRecord(), now.first() + fitting - 1));
        int opening = (int) list.version();
        // Delete files only after the list is durable. Before that, a power failure could bring back a list that
        // names them.
        for (String name : unlisted) {
            disk.delete(name);
        }
        for (Segment other : found.subList(fitting, found.size())) {
            other.file().close();
            disk.delete(Segment.nameOf(other.number()));
        }
        SegmentSupply supply = new SegmentSupply(disk, settings, list, failure::fail);
        found.subList(used, fitting).forEach(supply::add);
        List<Segment> segments = new ArrayList<>(found.subList(0, used));
        if (segments.isEmpty()) {
            segments.add(firstOf(supply));
        }
        supply.refill();
        return new Start(supply, opening, recovery.last(), segments);
    }

    /// Creates the first segment of a new log, on the calling thread.
    private Segment firstOf(SegmentSupply supply) throws IOException {
        supply.work();
        failure.check();
        Segment first = supply.take();
        if (first == null) {
            IOException shortage = supply.shortage();
            throw shortage == null ? new IOException("no segment could be created for the log") : shortage;
        }
        first.begin(1);
        return first;
    }

    /// Returns the segment files that are not on the list. They were being created or discarded when the process
    /// ended.
    private List<String> unlisted() throws IOException {
        List<String> names = new ArrayList<>();
        SegmentList.Content content = list.content();
        for (String name : disk.names()) {
            boolean isSegment = Segment.NAME.matcher(name).matches();
            long number = isSegment ? Segment.numberIn(name) : content.first();
            if (number > content.last() && isSegment && hasRecords(number)) {
                throw new DamagedLog(
                        disk.pathOf(SegmentList.NAME), 0, "the list lacks " + name + ", which has records");
            }
            if (isSegment && (number < content.first() || number > content.last())) {
                names.add(name);
            }
        }
        return names;
    }

    /// Returns whether a segment file holds records. A segment receives records only after it is on the list, so
    /// records in a later segment prove that the list is outdated.
    private boolean hasRecords(long number) throws IOException {
        LogDisk.File file = disk.open(Segment.nameOf(number));
        ByteBuffer first = ByteBuffer.allocateDirect(Sector.BYTES);
        file.read(first, Sector.PAGE * Sector.BYTES);
        file.close();
        return new Sector().hasValidChecksum(first, 0) && Sector.place(first, 0) == Sector.placeOf(number, Sector.PAGE);
    }
}
