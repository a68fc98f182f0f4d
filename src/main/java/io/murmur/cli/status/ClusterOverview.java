package io.murmur.cli.status;

import io.murmur.cluster.selfrepair.SelfRepairStatus.State;
import io.murmur.server.http.status.Backups;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.NodeStatus.Member;
import io.murmur.server.http.status.SelfRepair;
import io.murmur.server.http.status.Sizes;
import io.murmur.tool.Address;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The status replies of all nodes, combined into one row per node. A node that did not reply also has a row if other
/// nodes know it. Immutable.
///
/// @param rows the rows, ordered by node name
record ClusterOverview(List<Row> rows) {

    private static final List<State> STATES_BY_URGENCY =
            List.of(State.OFF, State.IDLE, State.PAUSED, State.WAITING, State.REPAIRING, State.NEEDS_OPERATOR);

    /// The status of one node, or the reason why it is missing.
    ///
    /// @param name the node's name, or its address if the name is unknown
    /// @param address the address that was queried; empty if the address is unknown
    /// @param status the node's status; null if the node did not return one
    /// @param silence the reason why the node returned no status; empty if it returned one
    /// @param isThere whether any server responded at the address
    record Row(String name, String address, @Nullable NodeStatus status, String silence, boolean isThere) {

        boolean isReady() {
            return status != null && status.node().isReady();
        }
    }

    ClusterOverview {
        rows = List.copyOf(rows);
    }

    /// Combines the results of all requests.
    ///
    /// @param defaultAddresses the default addresses that were tried without the user naming them. Such an address
    ///     gets no row if it did not respond, unless another node names it or no node responded at all
    static ClusterOverview of(List<StatusResult> results, Collection<Address> defaultAddresses) {
        return new ClusterOverview(new RowBuilder(results).rows(defaultAddresses));
    }

    /// Returns the status of each node that replied.
    List<NodeStatus> statuses() {
        List<NodeStatus> statuses = new ArrayList<>();
        for (Row row : rows) {
            if (row.status() != null) {
                statuses.add(row.status());
            }
        }
        return statuses;
    }

    /// Returns the sizes of namespaces and databases, as the node that reaches the most members estimates them.
    /// Returns null if no node reports sizes.
    @Nullable
    Sizes sizes() {
        return statuses().stream()
                .filter(status -> status.sizes() != null)
                .max(Comparator.comparingLong(ClusterOverview::reachableCount))
                .map(NodeStatus::sizes)
                .orElse(null);
    }

    /// Returns the state of the backups as the node that reaches the most members knows it, or null if none reports it.
    @Nullable
    Backups backups() {
        return statuses().stream()
                .filter(status -> status.backups() != null)
                .max(Comparator.comparingLong(ClusterOverview::reachableCount))
                .map(NodeStatus::backups)
                .orElse(null);
    }

    private static long reachableCount(NodeStatus status) {
        return status.members().stream().filter(Member::reachable).count();
    }

    /// Returns what self-repair is doing, or null if no node reports it.
    ///
    /// A node that is cut off misses the others, so only the members that reach the most members count. Of their
    /// reports, the most urgent one is chosen. A node outside the cluster counts if it needs an operator itself.
    @Nullable
    SelfRepair selfRepair() {
        long mostReachable = statuses().stream()
                .filter(status -> status.cluster() != null)
                .mapToLong(ClusterOverview::reachableCount)
                .max()
                .orElse(0);
        SelfRepair chosen = null;
        for (NodeStatus status : statuses()) {
            SelfRepair reported = status.selfRepair();
            boolean counts = status.cluster() == null
                    ? mostReachable == 0 || (reported != null && reported.isIn(State.NEEDS_OPERATOR))
                    : reachableCount(status) == mostReachable;
            if (reported != null && counts && (chosen == null || urgencyOf(reported) > urgencyOf(chosen))) {
                chosen = reported;
            }
        }
        return chosen;
    }

    private static int urgencyOf(SelfRepair reported) {
        return STATES_BY_URGENCY.stream().map(State::word).toList().indexOf(reported.state());
    }

    /// Returns whether a repair is due that self-repair must not make.
    boolean needsOperator() {
        SelfRepair selfRepair = selfRepair();
        return selfRepair != null && selfRepair.isIn(State.NEEDS_OPERATOR);
    }

    /// Returns whether a node runs outside the cluster under the name of a member, as it does with an empty data
    /// directory.
    boolean lacksItsDirectory(NodeStatus status) {
        return statuses().stream()
                .flatMap(viewer -> viewer.members().stream())
                .anyMatch(member -> runsInPlaceOf(member, status));
    }

    private static boolean runsInPlaceOf(Member member, NodeStatus status) {
        return status.cluster() == null
                && member.name().equals(status.node().name())
                && member.id() != null
                && !status.node().id().equals(member.id());
    }

