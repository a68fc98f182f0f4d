package io.murmur.consensus.paxos;

import io.murmur.consensus.group.GroupSettings;
import io.murmur.consensus.group.Rows;
import io.murmur.engine.Engine;
import io.murmur.machine.NodeId;
import java.util.random.RandomGenerator;

/// What a [PaxosReplica] works with.
///
/// @param rows as of the checkpoint from which `ledger` was read
public record PaxosSupplies(
        NodeId self,
        PaxosNode node,
        Rows rows,
        Ledger ledger,
        Engine engine,
        GroupSettings settings,
        RandomGenerator random) {}
