package io.murmur.consensus.commit;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.leader.GroupSettings;
import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.TransactionHeader;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.consensus.group.state.Caller;
import io.murmur.consensus.group.state.StagedChanges;
import io.murmur.engine.Engine;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// Coordinates the transactions of this node's clients whose keys are in several Raft groups. It also ends
/// transactions that other coordinators have left open. Each node has one coordinator, which the shard calls. Not
/// thread-safe.
public final class Coordinator {

    private final Caller self;
    private final CommitDependencies dependencies;
    private Decisions decisions;
    private long lastTransactionNumber;

    /// Creates the coordinator of one process.
    ///
    /// @param storedDecisions the commit decisions that were found on disk
    /// @param limits the limits for commands that run on this node. Their environment comes from `host`, not from
    ///     `limits`
    public Coordinator(
            Caller self,
            Decisions storedDecisions,
            CoordinatorHost host,
            Engine engine,
            GroupSettings limits,
            RandomGenerator random,
            CommitMeter meter) {
        this.self = self;
        this.decisions = storedDecisions;
        Safeguards safeguards = limits.safeguards();
        Rounds rounds = new Rounds(host);
        Termination termination = new Termination(host, rounds, safeguards);
        this.dependencies = new CommitDependencies(
                self.node(),
                host,
                rounds,
                termination,
                new Recovery(self.node(), host, termination, this::decisions, meter, safeguards),
                this::decisions,
                this::nextHeader,
                engine,
                random,
                Math.min(StagedChanges.BYTES_MAX, limits.changeBytesMax() / 3),
                limits.runMillisMax(),
                meter,
                safeguards);
    }

    private TransactionHeader nextHeader(CommitProtocol protocol, List<GroupId> groups) {
        // Only two-phase commit relies on this node's disk. The lineage shows later whether that disk has lost data
        // since.
        long lineage = protocol == CommitProtocol.TWO_PHASE ? decisions.lineage(dependencies.random()) : 0;
        return new TransactionHeader(
                new TransactionId(self.node(), lineage, self.start(), ++lastTransactionNumber), protocol, groups);
    }

    public Decisions decisions() {
        return decisions;
    }

    /// Switches to the decisions of new, empty files, which have replaced this node's corrupt files. The open commits
    /// are logged again in the new files.
    public void replaceDecisions(Decisions emptyDecisions) {
        emptyDecisions.takeOver(decisions, dependencies.host());
        decisions = emptyDecisions;
    }

    /// Begins a client's request. Its outcome is reported to the [CoordinatorHost].
    public void submit(GroupRequest call, CrossGroup operation, int timeoutMillis) {
        new ClientTransaction(call, operation, timeoutMillis, dependencies).begin();
    }

    /// Returns whether the request with this id comes from a coordinator rather than from a client.
    public static boolean isOwnRequest(long id) {
        return Rounds.isOwnRequest(id);
    }

    /// Handles the reply to a [CoordinatorHost#call].
    public void onReply(long id, Reply reply, Served served) {
        dependencies.rounds().complete(id, new Rounds.Vote(reply, true, served));
    }

    /// Handles a [CoordinatorHost#call] that has ended without a reply.
    public void onNoReply(long id, boolean mayHaveRun) {
        dependencies.rounds().complete(id, new Rounds.Vote(null, mayHaveRun, null));
    }

    /// Returns whether a blocking request of this coordinator should keep waiting.
    public boolean isAwaited(long id) {
        return dependencies.rounds().isAwaited(id);
    }

    /// Handles a report that a transaction has stayed open for too long.
    public void receive(GroupMessage.InDoubt doubt) {
        dependencies.recovery().receive(doubt);
    }

    /// Ends the blocked transactions of another coordinator without that coordinator, at an operator's request.
    public void resolve(NodeId coordinator, Consumer<Map<TransactionId, Resolution>> onResolved) {
        dependencies.recovery().resolve(coordinator, onResolved);
    }

    public boolean needsTicks() {
        return dependencies.termination().needsTicks()
                || dependencies.recovery().needsTicks();
    }

    public void tick() {
        dependencies.termination().tick();
        dependencies.recovery().tick();
    }
}
