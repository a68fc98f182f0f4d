package io.murmur.backup.migrate.source;

import io.murmur.resp.Reply;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.redis.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Detects a failover of Redis during an import. After a failover, the new primary accepts writes that the import can
/// neither stop nor wait for.
public final class FailoverCheck {

    private static final int ROLE_REPLICAS_INDEX = 2;

    private final SourceServers servers;
    /// The servers that were primaries at the start, each with the addresses of its replicas.
    private final Map<SourceServer, List<Address>> primaries = new LinkedHashMap<>();

    /// Records the current role and replicas of each server.
    public FailoverCheck(SourceServers servers) throws CommandFailed, InterruptedException {
        this.servers = servers;
        for (SourceServer server : servers.all()) {
            Reply role = server.require("ROLE");
            if (SourceServer.isPrimary(role)) {
                primaries.put(server, replicasIn(role));
            }
        }
    }

    /// Returns the replicas in a reply to `ROLE`. Omits replicas that announce no port, such as this importer.
    private static List<Address> replicasIn(Reply role) {
        return Words.elements(Words.elements(role).get(ROLE_REPLICAS_INDEX)).stream()
                .map(Words::elements)
                // Each replica is listed as its host, its port and its offset.
                .filter(replica -> Words.number(replica.get(1), 0) > 0)
                .map(replica -> new Address(Words.text(replica.getFirst()), (int) Words.number(replica.get(1), 0)))
                .toList();
    }

    /// Checks that no failover has happened, so that all writes of clients still pass through the source servers.
    public void requireNone() throws CommandFailed, InterruptedException {
        for (Map.Entry<SourceServer, List<Address>> primary : primaries.entrySet()) {
            SourceServer server = primary.getKey();
            Reply role = server.require("ROLE");
            if (!SourceServer.isPrimary(role)) {
                throw failedOver(server + " has become a replica");
            }
            // Also check the replicas that have disconnected, because a primary does not learn at once that its
            // replica was promoted.
            List<Address> watched = new ArrayList<>(replicasIn(role));
            for (Address replica : primary.getValue()) {
                // Stop watching an unreachable replica, so that a later check does not wait for its timeout while
                // writes are stopped.
                if (!watched.contains(replica) && checkDisconnected(replica, server)) {
                    watched.add(replica);
                }
            }
            primary.setValue(watched);
        }
        servers.requireSameSlots();
        servers.requireUpToDate();
    }

    /// Checks a replica that its primary no longer lists, and returns whether it is reachable.
    ///
    /// @throws CommandFailed if the replica has been promoted
    private static boolean checkDisconnected(Address address, SourceServer primary)
            throws CommandFailed, InterruptedException {
        String replicationId = primary.replicationField("master_replid");
        String previousReplicationId;
        try (SourceServer replica = primary.at(address)) {
            previousReplicationId = replica.replicationField("master_replid2");
        } catch (CommandFailed _) {
            return false;
        }
        // A promoted replica keeps the replication id of its former primary as `master_replid2`.
        if (!replicationId.isEmpty() && previousReplicationId.equals(replicationId)) {
            throw failedOver("its replica at " + address + " has become a primary");
        }
        return true;
    }

    private static CommandFailed failedOver(String evidence) {
        return new CommandFailed(
                ExitCode.FAILURE,
                "Redis has failed over, so the cluster may lack writes that the new primary accepts: " + evidence);
    }
}
