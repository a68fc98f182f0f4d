package io.murmur.consensus.paxos;

import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/// The acceptor of all registers of one group. Its answers may be sent when what it has logged is on the disk. Not
/// thread-safe.
///
/// An accepted ballot is also a promise, and is in the row of its key. Other promises are kept in memory only. The disk
/// has a *ceiling* above all of them, and after a restart the ceiling is the promise for every key. So a prepare rarely
/// writes to the disk, and promises never become rows.
final class Acceptor {

    /// A new ceiling is so many rounds ahead.
    private static final long CEILING_ROUNDS = 1 << 16;

    /// A promise that no accept has followed for so many calls of [#age] becomes part of a floor.
    static final int AGE_MAX = 5;

    /// @param mayHaveRow false if the register does not exist
    private record Promise(Ballot ballot, boolean mayHaveRow, long age) {}

    private final Registers registers;
    private final Ledger ledger;
    private final Site site;

    /// The oldest first.
    private final LinkedHashMap<Key, Promise> promises = new LinkedHashMap<>();

    /// The least promise of all keys.
    private Ballot floor;

    /// A key without a row and without a promise of its own takes only ballots after this one.
    private Ballot absentFloor = Ballot.NONE;

    private long age;
    private long purges;

    Acceptor(Registers registers, Ledger ledger, Site site) {
        this.registers = registers;
        this.ledger = ledger;
        this.site = site;
        this.floor = site.safeguards.has(Safeguard.PROMISE_OUTLIVES_PROCESS)
                ? ledger.pledges().ceiling()
                : Ballot.NONE;
    }

    /// Whether it has all that it ever promised and accepted, or was filled since. A replica that joins has to be
    /// filled for this move, since its rows may be left from an earlier one.
    boolean isVoter() {
        Ledger.Pledges now = ledger.pledges();
        return now.memory() == Ledger.Memory.WHOLE
                && (!site.isCopied()
                        || now.filledEpoch() == site.epoch()
                        || !site.safeguards.has(Safeguard.FILL_FROM_SCRATCH));
    }

    Proposal held(Key key) {
        Promise promise = promises.get(key);
        return promise == null || promise.mayHaveRow() ? registers.find(key) : Proposal.NONE;
    }

    /// See [Registers#findInMemory].
    void requireInMemory(Key key) {
        if (!promises.containsKey(key)) {
            registers.findInMemory(key);
        }
    }

    /// A ballot after this one passes the floors.
    Ballot floor() {
        return floor.max(absentFloor);
    }

    PaxosMessage.Answer on(PaxosMessage.Ask ask) {
        Proposal held = held(ask.key());
        return switch (ask) {
            case PaxosMessage.Read _ -> new PaxosMessage.Holds(ask.question(), held.ballot());
            case PaxosMessage.Prepare prepare -> prepare(prepare, held);
            case PaxosMessage.Accept accept -> accept(accept, held);
        };
    }

    private PaxosMessage.Answer prepare(PaxosMessage.Prepare ask, Proposal held) {
        Ballot obstacle = obstacle(ask.key(), ask.ballot(), held.ballot());
        if (obstacle != null) {
            return new PaxosMessage.Refused(ask.question(), obstacle);
        }
        cover(ask.ballot());
        if (ask.ballot().isAfter(held.ballot())) {
            promises.putLast(ask.key(), new Promise(ask.ballot(), held.exists(), age));
        }
        return new PaxosMessage.Promised(
                ask.question(),
                held.ballot().isAfter(ask.known()) ? held : Proposal.NONE,
                ledger.pledges().forgotten());
    }

    private PaxosMessage.Answer accept(PaxosMessage.Accept ask, Proposal held) {
        Ballot accepted = held.ballot();
        Ballot ballot = ask.proposal().ballot();
        Ballot obstacle = obstacle(ask.key(), ballot, accepted);
        if (obstacle != null) {
            return new PaxosMessage.Refused(ask.question(), obstacle);
        }
        if (!ballot.equals(accepted)) {
            store(ask.key(), accepted, ask.proposal());
            // Versions that this replica has missed may have other writers.
            site.step.changed(ask.key(), ask.proposal().version() == held.version() + 1 ? ask.writer() : 0);
        }
        return new PaxosMessage.Accepted(ask.question());
    }

