package io.murmur.consensus.paxos;

import io.murmur.consensus.group.leader.GroupSettings;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.engine.Engine;
import io.murmur.machine.NodeId;
import java.util.random.RandomGenerator;

/// The dependencies of a [PaxosReplica].
///
/// @param rows the rows of the group, as of the checkpoint from which `ledger` was read
public record PaxosDependencies(
        NodeId self,
        PaxosNode node,
        Rows rows,
        Ledger ledger,
        Engine engine,
        GroupSettings settings,
        RandomGenerator random) {}
