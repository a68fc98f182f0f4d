package io.murmur.server.redis.admin;

import io.murmur.engine.keyspace.Aborted;
import io.murmur.resp.Request;
import org.jspecify.annotations.Nullable;

/// Answers the `INFO` commands of the scripts that this node runs. It connects the shard and the lanes, which run the
/// scripts, with the Redis server, which starts later. Thread-safe.
public final class ScriptInfo {

    private volatile @Nullable InfoCommand command;

    void connect(InfoCommand serverCommand) {
        command = serverCommand;
    }

    /// Returns the text of the reply.
    ///
    /// @param database the database that the script has selected
    /// @throws Aborted if the Redis server has not started yet
    public String describe(Request request, int database) {
        InfoCommand connected = command;
        if (connected == null) {
            throw new Aborted("TRYAGAIN", "the node that runs the script is still starting; nothing was done");
        }
        return connected.describeForScript(request, database);
    }
}
