package io.murmur.load.large;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/// A cgroup that limits the memory of a server, including its page cache. It is nested in that of this process.
record MemoryLimit(Path group) implements AutoCloseable {

    static MemoryLimit of(long bytes) throws IOException {
        Path root = Path.of("/sys/fs/cgroup");
        boolean isVersion1 = Files.isDirectory(root.resolve("memory"));
        String marker = isVersion1 ? ":memory:/" : "0::/";
        String own = Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .filter(line -> line.contains(marker))
                .map(line -> line.substring(line.indexOf(marker) + marker.length()))
                .findFirst()
                .orElse("");
        Path group = Files.createDirectory(
                (isVersion1 ? root.resolve("memory") : root).resolve(own).resolve("murmur-" + UUID.randomUUID()));
        try {
            Files.writeString(group.resolve(isVersion1 ? "memory.limit_in_bytes" : "memory.max"), "" + bytes);
        } catch (IOException failed) {
            Files.delete(group);
            throw new IOException("cannot limit the memory in " + group.getParent(), failed);
        }
        return new MemoryLimit(group);
    }

    /// Returns a command that runs `command` within the limit.
    List<String> around(List<String> command) {
        return Stream.concat(
                        Stream.of(
                                "sh",
                                "-c",
                                "echo $$ >\"$0\" && exec \"$@\"",
                                group.resolve("cgroup.procs").toString()),
                        command.stream())
                .toList();
    }

    @Override
    public void close() throws IOException {
        Files.delete(group);
    }
}
