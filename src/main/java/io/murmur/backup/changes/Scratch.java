package io.murmur.backup.changes;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.machine.Key;
import io.murmur.storage.rocks.ScratchTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The temporary data of one restore. It is deleted when this object is closed.
public final class Scratch implements AutoCloseable {

    /// The bytes of rows that each [Rows] keeps in memory.
    private static final long MEMORY_BYTES = 48 << 20;

    private static final int ROW_OVERHEAD_BYTES = 160;
    private static final int PAGE_KEYS = 1_000;

    private final Path directory;
    private final long memoryBytes;
    private final List<ScratchTable> tables = new ArrayList<>();
    private final Thread cleanup = new Thread(this::deleteFiles, "restore-cleanup");
    private int fileCount;

    /// @param parent an existing directory
    public Scratch(Path parent) throws IOException {
        this(parent, MEMORY_BYTES);
    }

    Scratch(Path parent, long memoryBytes) throws IOException {
        this.directory = Files.createTempDirectory(parent, "murmur-restore");
        this.memoryBytes = memoryBytes;
        Runtime.getRuntime().addShutdownHook(cleanup);
    }

    Path newFile() {
        return directory.resolve(Integer.toString(fileCount++));
    }

    public Rows newRows() {
        return new Rows();
    }

    /// Rows that move to disk when there are too many. A failure of the disk is an [UncheckedIOException].
    public final class Rows implements StoredKeys {

        private static final Item MARK = Item.text(new byte[0]);

        private final Map<Key, @Nullable Item> recent = new HashMap<>();
        private long recentBytes;
        private @Nullable ScratchTable table;

        private Rows() {}

        @Override
        public @Nullable Item find(Key key) {
            Item item = recent.get(key);
            if (item != null || table == null || recent.containsKey(key)) {
                return item;
            }
            byte[] stored = table.get(key.bytes());
            return stored == null ? null : Item.readFrom(new BytesReader(stored));
        }

        void put(Key key, @Nullable Item item) {
            int count = recent.size();
            Item old = recent.put(key, item);
            recentBytes += (recent.size() > count ? ROW_OVERHEAD_BYTES + key.length() : 0)
                    + (item == null ? 0 : item.weight())
                    - (old == null ? 0 : old.weight());
            if (recentBytes > memoryBytes) {
                spill();
            }
        }

        /// Uses the rows as a set of keys.
        public void add(Key key) {
            put(key, MARK);
        }

        public boolean contains(Key key) {
            return find(key) != null;
        }

        private void spill() {
            try {
                if (table == null) {
                    table = new ScratchTable(newFile());
                    tables.add(table);
                }
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
            for (Map.Entry<Key, @Nullable Item> row : recent.entrySet()) {
                Item item = row.getValue();
                BytesWriter out = new BytesWriter(64);
                if (item != null) {
                    item.writeTo(out);
                }
                table.put(row.getKey().bytes(), item == null ? null : out.toByteArray());
            }
            recent.clear();
            recentBytes = 0;
        }

        /// Returns the keys that have an item. The rows must not change meanwhile.
        Stream<Key> keys() {
            if (table == null) {
                return recent.keySet().stream().filter(this::contains).sorted();
            }
            spill();
            ScratchTable stored = table;
            Stream<List<byte[]>> pages = Stream.iterate(
                    stored.keysAfter(null, PAGE_KEYS),
                    page -> !page.isEmpty(),
                    page -> stored.keysAfter(page.getLast(), PAGE_KEYS));
            return pages.flatMap(List::stream).map(Key::ofOwned);
        }
    }

    private void deleteFiles() {
        try (Stream<Path> files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        } catch (IOException | UncheckedIOException _) {
            // The system cleans its temporary directory.
        }
    }

    @Override
    public void close() {
        tables.forEach(ScratchTable::close);
        deleteFiles();
        try {
            Runtime.getRuntime().removeShutdownHook(cleanup);
        } catch (IllegalStateException _) {
            // The hook is running already.
        }
    }
}
