package io.murmur.backup.migrate.source;

import io.murmur.bytes.SlotHash;
import io.murmur.resp.Reply;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// The Redis servers that an import reads from: a single server, or all primaries of a Redis Cluster.
public final class SourceServers implements AutoCloseable {

    private final SourceUrl url;
    private final SourceServer seed;
    private final Map<Address, SourceServer> servers = new LinkedHashMap<>();
    private List<Address> slotOwners = List.of();

    private SourceServers(SourceUrl url, Consumer<String> printLine) {
        this.url = url;
        this.seed = new SourceServer(url.address(), url.login(), printLine);
    }

    /// Connects to the server that the URL names. If it belongs to a Redis Cluster, also discovers the primaries.
    ///
    /// @param printLine prints one line for the user
    public static SourceServers find(SourceUrl url, Consumer<String> printLine)
            throws CommandFailed, InterruptedException {
        SourceServers sourceServers = new SourceServers(url, printLine);
        try {
            sourceServers.discover();
            return sourceServers;
        } catch (CommandFailed failed) {
            sourceServers.close();
            throw failed;
        }
    }

    private void discover() throws CommandFailed, InterruptedException {
        String serverInfo = Resp.text(seed.callOrThrow("INFO", "server"));
        // The field is `redis_mode` in Redis, and `server_mode` in Valkey.
        if (serverInfo.contains("_mode:sentinel")) {
            throw new CommandFailed(
                    ExitCode.USAGE, seed + " is a Sentinel, which has no keys; name the primary in the URL");
        } else if (serverInfo.contains("murmur_version:")) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    url.address() + " is a node of Murmur; bin/murmur backup and restore copy keys between clusters");
        } else if (isCluster(serverInfo)) {
            slotOwners = fetchSlotOwners();
            slotOwners.forEach(owner -> servers.computeIfAbsent(owner, seed::withAddress));
        } else {
            servers.put(url.address(), seed);
        }
        requireUpToDate();
    }

    /// Returns whether the server belongs to a Redis Cluster. Falls back to `CLUSTER SLOTS`, because a proxy or a
    /// managed service may omit the mode from `INFO`.
    private boolean isCluster(String serverInfo) throws CommandFailed, InterruptedException {
        return serverInfo.contains("_mode:")
                ? serverInfo.contains("_mode:cluster")
                : !Resp.elements(seed.call("CLUSTER", "SLOTS")).isEmpty();
    }

    /// Checks that no server is a replica that has lost its primary.
    public void requireUpToDate() throws CommandFailed, InterruptedException {
        for (SourceServer server : servers.values()) {
            if (server.replicationField("master_link_status").equals("down")) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        server
                                + " is a replica without a link to its primary, so its data may be old; name the"
                                + " primary, or promote this server with REPLICAOF NO ONE");
            }
        }
    }

    /// Returns the address of the primary of each slot.
    private List<Address> fetchSlotOwners() throws CommandFailed, InterruptedException {
        Address[] ownerBySlot = new Address[SlotHash.SLOTS];
        for (Reply range : Resp.elements(seed.callOrThrow("CLUSTER", "SLOTS"))) {
            // The fields are the first slot, the last slot (inclusive), and the primary as host and port.
            List<Reply> fields = Resp.elements(range);
            List<Reply> primary = Resp.elements(fields.get(2));
            String host = Resp.text(primary.getFirst());
            Address owner =
                    new Address(host.isEmpty() ? url.address().host() : host, (int) Resp.number(primary.get(1), 0));
            Arrays.fill(
                    ownerBySlot, (int) Resp.number(fields.get(0), 0), (int) Resp.number(fields.get(1), 0) + 1, owner);
        }
        if (Arrays.asList(ownerBySlot).contains(null)) {
            throw new CommandFailed(
                    ExitCode.FAILURE, seed + " belongs to a cluster in which some slots have no primary");
        }
        return List.of(ownerBySlot);
    }

    /// Checks that each slot still has the primary that it had at the start.
    public void requireSameSlots() throws CommandFailed, InterruptedException {
        if (!slotOwners.isEmpty() && !slotOwners.equals(fetchSlotOwners())) {
            throw seed.slotsMovedError();
        }
    }

    public List<SourceServer> all() {
        return new ArrayList<>(servers.values());
    }

    @Override
    public void close() {
        seed.close();
        servers.values().forEach(SourceServer::close);
    }

    @Override
    public String toString() {
        return slotOwners.isEmpty() ? seed.toString() : seed + " (a cluster with " + servers.size() + " primaries)";
    }
}
