package io.murmur.membership.epochs;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.config.settings.ClusterSettings;
import io.murmur.config.settings.NodeAddress;
import io.murmur.consensus.steward.EpochMessage;
import io.murmur.machine.NodeId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// The join requests of a node that is not a member, and the members' rejections. Thread-safe.
final class JoinRequests {

    /// How long a rejection counts. A member that is busy with another change does not reply to every request.
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private record Rejection(String reason, long nanos) {}

    private final NodeAddress ownAddress;
    private final ClusterSettings cluster;
    private List<NodeAddress> formerMembers = List.of();

    /// The addresses of the members that have contacted this node, the latest one last.
    private final SequencedSet<String> callers = new LinkedHashSet<>();

    private final TreeMap<NodeId, Rejection> rejections = new TreeMap<>();

    JoinRequests(NodeAddress ownAddress, ClusterSettings cluster) {
        this.ownAddress = ownAddress;
        this.cluster = cluster;
    }

    synchronized void setFormerMembers(List<NodeAddress> addresses) {
        formerMembers = List.copyOf(addresses);
    }

    synchronized void addCaller(String address) {
        callers.addLast(address);
        if (callers.size() > ClusterTerms.NODES_MAX) {
            callers.removeFirst();
        }
    }

    /// Returns the request for each address at which a member may run.
    synchronized Map<String, EpochMessage.Join> byAddress() {
        var withToken = new EpochMessage.Join(
                ownAddress.name(), ownAddress.target(), cluster.joinToken(), cluster.joinsAtOnce());
        // A caller may belong to any cluster, so it gets no token. It can admit this node only in place of a lost one.
        var withoutToken = new EpochMessage.Join(ownAddress.name(), ownAddress.target(), "", false);
        Map<String, EpochMessage.Join> requests = new LinkedHashMap<>();
        cluster.addresses().forEach(member -> requests.put(member.target(), withToken));
        formerMembers.forEach(member -> requests.put(member.target(), withToken));
        callers.forEach(address -> requests.putIfAbsent(address, withoutToken));
        requests.remove(ownAddress.target());
        return requests;
    }

    synchronized void recordRejection(NodeId member, String reason, long nanos) {
        rejections.put(member, new Rejection(reason, nanos));
        if (rejections.size() > ClusterTerms.NODES_MAX) {
            rejections.pollLastEntry();
        }
    }

    /// Returns the reason of a recent rejection, or an empty string if there is none. Members may give different
    /// reasons. The one with the lowest id is chosen, so that the result does not change with each reply.
    synchronized String rejection(long nanos) {
        rejections.values().removeIf(rejection -> nanos - rejection.nanos() > RECENT_NANOS);
        return rejections.isEmpty() ? "" : rejections.firstEntry().getValue().reason();
    }
}
