package io.murmur.server.redis.data;

import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import java.util.Locale;

/// Converts arguments to keys and values, without copying their bytes.
///
/// @param keyBytesMax maximum length of a key
public record Arguments(int keyBytesMax) {

    /// The key at `index`, in the database that the connection has selected.
    ///
    /// @throws MalformedBytes when it is too long
    public Key key(Call call, int index) {
        return key(call, index, call.session().database());
    }

    /// The key at `index` in a database.
    ///
    /// @throws MalformedBytes when it is too long
    public Key key(Call call, int index, int database) {
        return key(call.request(), index, database);
    }

    /// The same for a command that nobody carries out yet.
    public Key key(Request request, int index, int database) {
        byte[] bytes = request.at(index);
        if (bytes.length > keyBytesMax) {
            throw new MalformedBytes(
                    "a key of " + bytes.length + " bytes is too large, at most " + keyBytesMax + " are allowed");
        }
        if (Key.isReserved(bytes)) {
            throw new MalformedBytes("a key cannot begin with the bytes that mark the keys of numbered databases");
        }
        return Key.in(database, bytes);
    }

    /// The value at `index`.
    public static Value value(Request request, int index) {
        return Value.ofOwned(request.at(index));
    }

    /// The error for unknown or contradicting options.
    public static MalformedBytes syntaxError() {
        return new MalformedBytes("syntax error");
    }

    /// The error for a wrong number of arguments.
    public static MalformedBytes wrongNumber(Request request) {
        String command = request.text(0).toLowerCase(Locale.ROOT);
        return new MalformedBytes("wrong number of arguments for '" + command + "' command");
    }

    /// The `COUNT` of `SCAN` and its like.
    public static int pageSize(Request request, int index) {
        long count = request.number(index);
        if (count < 1) {
            throw syntaxError();
        }
        return (int) Math.min(count, Integer.MAX_VALUE);
    }
}
