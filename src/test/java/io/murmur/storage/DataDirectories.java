package io.murmur.storage;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.machine.Key;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.StorageSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Opens data directories for tests, and appends numbered events, each with a row.
public final class DataDirectories {

    public static final StorageSettings SMALL = new StorageSettings(16 << 20, 8 << 20, 64 << 20, 0, 1024);

    private final List<StorageFailure> failures = Collections.synchronizedList(new ArrayList<>());

    public Opening open(Path folder, boolean acceptLoss) throws IOException {
        return DataDirectory.open(folder, SMALL, acceptLoss, new SplittableRandom(folder.hashCode()), failures::add);
    }

    public DataDirectory opened(Path folder) throws IOException {
        return assertInstanceOf(Opening.Opened.class, open(folder, false)).dataDirectory();
    }

    public Opening.Refused refused(Path folder) throws IOException {
        return assertInstanceOf(Opening.Refused.class, open(folder, false));
    }

    /// Gives a closed data directory the identity file of a release with this level.
    public static void setLevel(Path folder, int level) throws IOException {
        DurableFile file = new DurableFile(folder.resolve(DataDirectory.IDENTITY));
        file.write(Identity.decode(Objects.requireNonNull(file.read()))
                .withLevel(level)
                .encode());
    }

    /// Releases up to 520e5395 open only format 1.
    public static int identityFormat(Path folder) throws IOException {
        return Files.readAllBytes(folder.resolve(DataDirectory.IDENTITY))[9];
    }

    /// Returns the segment files of the log of a data directory that was not closed, oldest first.
    public static List<Path> segments(Path folder) throws IOException {
        return Directories.listEntries(folder.resolve("db/journal")).stream()
                .filter(file -> file.toString().endsWith(".log"))
                .sorted()
                .toList();
    }

    /// Copies an open data directory as a kill would leave it, once its log has its spare segments.
    public static void copyKilled(Path from, Path to) throws Exception {
        await("the log has its spare segments", () -> Files.notExists(from.resolve("db/journal")) || isListed(from, 3));
        copy(from, to);
    }

    private static boolean isListed(Path folder, long segment) throws IOException {
        ByteBuffer list = ByteBuffer.wrap(Files.readAllBytes(folder.resolve("db/journal/segments")));
        return Math.max(list.getLong(48), list.getLong(4096 + 48)) >= segment;
    }

    public List<StorageFailure> failures() {
        return failures;
    }

    /// Appends event `number` of journal `id`, with its row.
    public static CompletableFuture<Void> append(DataDirectory dataDirectory, String id, long number) {
        JournalStore.Append append = new JournalStore(dataDirectory).append(id);
        append.add(number, new NumberedEvent(id, number));
        return append.submit();
    }

    public static Key keyOf(String id, long number) {
        return NumberedEvent.keyOf(id, number);
    }

    /// Copies a directory. The copy is what a power cut leaves if all writes have reached the disk.
    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path target = to.resolve(from.relativize(file));
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(file, target);
                }
            }
        }
    }
}