    /// Returns whether a node does not respond because it was shut down in an orderly way.
    boolean hasStoppedAsPlanned(Row row) {
        return !row.isThere() && statuses().stream().anyMatch(status -> status.knowsPlannedStopOf(row.name()));
    }

    /// Returns whether any server responded, even with an error.
    boolean hasAnyResponse() {
        return rows.stream().anyMatch(Row::isThere);
    }

    /// Returns whether all nodes replied and are ready, no partition lacks a replica, and self-repair needs no
    /// operator.
    boolean isHealthy() {
        return !rows.isEmpty()
                && rows.stream().allMatch(Row::isReady)
                && partitionsWithLostReplica() == 0
                && !needsOperator();
    }

    /// Returns the number of partitions that have a replica on a lost node. The rows do not show this, because a
    /// lost node is not a member.
    int partitionsWithLostReplica() {
        return statuses().stream()
                .map(NodeStatus::partitions)
                .mapToInt(partitions ->
                        partitions == null ? 0 : Objects.requireNonNullElse(partitions.withLostReplica(), 0))
                .max()
                .orElse(0);
    }

    /// Returns the entry for the node `subject` in the member list of `viewer`, or null if `viewer` does not know that
    /// node.
    static @Nullable Member memberSeenBy(NodeStatus viewer, Row subject) {
        return viewer.members().stream()
                .filter(member -> isSameNode(member, subject))
                .findFirst()
                .orElse(null);
    }

    /// Returns whether `member` and `row` are the same node. Compares ids if both are known, because a name can
    /// move to another node.
    private static boolean isSameNode(Member member, Row row) {
        NodeStatus status = row.status();
        String id = member.id();
        return (status == null || id == null)
                ? member.name().equals(row.name())
                : status.node().id().equals(id);
    }

    /// Builds the rows from the results of the requests.
    private static final class RowBuilder {

        private final Map<String, StatusResult.Received> receivedById = new TreeMap<>();
        private final Map<String, StatusResult.Failed> failedByAddress = new TreeMap<>();

        RowBuilder(List<StatusResult> results) {
            for (StatusResult result : results) {
                switch (result) {
                    case StatusResult.Received received ->
                        receivedById.putIfAbsent(received.status().node().id(), received);
                    case StatusResult.Failed silent ->
                        failedByAddress.put(silent.address().toString(), silent);
                }
            }
        }

        List<Row> rows(Collection<Address> defaultAddresses) {
            List<Row> rows = new ArrayList<>();
            for (StatusResult.Received received : receivedById.values()) {
                rows.add(new Row(
                        received.status().node().name(), received.address().toString(), received.status(), "", true));
            }
            rows.addAll(unresponsiveMembers().values());
            for (StatusResult.Failed silent : failedByAddress.values()) {
                if (receivedById.isEmpty() || !defaultAddresses.contains(silent.address())) {
                    String address = silent.address().toString();
                    rows.add(new Row(address, address, null, silent.reason(), silent.hasResponded()));
                }
            }
            rows.sort(Comparator.comparing(Row::name).thenComparing(Row::address));
            return rows;
        }

        /// Returns a row for each member that other nodes know but that did not reply. Removes the addresses of
        /// these members from [#failedByAddress], so that they do not get a second row.
        private Map<String, Row> unresponsiveMembers() {
            Map<String, Row> silent = new TreeMap<>();
            for (StatusResult.Received received : receivedById.values()) {
                for (Member member : received.status().members()) {
                    if (!hasReplied(member) && !isShownByEmptyNode(member)) {
                        // Several nodes can list the same member. Prefer an entry that has its address.
                        silent.merge(
                                member.name(),
                                row(member),
                                (existing, other) -> existing.address().isEmpty() ? other : existing);
                    }
                }
            }
            silent.values().forEach(row -> failedByAddress.remove(row.address()));
            return silent;
        }

        private boolean hasReplied(Member member) {
            String id = member.id();
            return id != null
                    ? receivedById.containsKey(id)
                    : receivedById.values().stream()
                            .anyMatch(
                                    received -> received.status().node().name().equals(member.name()));
        }

        /// Returns whether another row has the member's name, because that node runs without its data directory.
        private boolean isShownByEmptyNode(Member member) {
            Address address = Address.ofMember(member);
            return (address == null || !failedByAddress.containsKey(address.toString()))
                    && receivedById.values().stream().anyMatch(received -> runsInPlaceOf(member, received.status()));
        }

        private Row row(Member member) {
            Address address = Address.ofMember(member);
            if (address == null) {
                return new Row(member.name(), "", null, "its HTTP address is not known", false);
            }
            StatusResult.Failed silent = failedByAddress.get(address.toString());
            // The request to this address has not failed, so the reply there came from another node.
            return silent == null
                    ? new Row(
                            member.name(), address.toString(), null, "a different node responds at that address", false)
                    : new Row(member.name(), address.toString(), null, silent.reason(), silent.hasResponded());
        }
    }
}
