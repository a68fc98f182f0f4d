package io.murmur.consensus.paxos;

import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/// The Paxos acceptor for all registers of one group. [PaxosReplica] calls it, and sends a reply only when the
/// registers that it describes and the acceptor's own state are on disk. Not thread-safe.
///
/// The ballot of an accepted proposal is also a promise, and is stored in the row of its key. All other promises are
/// kept only in memory. The disk holds a *ceiling*, which is a ballot at or above all promises. After a restart, the
/// ceiling becomes the promise for every key. A prepare therefore rarely writes to disk, and a promise never creates
/// a row.
final class Acceptor {

    /// The number of rounds by which a new ceiling is ahead of the ballot that caused it.
    private static final long CEILING_ROUNDS = 1 << 16;

    /// The number of calls of [#age] after which a promise without an accept is dropped. A minimum promise for many
    /// keys is then raised to cover it.
    static final int AGE_MAX = 5;

    /// A promise for one key that is held only in memory.
    ///
    /// @param mayHaveRow false if the register is known not to exist
    /// @param age the value of the acceptor's age counter when the promise was made
    private record Promise(Ballot ballot, boolean mayHaveRow, long age) {}

    private final Registers registers;
    private final Ledger ledger;
    private final ReplicaContext context;

    /// The promises for individual keys, oldest first.
    private final LinkedHashMap<Key, Promise> promises = new LinkedHashMap<>();

    /// The minimum promise, which applies to all keys.
    private Ballot minPromise;

    /// The minimum promise for keys that have neither a row nor a promise of their own. The acceptor accepts only
    /// later ballots for such keys.
    private Ballot minPromiseIfAbsent = Ballot.NONE;

    private long age;
    private long purgeCount;

    Acceptor(Registers registers, Ledger ledger, ReplicaContext context) {
        this.registers = registers;
        this.ledger = ledger;
        this.context = context;
        this.minPromise = context.safeguards.has(Safeguard.PROMISE_OUTLIVES_PROCESS)
                ? ledger.state().ceiling()
                : Ballot.NONE;
    }

    /// Returns whether this acceptor may vote. It may if it remembers everything that it ever promised and accepted,
    /// or if a [Sweep] has filled it since. A joining replica must have been filled for the current move, because
    /// its rows may be left from an earlier move.
    boolean isVoter() {
        Ledger.AcceptorState state = ledger.state();
        return state.memory() == Ledger.Memory.WHOLE
                && (!context.isBeingCopied()
                        || state.filledEpoch() == context.epoch()
                        || !context.safeguards.has(Safeguard.FILL_FROM_SCRATCH));
    }

    /// Returns the last accepted proposal for a key, or [Proposal#NONE].
    Proposal held(Key key) {
        Promise promise = promises.get(key);
        return promise == null || promise.mayHaveRow() ? registers.find(key) : Proposal.NONE;
    }

    /// Returns the ballot of [#held], or null if it is not at hand. See [Registers#peekBallot].
    @Nullable
    Ballot peekBallot(Key key, boolean mayReadFastDisk) {
        return registers.peekBallot(key, mayReadFastDisk);
    }

    /// Checks that the register of a key can be read without waiting for the disk. See [Registers#findInMemory].
    void requireInMemory(Key key) {
        if (!promises.containsKey(key)) {
            registers.findInMemory(key);
        }
    }

    /// Returns the higher of the two minimum promises. Neither of them refuses a later ballot.
    Ballot minPromise() {
        return minPromise.max(minPromiseIfAbsent);
    }

    /// Handles a read, a prepare or an accept, and returns the reply.
    PaxosMessage.Answer handle(PaxosMessage.Ask request) {
        Proposal held = held(request.key());
        return switch (request) {
            case PaxosMessage.Read _ -> new PaxosMessage.Holds(request.requestId(), held.ballot());
            case PaxosMessage.Prepare prepare -> prepare(prepare, held);
            case PaxosMessage.Accept accept -> accept(accept, held);
        };
    }

