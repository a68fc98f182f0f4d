package io.murmur.consensus.group.check;

import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Collects the [RowCheck]s for a leader's next entry. Not thread-safe.
///
/// Only committed rows are checked, because an uncommitted row comes from an entry that has checks of its own. A write
/// that reads nothing, such as a plain `SET`, has no check and costs the followers no read.
///
/// A committed row is read only if neither an uncommitted entry nor the open batch changes its key. The check is
/// therefore true up to the entry that the open batch becomes, and must not be kept for a later one.
public final class CheckWriter {

    /// The size of the checks at which a batch should end.
    private static final int BATCH_BYTES = 32 << 10;

    /// The most bytes of checks in one entry. The further reads of a very large command are not checked.
    private static final int BYTES_MAX = 128 << 10;

    /// The most bytes that a check has besides its key.
    private static final int OVERHEAD_BYTES_MAX = 20;

    private static final int READS_MAX = BYTES_MAX / OVERHEAD_BYTES_MAX;
    private static final byte[] NONE = {};

    private final RaftReplica raft;
    private final CommandEnvironment environment;

    /// The reads of the running command. Checksums are computed only if the command is logged.
    private final List<Read> reads = new ArrayList<>();

    /// Null while the next entry has no checks, so that an idle group needs no buffers.
    private @Nullable Checks checks;

    private record Read(Key key, @Nullable Row row) {}

    private record Checks(BytesWriter out, LookupTable<Key, Boolean> keys, BytesWriter scratch) {}

    public CheckWriter(RaftReplica raft, CommandEnvironment environment) {
        this.raft = raft;
        this.environment = environment;
    }

    /// Forgets the reads of the previous command.
    public void beginCommand() {
        reads.clear();
    }

    /// Records that the running command has read a committed row, or found none.
    public void onRead(Key key, @Nullable Row row) {
        if (reads.size() < READS_MAX) {
            reads.add(new Read(key, row));
        }
    }

    /// Adds checks for the reads of the running command, which is being logged.
    public void addReads() {
        if (!reads.isEmpty()) {
            reads.forEach(read -> add(read.key(), read.row()));
            reads.clear();
        }
    }

    /// Adds the check of a committed row.
    ///
    /// @return false if the entry has no space for it
    public boolean add(Key key, @Nullable Row row) {
        if (!environment.mayCheckRows()) {
            return true;
        } else if (checks == null) {
            checks = new Checks(new BytesWriter(128), new LookupTable<>(), new BytesWriter(128));
        }
        if (checks.keys().get(key) == null) {
            if (checks.out().size() + key.length() + OVERHEAD_BYTES_MAX > BYTES_MAX) {
                return false;
            }
            checks.keys().put(key, true);
            long sinceIndex = row == null ? raft.commitIndex() : row.index();
            RowCheck.write(key, sinceIndex, Row.checksumOf(row, checks.scratch()), checks.out());
        }
        return true;
    }

    /// Returns whether the batch should end, so that the next command has space for its checks.
    public boolean isFull() {
        return checks != null && checks.out().size() > BATCH_BYTES;
    }

    /// Returns the encoded checks of the entry that is being appended, and begins the next entry.
    public byte[] take() {
        byte[] bytes = checks == null ? NONE : checks.out().toByteArray();
        checks = null;
        reads.clear();
        return bytes;
    }
}
