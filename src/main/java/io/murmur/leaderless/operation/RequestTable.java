package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.machine.Invariant;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The requests that a coordinator has in flight. Each request has an index in an array, and its correlation id
/// contains that index. So a reply finds its request without hashing. The table is mutable and belongs to one
/// coordinator.
///
/// A correlation id has four parts, from the highest bits to the lowest:
///
/// | part | bits | meaning |
/// |---|---|---|
/// | requester | 12 | identifies this table ([DialogueTable]) |
/// | generation | 32 | increases each time the index is reused, so a late reply never reaches another request |
/// | index | 16 | the position of the request in the array |
/// | phase | 4 | the phase of the request that sent the message |
final class RequestTable {

    static final int CAPACITY_MAX = ReplicationLimits.IN_FLIGHT_MAX;

    private static final int INDEX_SHIFT = Target.PHASE_BITS;
    private static final int GENERATION_SHIFT = INDEX_SHIFT + 16;
    private static final long GENERATION_MASK =
            (1L << (Long.SIZE - DialogueTable.REQUESTER_BITS - GENERATION_SHIFT)) - 1;

    private final long requester;
    private final @Nullable RequestMachine[] machines;
    private final int[] generations;
    /// Whether [#sweep] skips a request until its time in [#restEndNanos].
    private final boolean[] isResting;

    private final long[] restEndNanos;

    /// A stack of the unused indexes.
    private final int[] free;
    private int freeCount;
    /// The index from which all entries of [#machines] are unused.
    private int usedEnd;
    /// The sum of [RequestMachine#heldBytes] over all requests in the table.
    private long heldBytes;

    private int forwardedCount;

    /// Creates an empty table.
    ///
    /// @param requester identifies this table in its correlation ids, see [DialogueTable#requesterOf]
    RequestTable(int capacity, long requester) {
        Invariant.check(capacity > 0 && capacity <= CAPACITY_MAX, "the capacity of a request table must be 1 to 65536");
        this.requester = DialogueTable.prefixOf(requester);
        this.machines = new RequestMachine[capacity];
        this.generations = new int[capacity];
        this.isResting = new boolean[capacity];
        this.restEndNanos = new long[capacity];
        this.free = new int[capacity];
        // Push the indexes in descending order, so that the lowest is used first and sweeps stay short.
        for (int index = capacity - 1; index >= 0; index--) {
            free[freeCount++] = index;
        }
    }

    boolean isFull() {
        return freeCount == 0;
    }

    int capacity() {
        return machines.length;
    }

    /// Returns the number of requests whose operations other nodes have forwarded.
    int forwardedCount() {
        return forwardedCount;
    }

    private static int forwardedCountOf(@Nullable RequestMachine machine) {
        Ticket ticket = machine == null ? null : machine.ticket();
        return ticket != null && ticket.isForwarded() ? 1 : 0;
    }

    int size() {
        return machines.length - freeCount;
    }

    /// Returns the correlation id that the next added request will have. Its phase bits are zero.
    long nextCorrelation() {
        int index = free[freeCount - 1];
        return correlation(index);
    }

    private long correlation(int index) {
        return requester | (generations[index] & GENERATION_MASK) << GENERATION_SHIFT | (long) index << INDEX_SHIFT;
    }

    void add(RequestMachine machine) {
        int index = free[--freeCount];
        machines[index] = machine;
        forwardedCount += forwardedCountOf(machine);
        usedEnd = Math.max(usedEnd, index + 1);
    }

    /// Gives the place of a request to another one with the same ticket.
    void replace(long correlation, RequestMachine machine) {
        machines[indexOf(correlation)] = machine;
        isResting[indexOf(correlation)] = false;
    }

    private static int indexOf(long correlation) {
        return (int) (correlation >>> INDEX_SHIFT) & (CAPACITY_MAX - 1);
    }

    /// Lets sweeps skip a request until the given time, or until it is replaced. Under load, each visit of a request
    /// costs several CPU cache misses.
    void rest(long correlation, long untilNanos) {
        isResting[indexOf(correlation)] = true;
        restEndNanos[indexOf(correlation)] = untilNanos;
    }

    /// Makes the next sweep visit all requests.
    void endRests() {
        Arrays.fill(isResting, 0, usedEnd, false);
    }

    /// Returns the request to which a reply belongs, or null if that request has ended.
    @Nullable
    RequestMachine find(long correlation) {
        int index = indexOf(correlation);
        // Clear the phase bits. Comparing the rest also checks the table and the generation.
        long withoutPhase = correlation >>> INDEX_SHIFT << INDEX_SHIFT;
        return index < machines.length && correlation(index) == withoutPhase ? machines[index] : null;
    }

    /// Passes a reply to its request, within the memory limit for objects.
    ///
    /// A read fails as overloaded if the object in the reply would exceed [ReplicationLimits#readBytesMax].
    /// Otherwise a few clients that read many large objects at once could exhaust the node's memory. The limit does
    /// not apply to small objects, or to a request that is the only one that holds objects.
    void deliverReply(
            RequestMachine machine,
            CoordinatorInput.Replied replied,
            ReplicationLimits limits,
            Now now,
            Outputs<Outcome> out) {
        long bytes = machine.bytesNeededFor(replied.reply());
        boolean isOnlyHolder = heldBytes == machine.heldBytes();
        boolean fitsInMemory = bytes <= 2L * limits.inlineObjectBytesMax()
                || isOnlyHolder
                || heldBytes + bytes <= limits.readBytesMax();
        Ticket ticket = machine.ticket();
        if (machine instanceof ReadMachine && ticket != null && !fitsInMemory) {
            ticket.fail(Failure.OVERLOADED, out);
        } else if (fitsInMemory
                || !(machine instanceof PushMachine || machine instanceof WriteMachine)
                || machine.heldBytes() > 0) {
            // If a write does not fit into memory, its reply is dropped, and arrives again after the next resend. A
            // write that already holds memory continues, so that it can finish and free that memory.
            long previousBytes = machine.heldBytes();
            machine.onReply(replied.from(), replied.reply(), now, out);
            heldBytes += machine.heldBytes() - previousBytes;
        }
    }

    /// Removes a request that is done, and frees its index.
    void remove(long correlation) {
        free(indexOf(correlation));
    }

    private void free(int index) {
        RequestMachine machine = machines[index];
        heldBytes -= machine == null ? 0 : machine.heldBytes();
        forwardedCount -= forwardedCountOf(machine);
        machines[index] = null;
        isResting[index] = false;
        generations[index]++;
        free[freeCount++] = index;
    }

    /// Passes every request that does not [rest][#rest] to `visitor`, in the order of their indexes. Removes each
    /// request that is done after the visit.
    void sweep(Now now, Consumer<RequestMachine> visitor) {
        for (int index = 0; index < usedEnd; index++) {
            RequestMachine machine = machines[index];
            if (machine != null && (!isResting[index] || now.hasReached(restEndNanos[index]))) {
                visitor.accept(machine);
                // The visitor may have replaced the request.
                if (Objects.requireNonNullElse(machines[index], machine).isDone()) {
                    free(index);
                }
            }
        }
        while (usedEnd > 0 && machines[usedEnd - 1] == null) {
            usedEnd--;
        }
    }
}
