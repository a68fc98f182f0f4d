package io.murmur.engine;

import io.murmur.resp.NameTable;
import io.murmur.resp.Request;
import java.util.stream.IntStream;

/// Classifies a write by its name, to decide whether it may run when a size limit is reached or a disk is nearly full.
public enum WriteKind {
    /// Removes data, or changes only when it expires. It is never refused for lack of room.
    REMOVAL,

    /// Moves data, or hands the entries of a stream to a consumer. It may add a few bytes.
    MOVE,

    /// Acquires or renews a lock.
    LOCK,

    /// Runs a script. Only its effects show whether it adds data.
    SCRIPT,

    /// Any other write.
    ADDITION;

    private static final NameTable<WriteKind> BY_NAME = new NameTable<>(64);

    /// The position of the first option in `SET key value ...`.
    private static final int SET_OPTIONS_INDEX = 3;

    /// No valid request has more wrappers than `KV.DELAYS KV.ONCE id KV.FENCE token command`.
    private static final int WRAPPERS_MAX = 3;

    static {
        register(REMOVAL, """
            DEL UNLINK GETDEL DELEX DELIFEQ KV.DEL KV.FLUSH KV.FLUSHPAGE KV.FLUSHSTEP FLUSHALL FLUSHDB \
            EXPIRE PEXPIRE EXPIREAT PEXPIREAT PERSIST GETEX KV.RENEW KV.UNLOCK KV.UNFENCE \
            HDEL HGETDEL HEXPIRE HPEXPIRE HEXPIREAT HPEXPIREAT HPERSIST HGETEX \
            SREM SPOP LPOP RPOP LMPOP BLPOP BRPOP BLMPOP LREM LTRIM XDEL XDELEX XACKDEL XTRIM XACK \
            ZREM ZREMRANGEBYSCORE ZREMRANGEBYRANK ZREMRANGEBYLEX ZPOPMIN ZPOPMAX ZMPOP BZPOPMIN BZPOPMAX BZMPOP\
            """);
        register(MOVE, "LMOVE BLMOVE RPOPLPUSH BRPOPLPUSH SMOVE RENAME RENAMENX XREADGROUP XCLAIM XAUTOCLAIM XGROUP");
        register(LOCK, "KV.LOCK");
        register(SCRIPT, "EVAL EVALSHA FCALL");
    }

    private static void register(WriteKind kind, String names) {
        for (String name : names.split(" ", -1)) {
            BY_NAME.put(name, kind);
        }
    }

    /// Returns the kind of a write, or of the write that it wraps.
    public static WriteKind of(Request write) {
        Request command = unwrap(write);
        WriteKind kind = BY_NAME.get(command.bytesAt(0));
        if (kind != null) {
            return kind;
        }
        return command.is(0, "SET") && hasOption(command, "EX", "PX") && isGuarded(command) ? LOCK : ADDITION;
    }

    /// Returns whether a `SET` has a condition with which programs acquire or renew a lock.
    private static boolean isGuarded(Request set) {
        return hasOption(set, "NX", "XX") || hasOption(set, "IFEQ", "IFDEQ");
    }

    private static boolean hasOption(Request set, String one, String other) {
        return set.size() > SET_OPTIONS_INDEX
                && IntStream.range(SET_OPTIONS_INDEX, set.size())
                        .anyMatch(index -> set.is(index, one) || set.is(index, other));
    }

    /// Returns the innermost command of wrappers such as `KV.ONCE` and `KV.FENCE`. Any other command is returned
    /// unchanged.
    public static Request unwrap(Request request) {
        Request command = request;
        for (int depth = 0; depth < WRAPPERS_MAX; depth++) {
            int index = wrappedIndexOf(command);
            if (index == 0 || index >= command.size()) {
                break;
            }
            command = command.subRequest(index);
        }
        return command;
    }

    /// Returns whether a leaderless write carries an operation id with which an earlier attempt may have been sent.
    public static boolean mayBeRetry(Request write) {
        return indexOfOption(write, "ID") > 0 && indexOfOption(write, "FIRST") < 0;
    }

    /// Returns the position of an option of `KV.SET` or `KV.DEL`. Returns -1 without it, and for other commands.
    public static int indexOfOption(Request write, String name) {
        // The options follow the value of KV.SET, and the key of KV.DEL.
        int firstOption = write.is(0, "KV.SET") ? 3 : write.is(0, "KV.DEL") ? 2 : write.size();
        for (int index = firstOption; index < write.size(); index++) {
            if (write.is(index, name)) {
                return index;
            }
        }
        return -1;
    }

    /// Returns the position of the command that `command` wraps, or 0 if it is not a wrapper.
    private static int wrappedIndexOf(Request command) {
        if (command.is(0, OnceCommand.NAME)) {
            // The forms are `KV.ONCE id command` and `KV.ONCE id SEQ n command`.
            return command.size() > 2 && command.is(2, "SEQ") ? 4 : 2;
        } else if (command.is(0, Sequenced.RUN) || command.is(0, "KV.FENCE")) {
            return 2;
        }
        return command.is(0, "KV.DELAYS") ? 1 : 0;
    }
}
