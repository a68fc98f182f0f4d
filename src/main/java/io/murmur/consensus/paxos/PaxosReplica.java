package io.murmur.consensus.paxos;

import io.murmur.capacity.Usage;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.RowOnDisk;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.group.snapshot.RowSummaries;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.engine.lock.Eviction;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One replica of a Paxos group, which is both an [Acceptor] and a [Proposer] for all keys of the group. It is a pure
/// state machine that the shard calls. Not thread-safe.
///
/// This class routes each message to the part that handles it. It also holds back replies until the log is synced,
/// and parks requests until their rows have been read from disk.
public final class PaxosReplica {

    private static final int CATCH_UP_REQUEST_INTERVAL_TICKS = 3;

    /// While this many bytes of requests wait for the disk, further requests that need the disk are dropped or
    /// declined. Their senders retry, so the queue would otherwise grow for as long as the disk is slow.
    static final long PARKED_BYTES_MAX = 512 << 10;

    /// The bytes that each parked request counts in addition to its key and value.
    static final long REQUEST_OVERHEAD_BYTES = 256;

    /// A reply that is sent when the first `entries` entries of the ledger are on disk.
    private record DeferredReply(NodeId to, Message answer, long entries) {}

    /// Work that is waiting for rows to be read from disk.
    ///
    /// @param bytes the size of its request, or 0 for this replica's own work, which has other limits
    private record ParkedWork(WantedRows rows, Runnable work, long bytes) {}

    private final ReplicaContext context;
    private final Ledger ledger;
    private final CommandTable commandTable;
    private final Registers registers;
    private final Acceptor acceptor;
    private final Execution execution;
    private final Commands commands;
    private final Shortcuts shortcuts;
    private final Proposer proposer;
    private final SweepScheduler sweeps;
    private final Cleanup cleanup;
    private final RegisterSizes sizes;
    private final Evictor evictor;

    private final List<GroupTask> tasks = new ArrayList<>();
    private final ArrayDeque<DeferredReply> deferred = new ArrayDeque<>();
    private final ArrayDeque<ParkedWork> parked = new ArrayDeque<>();
    private long parkedBytes;
    /// The number of ledger entries that are on disk.
    private long synced;

    public PaxosReplica(PaxosDependencies dependencies, Replicas replicas, PaxosStep step) {
        this.context = new ReplicaContext(
                dependencies.self(),
                replicas,
                step,
                dependencies.node().settings,
                dependencies.settings().safeguards(),
                dependencies.random().nextLong());
        this.ledger = dependencies.ledger();
        this.commandTable = dependencies.node().commandTable;
        this.synced = ledger.entryCount();
        ledger.synced(synced);
        this.registers = new Registers(dependencies.rows(), ledger, step);
        this.acceptor = new Acceptor(registers, ledger, context);
        this.execution = new Execution(dependencies, registers, step);
        this.commands = new Commands(context, execution, dependencies.engine());
        this.shortcuts = new Shortcuts(context, acceptor, ledger, execution);
        this.proposer =
                new Proposer(context, acceptor, ask -> answer(context.self, ask), commands, shortcuts, dependencies);
        this.sweeps =
                new SweepScheduler(new Sweep.Dependencies(context, acceptor, proposer, dependencies.node()), ledger);
        this.cleanup = new Cleanup(context, registers, acceptor, proposer);
        this.sizes = new RegisterSizes(
                dependencies.settings().environment(),
                acceptor,
                new PageReader(context, registers, dependencies.node().countedPages, this::runInMemory),
                new Eviction(context.safeguards));
        this.evictor = new Evictor(
                context,
                acceptor,
                proposer,
                sizes,
                new PageReader(context, registers, dependencies.node().evictionPages, this::runInMemory),
                dependencies.random());
        registers.setWatcher(sizes);
    }

    /// Returns whether this replica votes. It does when it has recovered from any loss of data, and that recovery is
    /// on disk.
    public boolean isVoter() {
        return acceptor.isVoter() && sweeps.isDurable(synced);
    }

    /// Returns the reader of the private keyspaces that are stored in the rows of a Paxos group.
    public static RowSummaries.Contents contents() {
        return new RowSummaries.Contents() {
            @Override
            public StoredKeys of(Key key, Row row) {
                return new Register(key, Proposal.fromRow(row))::find;
            }

            @Override
            public boolean hasHiddenRows(Key key, Row row) {
                return !new Register(key, Proposal.fromRow(row)).isEmpty();
            }
        };
    }

