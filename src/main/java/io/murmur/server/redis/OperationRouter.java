package io.murmur.server.redis;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.actor.coordinator.OutcomeReceiver;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.machine.Key;
import io.murmur.machine.trace.Span;
import io.murmur.server.redis.group.GroupListing;
import io.murmur.shard.ClientCommands;
import io.murmur.shard.GroupPlan;
import java.util.List;
import java.util.function.Supplier;

/// Passes each [ClientOperation] to the protocol that stores its keys. Thread-safe.
///
/// The reads and writes of `active` and `passive` keys go straight to the coordinators. Commands that iterate over all
/// keys, such as `SCAN`, also reach the keys of Raft and Paxos groups, through [GroupListing]. Ordinary commands on
/// those keys are not operations, and do not come here.
public final class OperationRouter implements ClientOperations {

    private final ClientOperations leaderless;
    private final Supplier<GroupPlan> plans;
    private final GroupListing listing;

    /// @param leaderless executes the operations on keys of leaderless namespaces
    public OperationRouter(ClientOperations leaderless, Supplier<GroupPlan> plans, ClientCommands commands) {
        this.leaderless = leaderless;
        this.plans = plans;
        this.listing = new GroupListing(leaderless, plans, commands);
    }

    @Override
    public void submit(ClientOperation operation, long timeoutMillis, OutcomeReceiver receiver) {
        GroupPlan plan = plans.get();
        if (plan.isEmpty()) {
            leaderless.submit(operation, timeoutMillis, receiver);
            return;
        }
        switch (operation) {
            case ClientOperation.OfKey keyOperation -> {
                GroupId group = plan.groupOf(keyOperation.key());
                if (group == null) {
                    leaderless.submit(keyOperation, timeoutMillis, receiver);
                } else {
                    listing.execute(group, keyOperation, (int) timeoutMillis, receiver);
                }
            }
            // A listing with an explicit quorum comes from a backup, and covers only leaderless keys.
            case ClientOperation.List list
            when list.readQuorum() == 0 -> listing.listPartition(plan, list, timeoutMillis, receiver);
            case ClientOperation.Count count -> listing.countPartition(plan, count, timeoutMillis, receiver);
            case ClientOperation other -> leaderless.submit(other, timeoutMillis, receiver);
        }
    }

    @Override
    public void listNamespaceOf(Key example, ClientOperation.List list, long timeoutMillis, OutcomeReceiver receiver) {
        listing.listNamespaceOf(example, list, timeoutMillis, receiver);
    }

    @Override
    public void recordDelivery(ClientOperation operation, List<Span> path) {
        leaderless.recordDelivery(operation, path);
    }
}
