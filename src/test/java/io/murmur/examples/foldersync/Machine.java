package io.murmur.examples.foldersync;

import io.murmur.client.MurmurClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A simulated machine: a synchronized folder with its own client, which can reach only one node.
final class Machine implements AutoCloseable {
    final Path root;
    final LocalNetwork network;
    final MurmurClient db;

    /// The number of chunks sent in all rounds so far.
    int sent;

    int received;

    private final String prefix;
    private Folder folder;
    private Synchronizer synchronizer;

    Machine(Path root, int nodePort, String prefix) throws IOException {
        this.root = Files.createDirectories(root);
        this.prefix = prefix;
        network = new LocalNetwork(nodePort);
        db = MurmurClient.connect(network.url());
        folder = new Folder(root);
        synchronizer = new Synchronizer(db, prefix, folder);
    }

    void restart() throws IOException {
        folder.close();
        folder = new Folder(root);
        synchronizer = new Synchronizer(db, prefix, folder);
    }

    /// Runs one round of synchronization, and returns its problems, one per line.
    String round() {
        Synchronizer.Report report = synchronizer.round();
        sent += report.sent();
        received += report.received();
        return String.join("\n", report.problems());
    }

    void write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), text);
    }

    void delete(String name) throws IOException {
        Files.delete(root.resolve(name));
    }

    void rename(String name, String to) throws IOException {
        Files.move(root.resolve(name), root.resolve(to));
    }

    /// Returns the text of each file. For a large file, returns its hash instead.
    Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.filter(Files::isRegularFile).toList()) {
                byte[] bytes = Files.readAllBytes(path);
                files.put(
                        root.relativize(path).toString(),
                        bytes.length > 100 ? Chunk.hashOf(bytes) : new String(bytes, StandardCharsets.UTF_8));
            }
        }
        files.keySet().removeIf(name -> name.startsWith(Folder.STATE_DIRECTORY));
        return files;
    }

    @Override
    public void close() throws IOException {
        folder.close();
        db.close();
        network.close();
    }
}
