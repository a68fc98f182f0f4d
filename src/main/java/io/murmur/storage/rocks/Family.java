package io.murmur.storage.rocks;

import java.nio.charset.StandardCharsets;

/// The RocksDB column families of the database. Few are needed, because a partition is a key prefix and not a family.
///
/// The order of the constants matches the ids on disk and must never change.
public enum Family {
    /// Holds the format version and the chain number. RocksDB requires a family called `default`.
    META(0, "default"),
    JOURNAL(1, "journal"),
    SNAPSHOTS(2, "snapshots"),
    OBJECTS(3, "objects"),
    INDEX(4, "index"),
    DOTS(5, "dots");

    private final int id;
    private final String familyName;

    Family(int id, String familyName) {
        this.id = id;
        this.familyName = familyName;
    }

    /// Returns RocksDB's id of the family, which equals its position in this enum.
    public int id() {
        return id;
    }

    public byte[] nameBytes() {
        return familyName.getBytes(StandardCharsets.UTF_8);
    }
}
