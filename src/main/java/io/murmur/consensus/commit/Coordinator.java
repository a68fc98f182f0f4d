package io.murmur.consensus.commit;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.group.Caller;
import io.murmur.consensus.group.CrossGroup;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.GroupMessage;
import io.murmur.consensus.group.GroupRequest;
import io.murmur.consensus.group.GroupSettings;
import io.murmur.consensus.group.Served;
import io.murmur.consensus.group.StagedChanges;
import io.murmur.consensus.group.TransactionHeader;
import io.murmur.consensus.group.TransactionId;
import io.murmur.engine.Engine;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// Coordinates the transactions of a node's clients, and ends those that others have left open. Not thread-safe.
public final class Coordinator {

    private final Caller self;
    private final Supplies supplies;
    private Decisions decisions;
    private long lastNumber;

    /// @param limits of the commands that run here; their surroundings are those of the host
    public Coordinator(
            Caller self,
            Decisions stored,
            CoordinatorHost host,
            Engine engine,
            GroupSettings limits,
            RandomGenerator random,
            CommitMeter counts) {
        this.self = self;
        this.decisions = stored;
        Safeguards safeguards = limits.safeguards();
        Rounds rounds = new Rounds(host);
        Termination termination = new Termination(host, rounds, safeguards);
        this.supplies = new Supplies(
                self.node(),
                host,
                rounds,
                termination,
                new Recovery(self.node(), host, termination, this::decisions, counts, safeguards),
                this::decisions,
                this::nextHeader,
                engine,
                random,
                Math.min(StagedChanges.BYTES_MAX, limits.changeBytesMax() / 3),
                limits.runMillisMax(),
                counts,
                safeguards);
    }

    private TransactionHeader nextHeader(CommitProtocol protocol, List<GroupId> groups) {
        long lineage = protocol == CommitProtocol.TWO_PHASE ? decisions.lineage(supplies.random()) : 0;
        return new TransactionHeader(
                new TransactionId(self.node(), lineage, self.start(), ++lastNumber), protocol, groups);
    }

    public Decisions decisions() {
        return decisions;
    }

    /// The files of this node were replaced by empty ones. The open decisions are logged there.
    public void continueWith(Decisions blank) {
        blank.takeOver(decisions, supplies.host());
        decisions = blank;
    }

    /// Begins the request of a client. The host is told how it ends.
    public void submit(GroupRequest call, CrossGroup operation, int timeoutMillis) {
        new ClientTransaction(call, operation, timeoutMillis, supplies).begin();
    }

    /// Whether a request to a group comes from a coordinator instead of a client.
    public static boolean hasSent(long id) {
        return Rounds.isOwn(id);
    }

    /// The reply to [CoordinatorHost#call].
    public void answered(long id, Reply reply, Served served) {
        supplies.rounds().ended(id, new Rounds.Vote(reply, true, served));
    }

    /// There was no reply to [CoordinatorHost#call].
    public void gaveUp(long id, boolean mayHaveRun) {
        supplies.rounds().ended(id, new Rounds.Vote(null, mayHaveRun, null));
    }

    /// Whether a blocking request of this coordinator still has to wait.
    public boolean isAwaited(long id) {
        return supplies.rounds().isAwaited(id);
    }

    public void receive(GroupMessage.InDoubt doubt) {
        supplies.recovery().receive(doubt);
    }

    /// Ends the blocked transactions of a node without it.
    public void resolve(NodeId coordinator, Consumer<Map<TransactionId, Resolution>> then) {
        supplies.recovery().resolve(coordinator, then);
    }

    public boolean needsTicks() {
        return supplies.termination().needsTicks() || supplies.recovery().needsTicks();
    }

    public void tick() {
        supplies.termination().tick();
        supplies.recovery().tick();
    }
}
