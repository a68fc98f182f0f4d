package io.murmur.storage.rocks;

import io.murmur.bytes.BytesReader;
import io.murmur.storage.failure.StorageFailure;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks the write-ahead log before RocksDB opens it, to distinguish an incomplete end from lost writes.
///
/// RocksDB recovers the log up to the first damage, and silently drops everything after it. That is correct if the
/// end was never synced, and a data loss otherwise. A batch that goes directly to RocksDB stores its chain number
/// (batches are numbered consecutively) and the highest chain number that was synced when it was built. So an intact
/// record after the damage proves which writes must be recovered. The writes of checkpoints are not audited. If one is
/// lost, `Replay` repeats it or finds a gap.
///
/// Damage to the very last synced record leaves no such proof in the log. The minimum chain number in the identity
/// file, or other nodes, may still reveal it.
///
/// The audit needs 32 KiB of memory for a log of any length.
public final class LogAudit {

    /// The bytes that start the last operation of every batch. That operation puts the 16-byte row `chain` into the
    /// default family.
    private static final byte[] CHAIN_PUT = {0x01, 0x05, 'c', 'h', 'a', 'i', 'n', 0x10};

    private static final int TAIL_BYTES = CHAIN_PUT.length + 2 * Long.BYTES;
    private static final long NONE = -1;

    private long highestChain = NONE;
    private long highestSyncedChain = NONE;
    private boolean suspicious;

    private LogAudit() {}

    /// The result of reading the log files.
    ///
    /// @param syncedChain the highest chain number that an intact record reports as synced, or -1 if there is none
    /// @param suspicious whether chain numbers are missing, or intact records follow damage. Recovery may then end
    ///     before `syncedChain`. Old log files that wait to be reused also set this flag
    public record Findings(long syncedChain, boolean suspicious) {}

    /// Synced writes that recovery would drop.
    ///
    /// @param recoveredChain chain number of the last write that can be recovered
    /// @param syncedChain chain number of the last write that was on the disk
    public record Hole(long recoveredChain, long syncedChain) {}

    /// Returns the synced writes that recovery of the database in `directory` would drop, or null if there are none.
    ///
    /// Opens RocksDB only if the log looks damaged. It is opened read-only, because a real recovery would destroy
    /// the evidence.
    public static @Nullable Hole findHole(Path directory, StorageSettings settings) throws IOException {
        Findings findings = scan(directory);
        if (!findings.suspicious()) {
            return null;
        }
        try (Database preview = Database.openReadOnly(directory, settings)) {
            long recoveredChain = preview.chain();
            return recoveredChain < findings.syncedChain() ? new Hole(recoveredChain, findings.syncedChain()) : null;
        }
    }

    /// Checks that RocksDB's manifest has no damage except an incomplete end. RocksDB would loop forever on a record
    /// whose type was corrupted into a type of reused logs.
    ///
    /// @throws StorageFailure if the manifest is damaged
    static void requireIntactManifest(Path directory) throws IOException {
        Path currentFile = directory.resolve("CURRENT");
        if (!Files.exists(currentFile)) {
            return;
        }
        // ISO 8859-1 can decode any bytes, including damaged ones.
        String name = Files.readString(currentFile, StandardCharsets.ISO_8859_1).strip();
        if (!name.matches("MANIFEST-\\d+")
                || !Files.exists(directory.resolve(name))
                || isDamaged(directory.resolve(name))) {
            throw new StorageFailure("its list of files, the manifest, is damaged");
        }
    }

    private static boolean isDamaged(Path manifest) throws IOException {
        try (FileChannel channel = FileChannel.open(manifest, StandardOpenOption.READ)) {
            // The manifest has the format of a log. It has no log number, and no bytes of its records are needed.
            LogReader reader = new LogReader(channel, 0, 0);
            boolean damaged = false;
            while (reader.next()) {
                damaged |= reader.sawDamage();
            }
            return damaged || reader.sawUnexpectedType();
        }
    }

    /// Reads all log files of the database in `directory`, without changing anything.
    public static Findings scan(Path directory) throws IOException {
        LogAudit audit = new LogAudit();
        for (Path file : listLogs(directory)) {
            audit.read(file);
        }
        return new Findings(audit.highestSyncedChain, audit.suspicious);
    }

    public static List<Path> listLogs(Path directory) throws IOException {
        List<Path> logs = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            files.filter(file -> file.getFileName().toString().endsWith(".log")).forEach(logs::add);
        }
        logs.sort((left, right) -> Long.compare(numberOf(left), numberOf(right)));
        return logs;
    }

    private static long numberOf(Path log) {
        String name = log.getFileName().toString();
        return Long.parseLong(name.substring(0, name.length() - ".log".length()));
    }

    private void read(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            LogReader reader = new LogReader(channel, (int) numberOf(file), TAIL_BYTES);
            while (reader.next()) {
                suspicious |= reader.sawDamage();
                byte[] tail = reader.tail();
                if (endsWithChain(tail)) {
                    BytesReader in = new BytesReader(tail, CHAIN_PUT.length, 2 * Long.BYTES);
                    observe(in.i64(), in.i64());
                }
            }
        }
    }

    private void observe(long chain, long syncedChain) {
        // A jump in the chain numbers means that writes are missing.
        suspicious |= highestChain != NONE && chain > highestChain + 1;
        highestChain = Math.max(highestChain, chain);
        highestSyncedChain = Math.max(highestSyncedChain, syncedChain);
    }

    private static boolean endsWithChain(byte[] tail) {
        return tail.length == TAIL_BYTES && Arrays.equals(tail, 0, CHAIN_PUT.length, CHAIN_PUT, 0, CHAIN_PUT.length);
    }
}
