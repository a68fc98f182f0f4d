package io.murmur.examples.foldersync;

import io.murmur.client.Codec;
import io.murmur.client.Keys;
import io.murmur.client.MurmurClient;
import io.murmur.client.MurmurException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/// Synchronises one folder in rounds. A round uploads local changes, merges the local [Catalog] with the stored one,
/// and applies the result to the folder. Every step is safe to retry, so the next round recovers from any failure.
final class Synchronizer {
    /// The number of chunks that a round transferred, and the problems that it left for a later round.
    record Report(int sent, int received, List<String> problems) {}

    /// The state that is saved to disk, so that it survives a restart.
    record State(Catalog catalog, Map<String, String> synced) {}

    private static final Codec<State> STATE = Codec.json(State.class);

    /// The writer id for new versions. Each process gets a new id, so that a copied or restored folder cannot reuse
    /// a version number.
    private final String writer = HexFormat.of().toHexDigits(new SecureRandom().nextLong(), 12);

    private final Folder folder;
    private final Keys<Catalog> catalogs;
    private final ChunkStore store;
    private final List<String> problems = new ArrayList<>();
    private Catalog catalog;

    /// The content hash that each file had when it was last uploaded or downloaded. A different hash means a local
    /// edit.
    private Map<String, String> synced;

    /// The content hashes that this process has uploaded. The set is not saved, so each start checks all files
    /// again and restores lost chunks.
    private final Set<String> uploaded = new HashSet<>();

    private State saved;

    Synchronizer(MurmurClient db, String prefix, Folder folder) throws IOException {
        this.folder = folder;
        catalogs = db.keys(prefix + ":", Codec.json(Catalog.class), Catalog::merge);
        store = new ChunkStore(db, prefix + ":chunk:");
        byte[] bytes = folder.loadState();
        saved = bytes == null ? new State(Catalog.EMPTY, Map.of()) : STATE.decode(bytes);
        catalog = saved.catalog;
        synced = new TreeMap<>(saved.synced);
    }

    Report round() {
        problems.clear();
        store.sent = 0;
        store.received = 0;
        try {
            folder.requirePresent();
            folder.removeStaged();
            Map<String, Chunk> localChunks = uploadChanges();
            exchangeCatalog();
            applyCatalog(localChunks);
        } catch (IOException | MurmurException | IllegalArgumentException e) {
            problems.add("Cannot synchronise: " + reason(e));
        }
        return new Report(store.sent, store.received, List.copyOf(problems));
    }

    /// Records local edits and deletes in the catalog. Returns the chunks of all local files by their hash.
    private Map<String, Chunk> uploadChanges() throws IOException {
        Map<String, Chunk> localChunks = new HashMap<>();
        Map<String, String> found = new TreeMap<>(synced);
        Set<String> names = folder.names();
        names.addAll(synced.keySet());
        forEachFile(names, name -> {
            Folder.Snapshot file = folder.read(name);
            if (file == null) {
                found.remove(name);
                return;
            }
            if (!uploaded.contains(file.content())) {
                store.upload(file.chunks());
                uploaded.add(file.content());
            }
            found.put(name, file.content());
            file.chunks().forEach(chunk -> localChunks.put(chunk.hash(), chunk));
        });
        folder.requirePresent();
        catalog = catalog.edit(writer, synced, found);
        synced = found;
        uploaded.retainAll(new HashSet<>(found.values()));
        return localChunks;
    }

    private void exchangeCatalog() throws IOException {
        Catalog stored = Objects.requireNonNullElse(catalogs.get("catalog"), Catalog.EMPTY);
        catalog = catalog.merge(stored).resolveConflicts();
        save();
        if (!catalog.equals(stored)) {
            catalogs.update("catalog", current -> current == null ? catalog : current.merge(catalog));
        }
    }

    /// Updates the folder to match the catalog. It downloads before it deletes, so that a renamed file can be built
    /// from its old copy.
    private void applyCatalog(Map<String, Chunk> localChunks) throws IOException {
        Map<String, String> wanted = catalog.files();
        Map<String, Path> staged = new TreeMap<>();
        forEachFile(wanted.keySet(), name -> {
            String content = Objects.requireNonNull(wanted.get(name));
            if (!content.equals(synced.get(name))) {
                staged.put(name, download(name, content, localChunks));
            }
        });
        forEachFile(synced.keySet(), name -> {
            if (!wanted.containsKey(name)) {
                folder.replace(name, synced.get(name), null);
                synced.remove(name);
            }
        });
        forEachFile(staged.keySet(), name -> {
            folder.replace(name, synced.get(name), staged.get(name));
            synced.put(name, Objects.requireNonNull(wanted.get(name)));
        });
        save();
    }

    private Path download(String name, String content, Map<String, Chunk> localChunks) throws IOException {
        // This throws for a forbidden name before any chunk is downloaded.
        folder.read(name);
        Path path = folder.stagingPath();
        try (OutputStream out = Files.newOutputStream(path)) {
            store.download(content, localChunks, out);
        }
        return path;
    }

    private void save() throws IOException {
        State state = new State(catalog, Map.copyOf(synced));
        if (!state.equals(saved)) {
            folder.saveState(STATE.encode(state));
            saved = state;
        }
    }

    private interface FileAction {
        void run(String name) throws IOException;
    }

    /// Runs an action for each file. A failure is recorded, and does not stop the remaining files.
    private void forEachFile(Set<String> names, FileAction action) {
        for (String name : List.copyOf(names)) {
            try {
                action.run(name);
            } catch (IOException | InvalidPathException e) {
                problems.add(("Skipped " + name + ": " + reason(e)).replaceAll("\\p{Cc}", "?"));
            }
        }
    }

    /// Returns a description of an exception. For a [FileSystemException] it includes the type, because the message
    /// is often just a path.
    static String reason(Exception e) {
        return e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage());
    }
}
