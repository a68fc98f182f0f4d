package io.murmur.backup.migrate.follow;

import io.murmur.backup.migrate.source.ReplicationLink;
import io.murmur.backup.migrate.source.SourceKeys;
import io.murmur.encoding.rdb.RdbEntry;
import io.murmur.machine.Key;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Converts the commands of a replication stream into [Change] records, which name the affected keys.
///
/// `MULTI` and `EXEC` are dropped. This is safe because no client uses the cluster before the cut-over, at which the
/// cluster takes over from Redis. The cut-over happens at an offset that Redis has reported, and such an offset is
/// never inside a transaction.
final class ChangeStream {

    private final ReplicationLink link;
    private final CommandTable commandTable;
    private final Destination destination;
    private int database;

    ChangeStream(ReplicationLink link, int database, CommandTable commandTable, Destination destination) {
        this.link = link;
        this.database = database;
        this.commandTable = commandTable;
        this.destination = destination;
    }

    /// Reads the next command. Returns null if the command changes nothing that is imported. The changes for
    /// `FLUSHDB`, `FLUSHALL` and `FUNCTION` have no keys.
    @Nullable
    Change next() throws CommandFailed, InterruptedException {
        Request request = link.next();
        String name = request.text(0).toUpperCase(Locale.ROOT);
        switch (name) {
            case "PING", "REPLCONF", "MULTI", "EXEC", "PUBLISH", "SPUBLISH", "SCRIPT" -> {}
            // PFCOUNT is a read. Redis replicates it only to refresh the count that is cached in the value.
            case "PFCOUNT" -> {}
            case "SELECT" -> database = (int) request.number(1);
            case "FLUSHDB", "FLUSHALL", "FUNCTION" -> {
                return new Change(name, database, request, List.of(), true);
            }
            // Redis Cluster sends these commands when it moves a slot to another server.
            case "RESTORE-ASKING", "TRIMSLOTS" -> throw link.server().slotsMovedError();
            // With `lua-replicate-commands no`, Redis 6 replicates scripts instead of their effects.
            case "SWAPDB", "EVAL", "EVALSHA", "SFLUSH" -> throw cannotFollow(name);
            default -> {
                return toChange(name, request);
            }
        }
        return null;
    }

    CommandFailed cannotFollow(String name) {
        return new CommandFailed(
                ExitCode.FAILURE,
                link.server() + " has executed " + name + ", which this import cannot follow; start it again");
    }

    private @Nullable Change toChange(String name, Request request) throws CommandFailed, InterruptedException {
        CommandFacts facts = commandTable.find(name);
        if (facts != null && commandTable.isContainer(facts)) {
            // The command has subcommands, as in `XGROUP CREATE`.
            facts = commandTable.findSubcommand(request);
        }
        boolean isSupported = facts != null && facts.isServed() && facts.acceptsArgumentCount(request.size());
        List<byte[]> keyNames = facts != null && isSupported
                ? facts.keys().positionsIn(request).stream()
                        .map(request::bytesAt)
                        .toList()
                : fetchKeysFromRedis(request);
        if (keyNames.isEmpty()) {
            destination.skipOrFail(name, "a command without keys that Murmur does not have");
        }
        List<Key> keys = new ArrayList<>(keyNames.size());
        for (byte[] key : keyNames) {
            addKey(database, key, keys);
        }
        // `MOVE key db` and `COPY source destination DB db` also write a key in another database.
        if (name.equals("MOVE")) {
            addKey((int) request.number(2), request.bytesAt(1), keys);
        }
        for (int i = 3; name.equals("COPY") && i + 1 < request.size(); i++) {
            if (request.is(i, "DB")) {
                addKey((int) request.number(i + 1), request.bytesAt(2), keys);
            }
        }
        // If a key was left out or added, the change counts as unsupported. Its keys are then copied from Redis.
        return keys.isEmpty()
                ? null
                : new Change(name, database, request, keys, isSupported && keys.size() == keyNames.size());
    }

    private void addKey(int keyDatabase, byte[] name, List<Key> keys) throws CommandFailed {
        RdbEntry.Foreign foreign = SourceKeys.checkName(keyDatabase, name);
        if (foreign == null) {
            keys.add(Key.inDatabase(keyDatabase, name));
        } else {
            destination.skipOrFail(foreign.name(), foreign.reason());
        }
    }

    private List<byte[]> fetchKeysFromRedis(Request request) throws CommandFailed, InterruptedException {
        List<Object> arguments = new ArrayList<>(List.of("COMMAND", "GETKEYS"));
        IntStream.range(0, request.size()).forEach(i -> arguments.add(request.bytesAt(i)));
        return Resp.elements(link.server().call(arguments.toArray())).stream()
                .map(key -> ((Reply.Bulk) key).bytes())
                .toList();
    }
}
