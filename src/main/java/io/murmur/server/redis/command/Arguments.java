package io.murmur.server.redis.command;

import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import java.util.Locale;

/// Converts the arguments of a request to keys and values without copying their bytes, and creates common argument
/// errors. Handlers use this class for keys of every protocol.
///
/// @param keyBytesMax the maximum length of a key
public record Arguments(int keyBytesMax) {

    /// Returns the key at argument `index`, in the database that the connection has selected.
    ///
    /// @throws CommandError if the key is too long or begins with reserved bytes
    public Key key(Call call, int index) {
        return key(call, index, call.session().database());
    }

    /// Returns the key at argument `index`, in the given database.
    ///
    /// @throws CommandError if the key is too long or begins with reserved bytes
    public Key key(Call call, int index, int database) {
        return key(call.request(), index, database);
    }

    /// Returns the key at argument `index` of a request that is not being executed yet, and so has no [Call].
    public Key key(Request request, int index, int database) {
        byte[] bytes = request.bytesAt(index);
        if (bytes.length > keyBytesMax) {
            throw new CommandError(
                    "a key of " + bytes.length + " bytes is too large, at most " + keyBytesMax + " are allowed");
        }
        if (Key.isReserved(bytes)) {
            throw new CommandError("a key cannot begin with the bytes that mark the keys of numbered databases");
        }
        return Key.inDatabase(database, bytes);
    }

    /// Returns the value at argument `index`.
    public static Value value(Request request, int index) {
        return Value.ofOwned(request.bytesAt(index));
    }

    /// Returns the error for unknown or contradictory options.
    public static CommandError syntaxError() {
        return new CommandError("syntax error");
    }

    /// Returns the error for a wrong number of arguments.
    public static CommandError wrongArgumentCount(Request request) {
        String command = request.text(0).toLowerCase(Locale.ROOT);
        return new CommandError("wrong number of arguments for '" + command + "' command");
    }

    /// Parses the `COUNT` option of `SCAN` and similar commands.
    public static int pageSize(Request request, int index) {
        long count = request.number(index);
        if (count < 1) {
            throw syntaxError();
        }
        return (int) Math.min(count, Integer.MAX_VALUE);
    }
}
