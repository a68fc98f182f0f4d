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

/// The answers of all nodes, combined into one row per node. Nodes that did not answer but are known to others have a
/// row, too. Immutable.
///
/// @param rows ordered by name
record ClusterPicture(List<Row> rows) {

    /// One node.
    ///
    /// @param name its name, or its address if the name is unknown
    /// @param address where it was asked; empty if its address is unknown
    /// @param status null if it did not answer
    /// @param silence why it gave no status; empty if it did
    /// @param isThere whether something answered at that address
    record Row(String name, String address, @Nullable NodeStatus status, String silence, boolean isThere) {

        boolean isReady() {
            return status != null && status.node().isReady();
        }
    }

    ClusterPicture {
        rows = List.copyOf(rows);
    }

    /// Combines the answers.
    ///
    /// @param guessed default addresses, which the user has not given. Those without an answer are left out, unless
    ///     another node names them or no node answers at all.
    static ClusterPicture of(List<Answer> answers, Collection<Address> guessed) {
        return new ClusterPicture(new Drawing(answers).rows(guessed));
    }

    /// The status of each node that answered.
    List<NodeStatus> answered() {
        List<NodeStatus> answered = new ArrayList<>();
        for (Row row : rows) {
            if (row.status() != null) {
                answered.add(row.status());
            }
        }
        return answered;
    }

    /// Whether something answered, if only to refuse.
    boolean isSomebodyThere() {
        return rows.stream().anyMatch(Row::isThere);
    }

    /// Whether all nodes answer and are ready, and no partition lacks a replica.
    boolean isHealthy() {
        return !rows.isEmpty() && rows.stream().allMatch(Row::isReady) && partitionsWithLostReplica() == 0;
    }

    /// A lost node is no member, so it has no row.
    int partitionsWithLostReplica() {
        return answered().stream()
                .map(NodeStatus::partitions)
                .mapToInt(partitions ->
                        partitions == null ? 0 : Objects.requireNonNullElse(partitions.withLostReplica(), 0))
                .max()
                .orElse(0);
    }

    /// How `viewer` sees the node `seen`; null if it does not know the node.
    static @Nullable Member sight(NodeStatus viewer, Row seen) {
        return viewer.members().stream()
                .filter(member -> isOf(member, seen))
                .findFirst()
                .orElse(null);
    }

    /// Compares ids if both are known, because a name can move to another node.
    private static boolean isOf(Member member, Row row) {
        NodeStatus status = row.status();
        String id = member.id();
        return (status == null || id == null)
                ? member.name().equals(row.name())
                : status.node().id().equals(id);
    }

    /// Sorts the answers into rows.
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

        /// Members that other nodes know and that did not answer. Removes their addresses from the other silent ones.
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
                return new Row(member.name(), "", null, "nobody knows where its HTTP server is", false);
            }
            Answer.Silent silent = silentByAddress.get(address.toString());
            return silent == null
                    ? new Row(member.name(), address.toString(), null, "another node answers there", false)
                    : new Row(member.name(), address.toString(), null, silent.reason(), silent.isThere());
        }
    }
}
