package io.murmur.consensus.commit;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.TransactionHeader;
import io.murmur.engine.Engine;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// The dependencies that all transactions of a [Coordinator] share.
///
/// @param headers creates the header, with a new id, for the next attempt of a transaction
/// @param changeBytesMax the maximum number of bytes that a transaction may change if its commands run at the
///     coordinator
record CommitDependencies(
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
        CommitMeter meter,
        Safeguards safeguards) {}