    // Sizes.

    /// Returns the size of the key that is stored in a row, or -1 if the register does not hold the key.
    public static long sizeOf(Key key, Item row) {
        Proposal proposal = Proposal.fromRow(new Row(row, 0));
        Item item = Register.itemOfKey(proposal);
        return item == null ? -1 : RegisterSizes.sizeOf(key, item, proposal);
    }

    /// Reports this replica's sizes to its node. Must be called about once a second. See [RegisterSizes#report].
    public void reportSizes(@Nullable Map<Integer, Usage> estimates) {
        sizes.report(estimates);
    }

    public void withdrawSizes() {
        sizes.withdraw();
    }

    /// Returns the number of deleted keys in limited databases that are not purged yet.
    public long tombstones() {
        return sizes.tombstones();
    }

    /// Returns whether this replica is the one that evicts for its group.
    public boolean isPreferredProposer() {
        return acceptor.isVoter() && context.isPreferredProposer();
    }

    /// Returns the bit mask of the databases in which the namespace exceeds a limit.
    public int exceededDatabases() {
        return evictor.exceededDatabases();
    }

    /// Returns the bit mask of the databases from which this replica evicts now.
    public int evictingDatabases() {
        return evictor.evictingDatabases();
    }

    // Messages.

    public void receive(NodeId from, Message message) {
        switch (message) {
            case PaxosMessage.InEpoch request -> runOrPark(() -> handleRequest(from, request), bytesOf(request));
            case PaxosMessage.Answer answer -> {
                proposer.onReply(from, answer);
                if (answer instanceof PaxosMessage.Holds holds) {
                    cleanup.onReply(from, holds);
                }
            }
            case PaxosMessage.Page page -> {
                sweeps.receive(from, page);
                tasks.forEach(task -> task.receive(from, page));
            }
            case GroupMessage.Submit submit -> submit(submit);
            case GroupMessage.AskLeader _ -> context.step.send(from, new GroupMessage.KnownLeader(context.self));
            default -> {}
        }
    }

    /// Tells a proposer which ballot this replica holds, for an attempt that this node's caller sends next. It never
    /// waits for the disk and writes nothing, so it may be called between batches.
    public void sendSample(NodeId proposerNode, GroupMessage.AttemptId attemptId, Key key) {
        shortcuts.sendSample(proposerNode, attemptId, key);
    }

    private void handleRequest(NodeId from, PaxosMessage.InEpoch request) {
        if (!context.isCurrent(request.epoch())) {
            return;
        }
        boolean mayVote = acceptor.isVoter() || !context.safeguards.has(Safeguard.BLANK_REPLICA_GIVES_NO_VOTE);
        switch (request) {
            case PaxosMessage.Ask ask -> {
                if (mayVote) {
                    acceptor.requireInMemory(ask.key());
                    answer(from, ask);
                }
            }
            case PaxosMessage.Purge purge -> {
                if (mayVote) {
                    acceptor.requireInMemory(purge.key());
                    acceptor.purge(purge);
                }
            }
            case PaxosMessage.Sample sample -> shortcuts.onSample(sample);
            case PaxosMessage.Offer offer -> {
                if (mayVote) {
                    acceptor.requireInMemory(offer.key());
                    shortcuts.onOffer(from, offer);
                }
            }
            case PaxosMessage.AskPage ask -> sendWhenDurable(from, acceptor.readPage(ask));
            case PaxosMessage.Summary summary -> sweeps.receive(from, summary);
        }
    }

    /// Lets the acceptor handle a request, and sends its reply once that is durable. Also returns the reply, for
    /// the local proposer.
    private PaxosMessage.Answer answer(NodeId to, PaxosMessage.Ask ask) {
        PaxosMessage.Answer answer = acceptor.handle(ask);
        if (ask instanceof PaxosMessage.Prepare prepare) {
            proposer.observe(prepare.ballot());
        } else if (answer instanceof PaxosMessage.Accepted) {
            commands.onKeyChanged(ask.key());
        }
        // A reply describes only one register and the acceptor state, so it need not wait for writes of other keys.
        if (ledger.isSynced(ask.key())) {
            context.step.send(to, answer);
        } else {
            sendWhenDurable(to, answer);
        }
        return answer;
    }

