package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import java.util.ArrayList;
import java.util.List;

/// The history of a data directory: the most recent process starts within one incarnation, oldest first. Two copies
/// of a data directory share the history up to the moment of copying, and have different starts afterwards.
/// Immutable.
public record DataDirectoryStarts(List<Start> all) {

    /// An empty history.
    public static final DataDirectoryStarts NONE = new DataDirectoryStarts(List.of());

    private static final int STARTS_MAX = 16;

    /// One start of a process.
    ///
    /// @param boot the boot number, a random number that identifies the process
    /// @param progress the number of writes that were known to be on disk when the process opened the directory
    public record Start(long boot, long progress) {}

    public DataDirectoryStarts {
        all = List.copyOf(all);
    }

    /// Returns the history with `start` appended. The oldest start is dropped if the list is full.
    public DataDirectoryStarts append(Start start) {
        List<Start> extended = new ArrayList<>(all.subList(Math.max(0, all.size() - STARTS_MAX + 1), all.size()));
        extended.add(start);
        return new DataDirectoryStarts(extended);
    }

    /// Returns whether the data directory lacks writes that the process `boot` made up to the progress
    /// `syncedProgress`. A result of true is certain. Starts that are too old to be in the list are assumed to be
    /// part of the history.
    boolean lacksWrites(long boot, long syncedProgress) {
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i).boot() == boot) {
                // The next start shows how much of that process's writes the directory has kept.
                return i + 1 < all.size() && all.get(i + 1).progress() < syncedProgress;
            }
        }
        // The process is not in the history. If it ran before the oldest start, that start must include its writes.
        return !all.isEmpty() && all.getFirst().progress() < syncedProgress;
    }

    /// Returns whether the history contains the start of the process `boot`.
    boolean containsBoot(long boot) {
        return all.stream().anyMatch(start -> start.boot() == boot);
    }

    public void writeTo(BytesWriter out) {
        out.u8(all.size());
        for (Start start : all) {
            out.i64(start.boot()).varint(start.progress());
        }
    }

    /// Decodes a history.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes end too early
    public static DataDirectoryStarts readFrom(BytesReader in) {
        int count = in.u8();
        List<Start> starts = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            starts.add(new Start(in.i64(), in.varint()));
        }
        return new DataDirectoryStarts(starts);
    }
}
