package io.murmur.consensus.group.local;

import org.jspecify.annotations.Nullable;

/// Tells [LocalReads] how to treat one request.
///
/// @param session the local session that records what the request reads or writes, or null if there is none
/// @param isLocal whether the request only reads, and the local replica may answer it
/// @param maxAgeMillis how old the result of a local read may be, or 0 if there is no bound
public record ReadMode(@Nullable ReadSession session, boolean isLocal, long maxAgeMillis) {
    /// The mode of an ordinary request, which goes to the leader.
    public static final ReadMode LINEARIZABLE = new ReadMode(null, false, 0);

    /// Returns whether any committed state is good enough for the read, however old it is.
    boolean acceptsAnyState() {
        return session == null && maxAgeMillis == 0;
    }
}
