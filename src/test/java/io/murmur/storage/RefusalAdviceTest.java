package io.murmur.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.storage.backup.Manifest;
import io.murmur.storage.rocks.LogAudit;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests that every error that refuses a data directory names a remedy. The test reads the message and tries each
/// remedy that it names. `RecoverIT` tests `murmur recover`, which needs other nodes.
@Execution(ExecutionMode.CONCURRENT)
class RefusalAdviceTest {

    private static final int LANES = 1;

    private final DataDirectories dataDirectories = new DataDirectories();

    @TempDir
    private Path folder;

    private Path data;
    private Path backup;

    /// The problems that a data directory can have.
    enum Trouble {
        IS_A_BACKUP,
        IS_A_PART_OF_A_BACKUP,
        OTHERS_KNOW_MORE,
        DATABASE_GONE,
        DATABASE_OLDER,
        DATABASE_DAMAGED,
        HOLE_IN_LOG,
        IDENTITY_GONE,
        IDENTITY_DAMAGED,
        LAYOUT_GONE,
        LAYOUT_DAMAGED
    }

    /// The remedies, each with the words that recommend it.
    enum Way {
        ACCEPT_LOSS("Start the node with --accept-loss"),
        MOVE_DATABASE_AWAY("To repair it, move its directory db away"),
        PUT_BACKUP_IN_PLACE("replace it with a complete copy"),
        RESTORE_FILE("Restore it from a copy"),
        MOVE_FILE_AWAY_TOO("or move it away, too, and move its directory db away");

        private final String words;

        Way(String words) {
            this.words = words;
        }
    }

    @BeforeEach
    void write() throws IOException {
        data = folder.resolve("data");
        backup = folder.resolve("backup");
        writeMore(1);
        assertInstanceOf(OfflineCopy.Outcome.Intact.class, OfflineCopy.copy(data, backup));
        writeMore(2);
    }

    private void writeMore(int number) throws IOException {
        try (DataDirectory dataDirectory = dataDirectories.opened(data)) {
            LayoutFile.lanes(dataDirectory, LANES);
            DataDirectories.append(dataDirectory, "a", number).join();
            dataDirectory.raiseChainFloor();
        }
    }

    @ParameterizedTest
    @EnumSource
    @Full
    void eachRemedyWorks(Trouble trouble) throws IOException {
        cause(trouble);
        String sentence = Objects.requireNonNull(refusal(data, false), "not refused");
        List<Way> ways = Arrays.stream(Way.values())
                .filter(way -> sentence.contains(way.words))
                .toList();
        assertFalse(ways.isEmpty(), sentence);
        for (Way way : ways) {
            Path tried = folder.resolve("tried-" + way);
            DataDirectories.copy(data, tried);
            go(way, tried);
            assertNull(refusal(tried, way != Way.RESTORE_FILE), () -> way + " after: " + sentence);
            assertNull(refusal(tried, false), () -> "the next start, " + way + " after: " + sentence);
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = Trouble.class,
            names = {"IS_A_PART_OF_A_BACKUP", "IDENTITY_GONE", "IDENTITY_DAMAGED"})
    void advisesTheFlagOnlyWhereItHelps(Trouble trouble) throws IOException {
        cause(trouble);
        assertEquals(refusal(data, false), refusal(data, true));
    }

    private void cause(Trouble trouble) throws IOException {
        switch (trouble) {
            case IS_A_BACKUP -> replaceBy(backup, data);
            case IS_A_PART_OF_A_BACKUP -> {
                replaceBy(backup, data);
                new DurableFile(data.resolve(OfflineCopy.MANIFEST)).write(Manifest.encodeIncomplete());
            }
            case OTHERS_KNOW_MORE -> {
                try (DataDirectory dataDirectory = dataDirectories.opened(data)) {
                    dataDirectory.markOldCopy("others know more");
                }
            }
            case DATABASE_GONE -> Directories.delete(data.resolve("db"));
            case DATABASE_OLDER -> replaceBy(backup.resolve("db"), data.resolve("db"));
            case DATABASE_DAMAGED -> Files.write(data.resolve("db/CURRENT"), new byte[] {'?', '\n'});
            case HOLE_IN_LOG -> {
                writeMore(3);
                flip(LogAudit.listLogs(data.resolve("db")).getLast());
            }
            case IDENTITY_GONE -> Files.delete(data.resolve("identity"));
            case IDENTITY_DAMAGED -> flip(data.resolve("identity"));
            case LAYOUT_GONE -> Files.delete(data.resolve("layout"));
            case LAYOUT_DAMAGED -> flip(data.resolve("layout"));
        }
    }

    private void go(Way way, Path tried) throws IOException {
        switch (way) {
            case ACCEPT_LOSS -> {}
            case MOVE_DATABASE_AWAY -> Directories.delete(tried.resolve("db"));
            case PUT_BACKUP_IN_PLACE -> replaceBy(backup, tried);
            case RESTORE_FILE -> {
                Files.deleteIfExists(tried.resolve("layout"));
                Files.copy(backup.resolve("layout"), tried.resolve("layout"));
            }
            case MOVE_FILE_AWAY_TOO -> {
                Files.deleteIfExists(tried.resolve("layout"));
                Directories.delete(tried.resolve("db"));
            }
        }
    }

    private static void replaceBy(Path source, Path target) throws IOException {
        Directories.delete(target);
        DataDirectories.copy(source, target);
    }

    private static void flip(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 3] ^= 1;
        Files.write(file, bytes);
    }

    /// Returns the reason why a start is refused, or null if it succeeds.
    private @Nullable String refusal(Path tried, boolean acceptLoss) throws IOException {
        return switch (dataDirectories.open(tried, acceptLoss)) {
            case Opening.Refused(_, var sentence) -> sentence;
            case Opening.Opened opened -> {
                try (DataDirectory dataDirectory = opened.dataDirectory()) {
                    yield LayoutFile.lanes(dataDirectory, LANES) instanceof LayoutFile.Verdict.Refused(var sentence)
                            ? sentence
                            : null;
                }
            }
        };
    }
}