    /// Sends an acceptor's reply as soon as all ledger entries written so far are on disk.
    private void sendWhenDurable(NodeId to, Message answer) {
        if (ledger.entryCount() <= synced || !context.safeguards.has(Safeguard.ANSWER_AFTER_SYNC)) {
            Invariant.check(deferred.isEmpty(), "no reply may wait for a sync that has ended");
            context.step.send(to, answer);
        } else {
            deferred.add(new DeferredReply(to, answer, ledger.entryCount()));
        }
    }

    /// Records that the first `entries` entries of the ledger are on disk, and sends the replies that waited for
    /// them.
    public void synced(long entries) {
        Invariant.check(entries >= synced, "the number of synced entries must never decrease");
        Invariant.check(entries <= ledger.entryCount(), "only written entries can be synced");
        synced = entries;
        ledger.synced(entries);
        shortcuts.synced(entries);
        while (!deferred.isEmpty() && deferred.getFirst().entries() <= synced) {
            DeferredReply item = deferred.remove();
            context.step.send(item.to(), item.answer());
        }
    }

    private void submit(GroupMessage.Submit submit) {
        PaxosMessage.Sample sample = shortcuts.takeSample(submit.attemptId());
        if (!commands.admit(submit)) {
            return;
        }
        Target target = Target.of(submit.operation(), submit.client().database(), commandTable);
        Command command = new Command(submit, target.use(), context.step.arrivedNanos());
        command.sample = sample;
        if (!acceptor.isVoter() || !context.reachesMajority()) {
            decline(command);
        } else if (Target.isGroupTask(submit.operation())) {
            // Do not start a second task for a retry. The caller accepts the reply to any attempt of a read.
            if (tasks.stream().noneMatch(task -> task.isFor(submit.attemptId()))) {
                tasks.add(new GroupTask(context, command, task -> workFor(submit.operation(), task)));
            }
        } else if (target.use() != Target.Use.WRITE && execution.lacksScript(submit.operation())) {
            // This replica may have missed the SCRIPT LOAD, so read the register of the scripts first.
            proposer.read(HiddenKeys.KEYLESS, scripts -> {
                if (scripts != null) {
                    proposer.submit(target.key(), command);
                }
            });
        } else if (execution.needsFunctionsVersion(submit.operation())) {
            // This replica may have missed a change of the functions, and no round for the key would reveal that.
            proposer.read(HiddenKeys.FUNCTIONS_REGISTER, chosen -> {
                if (chosen != null) {
                    execution.recordFunctionsVersion(chosen);
                    propose(target.key(), command);
                }
            });
        } else {
            propose(target.key(), command);
        }
    }

    private void propose(Key key, Command command) {
        Runnable work = () -> {
            acceptor.requireInMemory(key);
            proposer.submit(key, command);
        };
        long bytes = REQUEST_OVERHEAD_BYTES;
        for (Request request : command.submit.operation().commands()) {
            bytes += request.weight();
        }
        if (!runOrPark(work, bytes)) {
            decline(command);
        }
    }

    private void decline(Command command) {
        context.step.send(command.callerNode(), new GroupMessage.Declined(command.submit.attemptId(), false, null));
    }

    private static long bytesOf(PaxosMessage.InEpoch request) {
        return REQUEST_OVERHEAD_BYTES
                + (request instanceof PaxosMessage.Ask ask ? ask.key().length() : 0)
                + (request instanceof PaxosMessage.Accept accept
                        ? accept.proposal().state().length()
                        : 0);
    }

    private GroupTask.Work workFor(GroupOperation operation, GroupTask task) {
        if (operation instanceof GroupOperation.Walk walk) {
            return new Listing(context, proposer, execution, task, walk);
        }
        Request request = operation.commands().getFirst();
        if (request.is(0, RegisterDump.COMMAND)) {
            return new RegisterDump(context, proposer, execution, task, request);
        }
        return request.is(0, FenceListing.COMMAND)
                ? new FenceListing(context, proposer, execution, task, request)
                : new TokenRaise(context, task, request.number(1));
    }

