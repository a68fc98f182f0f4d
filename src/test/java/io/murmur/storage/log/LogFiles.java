package io.murmur.storage.log;

import io.murmur.machine.Safeguards;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Opens logs with segments of 6 pages, and records what they replay and report. Missing segments are created
/// immediately.
final class LogFiles implements Log.Listener {

    static final int SECTORS = 6 * Sector.SECTORS_PER_PAGE;

    final TornDisk disk = new TornDisk();
    final List<Long> replayed = new ArrayList<>();
    final List<IOException> failures = new ArrayList<>();
    long synced;

    Log open(Safeguards safeguards, long log, long known) throws IOException {
        replayed.clear();
        LogSettings settings = new LogSettings(SECTORS * Sector.BYTES, 1, 1, _ -> true, Runnable::run, safeguards);
        return Log.open(disk, settings, log, known, (number, _) -> replayed.add(number), this);
    }

    Log open() throws IOException {
        return open(Safeguards.ALL, 7, 0);
    }

    /// Writes records of three sectors each, every one with a sync. Five fill a segment.
    static void fill(Log log, int records) throws IOException {
        for (int i = 0; i < records; i++) {
            log.append(record(2 * Sector.PAYLOAD_BYTES + 1));
            log.sync();
        }
    }

    static ByteBuffer record(int length) {
        ByteBuffer record = ByteBuffer.allocate(length);
        while (record.hasRemaining()) {
            record.put((byte) 'a');
        }
        return record.flip();
    }

    @Override
    public void synced(long number) {
        synced = number;
    }

    @Override
    public void failed(IOException cause) {
        failures.add(cause);
    }
}
