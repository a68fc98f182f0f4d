package io.murmur.shard.paxos;

import io.murmur.bytes.BytesWriter;
import io.murmur.capacity.NamespaceCapacity;
import io.murmur.capacity.Usage;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.leader.GroupSettings;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.group.snapshot.RowSummaries;
import io.murmur.consensus.paxos.Ledger;
import io.murmur.consensus.paxos.PaxosDependencies;
import io.murmur.consensus.paxos.PaxosMeter;
import io.murmur.consensus.paxos.PaxosNode;
import io.murmur.consensus.paxos.PaxosReplica;
import io.murmur.consensus.paxos.PaxosStep;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.shard.context.ShardSettings;
import io.murmur.shard.hosting.GroupHost;
import io.murmur.shard.hosting.HostedGroup;
import io.murmur.storage.rows.StoredRows;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs one Paxos replica on the shard. This adapter passes the shard's calls to [PaxosReplica], and passes the
/// replica's messages, log records and reads to the [GroupHost].
final class HostedPaxosGroup implements HostedGroup, PaxosStep {

    private final GroupHost host;
    private final CommandEnvironment environment;
    private final Ledger ledger;
    private final PaxosMeter meter;
    private final PaxosReplica replica;

    /// The number of entries that the ledger had when the last batch was appended to the log.
    private long appended;

    /// Whether rows that messages are waiting for have been read from disk.
    private boolean hasLoadedRows;

    private boolean isRemoved;

    HostedPaxosGroup(GroupHost host, Replicas replicas, Ledger ledger, PaxosNode node, PaxosMeter meter) {
        this.host = host;
        this.environment = host.environment();
        this.ledger = ledger;
        this.meter = meter;
        ShardSettings shardSettings = host.settings();
        var settings = new GroupSettings(
                shardSettings.changeBytesMax(),
                shardSettings.runMillisMax(),
                environment,
                shardSettings.raft().safeguards());
        var dependencies = new PaxosDependencies(
                host.view().self(), node, host.rows(), ledger, host.engine(), settings, host.random());
        this.replica = new PaxosReplica(dependencies, replicas, this);
    }

    GroupId id() {
        return host.id();
    }

    @Override
    public void receive(NodeId from, Message message) {
        replica.receive(from, message);
    }

    @Override
    public void sendSample(NodeId proposer, GroupMessage.AttemptId attemptId, Key key) {
        try {
            replica.sendSample(proposer, attemptId, key);
        } catch (UncheckedIOException _) {
            // A corrupt row must not interrupt the caller. The acceptor reports it when the round reads it.
        }
    }

    @Override
    public void endBatch() {
        if (isRemoved) {
            return;
        }
        if (hasLoadedRows) {
            // The flag stays set if the batch was too full for all waiting work, so that the next batch continues.
            hasLoadedRows = !replica.onRowsLoaded();
            if (hasLoadedRows) {
                host.resumeWhenRecordHasSpace();
            } else {
                host.forgetLoaded(replica.waitsForPage());
            }
        }
        replica.endBatch();
    }

    @Override
    public void appended() {
        appended = ledger.entryCount();
    }

    @Override
    public void synced() {
        if (!isRemoved) {
            replica.synced(appended);
        }
    }

    @Override
    public boolean needsTicks() {
        return !isRemoved && (hasLoadedRows || replica.needsTicks());
    }

    @Override
    public void tick() {
        replica.tick();
    }

    @Override
    public void expire() {
        replica.runPeriodic();
    }

    @Override
    public void reportSizes(@Nullable Map<Integer, Usage> estimates) {
        replica.reportSizes(estimates);
    }

    @Override
    public void withdrawSizes() {
        replica.withdrawSizes();
    }

    @Override
    public boolean isEvicting() {
        return replica.exceededDatabases() != 0;
    }

    PaxosReplica replica() {
        return replica;
    }

