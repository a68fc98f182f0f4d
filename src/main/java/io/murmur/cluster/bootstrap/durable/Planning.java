package io.murmur.cluster.bootstrap.durable;

import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.namespace.Switches;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The changes that operators have requested for a cluster with `murmur plan`.
///
/// @param draft the changes that are not committed yet
/// @param plan the plan that is being executed; null if there is none
/// @param outcome a message that says how the last plan ended; empty if there was none
/// @param repairs the state of self-repair, which also starts plans
/// @param tokenFloor the highest fencing token of the groups from which a plan has taken keys, or 0. All later tokens
///     of the cluster exceed it
/// @param switches the moves of keys that have reached their switch
public record Planning(
        List<Change> draft,
        @Nullable Plan plan,
        String outcome,
        RepairRecord repairs,
        long tokenFloor,
        Switches switches) {

    public static final Planning NOTHING = new Planning(List.of(), null, "");

    public Planning {
        draft = List.copyOf(draft);
    }

    /// Creates the value for a cluster that has never used self-repair.
    public Planning(List<Change> draft, @Nullable Plan plan, String outcome) {
        this(draft, plan, outcome, RepairRecord.NONE, 0, Switches.NONE);
    }

    /// One requested change.
    ///
    /// @param name the node, namespace or database that changes; empty if the change concerns none of them
    /// @param value the new value, as the operator typed it; may be empty
    /// @param rules the rules after the change; null if they stay the same
    public record Change(Kind kind, String name, String value, FormedCluster.@Nullable Rules rules) {

        public Change(Kind kind, String name, String value) {
            this(kind, name, value, null);
        }

        /// Returns the change as it is typed after `murmur plan`.
        @Override
        public String toString() {
            String text = switch (kind) {
                case LOSE -> "leave " + name + " --lost";
                case JOIN -> "join " + name + (value.isEmpty() ? "" : "=" + value);
                case LEAVE,
                        REPLACE,
                        WEIGHT,
                        ZONE,
                        ADDRESS,
                        REPLICAS,
                        NAMESPACE,
                        REMOVE_NAMESPACE,
                        DATABASE,
                        BALANCE,
                        LINK,
                        UNLINK -> kind.lowercaseName() + (name.isEmpty() ? "" : " " + name) + " " + value;
            };
            return text.strip();
        }
    }

    /// The kinds of changes. Their lowercase names are stored, so they must not be renamed.
    public enum Kind {
        JOIN,
        LEAVE,
        /// A node is permanently gone, and the other nodes take over its replicas.
        LOSE,
        REPLACE,
        WEIGHT,
        ZONE,
        ADDRESS,
        REPLICAS,
        NAMESPACE,
        REMOVE_NAMESPACE,
        /// Changes the size limit of a numbered database.
        DATABASE,
        /// Only rebalances the replicas, so that each node holds its share.
        BALANCE,
        /// Links another cluster, or changes its address.
        LINK,
        UNLINK;

        public boolean isOfLinks() {
            return this == LINK || this == UNLINK;
        }

        public String lowercaseName() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /// Returns the kind with this lowercase name, or null if there is none.
        public static @Nullable Kind fromLowercaseName(String lowercaseName) {
            return Stream.of(values())
                    .filter(kind -> kind.lowercaseName().equals(lowercaseName))
                    .findFirst()
                    .orElse(null);
        }
    }

    /// A set of committed changes that the cluster is executing.
    ///
    /// @param target the partition map at the end of the plan
    /// @param rules the rules at the end of the plan
    /// @param awaited the members that must still catch up before the new rules take effect
    /// @param moves the total number of replicas to copy or drop
    /// @param begunMillis the wall time of the commit
    /// @param isPaused whether the plan is paused, so that no further move begins
    /// @param keyMove null unless the plan moves the keys of a namespace to another protocol
    public record Plan(
            List<Change> changes,
            PartitionMap target,
            FormedCluster.Rules rules,
            List<NodeId> awaited,
            int moves,
            long begunMillis,
            boolean isPaused,
            @Nullable KeyMove keyMove) {

        public Plan {
            changes = List.copyOf(changes);
            awaited = List.copyOf(awaited);
        }

        public Plan withPaused(boolean shouldPause) {
            return new Plan(changes, target, rules, awaited, moves, begunMillis, shouldPause, keyMove);
        }

        public Plan withRules(FormedCluster.Rules next) {
            return new Plan(changes, target, next, awaited, moves, begunMillis, isPaused, keyMove);
        }

        public Plan withKeyMove(@Nullable KeyMove next) {
            return new Plan(changes, target, rules, awaited, moves, begunMillis, isPaused, next);
        }

        public Plan withAwaited(List<NodeId> nodes) {
            return new Plan(changes, target, rules, nodes, moves, begunMillis, isPaused, keyMove);
        }
    }
}