    private PaxosMessage.Answer prepare(PaxosMessage.Prepare request, Proposal held) {
        Ballot blockingPromise = blockingPromise(request.key(), request.ballot(), held.ballot());
        if (blockingPromise != null) {
            return new PaxosMessage.Refused(request.requestId(), blockingPromise);
        }
        raiseCeiling(request.ballot());
        if (request.ballot().isAfter(held.ballot())) {
            Promise previous = promises.putLast(request.key(), new Promise(request.ballot(), held.exists(), age));
            Invariant.check(
                    previous == null || isInOrder(previous.ballot(), request.ballot()),
                    "a promise must never decrease");
        }
        return new PaxosMessage.Promised(
                request.requestId(),
                // Omit the value if the proposer already knows it or a later one.
                held.ballot().isAfter(request.known()) ? held : Proposal.NONE,
                ledger.state().purgeHistory());
    }

    private PaxosMessage.Answer accept(PaxosMessage.Accept request, Proposal held) {
        Ballot accepted = held.ballot();
        Ballot ballot = request.proposal().ballot();
        Ballot blockingPromise = blockingPromise(request.key(), ballot, accepted);
        if (blockingPromise != null) {
            return new PaxosMessage.Refused(request.requestId(), blockingPromise);
        }
        // An equal ballot is a duplicate request, which only needs the reply again.
        if (!ballot.equals(accepted)) {
            Invariant.check(isInOrder(accepted, ballot), "the accepted ballot must never decrease");
            store(request.key(), accepted, request.proposal());
            // Report the writer only for the next version. Versions that this replica has missed may have had other
            // writers.
            context.step.changed(
                    request.key(), request.proposal().version() == held.version() + 1 ? request.writer() : 0);
        }
        return new PaxosMessage.Accepted(request.requestId());
    }

    /// Returns whether `newValue` may follow `previous`. A test that lets acceptors break promises allows any order.
    private boolean isInOrder(Ballot previous, Ballot newValue) {
        return !previous.isAfter(newValue) || !context.safeguards.has(Safeguard.KEEP_PROMISE);
    }

    /// Returns the promise that forbids a ballot, or null if the ballot is allowed.
    private @Nullable Ballot blockingPromise(Key key, Ballot ballot, Ballot accepted) {
        if (!context.safeguards.has(Safeguard.KEEP_PROMISE)) {
            return null;
        }
        Promise keyPromise = promises.get(key);
        Invariant.check(
                keyPromise == null || keyPromise.ballot().isAfter(accepted),
                "a promise in memory must be later than the accepted ballot");
        // The accepted ballot counts as a promise, unless a later promise is in memory.
        Ballot promised = minPromise.max(keyPromise == null ? accepted : keyPromise.ballot());
        if (keyPromise == null && accepted.equals(Ballot.NONE) && !ballot.isAfter(minPromiseIfAbsent)) {
            return promised.max(minPromiseIfAbsent);
        }
        return promised.isAfter(ballot) ? promised : null;
    }

    /// Replaces a register without checking the promises, which stay in force. On a voter, the proposal must be later
    /// than the current one, and a majority must have accepted it.
    void copy(Key key, Proposal proposal) {
        Ballot previousBallot = held(key).ballot();
        Invariant.check(!isVoter() || proposal.ballot().isAfter(previousBallot), "a voter must copy only later values");
        if (previousBallot.equals(Ballot.NONE)) {
            // The key gets a row, so the minimum for absent keys no longer covers it. That minimum may include a
            // promise for it.
            minPromise = minPromise.max(minPromiseIfAbsent);
        }
        store(key, previousBallot, proposal);
        context.step.changed(key, 0);
    }

