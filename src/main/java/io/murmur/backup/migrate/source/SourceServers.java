package io.murmur.backup.migrate.source;

import io.murmur.bytes.SlotHash;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.redis.Words;
import io.murmur.resp.Reply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// The Redis servers that an import reads from: a single server, or all primaries of a Redis Cluster.
public final class SourceServers implements AutoCloseable {

    private final SourceUrl url;
    private final SourceServer named;
    private final Map<Address, SourceServer> servers = new LinkedHashMap<>();
    private List<Address> owners = List.of();

    private SourceServers(SourceUrl url, Consumer<String> say) {
        this.url = url;
        this.named = new SourceServer(url.address(), url.login(), say);
    }

    /// Connects to the server that the URL names. If it belongs to a Redis Cluster, also discovers the primaries.
    ///
    /// @param say prints one line for the user
    public static SourceServers find(SourceUrl url, Consumer<String> say) throws CommandFailed, InterruptedException {
        SourceServers found = new SourceServers(url, say);
        try {
            found.discover();
            return found;
        } catch (CommandFailed failed) {
            found.close();
            throw failed;
        }
    }

    private void discover() throws CommandFailed, InterruptedException {
        String facts = Words.text(named.require("INFO", "server"));
        if (facts.contains("_mode:sentinel")) {
            throw new CommandFailed(
                    ExitCode.USAGE, named + " is a Sentinel, which has no keys; name the primary in the URL");
        } else if (facts.contains("murmur_version:")) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    url.address() + " is a node of Murmur; bin/murmur backup and restore copy keys between clusters");
        } else if (isCluster(facts)) {
            owners = askOwners();
            owners.forEach(owner -> servers.computeIfAbsent(owner, named::at));
        } else {
            servers.put(url.address(), named);
        }
        requireUpToDate();
    }

    /// Returns whether the server belongs to a Redis Cluster. Falls back to `CLUSTER SLOTS`, because a proxy or a
    /// managed service may omit the mode from `INFO`.
    private boolean isCluster(String facts) throws CommandFailed, InterruptedException {
        return facts.contains("_mode:")
                ? facts.contains("_mode:cluster")
                : !Words.elements(named.ask("CLUSTER", "SLOTS")).isEmpty();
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
    private List<Address> askOwners() throws CommandFailed, InterruptedException {
        Address[] bySlot = new Address[SlotHash.SLOTS];
        for (Reply range : Words.elements(named.require("CLUSTER", "SLOTS"))) {
            List<Reply> fields = Words.elements(range);
            List<Reply> primary = Words.elements(fields.get(2));
            String host = Words.text(primary.getFirst());
            Address owner =
                    new Address(host.isEmpty() ? url.address().host() : host, (int) Words.number(primary.get(1), 0));
            Arrays.fill(bySlot, (int) Words.number(fields.get(0), 0), (int) Words.number(fields.get(1), 0) + 1, owner);
        }
        if (Arrays.asList(bySlot).contains(null)) {
            throw new CommandFailed(
                    ExitCode.FAILURE, named + " belongs to a cluster in which some slots have no primary");
        }
        return List.of(bySlot);
    }

    /// Checks that each slot still has the primary that it had at the start.
    public void requireSameSlots() throws CommandFailed, InterruptedException {
        if (!owners.isEmpty() && !owners.equals(askOwners())) {
            throw named.slotsMoved();
        }
    }

    public List<SourceServer> all() {
        return new ArrayList<>(servers.values());
    }

    @Override
    public void close() {
        named.close();
        servers.values().forEach(SourceServer::close);
    }

    @Override
    public String toString() {
        return owners.isEmpty() ? named.toString() : named + " (a cluster with " + servers.size() + " primaries)";
    }
}
