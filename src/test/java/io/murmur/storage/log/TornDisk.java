package io.murmur.storage.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

/// A directory in memory whose power can be cut. Unsynced data is then lost, sector by sector.
///
/// As with a real kernel, written data can be read immediately, also by the next process if only the process ended.
/// After a failed sync, the kernel considers the bytes written.
public final class TornDisk implements LogDisk {

    /// Thrown when the power fails during a call.
    public static final class PowerCut extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static final class Inode {
        private byte[] bytes = new byte[0];
        private byte[] durable = new byte[0];
        private final BitSet unsynced = new BitSet();

        private void copy(int sector, byte[] to) {
            int from = Math.min(sector * Sector.BYTES, to.length);
            int end = Math.min(from + Sector.BYTES, Math.min(bytes.length, to.length));
            System.arraycopy(bytes, from, to, from, Math.max(0, end - from));
        }
    }

    private SortedMap<String, Inode> names = new TreeMap<>();
    /// The file names after each change since the last sync of the directory. The first entry is the durable state.
    private final List<SortedMap<String, Inode>> history = new ArrayList<>(List.of(names));
    private int callsUntilCut = Integer.MAX_VALUE;
    private int callsUntilFailure = Integer.MAX_VALUE;
    private long capacity = Long.MAX_VALUE;
    /// The number of writes that end within a page. For such a write, a kernel may have to read the page first.
    int partialPages;

    /// Cuts the power during the call that follows the next `calls` calls.
    public void cutAfter(int calls) {
        callsUntilCut = calls;
    }

    /// Fails the first write or sync after the next `calls` calls.
    void failAfter(int calls) {
        callsUntilFailure = calls;
    }

    void setCapacity(long bytes) {
        capacity = bytes;
    }

    /// Ends all faults, and drops a random part of the unsynced data, as a power cut would.
    public void cut(Random random) {
        names = new TreeMap<>(history.get(random.nextInt(history.size())));
        int chance = random.nextInt(5);
        for (Inode file : names.values()) {
            boolean grown = random.nextBoolean();
            byte[] left = Arrays.copyOf(file.durable, grown ? file.bytes.length : file.durable.length);
            for (int sector = file.unsynced.nextSetBit(0); sector >= 0; sector = file.unsynced.nextSetBit(sector + 1)) {
                if (random.nextInt(4) < chance) {
                    file.copy(sector, left);
                }
            }
            file.bytes = left;
            file.durable = left.clone();
            file.unsynced.clear();
        }
        history.clear();
        history.add(names);
        heal();
    }

    /// Ends all faults.
    public void heal() {
        callsUntilCut = Integer.MAX_VALUE;
        callsUntilFailure = Integer.MAX_VALUE;
    }

    /// Returns a new disk with the durable content of this disk.
    public TornDisk copy() {
        TornDisk copy = new TornDisk();
        history.getFirst().forEach((name, file) -> copy.put(name, file.durable));
        return copy;
    }

    private Inode inode(String name) {
        return Objects.requireNonNull(names.get(name), name);
    }

    byte[] bytesOf(String name) {
        return inode(name).durable.clone();
    }

    /// Puts a file on the disk, bypassing the log.
    void put(String name, byte[] bytes) {
        Inode file = new Inode();
        file.bytes = bytes.clone();
        file.durable = bytes.clone();
        names = new TreeMap<>(names);
        names.put(name, file);
        history.clear();
        history.add(names);
    }

    private void call() {
        if (callsUntilCut-- == 0) {
            throw new PowerCut();
        }
        callsUntilFailure--;
    }

    private boolean fails() {
        if (callsUntilFailure > 0) {
            return false;
        }
        callsUntilFailure = Integer.MAX_VALUE;
        return true;
    }

    private void change(SortedMap<String, Inode> next) {
        names = next;
        history.add(next);
    }

    @Override
    public List<String> fileNames() {
        return List.copyOf(names.keySet());
    }

    @Override
    public File open(String name) {
        call();
        if (!names.containsKey(name)) {
            SortedMap<String, Inode> next = new TreeMap<>(names);
            next.put(name, new Inode());
            change(next);
        }
        return new OpenFile(inode(name));
    }

    @Override
    public void rename(String from, String to) {
        call();
        SortedMap<String, Inode> next = new TreeMap<>(names);
        next.put(to, next.remove(from));
        change(next);
    }

    @Override
    public void delete(String name) {
        call();
        SortedMap<String, Inode> next = new TreeMap<>(names);
        next.remove(name);
        change(next);
    }

    @Override
    public void sync() throws IOException {
        call();
        if (fails()) {
            throw new IOException("the disk fails");
        }
        history.clear();
        history.add(names);
    }

    @Override
    public String pathOf(String name) {
        return name;
    }

    private final class OpenFile implements File {

        private final Inode file;

        private OpenFile(Inode file) {
            this.file = file;
        }

        @Override
        public long size() {
            return file.bytes.length;
        }

        @Override
        public void read(ByteBuffer into, long at) {
            int length = (int) Math.max(0, Math.min(into.remaining(), file.bytes.length - at));
            if (length > 0) {
                into.put(file.bytes, (int) at, length);
            }
        }

        @Override
        public void write(ByteBuffer from, long at) throws IOException {
            partialPages += at > 0 && (at + from.remaining()) % (Sector.SECTORS_PER_PAGE * Sector.BYTES) != 0 ? 1 : 0;
            // The kernel copies whole pages, so a failed write also leaves whole sectors.
            int length = fails() ? from.remaining() / 2 / Sector.BYTES * Sector.BYTES : from.remaining();
            int end = (int) at + length;
            if (end > file.bytes.length) {
                long used = names.values().stream()
                        .mapToLong(other -> other.bytes.length)
                        .sum();
                if (used + end - file.bytes.length > capacity) {
                    throw new IOException("No space left on device");
                }
                file.bytes = Arrays.copyOf(file.bytes, end);
            }
            boolean isWhole = length == from.remaining();
            from.get(file.bytes, (int) at, length);
            file.unsynced.set((int) at / Sector.BYTES, (end + Sector.BYTES - 1) / Sector.BYTES);
            call();
            if (!isWhole) {
                throw new IOException("the disk fails");
            }
        }

        @Override
        public void sync() throws IOException {
            call();
            if (fails()) {
                file.unsynced.clear();
                throw new IOException("the disk fails");
            }
            if (file.durable.length != file.bytes.length) {
                file.durable = Arrays.copyOf(file.durable, file.bytes.length);
            }
            for (int sector = file.unsynced.nextSetBit(0); sector >= 0; sector = file.unsynced.nextSetBit(sector + 1)) {
                file.copy(sector, file.durable);
            }
            file.unsynced.clear();
        }

        @Override
        public void close() {}
    }
}
