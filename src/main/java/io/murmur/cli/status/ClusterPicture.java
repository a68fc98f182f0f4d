package io.murmur.cli.status;

import io.murmur.tool.Address;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.NodeStatus.Member;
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
record ClusterPicture(List<Row> rows) {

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

    ClusterPicture {
        rows = List.copyOf(rows);
    }

    /// Combines the results of all requests.
    ///
    /// @param guessed the default addresses that were tried without the user naming them. Such an address gets no
    ///     row if it did not respond, unless another node names it or no node responded at all
    static ClusterPicture of(List<Answer> answers, Collection<Address> guessed) {
        return new ClusterPicture(new Drawing(answers).rows(guessed));
    }

    /// Returns the status of each node that replied.
    List<NodeStatus> answered() {
        List<NodeStatus> answered = new ArrayList<>();
        for (Row row : rows) {
            if (row.status() != null) {
                answered.add(row.status());
            }
        }
        return answered;
    }

    /// Returns whether any server responded, even with an error.
    boolean isSomebodyThere() {
        return rows.stream().anyMatch(Row::isThere);
    }

    /// Returns whether all nodes replied and are ready, and no partition lacks a replica.
    boolean isHealthy() {
        return !rows.isEmpty() && rows.stream().allMatch(Row::isReady) && partitionsWithLostReplica() == 0;
    }

    /// Returns the number of partitions that have a replica on a lost node. The rows do not show this, because a
    /// lost node is not a member.
    int partitionsWithLostReplica() {
        return answered().stream()
                .map(NodeStatus::partitions)
                .mapToInt(partitions ->
                        partitions == null ? 0 : Objects.requireNonNullElse(partitions.withLostReplica(), 0))
                .max()
                .orElse(0);
    }

    /// Returns the entry for the node `seen` in the member list of `viewer`, or null if `viewer` does not know that
    /// node.
    static @Nullable Member sight(NodeStatus viewer, Row seen) {
        return viewer.members().stream()
                .filter(member -> isOf(member, seen))
                .findFirst()
                .orElse(null);
    }

    /// Returns whether `member` and `row` are the same node. Compares ids if both are known, because a name can
    /// move to another node.
    private static boolean isOf(Member member, Row row) {
        NodeStatus status = row.status();
        String id = member.id();
        return (status == null || id == null)
                ? member.name().equals(row.name())
                : status.node().id().equals(id);
    }

    /// Builds the rows from the results of the requests.
    private static final class Drawing {

        private final Map<String, Answer.Told> toldById = new TreeMap<>();
        private final Map<String, Answer.Silent> silentByAddress = new TreeMap<>();

        Drawing(List<Answer> answers) {
            for (Answer answer : answers) {
                switch (answer) {
                    case Answer.Told told ->
                        toldById.putIfAbsent(told.status().node().id(), told);
                    case Answer.Silent silent ->
                        silentByAddress.put(silent.address().toString(), silent);
                }
            }
        }

        List<Row> rows(Collection<Address> guessed) {
            List<Row> rows = new ArrayList<>();
            for (Answer.Told told : toldById.values()) {
                rows.add(new Row(told.status().node().name(), told.address().toString(), told.status(), "", true));
            }
            rows.addAll(silentMembers().values());
            for (Answer.Silent silent : silentByAddress.values()) {
                if (toldById.isEmpty() || !guessed.contains(silent.address())) {
                    String address = silent.address().toString();
                    rows.add(new Row(address, address, null, silent.reason(), silent.isThere()));
                }
            }
            rows.sort(Comparator.comparing(Row::name).thenComparing(Row::address));
            return rows;
        }

        /// Returns a row for each member that other nodes know but that did not reply. Removes the addresses of
        /// these members from `silentByAddress`, so that they do not get a second row.
        private Map<String, Row> silentMembers() {
            Map<String, Row> silent = new TreeMap<>();
            for (Answer.Told told : toldById.values()) {
                for (Member member : told.status().members()) {
                    if (!hasAnswered(member)) {
                        silent.merge(
                                member.name(),
                                row(member),
                                (known, other) -> known.address().isEmpty() ? other : known);
                    }
                }
            }
            silent.values().forEach(row -> silentByAddress.remove(row.address()));
            return silent;
        }

        private boolean hasAnswered(Member member) {
            String id = member.id();
            return id != null
                    ? toldById.containsKey(id)
                    : toldById.values().stream()
                            .anyMatch(told -> told.status().node().name().equals(member.name()));
        }

        private Row row(Member member) {
            Address address = Address.ofMember(member);
            if (address == null) {
                return new Row(member.name(), "", null, "its HTTP address is not known", false);
            }
            Answer.Silent silent = silentByAddress.get(address.toString());
            return silent == null
                    ? new Row(member.name(), address.toString(), null, "a different node responds at that address", false)
                    : new Row(member.name(), address.toString(), null, silent.reason(), silent.isThere());
        }
    }
}
