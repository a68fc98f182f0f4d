package io.murmur.load.storage;

import io.murmur.machine.Safeguards;
import io.murmur.storage.log.Log;
import io.murmur.storage.log.LogSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Measures synced appends to the log. One thread appends batches of 300-byte records and syncs each batch. The first
/// third of the time is a warm-up.
///
/// Usage: `LogLoad FOLDER SECONDS RECORDS`.
final class LogLoad {

    private static final int RECORD_BYTES = 300;
    private static final long SEGMENT_BYTES = 64L << 20;

    private LogLoad() {}

    public static void main(String[] arguments) throws Exception {
        long nanos = Long.parseLong(arguments[1]) * 1_000_000_000;
        int records = Integer.parseInt(arguments[2]);
        try (ExecutorService background = Executors.newSingleThreadExecutor()) {
            LogSettings settings = new LogSettings(SEGMENT_BYTES, 1, 2, _ -> true, background, Safeguards.ALL);
            try (Log log = Log.open(Path.of(arguments[0]), settings, 0, (_, _) -> {}, new Failures())) {
                run(log, records, nanos / 3);
                long cpu = Usage.cpuNanos();
                long start = System.nanoTime();
                long syncs = run(log, records, nanos * 2 / 3);
                double elapsed = (System.nanoTime() - start) / 1e9;
                System.out.printf(
                        Locale.ROOT,
                        "log, batches of %d: %.0f syncs/s, %.0f appends/s, %.1f us of CPU each%n",
                        records,
                        syncs / elapsed,
                        syncs * records / elapsed,
                        (Usage.cpuNanos() - cpu) / 1e3 / (syncs * records));
            }
        }
    }

    private static long run(Log log, int records, long nanos) throws IOException {
        SplittableRandom random = new SplittableRandom(records);
        byte[] batch = new byte[records * RECORD_BYTES];
        random.nextBytes(batch);
        ByteBuffer record = ByteBuffer.wrap(batch);
        long end = System.nanoTime() + nanos;
        long syncs = 0;
        for (; System.nanoTime() < end; syncs++) {
            batch[(int) (syncs % batch.length)]++;
            log.append(record);
            log.sync();
            log.release(Math.max(1, log.lastRecord() - 1000));
        }
        return syncs;
    }

    private static final class Failures implements Log.Listener {

        @Override
        public void synced(long number) {}

        @Override
        public void failed(IOException cause) {
            throw new IllegalStateException(cause);
        }
    }
}
