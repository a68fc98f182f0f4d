package io.murmur.engine.keyspace;

import io.murmur.machine.Key;
import io.murmur.resp.Request;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Counts the hits, misses and expired keys of one [Workspace]. Mutable.
///
/// A command that has to wait for the disk starts again with a new workspace. So the counts are reported only when
/// the command is complete.
public final class Lookups {

    /// Ends a transaction that a node sends for its own purposes, such as the sample of `INFO keyspace`. Its lookups
    /// do not count. It is an ordinary command, so that leaders of earlier versions accept it.
    public static final Request UNCOUNTED = Request.of("ECHO", "KV.UNCOUNTED");

    private final Surroundings surroundings;
    private boolean isCounting;
    private @Nullable Key last;
    private int hits;
    private int misses;
    private int expired;
    private boolean hasExpiredFields;

    Lookups(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    /// A command begins, which may be part of a transaction or script.
    public void begin(Request command) {
        isCounting = surroundings.countsLookups(command);
        if (!isCounting && command.size() == 2 && command.is(0, "ECHO") && command.is(1, "KV.UNCOUNTED")) {
            hits = 0;
            misses = 0;
        }
    }

    /// The command has ended.
    public void end() {
        isCounting = false;
        last = null;
    }

    /// Some commands look at a key several times in a row, which counts once.
    void lookedUp(Key key, boolean exists) {
        if (isCounting && !Objects.equals(key, last) && !HiddenKeys.isHidden(key)) {
            last = key;
            hits += exists ? 1 : 0;
            misses += exists ? 0 : 1;
        }
    }

    void expired(Key key) {
        expired += HiddenKeys.isHidden(key) ? 0 : 1;
    }

    void fieldsExpired() {
        hasExpiredFields = true;
    }

    /// Whether a key or a field was deleted because it had expired.
    public boolean hasExpired() {
        return expired > 0 || hasExpiredFields;
    }

    /// Adds the counts to the statistics of the node. Call it at most once.
    public void report() {
        if (hits + misses + expired > 0) {
            surroundings.counted(hits, misses, expired);
        }
    }
}
