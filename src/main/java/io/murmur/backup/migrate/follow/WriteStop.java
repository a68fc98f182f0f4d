package io.murmur.backup.migrate.follow;

import io.murmur.backup.migrate.source.SourceServer;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Makes Redis reject writes at the cut-over, by setting `min-replicas-to-write` to an unattainable number. Reads
/// continue to work.
///
/// `CLIENT PAUSE` is not used, because it ends after a timeout and then executes the waiting writes. The setting has
/// neither problem, and it also works in Redis Cluster.
public final class WriteStop {

    private static final String MIN_REPLICAS_SETTING = "min-replicas-to-write";
    private static final int UNATTAINABLE_REPLICAS = 1_000_000;

    private final Map<SourceServer, String> originalValues = new LinkedHashMap<>();

    /// Checks that the writes of every server can be stopped, and remembers the current settings. Changes no
    /// setting.
    public WriteStop(List<SourceServer> servers) throws CommandFailed, InterruptedException {
        for (SourceServer server : servers) {
            if (!SourceServer.isPrimary(server.callOrThrow("ROLE"))) {
                throw cannotStopWrites(server + " is a replica; name its primary");
            } else if (server.call("CONFIG", "GET", MIN_REPLICAS_SETTING) instanceof Reply.Failure refusal) {
                throw cannotStopWrites(server + " refuses CONFIG; allow it (+config), or stop the clients yourself: "
                        + refusal.text());
            } else if (readSetting(server, "min-replicas-max-lag").equals("0")) {
                // With a lag of 0, Redis ignores `min-replicas-to-write`.
                throw cannotStopWrites("min-replicas-max-lag of " + server + " is 0");
            }
            String value = readSetting(server, MIN_REPLICAS_SETTING);
            // Setting the current value changes nothing, but proves that CONFIG SET is permitted.
            server.callOrThrow("CONFIG", "SET", MIN_REPLICAS_SETTING, value);
            originalValues.put(server, value);
        }
    }

    private static CommandFailed cannotStopWrites(String reason) {
        return new CommandFailed(ExitCode.USAGE, "--stop-writes cannot work, because " + reason);
    }

    /// Fails if an earlier import has stopped the writes of a server, because the cluster may have newer data than
    /// Redis by now.
    public static void requireNoEarlierStop(List<SourceServer> servers) throws CommandFailed, InterruptedException {
        for (SourceServer server : servers) {
            if (isStopped(server)) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        "an earlier import has stopped the writes of " + server
                                + ". Another one would overwrite what clients have written to Murmur since. If you"
                                + " want that, first send each primary CONFIG SET "
                                + MIN_REPLICAS_SETTING + " 0");
            }
        }
    }

    private static String readSetting(SourceServer server, String name) throws CommandFailed, InterruptedException {
        return Resp.text(Resp.field(server.callOrThrow("CONFIG", "GET", name), name));
    }

    void stopWrites() throws CommandFailed, InterruptedException {
        for (SourceServer server : originalValues.keySet()) {
            server.callOrThrow("CONFIG", "SET", MIN_REPLICAS_SETTING, UNATTAINABLE_REPLICAS);
        }
    }

    /// Checks that the servers still reject writes. A server ignores the setting after it becomes a replica, and
    /// loses the setting in a restart.
    public void requireInForce() throws CommandFailed, InterruptedException {
        for (SourceServer server : originalValues.keySet()) {
            if (!SourceServer.isPrimary(server.callOrThrow("ROLE")) || !isStopped(server)) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        server
                                + " no longer stops the writes of clients, because its role or its settings have"
                                + " changed");
            }
        }
    }

    private static boolean isStopped(SourceServer server) throws CommandFailed, InterruptedException {
        return Resp.number(Resp.field(server.call("CONFIG", "GET", MIN_REPLICAS_SETTING), MIN_REPLICAS_SETTING), 0)
                == UNATTAINABLE_REPLICAS;
    }

    /// Restores the original setting on every server, and returns whether that succeeded everywhere.
    boolean undo() throws InterruptedException {
        boolean isUndone = true;
        for (Map.Entry<SourceServer, String> server : originalValues.entrySet()) {
            try {
                server.getKey().callOrThrow("CONFIG", "SET", MIN_REPLICAS_SETTING, server.getValue());
            } catch (CommandFailed _) {
                isUndone = false;
            }
        }
        return isUndone;
    }

    /// Returns the command with which the user can make Redis accept writes again.
    String undoCommand() {
        return "CONFIG SET " + MIN_REPLICAS_SETTING + " "
                + originalValues.values().iterator().next();
    }
}
