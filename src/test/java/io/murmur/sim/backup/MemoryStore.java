package io.murmur.sim.backup;

import io.murmur.backup.archive.store.Store;
import io.murmur.machine.Value;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A target in memory, whose files a test can damage.
final class MemoryStore implements Store {

    private record File(Value content, long modifiedMillis) {}

    private final NavigableMap<String, File> files = new TreeMap<>();

    /// Every write has a later time than the one before it.
    private long writeCount;

    /// Returns the names, those of the newest files first.
    synchronized List<String> names() {
        return files.entrySet().stream()
                .sorted(Comparator.comparingLong(file -> -file.getValue().modifiedMillis))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Flips a bit, and leaves the time and the size of the file as they are.
    synchronized void corrupt(String name) {
        File file = Objects.requireNonNull(files.get(name));
        byte[] content = file.content.bytes().clone();
        if (content.length > 0) {
            content[content.length - 1]++;
        }
        files.put(name, new File(Value.ofOwned(content), file.modifiedMillis));
    }

    @Override
    public synchronized byte @Nullable [] read(String name) {
        File file = files.get(name);
        return file == null ? null : file.content.bytes();
    }

    @Override
    public synchronized void write(String name, byte[] content) {
        files.put(name, new File(Value.ofOwned(content), ++writeCount));
    }

    @Override
    public synchronized void delete(String name) {
        files.remove(name);
    }

    @Override
    public synchronized void list(String directory, Consumer<FileInfo> visitor) {
        files.subMap(directory, directory + Character.MAX_VALUE)
                .forEach((name, file) -> visitor.accept(
                        new FileInfo(name, file.content.length(), Instant.ofEpochMilli(file.modifiedMillis))));
    }

    @Override
    public synchronized boolean isEmpty() {
        return files.isEmpty();
    }

    @Override
    public String locate(String name) {
        return "target/" + name;
    }

    @Override
    public void close() {}
}