    NamespaceCapacity capacity() {
        return environment.capacity();
    }

    @Override
    public boolean needsFlush() {
        return false;
    }

    @Override
    public StoredRows.State beginCheckpoint() {
        return ledger.checkpoint()::accept;
    }

    @Override
    public void endCheckpoint() {}

    @Override
    public long firstNeededRecord(long synced) {
        // A checkpoint includes everything that the replica has logged, so it needs no log records.
        return Long.MAX_VALUE;
    }

    @Override
    public void rewrite(long bytesMax) {}

    @Override
    public void updateReplicas(Replicas replicas) {
        replica.updateReplicas(replicas);
    }

    @Override
    public void leave() {
        replica.leave();
        isRemoved = true;
    }

    @Override
    public boolean hasCaughtUp() {
        return replica.hasCaughtUp();
    }

    @Override
    public boolean isVoter() {
        return replica.isVoter();
    }

    @Override
    public boolean isUpToDate() {
        return replica.isUpToDate();
    }

    @Override
    public int catchUp(Replicas replicas, long ticks, int stalledTicks) {
        host.touch();
        return replica.catchUp(stalledTicks) ? 0 : stalledTicks + 1;
    }

    @Override
    public boolean isSoleAndRestored(Replicas replicas) {
        return replicas.all().size() == 1 && ledger.isRestored();
    }

    @Override
    public void recover(Set<NodeId> survivors) {
        replica.recover(survivors);
    }

    @Override
    public void recovered(Set<NodeId> survivors) {
        // Null ends the recovery.
        replica.recover(null);
    }

    @Override
    public GroupMessage.ReplicaStatus status() {
        return new GroupMessage.ReplicaStatus(
                // Paxos has neither a log index nor a leader.
                0, isVoter() ? GroupMessage.Condition.WHOLE : GroupMessage.Condition.FETCHING, null);
    }

    @Override
    public RowSummaries.Contents contents(Rows rows) {
        return PaxosReplica.contents();
    }

    @Override
    public boolean isLeader() {
        return false;
    }

    @Override
    public long newestMillis() {
        return ledger.newestMillis();
    }

    @Override
    public Now now() {
        return host.view().now();
    }

    @Override
    public long runningNanos() {
        return host.runningNanos();
    }

    @Override
    public long arrivedNanos() {
        return host.arrivedNanos();
    }

    @Override
    public boolean isReachable(NodeId node) {
        return host.view().isReachable(node);
    }

    @Override
    public long roundTripNanos(NodeId node) {
        return host.view().roundTripNanos(node);
    }

    @Override
    public boolean isFar(NodeId node) {
        return !node.equals(host.view().self())
                && roundTripNanos(node) >= host.settings().raft().farLinkNanos();
    }

    @Override
    public boolean hasShortcuts() {
        return environment.hasQuorumShortcuts();
    }

    @Override
    public void send(NodeId to, Message message) {
        host.send(to, message);
    }

    @Override
    public void announce(Message message) {
        host.announce(message);
    }

    @Override
    public void changed(Key key, long writer) {
        environment.onKeyChanged(key, writer);
    }

    @Override
    public void write(Consumer<BytesWriter> record) {
        host.write(record);
    }

    @Override
    public boolean hasBatchCapacity() {
        return host.hasBatchCapacity();
    }

    @Override
    public void load(WantedRows wanted) {
        host.load(wanted, () -> hasLoadedRows = true);
    }

    @Override
    public boolean isLoading(WantedRows wanted) {
        return host.isLoading(wanted);
    }

    @Override
    public boolean mayCopy() {
        return host.mayCopy();
    }

    @Override
    public boolean limitsRepairs() {
        return host.limitsRepairs();
    }

    @Override
    public void recordCopiedBytes(long bytes) {
        host.recordCopiedBytes(bytes);
    }

    @Override
    public void count(Event event) {
        meter.count(event);
    }
}
