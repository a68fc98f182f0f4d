package io.murmur.shard.hosting;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.local.LocalReadHost;
import io.murmur.consensus.group.local.LocalReads;
import io.murmur.consensus.group.local.LocalReplica;
import io.murmur.consensus.group.local.ReadMode;
import io.murmur.consensus.group.local.ReadOutcome;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.resp.Reply;
import io.murmur.shard.context.ShardClients;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Runs [LocalReads] on the shard. All replies to this node's clients pass through this class, so that sessions learn
/// their log indexes. Used only on the shard's thread, except for [#countOf].
public final class HostedLocalReads implements LocalReadHost, ShardClients, Ticking {
    /// Sends a request to the leader or proposer of its group, or to the transaction coordinator.
    @FunctionalInterface
    public interface Forwarder {
        void call(GroupId group, GroupRequest request, int timeoutMillis);
    }

    private final ShardClients clients;
    private final GroupHost.Shared shared;
    private final GroupTable groups;
    private final Forwarder forwarder;
    private final BooleanSupplier isDamaged;
    private final LocalReads reads;
    private final Map<ReadOutcome, LongAdder> counts = new ConcurrentHashMap<>();

    HostedLocalReads(
            ShardClients clients,
            GroupHost.Shared shared,
            GroupTable groups,
            Forwarder forwarder,
            BooleanSupplier isDamaged) {
        this.clients = clients;
        this.shared = shared;
        this.groups = groups;
        this.forwarder = forwarder;
        this.isDamaged = isDamaged;
        this.reads = new LocalReads(this, shared.files().settings().safeguards());
    }

    /// Returns whether [#submit] would only forward a request in this mode.
    public boolean ignores(ReadMode mode) {
        return reads.ignores(mode);
    }

    /// Handles a client's request in the given mode.
    public void submit(GroupId group, GroupRequest request, ReadMode mode, int timeoutMillis) {
        if (reads.ignores(mode)) {
            forwarder.call(group, request, timeoutMillis);
        } else {
            shared.thread().run(() -> {
                groups.keepTicking(this);
                reads.submit(group, request, mode, timeoutMillis);
            });
        }
    }

    void resume(GroupId group) {
        reads.resume(group);
    }

    /// Returns the number of reads that have had this outcome. May be called from any thread.
    public long countOf(ReadOutcome outcome) {
        LongAdder count = counts.get(outcome);
        return count == null ? 0 : count.sum();
    }

    @Override
    public void onReply(long id, Reply reply, Served served) {
        reads.onReply(id, served);
        if (!LocalReads.isOwnRequest(id)) {
            clients.onReply(id, reply, served);
        }
    }

    /// Runs and combined writes belong to no session.
    @Override
    public void onReplies(List<GroupRequest> run, List<Reply> replies, Served served) {
        clients.onReplies(run, replies, served);
    }

    @Override
    public void onNoReply(long id, boolean mayHaveRun) {
        reads.onNoReply(id, mayHaveRun);
        if (!LocalReads.isOwnRequest(id)) {
            clients.onNoReply(id, mayHaveRun);
        }
    }

    @Override
    public boolean isAwaited(long id) {
        return clients.isAwaited(id);
    }

    @Override
    public boolean needsTicks() {
        return reads.needsTicks();
    }

    @Override
    public void tick() {
        reads.tick();
    }

    @Override
    public NodeId self() {
        return shared.peers().self();
    }

    @Override
    public Now now() {
        return shared.thread().now();
    }

    @Override
    public long runningNanos() {
        return shared.thread().nanos();
    }

    @Override
    public long roundTripNanos(NodeId node) {
        return shared.peers().roundTripNanos(node);
    }

    @Override
    public boolean reachesMajority(GroupId group) {
        return shared.peers().reachesMajority(group);
    }

    @Override
    public boolean hasBarriers(GroupId group) {
        GroupHost host = groups.hosted().get(group);
        return host != null && host.environment().reportsLogIndex();
    }

    @Override
    public @Nullable LocalReplica replicaOf(GroupId group) {
        GroupHost host = groups.hosted().get(group);
        return host == null || !shared.peers().takesPart() || isDamaged.getAsBoolean()
                ? null
                : host.group().localReplica();
    }

    @Override
    public void load(GroupId group, WantedRows wanted) {
        Objects.requireNonNull(groups.hosted().get(group)).group().load(wanted);
    }

    @Override
    public boolean isLoading(GroupId group, WantedRows wanted) {
        return Objects.requireNonNull(groups.hosted().get(group)).isLoading(wanted);
    }

    @Override
    public void forward(GroupId group, GroupRequest request, int timeoutMillis) {
        forwarder.call(group, request, timeoutMillis);
    }

    @Override
    public void resumeSoon(GroupId group) {
        shared.thread().runLater(() -> reads.resume(group));
    }

    @Override
    public void answer(long id, Reply reply, Served served) {
        clients.onReply(id, reply, served);
    }

    @Override
    public void count(ReadOutcome outcome) {
        counts.computeIfAbsent(outcome, _ -> new LongAdder()).increment();
    }
}
