package io.murmur.consensus.commit;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.TransactionHeader;
import io.murmur.engine.Engine;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// What all transactions of a coordinator share.
///
/// @param headers names the next attempt of a transaction
/// @param changeBytesMax how much the commands of a transaction may change when they run at the coordinator
record Supplies(
        NodeId self,
        CoordinatorHost host,
        Rounds rounds,
        Termination termination,
        Recovery recovery,
        Supplier<Decisions> decisions,
        BiFunction<CommitProtocol, List<GroupId>, TransactionHeader> headers,
        Engine engine,
        RandomGenerator random,
        long changeBytesMax,
        int runMillisMax,
        CommitMeter counts,
        Safeguards safeguards) {}