    private void store(Key key, Ballot previousBallot, Proposal proposal) {
        Promise promise = promises.remove(key);
        // A promise above the stored ballot must stay in force. Any other is covered by the row.
        if (promise != null && promise.ballot().isAfter(proposal.ballot())) {
            promises.put(key, new Promise(promise.ballot(), true, age));
        }
        raiseCeiling(proposal.ballot());
        Invariant.check(
                !proposal.ballot().isAfter(ledger.state().ceiling()),
                "the ceiling must be logged before a ballot above it is accepted");
        registers.store(key, previousBallot, proposal);
    }

    /// Removes an empty register, unless a later value has been accepted. A later promise for the key stays in force.
    void purge(PaxosMessage.Purge purge) {
        if (held(purge.key()).ballot().equals(purge.ballot())) {
            if (context.safeguards.has(Safeguard.REMEMBER_PURGED)) {
                persist(ledger.state().atLeast(Ballot.NONE, 0, purge.purgeHistory()));
            }
            if (context.safeguards.has(Safeguard.PURGE_RAISES_FLOOR)) {
                minPromiseIfAbsent = minPromiseIfAbsent.max(purge.ballot());
            }
            purgeCount++;
            store(purge.key(), purge.ballot(), Proposal.NONE);
            context.step.count(PaxosMeter.Event.PURGE);
        }
    }

    /// Returns the fencing token that all new tokens of the group must exceed.
    long lastPurgedToken() {
        return ledger.state().purgeHistory().token();
    }

    /// Returns the number of registers that this process has purged.
    long purgeCount() {
        return purgeCount;
    }

    /// Drops old promises from memory, and raises the minimum promises to cover them. Must be called about once a
    /// second.
    void age() {
        age++;
        while (!promises.isEmpty() && age - promises.firstEntry().getValue().age() > AGE_MAX) {
            Promise oldest = promises.pollFirstEntry().getValue();
            if (oldest.mayHaveRow()) {
                minPromise = minPromise.max(oldest.ballot());
            } else {
                minPromiseIfAbsent = minPromiseIfAbsent.max(oldest.ballot());
            }
        }
    }

    /// Persists the era and the purge history that a page request of a [Sweep] carries, and reads the page.
    ///
    /// @throws RowOnDisk if the page must first be loaded from disk
    PaxosMessage.Page readPage(PaxosMessage.AskPage request) {
        // Refuse all ballots of earlier eras from now on.
        minPromise = minPromise.max(new Ballot(request.terms().active(), 0, 0, 0));
        raiseCeiling(minPromise);
        persist(ledger.state()
                .atLeast(
                        Ballot.NONE, request.terms().reserved(), request.terms().purgeHistory()));
        Ledger.AcceptorState state = ledger.state();
        return new PaxosMessage.Page(
                request.requestId(),
                isVoter(),
                Math.max(state.reservedEra(), state.ceiling().era()),
                state.purgeHistory(),
                registers.page(request.rows(), request.withValues()));
    }

    /// Marks the replica as blank before it is filled. It must not vote while only some of its rows are replaced, not
    /// even after a restart.
    void beginFill() {
        if (ledger.state().memory() == Ledger.Memory.WHOLE) {
            persist(ledger.state().withMemory(Ledger.Memory.BLANK, 0));
        }
    }

    /// Marks the replica as filled, so that it votes from now on.
    void endFill(PurgeHistory purgeHistory) {
        persist(ledger.state().withMemory(Ledger.Memory.WHOLE, context.epoch()).atLeast(Ballot.NONE, 0, purgeHistory));
    }

    /// Raises the ceiling on disk if `ballot` is above it.
    private void raiseCeiling(Ballot ballot) {
        if (ballot.isAfter(ledger.state().ceiling())) {
            Ballot ceiling = new Ballot(ballot.era(), ballot.round() + CEILING_ROUNDS, 0, 0);
            persist(ledger.state().atLeast(ceiling, 0, PurgeHistory.NONE));
        }
    }

    private void persist(Ledger.AcceptorState newValue) {
        if (!newValue.equals(ledger.state())) {
            context.step.write(ledger.changeState(newValue));
        }
    }
}