    /// The promise that forbids a ballot; null if there is none.
    private @Nullable Ballot obstacle(Key key, Ballot ballot, Ballot accepted) {
        if (!site.safeguards.has(Safeguard.KEEP_PROMISE)) {
            return null;
        }
        Promise own = promises.get(key);
        Ballot promised = floor.max(own == null ? accepted : own.ballot());
        if (own == null && accepted.equals(Ballot.NONE) && !ballot.isAfter(absentFloor)) {
            return promised.max(absentFloor);
        }
        return promised.isAfter(ballot) ? promised : null;
    }

    /// Replaces a register regardless of promises, and keeps those. A voter may take only a later value that a
    /// majority has accepted.
    void copy(Key key, Proposal proposal) {
        Ballot before = held(key).ballot();
        if (before.equals(Ballot.NONE)) {
            // A promise for this key may have become part of that floor.
            floor = floor();
        }
        store(key, before, proposal);
        site.step.changed(key, 0);
    }

    private void store(Key key, Ballot before, Proposal proposal) {
        Promise promise = promises.remove(key);
        if (promise != null && promise.ballot().isAfter(proposal.ballot())) {
            promises.put(key, new Promise(promise.ballot(), true, age));
        }
        cover(proposal.ballot());
        registers.store(key, before, proposal);
    }

    /// Removes an empty register, unless a later value was accepted. A later promise stays.
    void purge(PaxosMessage.Purge purge) {
        if (held(purge.key()).ballot().equals(purge.ballot())) {
            if (site.safeguards.has(Safeguard.REMEMBER_PURGED)) {
                pledge(ledger.pledges().atLeast(Ballot.NONE, 0, purge.forgotten()));
            }
            if (site.safeguards.has(Safeguard.PURGE_RAISES_FLOOR)) {
                absentFloor = absentFloor.max(purge.ballot());
            }
            purges++;
            store(purge.key(), purge.ballot(), Proposal.NONE);
            site.step.count(PaxosMeter.Event.PURGE);
        }
    }

    /// New fencing tokens must exceed this one.
    long tokenFloor() {
        return ledger.pledges().forgotten().token();
    }

    /// How many registers this process has purged.
    long purges() {
        return purges;
    }

    /// Frees the memory of old promises. Call it about once a second.
    void age() {
        age++;
        while (!promises.isEmpty() && age - promises.firstEntry().getValue().age() > AGE_MAX) {
            Promise old = promises.pollFirstEntry().getValue();
            if (old.mayHaveRow()) {
                floor = floor.max(old.ballot());
            } else {
                absentFloor = absentFloor.max(old.ballot());
            }
        }
    }

    /// Agrees to the terms of a request, and reads its page.
    ///
    /// @throws RowOnDisk when the page has to be loaded first
    PaxosMessage.Page page(PaxosMessage.AskPage ask) {
        floor = floor.max(new Ballot(ask.terms().active(), 0, 0, 0));
        cover(floor);
        pledge(ledger.pledges()
                .atLeast(Ballot.NONE, ask.terms().reserved(), ask.terms().forgotten()));
        Ledger.Pledges now = ledger.pledges();
        return new PaxosMessage.Page(
                ask.question(),
                isVoter(),
                Math.max(now.reservedEra(), now.ceiling().era()),
                now.forgotten(),
                registers.page(ask.rows(), ask.withValues()));
    }

    /// The replica is about to be filled. It must not vote with a part of its rows replaced, also after a restart.
    void beginFill() {
        if (ledger.pledges().memory() == Ledger.Memory.WHOLE) {
            pledge(ledger.pledges().with(Ledger.Memory.BLANK, 0));
        }
    }

    /// The replica was filled, and votes from now on.
    void admit(Forgotten forgotten) {
        pledge(ledger.pledges().with(Ledger.Memory.WHOLE, site.epoch()).atLeast(Ballot.NONE, 0, forgotten));
    }

    private void cover(Ballot ballot) {
        if (ballot.isAfter(ledger.pledges().ceiling())) {
            Ballot ceiling = new Ballot(ballot.era(), ballot.round() + CEILING_ROUNDS, 0, 0);
            pledge(ledger.pledges().atLeast(ceiling, 0, Forgotten.NONE));
        }
    }

    private void pledge(Ledger.Pledges next) {
        if (!next.equals(ledger.pledges())) {
            site.step.write(ledger.pledge(next));
        }
    }
}
