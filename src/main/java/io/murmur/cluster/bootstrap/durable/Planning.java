package io.murmur.cluster.bootstrap.durable;

import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What operators want to change in a cluster.
///
/// @param draft changes that are not committed yet
/// @param plan what is being carried out; null if nothing is
/// @param outcome a sentence on how the last plan has ended; empty if there was none
public record Planning(List<Change> draft, @Nullable Plan plan, String outcome) {

    public static final Planning NOTHING = new Planning(List.of(), null, "");

    public Planning {
        draft = List.copyOf(draft);
    }

    /// One thing to change.
    ///
    /// @param name of the node or namespace; empty if it is about none
    /// @param value what it gets, as the operator has said it; may be empty
    /// @param rules as they are afterwards, if they change
    public record Change(Kind kind, String name, String value, FormedCluster.@Nullable Rules rules) {

        public Change(Kind kind, String name, String value) {
            this(kind, name, value, null);
        }

        /// As it is typed behind `murmur plan`.
        @Override
        public String toString() {
            String words = switch (kind) {
                case LOSE -> "leave " + name + " --lost";
                case JOIN -> "join " + name + (value.isEmpty() ? "" : "=" + value);
                case LEAVE, REPLACE, WEIGHT, ZONE, ADDRESS, REPLICAS, NAMESPACE, BALANCE ->
                    kind.word() + (name.isEmpty() ? "" : " " + name) + " " + value;
            };
            return words.strip();
        }
    }

    /// The kinds of changes. Their words are stored.
    public enum Kind {
        JOIN,
        LEAVE,
        /// A node is gone for good, and the others share its places.
        LOSE,
        REPLACE,
        WEIGHT,
        ZONE,
        ADDRESS,
        REPLICAS,
        NAMESPACE,
        /// Nothing changes, except that all nodes get their share again.
        BALANCE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /// Null if there is no such kind.
        public static @Nullable Kind of(String word) {
            return Stream.of(values())
                    .filter(kind -> kind.word().equals(word))
                    .findFirst()
                    .orElse(null);
        }
    }

    /// Committed changes.
    ///
    /// @param target where the replicas are in the end
    /// @param rules in the end
    /// @param awaited the members that still have to catch up before other rules hold
    /// @param moves how many replicas have to be copied or dropped in all
    /// @param begunMillis wall time of the commit
    /// @param isPaused whether no further move begins
    public record Plan(
            List<Change> changes,
            PartitionMap target,
            FormedCluster.Rules rules,
            List<NodeId> awaited,
            int moves,
            long begunMillis,
            boolean isPaused) {

        public Plan {
            changes = List.copyOf(changes);
            awaited = List.copyOf(awaited);
        }

        public Plan paused(boolean pauses) {
            return new Plan(changes, target, rules, awaited, moves, begunMillis, pauses);
        }

        public Plan awaiting(List<NodeId> nodes) {
            return new Plan(changes, target, rules, nodes, moves, begunMillis, isPaused);
        }
    }
}
