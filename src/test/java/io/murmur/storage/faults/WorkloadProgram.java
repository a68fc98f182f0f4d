package io.murmur.storage.faults;

import io.murmur.storage.DataDirectory;
import io.murmur.storage.Opening;
import io.murmur.storage.rocks.StorageSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/// Executes a [Workload] in a separate process. The arguments are the directory, the file for acknowledgements, the
/// seed, the number of steps, and whether writes are synced. The program writes a line to the file for each
/// acknowledged step, in order.
final class WorkloadProgram {

    /// Small sizes, so that logs are reused and tables are written all the time.
    static final StorageSettings TINY = new StorageSettings(16 << 20, 256 << 10, 1 << 20, 0, 1024);

    /// The number of steps that are submitted at once, so that one commit contains several steps.
    static final int AT_ONCE = 3;

    private WorkloadProgram() {}

    private static boolean keepsItsPlace(List<Workload.Step> steps, int at) {
        return !steps.get(at).looksFirst() && !steps.get(at - 1).looksFirst();
    }

    public static void main(String[] arguments) throws IOException {
        Workload workload = new Workload(Long.parseLong(arguments[2]), Integer.parseInt(arguments[3]));
        boolean synced = Boolean.parseBoolean(arguments[4]);
        Opening opening = DataDirectory.open(Path.of(arguments[0]), TINY, false, new SplittableRandom(1), failure -> {
            throw new IllegalStateException(failure);
        });
        try (FileChannel acknowledgements =
                FileChannel.open(Path.of(arguments[1]), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            DataDirectory dataDirectory = ((Opening.Opened) opening).dataDirectory();
            List<Workload.Step> steps = workload.steps();
            int next = 0;
            while (next < steps.size()) {
                List<CompletableFuture<Void>> under = new ArrayList<>();
                do {
                    under.add(Workload.carryOut(steps.get(next++), dataDirectory, synced));
                } while (under.size() < AT_ONCE && next < steps.size() && keepsItsPlace(steps, next));
                for (CompletableFuture<Void> each : under) {
                    each.join();
                    acknowledgements.write(ByteBuffer.wrap("ok\n".getBytes(StandardCharsets.US_ASCII)));
                }
            }
        }
        // Ends as if killed, since a clean stop would write more.
        Runtime.getRuntime().halt(0);
    }
}
