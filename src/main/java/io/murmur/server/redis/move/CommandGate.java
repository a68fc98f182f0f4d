package io.murmur.server.redis.move;

import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.engine.WriteKind;
import io.murmur.engine.lock.LockCommands;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.CommandKeys;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Decides which commands of clients must wait for a move of keys: all that may use the namespace during the pause, and
/// some writes while the mover slows them down. Thread-safe.
///
/// Only the epoch decides whether commands are held. The mover's leases expire, so that a dead mover neither slows
/// writes nor keeps a member from proposing the end of the pause.
public final class CommandGate {

    private static final long PACE_LEASE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /// Slowed writes may catch up by this much, because their connections check only every few milliseconds.
    private static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /// How a command can use the moving namespace.
    public enum Use {
        NONE,
        READ,
        WRITE
    }

    private final NamespaceSource namespaces;
    private final CommandTable table;
    private final LongSupplier nanoClock;
    private final Safeguards safeguards;
    private final WriteLatency writeLatency = new WriteLatency();
    private long holdUntilNanos;
    private long paceUntilNanos;
    private long nanosPerWrite;
    private long nextWriteNanos;

    /// The last run in which a client may have taken a lock.
    private volatile long lockRun;

    public CommandGate(NamespaceSource namespaces, CommandTable table, LongSupplier nanoClock, Safeguards safeguards) {
        this.safeguards = safeguards;
        this.namespaces = namespaces;
        this.table = table;
        this.nanoClock = nanoClock;
        this.holdUntilNanos = nanoClock.getAsLong();
        this.paceUntilNanos = holdUntilNanos;
        this.nextWriteNanos = holdUntilNanos;
    }

    /// Returns the time by which waits for this gate are measured.
    public long nanoTime() {
        return nanoClock.getAsLong();
    }

    public WriteLatency writeLatency() {
        return writeLatency;
    }

    /// Returns the move that is not decided yet, or null if there is none.
    public @Nullable KeyMove openMove() {
        KeyMove move = namespaces.current().move();
        return move == null || move.isDecided() ? null : move;
    }

    /// Returns false if no move can affect any command, which is so until the first one begins.
    public boolean hasHadMove() {
        Namespaces current = namespaces.current();
        return current.move() != null || current.switches().count() > 0;
    }

    /// Returns whether the mover may still write to the hidden copy of this run.
    public boolean isOpen(long run) {
        KeyMove move = openMove();
        return move != null && move.run() == run;
    }

    /// Returns whether a command may start now. It counts as started if so.
    ///
    /// @param mayHold false for a command that must run although the pause has begun
    public boolean admits(Request request, boolean mayHold) {
        KeyMove move = openMove();
        if (move == null) {
            return true;
        }
        Request command = WriteKind.unwrap(request);
        boolean isHeld =
                move.phase() == KeyMove.Phase.PAUSED && mayHold && safeguards.has(Safeguard.MOVE_HOLDS_COMMANDS);
        Use use = useOf(command);
        // The writes of a transaction take their turns when they are queued.
        boolean needsTurn = use == Use.WRITE && move.phase() == KeyMove.Phase.COPYING && !command.is(0, "EXEC");
        if (use == Use.NONE) {
            return !(isHeld && command.is(0, "MULTI"));
        } else if (isHeld || (needsTurn && !takeTurn())) {
            return false;
        }
        CommandFacts facts = factsOf(table, command);
        if (facts != null
                && (LockCommands.NAMES.contains(facts.name()) || facts.group().equals("scripting"))) {
            lockRun = move.run();
        }
        return true;
    }

    /// Returns how a request can use the moving namespace. A data command without keys can use any namespace.
    public Use useOf(Request request) {
        Request command = WriteKind.unwrap(request);
        CommandFacts facts = factsOf(table, command);
        if (facts == null) {
            return Use.NONE;
        }
        Namespaces current = namespaces.current();
        List<Integer> positions = CommandKeys.positionsOf(facts, command);
        boolean isRead = facts.flags().contains("readonly");
        boolean isUsed = positions.isEmpty()
                ? isRead
                        || facts.name().startsWith("FLUSH")
                        || facts.name().equals("EXEC")
                        || (facts.group().equals("scripting") && facts.keys().hasKeys())
                : positions.stream().anyMatch(position -> current.isMoving(Key.ofOwned(command.bytesAt(position))));
        return !isUsed ? Use.NONE : isRead ? Use.READ : Use.WRITE;
    }

    /// Returns null unless the command exists and has a valid number of arguments.
    static @Nullable CommandFacts factsOf(CommandTable table, Request command) {
        CommandFacts named = table.find(command.bytesAt(0));
        CommandFacts facts = named != null && table.isContainer(named) ? table.findSubcommand(command) : named;
        return facts != null && facts.acceptsArgumentCount(command.size()) ? facts : null;
    }

    private synchronized boolean takeTurn() {
        long now = nanoClock.getAsLong();
        if (nanosPerWrite == 0 || now - paceUntilNanos >= 0) {
            return true;
        } else if (now - nextWriteNanos < 0) {
            return false;
        }
        nextWriteNanos = (now - nextWriteNanos > BURST_NANOS ? now - BURST_NANOS : nextWriteNanos) + nanosPerWrite;
        return true;
    }

    /// Records what the mover asks for.
    ///
    /// @param holdMillis for how long a pause may last from now on
    /// @param writesPerSecond the limit for this node, or 0 for none
    synchronized void renew(long holdMillis, long writesPerSecond) {
        long now = nanoClock.getAsLong();
        holdUntilNanos = now + TimeUnit.MILLISECONDS.toNanos(holdMillis);
        paceUntilNanos = now + PACE_LEASE_NANOS;
        nanosPerWrite = writesPerSecond == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / writesPerSecond;
    }

    /// Returns whether the mover has asked for a pause that includes the present.
    public synchronized boolean mayHoldCommands() {
        return nanoClock.getAsLong() - holdUntilNanos < 0;
    }

    boolean mayHaveIssuedTokens(long run) {
        return lockRun == run;
    }
}
