package io.murmur.storage.log;

import io.murmur.machine.Safeguards;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/// Uses a log at random through many starts, power cuts, kills and disk failures, all drawn from one seed.
///
/// Each start checks these guarantees:
///
/// - Every record that was reported as synced and was not released is present.
/// - The records are the ones that were written, in order and without a gap.
/// - No record that was missing at an earlier start has come back.
final class LogRun implements Log.Listener {

    private static final int STARTS = 8;
    private static final int STEPS = 40;

    final TornDisk disk = new TornDisk();
    private final Random random;
    private final Safeguards safeguards;
    private final List<Runnable> tasks = new ArrayList<>();
    /// The records that were written, starting with record 1. Each start removes the lost records from this list.
    private final List<byte[]> written = new ArrayList<>();
    private long promised;
    private long released = 1;
    private boolean failed;

    LogRun(long seed, Safeguards safeguards) {
        this.random = new Random(seed);
        this.safeguards = safeguards;
    }

    /// Returns the violated guarantee, or an empty string if there is none.
    String violation() {
        String violation = "";
        for (int start = 0; start < STARTS && violation.isEmpty(); start++) {
            violation = live();
            disk.heal();
            tasks.clear();
            if (random.nextInt(3) > 0) {
                disk.cut(random);
            }
        }
        return violation.isEmpty() ? start() : violation;
    }

    /// Opens the log without faults, and checks its records.
    String start() {
        disk.heal();
        try {
            open().close();
            return "";
        } catch (IOException | IllegalStateException wrong) {
            return wrong.toString();
        }
    }

    private String live() {
        switch (random.nextInt(4)) {
            case 0 -> disk.failAfter(random.nextInt(150));
            case 1 -> {}
            default -> disk.cutAfter(random.nextInt(150));
        }
        failed = false;
        try (Log log = open()) {
            for (int step = 0; step < STEPS; step++) {
                step(log);
            }
        } catch (TornDisk.PowerCut expected) {
            return "";
        } catch (DamagedLog | IllegalStateException wrong) {
            return wrong.toString();
        } catch (IOException expected) {
            return expected.toString().contains("the disk fails") ? "" : expected.toString();
        }
        return "";
    }

    private void step(Log log) throws IOException {
        switch (random.nextInt(8)) {
            case 0, 1, 2, 3 -> append(log);
            case 4, 5 -> sync(log);
            case 6 -> runTasks();
            default -> release(log, random.nextInt(12));
        }
    }

    /// Runs the background tasks. They are sometimes delayed for a long time, as on a slow disk.
    private void runTasks() {
        List<Runnable> due = List.copyOf(tasks);
        tasks.clear();
        due.forEach(Runnable::run);
    }

    private void release(Log log, int keptRecords) {
        released = Math.max(released, promised + 1 - keptRecords);
        log.release(released);
    }

    /// Writes and syncs a record as another thread would, while the log releases and prepares segments.
    private void writeLater(Log log, ByteBuffer record) throws IOException {
        Log.Write write = log.beginWrite(record);
        release(log, random.nextInt(3));
        runTasks();
        write.run();
        if (!log.endWrite(write)) {
            tryAgain(log);
        }
    }

    private void append(Log log) throws IOException {
        // Use few different lengths, so that new records often end where lost records ended.
        byte[] record =
                new byte[random.nextInt(10) == 0 ? random.nextInt(log.recordBytesMax() + 1) : 1000 * random.nextInt(8)];
        Arrays.fill(record, (byte) random.nextInt());
        written.add(record);
        boolean hasRoom = log.hasSpaceFor(record.length);
        try {
            if (random.nextInt(4) == 0) {
                writeLater(log, ByteBuffer.wrap(record));
            } else {
                log.append(ByteBuffer.wrap(record));
            }
        } catch (LogFull full) {
            written.removeLast();
            if (hasRoom) {
                throw new IllegalStateException("there was room for a record, and it was refused");
            }
        } catch (IOException cause) {
            tryAgain(log);
            throw cause;
        }
    }

    private void sync(Log log) throws IOException {
        log.sync();
        if (failed) {
            tryAgain(log);
        }
    }

    /// A caller that retries after a failure must not be told that anything is on disk.
    private static void tryAgain(Log log) throws IOException {
        log.sync();
    }

    private Log open() throws IOException {
        long[] next = {0};
        int segmentBytes = (random.nextInt(8) == 0 ? 6 : 5) * Sector.SECTORS_PER_PAGE * Sector.BYTES;
        Log log = Log.open(
                disk,
                new LogSettings(segmentBytes, 1, 1, _ -> true, tasks::add, safeguards),
                7,
                0,
                (number, bytes) -> {
                    if (next[0] != 0 && number != next[0]) {
                        throw new IllegalStateException("record " + number + " came instead of " + next[0]);
                    }
                    if (next[0] == 0 && number > released) {
                        throw new IllegalStateException("record " + released + " is gone, and was not released");
                    }
                    byte[] found = new byte[bytes.remaining()];
                    bytes.get(found);
                    if (number > written.size() || !Arrays.equals(found, written.get((int) number - 1))) {
                        throw new IllegalStateException("record " + number + " is not what was written last");
                    }
                    next[0] = number + 1;
                },
                this);
        if (log.lastRecord() < promised) {
            throw new IllegalStateException("record " + promised + " was on the disk, and is gone");
        }
        while (written.size() > log.lastRecord()) {
            written.removeLast();
        }
        promised = log.lastRecord();
        return log;
    }

    @Override
    public void synced(long number) {
        promised = Math.max(promised, number);
    }

    @Override
    public void failed(IOException cause) {
        failed = true;
    }
}
