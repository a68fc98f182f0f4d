package io.murmur.shard.paxos;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.capacity.NamespaceCapacity;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.caller.CallerSettings;
import io.murmur.consensus.group.caller.Requester;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.state.Caller;
import io.murmur.consensus.paxos.Ledger;
import io.murmur.consensus.paxos.PaxosCaller;
import io.murmur.consensus.paxos.PaxosFormat;
import io.murmur.consensus.paxos.PaxosMeter;
import io.murmur.consensus.paxos.PaxosNode;
import io.murmur.consensus.paxos.PaxosReplica;
import io.murmur.consensus.paxos.Suspects;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.shard.context.ShardSettings;
import io.murmur.shard.context.ShardView;
import io.murmur.shard.hosting.GroupHost;
import io.murmur.shard.hosting.GroupProtocol;
import io.murmur.shard.hosting.HostedGroup;
import io.murmur.shard.hosting.StoredGroup;
import io.murmur.storage.rows.StoredRows;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Connects Paxos to the shard. It restores Paxos replicas from disk, creates their callers, encodes their messages
/// and publishes their metrics.
public final class PaxosProtocol implements GroupProtocol {

    private static final int KIND = KIND_MIN + 1;

    private final ShardView view;
    private final Predicate<GroupId> runs;
    private final PaxosNode node;
    private final PaxosStatistics statistics;
    private final Suspects suspects;

    /// Creates the protocol for one shard.
    ///
    /// @param runs tests whether a group is a Paxos group
    public PaxosProtocol(ShardView view, Predicate<GroupId> runs, PaxosNode node, PaxosStatistics statistics) {
        this.view = view;
        this.runs = runs;
        this.node = node;
        this.statistics = statistics;
        this.suspects = new Suspects(view::lastHeardNanos);
    }

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public String name() {
        return "paxos";
    }

    @Override
    public boolean runs(GroupId group) {
        return runs.test(group);
    }

    @Override
    public StoredRows.State blankCheckpoint(boolean isVoter) {
        return new Ledger(isVoter).checkpoint()::accept;
    }

    @Override
    public StoredGroup restore(BytesReader checkpoint, ShardSettings settings) {
        return new StoredPaxosGroup(new Ledger(checkpoint), node, statistics);
    }

    @Override
    public Requester createRequester(Caller self, List<NodeId> voters, CallerSettings settings) {
        return new PaxosCaller(self, voters, settings, node, suspects, statistics);
    }

    @Override
    public void write(Message message, BytesWriter out) {
        PaxosFormat.write(message, out);
    }

    @Override
    public Message read(BytesReader in) {
        return PaxosFormat.read(in);
    }

    @Override
    public void report(List<HostedGroup> hosted) {
        Set<GroupId> groupsBeingFilled = new TreeSet<>();
        for (HostedGroup replica : hosted) {
            if (replica instanceof HostedPaxosGroup paxosGroup && !paxosGroup.isVoter()) {
                groupsBeingFilled.add(paxosGroup.id());
            }
        }
        Set<GroupId> withoutMajority = view.groups().stream()
                .filter(runs)
                .filter(group -> !view.reachesMajority(group) || view.lacksDiskSpace(group))
                .collect(Collectors.toCollection(TreeSet::new));
        statistics.publish(new PaxosStatistics.View(withoutMajority, groupsBeingFilled));
        statistics.publishTombstones(
                hosted.stream().mapToLong(PaxosProtocol::tombstonesOf).sum());
        reportNothingToEvict(hosted);
    }

    private static long tombstonesOf(HostedGroup replica) {
        return replica instanceof HostedPaxosGroup group ? group.replica().tombstones() : 0;
    }

    /// Tells each namespace that exceeds a limit in which databases none of this node's groups has a key to evict.
    private static void reportNothingToEvict(List<HostedGroup> hosted) {
        Map<NamespaceCapacity, Integer> exhaustedDatabases = new LinkedHashMap<>();
        for (HostedGroup replica : hosted) {
            if (replica instanceof HostedPaxosGroup group && group.replica().isPreferredProposer()) {
                int exhausted =
                        group.replica().exceededDatabases() & ~group.replica().evictingDatabases();
                exhaustedDatabases.merge(group.capacity(), exhausted, (first, second) -> first & second);
            }
        }
        exhaustedDatabases.forEach((capacity, databases) -> {
            for (int rest = databases; rest != 0; rest &= rest - 1) {
                capacity.recordNothingToEvict(Integer.numberOfTrailingZeros(rest));
            }
        });
    }

    @Override
    public long sizeOf(Key key, Item row) {
        return PaxosReplica.sizeOf(key, row);
    }

    @Override
    public void close() {}

    /// A Paxos replica at startup, while the log is replayed on top of its checkpoint.
    private record StoredPaxosGroup(Ledger ledger, PaxosNode node, PaxosMeter meter) implements StoredGroup {

        @Override
        public void replay(BytesReader in, long record) {
            ledger.replay(in);
        }

        @Override
        public boolean hasGap() {
            return ledger.hasGap();
        }

        @Override
        public Consumer<BytesWriter> suspend() {
            return ledger.suspend();
        }

        @Override
        public HostedGroup start(GroupHost host, Replicas replicas) {
            return new HostedPaxosGroup(host, replicas, ledger, node, meter);
        }
    }
}