    /// Runs work immediately. If the work needs rows that are not in memory, it runs again when they have been
    /// loaded.
    private void runInMemory(Runnable work) {
        runOrPark(work, 0);
    }

    /// Like [#runInMemory], for a request of this size. Returns false if the request cannot wait for the disk.
    private boolean runOrPark(Runnable work, long bytes) {
        try {
            work.run();
        } catch (RowOnDisk missing) {
            if (bytes > 0 && parkedBytes >= PARKED_BYTES_MAX) {
                return false;
            }
            park(missing, work, bytes);
        }
        return true;
    }

    private void park(RowOnDisk missing, Runnable work, long bytes) {
        parked.add(new ParkedWork(missing.wanted(), work, bytes));
        parkedBytes += bytes;
        context.step.load(missing.wanted());
    }

    /// Resumes the work whose rows have been read from disk.
    ///
    /// @return false if the batch became full before all such work had run
    public boolean onRowsLoaded() {
        // Visit each item at most once, although items that must keep waiting are added again at the end.
        for (int remaining = parked.size(); remaining > 0; remaining--) {
            if (!context.step.hasBatchCapacity()) {
                return false;
            }
            ParkedWork item = parked.remove();
            if (context.step.isLoading(item.rows())) {
                parked.add(item);
            } else {
                parkedBytes -= item.bytes();
                try {
                    item.work().run();
                } catch (RowOnDisk missing) {
                    park(missing, item.work(), item.bytes());
                }
            }
        }
        return true;
    }

    /// Returns whether any work is waiting for a page of rows.
    public boolean waitsForPage() {
        return parked.stream().anyMatch(item -> item.rows().isPage());
    }

    // Time.

    /// Starts the rounds and the other work that the messages of this batch have made possible.
    public void endBatch() {
        sweeps.proceed();
        cleanup.cleanDueRegisters();
        if (!tasks.isEmpty()) {
            tasks.forEach(GroupTask::proceed);
            tasks.removeIf(GroupTask::isDone);
        }
        evictor.endBatch();
        proposer.endBatch();
        commands.endBatch();
        sizes.endBatch();
        registers.endBatch();
    }

    public boolean needsTicks() {
        return !proposer.isIdle()
                || sweeps.needsTicks()
                || cleanup.needsTicks()
                || !tasks.isEmpty()
                || commands.needsTicks()
                || sizes.isScanning()
                || evictor.needsTicks();
    }

    public void tick() {
        proposer.tick();
        sweeps.tick();
        evictor.tick();
        tasks.forEach(GroupTask::tick);
    }

    /// Starts the background work: expiry, purges, repairs and counts. Must be called about once a second.
    public void runPeriodic() {
        acceptor.age();
        cleanup.runPeriodic();
        sweeps.runPeriodic();
        sizes.followLimits();
        evictor.tick();
    }

    // Moves, starts and recovery.

    /// Applies a new partition map in which this node still has a replica of the group.
    public void updateReplicas(Replicas newReplicas) {
        if (context.updateReplicas(newReplicas)) {
            proposer.restart();
            sweeps.restart();
            cleanup.restart();
            tasks.forEach(GroupTask::decline);
            tasks.clear();
        }
    }

    /// Stops the running sweep, because the partition map has removed this replica.
    public void leave() {
        sweeps.cancel();
    }

    /// Returns whether the move of this group may advance to its next stage. If not, the replica starts the necessary
    /// work.
    public boolean hasCaughtUp() {
        return sweeps.hasCaughtUp() && sweeps.isDurable(synced);
    }

    /// Returns whether the replica has received what it missed while the node was down.
    public boolean isUpToDate() {
        return sweeps.isUpToDate() && isVoter();
    }

    /// Requests missed writes, and returns whether the replica is making progress. Must be called ten times a second.
    ///
    /// @param stalledCalls the number of consecutive earlier calls that have returned false
    public boolean catchUp(int stalledCalls) {
        return sweeps.catchUp(stalledCalls % CATCH_UP_REQUEST_INTERVAL_TICKS == 0);
    }

    /// Starts or ends a recovery, in which an operator has declared the data of all but some nodes lost.
    ///
    /// @param remaining the surviving nodes, or null when the recovery has filled this node
    public void recover(@Nullable Set<NodeId> remaining) {
        sweeps.recover(remaining);
    }
}
