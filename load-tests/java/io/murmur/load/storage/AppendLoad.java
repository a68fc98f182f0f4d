package io.murmur.load.storage;

import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.JournalStore;
import io.murmur.storage.Opening;
import io.murmur.storage.RowWriter;
import io.murmur.storage.StorableEvent;
import io.murmur.storage.rocks.StorageCounters;
import io.murmur.storage.rocks.StorageSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.random.RandomGenerator;

/// Measures the throughput and the cost of synced journal appends. Each thread keeps one append of 300 bytes in
/// flight. The first third of the time is a warm-up.
///
/// Usage: `AppendLoad FOLDER SECONDS THREADS`.
final class AppendLoad {

    private static final int CONTENT_BYTES = 300;
    private static final int KEYS = 100_000;

    private final JournalStore journal;
    private final LongAdder appends = new LongAdder();
    private volatile boolean running = true;

    private AppendLoad(JournalStore journal) {
        this.journal = journal;
    }

    public static void main(String[] arguments) throws Exception {
        int seconds = Integer.parseInt(arguments[1]);
        int count = Integer.parseInt(arguments[2]);
        var opened = (Opening.Opened) DataDirectory.open(
                Path.of(arguments[0]), StorageSettings.DEFAULT, false, RandomGenerator.getDefault(), failed -> {
                    throw new IllegalStateException(failed);
                });
        try (DataDirectory dataDirectory = opened.dataDirectory()) {
            AppendLoad load = new AppendLoad(new JournalStore(dataDirectory));
            List<Thread> threads = new ArrayList<>();
            for (int number = 0; number < count; number++) {
                int thread = number;
                threads.add(Thread.ofPlatform().start(() -> load.loop(thread)));
            }
            load.measure(dataDirectory.counters(), seconds);
            for (Thread thread : threads) {
                thread.join();
            }
        }
    }

    private void measure(StorageCounters counters, int seconds) throws InterruptedException {
        pause(seconds / 3.0);
        long appended = appends.sum();
        long syncs = counters.syncs();
        long requests = counters.requests();
        long commitNanos = counters.commitNanos();
        long cpu = Usage.cpuNanos();
        long start = System.nanoTime();
        pause(seconds * 2 / 3.0);
        double elapsed = (System.nanoTime() - start) / 1e9;
        appended = appends.sum() - appended;
        syncs = counters.syncs() - syncs;
        System.out.printf(
                Locale.ROOT,
                "journal, batches of %.1f: %.0f syncs/s, %.0f appends/s, %.1f us of CPU each, %.0f us in a write of the"
                        + " database%n",
                (double) (counters.requests() - requests) / syncs,
                syncs / elapsed,
                appended / elapsed,
                (Usage.cpuNanos() - cpu) / 1e3 / appended,
                (counters.commitNanos() - commitNanos) / 1e3 / syncs);
        running = false;
    }

    private void pause(double seconds) throws InterruptedException {
        synchronized (this) {
            long end = System.nanoTime() + (long) (seconds * 1e9);
            for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
                wait(Math.max(1, left / 1_000_000));
            }
        }
    }

    private void loop(int thread) {
        SplittableRandom random = new SplittableRandom(thread);
        String id = "journal-" + thread;
        for (long sequence = 1; running; sequence++) {
            JournalStore.Append append = journal.append(id);
            byte[] content = new byte[CONTENT_BYTES];
            random.nextBytes(content);
            append.add(sequence, new Row(sequence, Key.of("key:" + random.nextInt(KEYS)), content));
            append.submit().join();
            appends.increment();
            if (sequence % 1000 == 0) {
                journal.deleteTo(id, sequence).join();
            }
        }
    }

    /// A write of one key: a journal record of 60 bytes, the object, its index row and its dot.
    private static final class Row implements StorableEvent {
        private final Dot dot;
        private final Key key;
        private final byte[] content;

        private Row(long sequence, Key key, byte[] content) {
            this.dot = Writes.dotOf(sequence);
            this.key = key;
            this.content = content;
        }

        @Override
        public int recordTag() {
            return 1;
        }

        @Override
        public byte[] record() {
            return new byte[60];
        }

        @Override
        public void writeRows(RowWriter rows) {
            int partition = Writes.partitionOf(key);
            rows.putObject(partition, key, content, new byte[20]);
            rows.putDot(partition, dot, key);
        }

        @Override
        public boolean requiresSync() {
            return true;
        }
    }
}
