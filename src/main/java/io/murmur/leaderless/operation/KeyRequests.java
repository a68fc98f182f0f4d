package io.murmur.leaderless.operation;

import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.operation.quorum.Quorum;
import io.murmur.leaderless.operation.quorum.ReadRequest;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.operation.quorum.Targets;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Starts the reads and replications of single keys for the [ExecuteMachine]s of one coordinator. They have a table of
/// their own, so that an operation that was admitted does not compete with new ones.
final class KeyRequests {

    private final RequestTable table;
    private final RowSyncs rows;
    private final Cleanups cleanups;
    private final CoordinatorSettings settings;
    private final Supplier<Targets> targets;
    private final LongSupplier resendTimeout;

    /// @param targets supplies the selection of replicas in the current state of the cluster
    /// @param resendTimeout supplies the milliseconds to wait for a replica before an object is sent again
    KeyRequests(
            RequestTable table,
            Cleanups cleanups,
            CoordinatorSettings settings,
            Supplier<Targets> targets,
            LongSupplier resendTimeout) {
        this.table = table;
        this.cleanups = cleanups;
        this.rows = new RowSyncs(table, settings.limits(), targets, resendTimeout);
        this.settings = settings;
        this.targets = targets;
        this.resendTimeout = resendTimeout;
    }

    RowSyncs rows() {
        return rows;
    }

    Cleanups cleanups() {
        return cleanups;
    }

    boolean hasRoom() {
        return !table.isFull();
    }

    /// Starts a read that repairs no replica. The command's own replication does that.
    ///
    /// @param seen the events of the partition that the session has seen
    ReadMachine read(Key key, Quorum quorum, VersionVector seen, Ticket ticket, Now now, Outputs<Outcome> out) {
        Targets current = targets.get();
        Target target = quorum.target().withCorrelation(table.nextCorrelation());
        List<NodeId> preferred = current.inPreferenceOrder(target);
        var level = new Level(quorum.size(), 1, current.namespaces().of(key).conflict(), true);
        boolean allReachable = current.cluster().countReachable(preferred) == preferred.size();
        var read = new ReadMachine(
                target, ticket, new ReadRequest(key, level, ReadRepair.OFF, preferred, allReachable, seen), settings);
        start(target, read, now, out);
        return read;
    }

    void push(Target replicas, PushMachine.Push push, Ticket ticket, Now now, Outputs<Outcome> out) {
        Target target = replicas.withCorrelation(table.nextCorrelation());
        start(target, new PushMachine(target, ticket, push, settings.limits(), resendTimeout.getAsLong()), now, out);
    }

    private void start(Target target, RequestMachine machine, Now now, Outputs<Outcome> out) {
        table.add(machine);
        machine.begin(now, out);
        if (machine.isDone()) {
            table.remove(target.correlation());
        }
    }
}
