package io.murmur.backup.migrate.follow;

import io.murmur.machine.Key;
import io.murmur.resp.Request;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// A command that Redis has sent to its replicas.
///
/// @param name in capitals
/// @param keys those that it reads or writes; none for a flush
/// @param isServed whether Murmur has the command
record Change(String name, int database, Request request, List<Key> keys, boolean isServed) {

    private static final Set<String> DELETES = Set.of("DEL", "UNLINK");
    private static final Set<String> EXPIRY_OF_FIELDS =
            Set.of("HEXPIRE", "HPEXPIRE", "HEXPIREAT", "HPEXPIREAT", "HPERSIST", "HSETEX", "HGETEX");
    private static final Set<String> RELATIVE_EXPIRY = Set.of("SETEX", "PSETEX", "EXPIRE", "PEXPIRE", "GETEX");
    /// These use keys or databases that their key arguments do not name, or may have a relative expiry time.
    private static final Set<String> INDIRECT = Set.of("SORT", "MOVE", "COPY", "RESTORE");

    /// Whether executing it later in Murmur has the effect that it had in Redis, if its keys have the same values. A
    /// field may have expired in Murmur before its renewal arrives, and no reply would tell.
    boolean isRepeatable() {
        return isServed
                && !EXPIRY_OF_FIELDS.contains(name)
                && !RELATIVE_EXPIRY.contains(name)
                && !INDIRECT.contains(name)
                && !(name.equals("SET") && (hasOption("EX") || hasOption("PX")));
    }

    /// Whether its effect is the same whatever its keys held before.
    boolean overwrites() {
        return DELETES.contains(name)
                || name.equals("MSET")
                || (name.equals("SET") && (request.size() == 3 || (request.size() == 5 && request.is(3, "PXAT"))));
    }

    /// Whether a repeatable command can give a key an expiry time.
    boolean maySetExpiry() {
        return name.contains("EXPIRE") || (name.equals("SET") && request.size() > 3);
    }

    /// Whether Redis also sends it by itself, when a key or a field expires.
    boolean mayBeExpiry() {
        return DELETES.contains(name) || name.equals("HDEL");
    }

    private boolean hasOption(String option) {
        return IntStream.range(3, request.size()).anyMatch(i -> request.is(i, option));
    }
}
