package io.murmur.shard;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.storage.Directories;
import io.murmur.storage.rows.RowFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.ToIntFunction;

/// Changes bytes in the table files of a shard, as a failing disk does.
public final class CorruptRows {

    private CorruptRows() {}

    /// Changes a byte of a value, which must be too random to be compressed.
    public static void change(Path folder, String value) throws IOException {
        change(folder, content -> content.indexOf(value.substring(0, 20)));
    }

    private static void change(Path folder, ToIntFunction<String> place) throws IOException {
        int changed = 0;
        for (Path path : Directories.listEntries(folder.resolve(RowFiles.ROWS))) {
            changed += path.toString().endsWith(".sst") && changeFile(path, place) ? 1 : 0;
        }
        assertTrue(changed > 0, "no table was changed");
    }

    /// Changes the first block of every table.
    public static void changeEveryTable(Path folder) throws IOException {
        change(folder, content -> content.isEmpty() ? -1 : 0);
    }

    private static boolean changeFile(Path path, ToIntFunction<String> place) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
            String content = Files.readString(path, StandardCharsets.ISO_8859_1);
            int at = place.applyAsInt(content);
            return at >= 0 && file.write(ByteBuffer.wrap(new byte[] {(byte) 0xFF}), at) == 1;
        } catch (NoSuchFileException compacted) {
            return false;
        }
    }
}
