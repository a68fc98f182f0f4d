package io.murmur.server.redis.leaderless.copy;

import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.leaderless.data.DataDependencies;

/// Implements `COPY`, `RENAME` and `MOVE` for leaderless (`active` and `passive`) keys, and registers all commands of
/// this package.
///
/// These commands are not atomic, because each key is changed by a separate operation. The new key is written before
/// the old key is deleted, so that an interrupted command never loses data.
public final class CopyCommands {

    private final DataDependencies dependencies;
    private final Arguments arguments;
    private final ShownClusterCache cluster;
    private final int valueBytesMax;

    /// @param valueBytesMax the maximum size of a value that `RESTORE` accepts
    public CopyCommands(DataDependencies dependencies, ShownClusterCache cluster, int valueBytesMax) {
        this.cluster = cluster;
        this.dependencies = dependencies;
        this.arguments = dependencies.arguments();
        this.valueBytesMax = valueBytesMax;
    }

    /// Registers the handlers of these commands in `registry`.
    public void registerIn(CommandRegistry registry) {
        var dumpCommands = new DumpCommands(dependencies, valueBytesMax);
        registry.serveExclusively("COPY", this::copy)
                .serveExclusively("RENAME", this::rename)
                .serveExclusively("MOVE", this::move)
                .serve("DUMP", dumpCommands::dump)
                .serve("RESTORE", dumpCommands::restore, DumpCommands::isLarge)
                .serve("RESTORE-ASKING", dumpCommands::restore, DumpCommands::isLarge);
    }

    private void copy(Call call) {
        Key sourceKey = arguments.key(call, 1);
        CopyOptions options = options(call);
        Key targetKey = arguments.key(call, 2, options.database());
        if (sourceKey.equals(targetKey)) {
            throw new CommandError("source and destination objects are the same");
        }
        new KeyCopy(
                        call,
                        dependencies,
                        options.replaces() ? KeyCopy.Kind.COPY_REPLACE : KeyCopy.Kind.COPY,
                        sourceKey,
                        targetKey)
                .start();
    }

    private record CopyOptions(int database, boolean replaces) {}

    /// Parses `[DB number] [REPLACE]`.
    private CopyOptions options(Call call) {
        Request request = call.request();
        int database = call.session().database();
        boolean replaces = false;
        for (int index = 3; index < request.size(); index++) {
            if (request.is(index, "REPLACE")) {
                replaces = true;
            } else if (request.is(index, "DB") && index + 1 < request.size()) {
                index++;
                database = parseDatabase(request, index);
            } else {
                throw Arguments.syntaxError();
            }
        }
        return new CopyOptions(database, replaces);
    }

    private int parseDatabase(Request request, int index) {
        int database = request.databaseNumber(index);
        if (database < 0 || database >= cluster.databases()) {
            throw new CommandError("DB index is out of range");
        }
        return database;
    }

    private void move(Call call) {
        if (cluster.mode() == ServerMode.CLUSTER) {
            throw new CommandError("MOVE is not allowed in cluster mode");
        }
        int database = parseDatabase(call.request(), 2);
        if (database == call.session().database()) {
            throw new CommandError("source and destination objects are the same");
        }
        new KeyCopy(call, dependencies, KeyCopy.Kind.MOVE, arguments.key(call, 1), arguments.key(call, 1, database))
                .start();
    }

    private void rename(Call call) {
        new KeyCopy(call, dependencies, KeyCopy.Kind.RENAME, arguments.key(call, 1), arguments.key(call, 2)).start();
    }
}
