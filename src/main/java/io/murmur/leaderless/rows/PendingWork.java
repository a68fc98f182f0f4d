package io.murmur.leaderless.rows;

/// When a lane must look at a large collection again.
public enum PendingWork {
    NONE(0),
    NOW(1),
    /// The work may become due as time passes.
    LATER(2);

    /// The number in the summary of a collection.
    final int code;

    PendingWork(int code) {
        this.code = code;
    }

    /// Returns the more urgent of the two.
    PendingWork or(PendingWork other) {
        return this == NONE || other == NOW ? other : this;
    }

    static PendingWork ofCode(int code) {
        return code == NOW.code ? NOW : code == LATER.code ? LATER : NONE;
    }

    /// Returns the value of the collection's marker in [PendingCollections].
    byte[] marker() {
        return new byte[] {(byte) (this == LATER ? 1 : 0)};
    }

    static PendingWork ofMarker(byte[] marker) {
        return marker[0] == 1 ? LATER : NOW;
    }
}
