package io.murmur.backup.migrate.follow;

import io.murmur.machine.Key;
import io.murmur.resp.Request;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// A write command from the replication stream of Redis.
///
/// @param name the name of the command, in upper case
/// @param keys the keys that the command reads or writes; empty for `FLUSHDB`, `FLUSHALL` and `FUNCTION`
/// @param isSupported whether Murmur supports the command
record Change(String name, int database, Request request, List<Key> keys, boolean isSupported) {

    private static final Set<String> DELETE_COMMANDS = Set.of("DEL", "UNLINK");
    private static final Set<String> FIELD_EXPIRY_COMMANDS =
            Set.of("HEXPIRE", "HPEXPIRE", "HEXPIREAT", "HPEXPIREAT", "HPERSIST", "HSETEX", "HGETEX");
    private static final Set<String> RELATIVE_EXPIRY_COMMANDS = Set.of("SETEX", "PSETEX", "EXPIRE", "PEXPIRE", "GETEX");
    /// The commands that use keys or databases besides their key arguments, or that may carry a relative expiry
    /// time.
    private static final Set<String> INDIRECT_COMMANDS = Set.of("SORT", "MOVE", "COPY", "RESTORE");

    /// Returns whether the command can be replayed: whether executing it later in Murmur has the same effect as in
    /// Redis, provided that its keys have the same values.
    ///
    /// Commands that change the expiry time of a hash field cannot be replayed. The field may expire in Murmur
    /// before its renewal arrives, and the reply would not reveal that.
    boolean isReplayable() {
        return isSupported
                && !FIELD_EXPIRY_COMMANDS.contains(name)
                && !RELATIVE_EXPIRY_COMMANDS.contains(name)
                && !INDIRECT_COMMANDS.contains(name)
                && !(hasSetOptions() && (hasOption("EX") || hasOption("PX")))
                && !mayTrimDifferently();
    }

    private boolean hasSetOptions() {
        return name.equals("MSETEX") || (name.equals("SET") && request.size() > 3);
    }

    /// Redis 8.8 replicates `MINID ~ id` as `MINID = other-id`. With `DELREF` or `ACKED`, that other id can be too low.
    private boolean mayTrimDifferently() {
        return (name.equals("XADD") || name.equals("XTRIM"))
                && hasOption("MINID")
                && hasOption("=")
                && (hasOption("DELREF") || hasOption("ACKED"));
    }

    /// Returns whether the effect of the command is independent of the previous values of its keys.
    boolean overwritesKeys() {
        // SET qualifies only as `SET key value` or `SET key value PXAT time`. Options such as NX depend on the old
        // value.
        return DELETE_COMMANDS.contains(name)
                || name.equals("MSET")
                || (name.equals("SET") && (request.size() == 3 || (request.size() == 5 && request.is(3, "PXAT"))));
    }

    /// Returns whether the command, which must be replayable, can set the expiry time of a key.
    boolean maySetExpiry() {
        return name.contains("EXPIRE") || hasSetOptions();
    }

    /// Returns whether Redis may have generated the command itself, because a key or a field expired.
    boolean mayBeCausedByExpiry() {
        return DELETE_COMMANDS.contains(name) || name.equals("HDEL");
    }

    /// Returns whether any argument after the first is this word. A value that looks like an option only causes a copy.
    private boolean hasOption(String option) {
        return IntStream.range(2, request.size()).anyMatch(i -> request.is(i, option));
    }
}
