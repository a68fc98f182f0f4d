package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import java.util.ArrayList;
import java.util.List;

/// The last starts of processes on a data directory within one incarnation, oldest first. They are the history of the
/// data directory. Two copies of it have a common history up to the copy, and different starts afterwards. Immutable.
public record DataDirectoryStarts(List<Start> all) {

    /// An empty history.
    public static final DataDirectoryStarts NONE = new DataDirectoryStarts(List.of());

    private static final int KEPT = 16;

    /// A start.
    ///
    /// @param chain the progress when the process opened the data directory, as in [OwnProgress]
    public record Start(long boot, long chain) {}

    public DataDirectoryStarts {
        all = List.copyOf(all);
    }

    /// The history with one more start.
    public DataDirectoryStarts with(Start start) {
        List<Start> longer = new ArrayList<>(all.subList(Math.max(0, all.size() - KEPT + 1), all.size()));
        longer.add(start);
        return new DataDirectoryStarts(longer);
    }

    /// Whether the data directory lacks writes that the process `boot` made up to `synced`. If this returns true, it
    /// is certain. Starts that are too old to be in the list are treated as part of the history.
    boolean lack(long boot, long synced) {
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i).boot() == boot) {
                return i + 1 < all.size() && all.get(i + 1).chain() < synced;
            }
        }
        return !all.isEmpty() && all.getFirst().chain() < synced;
    }

    /// Whether the list contains the start `boot`.
    boolean has(long boot) {
        return all.stream().anyMatch(start -> start.boot() == boot);
    }

    public void writeTo(BytesWriter out) {
        out.u8(all.size());
        for (Start start : all) {
            out.i64(start.boot()).varint(start.chain());
        }
    }

    /// Decodes a history.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes end too early
    public static DataDirectoryStarts readFrom(BytesReader in) {
        int count = in.u8();
        List<Start> read = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            read.add(new Start(in.i64(), in.varint()));
        }
        return new DataDirectoryStarts(read);
    }
}
