package io.murmur.backup.migrate.source;

import io.murmur.resp.Reply;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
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
    private final Map<SourceServer, List<Address>> replicasByPrimary = new LinkedHashMap<>();

    /// Records the current role and replicas of each server.
    public FailoverCheck(SourceServers servers) throws CommandFailed, InterruptedException {
        this.servers = servers;
        for (SourceServer server : servers.all()) {
            Reply role = server.callOrThrow("ROLE");
            if (SourceServer.isPrimary(role)) {
                replicasByPrimary.put(server, parseReplicas(role));
            }
        }
    }

    /// Returns the replicas in a reply to `ROLE`. Omits replicas that announce no port, such as this importer.
    private static List<Address> parseReplicas(Reply role) {
        return Resp.elements(Resp.elements(role).get(ROLE_REPLICAS_INDEX)).stream()
                .map(Resp::elements)
                // Each replica is listed as its host, its port and its offset.
                .filter(replica -> Resp.number(replica.get(1), 0) > 0)
                .map(replica -> new Address(Resp.text(replica.getFirst()), (int) Resp.number(replica.get(1), 0)))
                .toList();
    }

    /// Checks that no failover has happened, so that all writes of clients still pass through the source servers.
    public void requireNoFailover() throws CommandFailed, InterruptedException {
        for (Map.Entry<SourceServer, List<Address>> primary : replicasByPrimary.entrySet()) {
            SourceServer server = primary.getKey();
            Reply role = server.callOrThrow("ROLE");
            if (!SourceServer.isPrimary(role)) {
                throw failoverError(server + " has become a replica");
            }
            // Also check the replicas that have disconnected, because a primary does not learn at once that its
            // replica was promoted.
            List<Address> watchedReplicas = new ArrayList<>(parseReplicas(role));
            for (Address replica : primary.getValue()) {
                // Stop watching an unreachable replica, so that a later check does not wait for its timeout while
                // writes are stopped.
                if (!watchedReplicas.contains(replica) && checkDisconnected(replica, server)) {
                    watchedReplicas.add(replica);
                }
            }
            primary.setValue(watchedReplicas);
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
        try (SourceServer replica = primary.withAddress(address)) {
            previousReplicationId = replica.replicationField("master_replid2");
        } catch (CommandFailed _) {
            return false;
        }
        // A promoted replica keeps the replication id of its former primary as `master_replid2`.
        if (!replicationId.isEmpty() && previousReplicationId.equals(replicationId)) {
            throw failoverError("its replica at " + address + " has become a primary");
        }
        return true;
    }

    private static CommandFailed failoverError(String evidence) {
        return new CommandFailed(
                ExitCode.FAILURE,
                "Redis has failed over, so the cluster may lack writes that the new primary accepts: " + evidence);
    }
}
