package io.murmur.storage.faults;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// The file operations of one process, as recorded by `diskrecord.c`. Computes the files that a power cut after any
/// operation leaves.
///
/// A power cut keeps everything that was synced. It keeps any subset of the other writes, in whole or in part, except
/// that a file grows in order. It keeps a prefix of the name changes (new names, renames, deletions), because
/// journaling file systems preserve their order. The prefix includes every change that is covered by a sync of its
/// directory or, for a new file, by a sync of the file itself.
final class DiskRecord {

    enum Kind {
        WRITE,
        SYNC_BEGIN,
        SYNC_END,
        RENAME,
        UNLINK,
        TRUNCATE,
        NAMED,
        LINK
    }

    /// One recorded operation.
    static final class Entry {
        private final Kind kind;
        private final long inode;
        private final long at;
        private final byte[] bytes;

        private Entry(Kind kind, long inode, long at, byte[] bytes) {
            this.kind = kind;
            this.inode = inode;
            this.at = at;
            this.bytes = bytes;
        }

        Kind kind() {
            return kind;
        }

        /// Returns the inode of the file or directory.
        long inode() {
            return inode;
        }

        /// The offset of a write, or the length of a truncated file.
        long at() {
            return at;
        }

        /// The bytes of a write. Otherwise a path, or two paths with a zero byte between them.
        byte[] bytes() {
            return bytes;
        }

        private String[] paths() {
            return new String(bytes, StandardCharsets.UTF_8).split("\0", -1);
        }
    }

    /// How much of the unsynced data is lost.
    enum Loss {
        ALL,
        SOME,
        /// Like `SOME`, but an overwrite keeps any subset of its sectors, each whole or not at all.
        SECTORS
    }

    private final List<Entry> entries;

    private DiskRecord(List<Entry> entries) {
        this.entries = entries;
    }

    static DiskRecord read(Path file) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.nativeOrder());
        List<Entry> entries = new ArrayList<>();
        while (in.remaining() > 0) {
            Kind kind = Kind.values()[in.get() - 1];
            long inode = in.getLong();
            long at = in.getLong();
            byte[] bytes = new byte[in.getInt()];
            in.get(bytes);
            entries.add(new Entry(kind, inode, at, bytes));
        }
        return new DiskRecord(entries);
    }

    List<Entry> entries() {
        return entries;
    }

    /// Returns the indexes of the writes to the file that was created as `path`.
    List<Integer> writesTo(String path) {
        List<Integer> writes = new ArrayList<>();
        boolean isThere = false;
        long inode = -1;
        for (int at = 0; at < entries.size(); at++) {
            Entry entry = entries.get(at);
            if (entry.kind() == Kind.NAMED && entry.paths()[0].equals(path)) {
                isThere = true;
                inode = entry.inode();
            } else if (isThere && entry.kind() == Kind.WRITE && entry.inode() == inode) {
                writes.add(at);
            }
        }
        return writes;
    }

    /// Returns how many renames there were of a file that has the suffix `end` before and after.
    long renamed(String end) {
        return entries.stream()
                .filter(entry ->
                        entry.kind() == Kind.RENAME && entry.paths()[0].endsWith(end) && entry.paths()[1].endsWith(end))
                .count();
    }

    /// Returns how many files with the suffix `end` were created.
    long made(String end) {
        return creationsOf(end).size();
    }

    /// Returns the indexes at which files with the suffix `end` were created.
    List<Integer> creationsOf(String end) {
        return IntStream.range(0, entries.size())
                .filter(at -> entries.get(at).kind() == Kind.NAMED
                        && entries.get(at).paths()[0].endsWith(end))
                .boxed()
                .toList();
    }

    /// Returns whether an entry begins a sync or changes a name, outside the leaderless log.
    boolean isStepOfRocksDb(int at) {
        Entry entry = entries.get(at);
        return EnumSet.of(Kind.SYNC_BEGIN, Kind.LINK, Kind.UNLINK).contains(entry.kind())
                && !entry.paths()[0].contains("/journal");
    }

    /// Writes to `to` the state of the directory `from` after a power cut that follows the first `end` entries.
    void cut(int end, Path from, Path to, Loss loss, Random random) throws IOException {
        Names names = new Names();
        Map<Long, Integer> numbers = new TreeMap<>();
        List<RecordedFile> files = new ArrayList<>();
        Map<Long, Integer> syncs = new TreeMap<>();
        for (int at = 0; at < end; at++) {
            Entry entry = entries.get(at);
            if (entry.kind() == Kind.NAMED) {
                numbers.put(entry.inode(), files.size());
                files.add(new RecordedFile());
            }
            int number = numbers.getOrDefault(entry.inode(), -1);
            switch (entry.kind()) {
                case NAMED, LINK -> names.add(new Names.Change(at, null, entry.paths()[0], number));
                case WRITE, TRUNCATE -> files.get(number).add(entry);
                case SYNC_BEGIN -> {
                    syncs.put(entry.inode(), at);
                    files.get(number).syncBegins();
                }
                case SYNC_END -> {
                    files.get(number).syncEnded();
                    int begun = syncs.getOrDefault(entry.inode(), 0);
                    names.synced(number, begun, entries.get(begun).paths()[0]);
                }
                case RENAME -> names.add(new Names.Change(at, entry.paths()[0], entry.paths()[1], number));
                case UNLINK -> names.add(new Names.Change(at, entry.paths()[0], null, number));
            }
        }
        Files.createDirectories(to);
        for (Map.Entry<String, Integer> left : names.left(loss, random).entrySet()) {
            Path path = Path.of(left.getKey());
            if (path.startsWith(from) && !Files.isDirectory(path)) {
                Path target = to.resolve(from.relativize(path).toString());
                Files.createDirectories(target.getParent());
                Files.write(target, files.get(left.getValue()).content(loss, random));
            }
        }
    }
}
