package io.murmur.load.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// Measures how long a sync of 4 KiB takes in three files: a fully prewritten file, a growing file, and a file that
/// has its full length but no blocks yet. The files take turns, because the speed of a disk drifts.
final class SyncLoad {

    private static final int SYNCS = 1200;
    private static final int TURN = 40;
    private static final int PAGE_BYTES = 4096;

    private final String name;
    private final FileChannel file;
    private final long[] nanos = new long[SYNCS];
    private final ByteBuffer page = ByteBuffer.allocateDirect(PAGE_BYTES);

    /// @param first the first page to prewrite. All later pages are prewritten too
    private SyncLoad(Path folder, String name, int first) throws IOException {
        this.name = name;
        this.file = FileChannel.open(
                folder.resolve("sync-" + name),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        for (int number = first; number < SYNCS; number++) {
            write(number);
        }
        file.force(true);
    }

    static void run(Path folder) throws IOException {
        List<SyncLoad> loads = List.of(
                new SyncLoad(folder, "written", 0),
                new SyncLoad(folder, "growing", SYNCS),
                new SyncLoad(folder, "empty", SYNCS - 1));
        for (int first = 0; first < SYNCS; first += TURN) {
            for (SyncLoad load : loads) {
                load.measure(first);
            }
        }
        for (SyncLoad load : loads) {
            load.finish();
        }
    }

    private void measure(int first) throws IOException {
        for (int number = first; number < first + TURN; number++) {
            long start = System.nanoTime();
            write(number);
            file.force(false);
            nanos[number] = System.nanoTime() - start;
        }
    }

    private void finish() throws IOException {
        file.close();
        Arrays.sort(nanos);
        System.out.printf(
                Locale.ROOT,
                "sync of a file that is %s: median %.0f us, fastest tenth %.0f us%n",
                name,
                nanos[SYNCS / 2] / 1e3,
                nanos[SYNCS / 10] / 1e3);
    }

    private void write(int number) throws IOException {
        page.clear();
        while (page.hasRemaining()) {
            file.write(page, (long) number * PAGE_BYTES + page.position());
        }
    }
}
