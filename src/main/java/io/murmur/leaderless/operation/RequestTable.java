package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.machine.Invariant;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The requests in flight, found by correlation without hashing. Mutable, owned by one coordinator.
///
/// A correlation consists of the asker ([DialogueTable], 12 bits), generation (32 bits), place (16 bits) and phase (4
/// bits). Each reuse of a place has a new generation, so a late reply never reaches another request.
final class RequestTable {

    static final int PLACES_MAX = ReplicationLimits.IN_FLIGHT_MAX;

    private static final int PLACE_SHIFT = Target.PHASE_BITS;
    private static final int GENERATION_SHIFT = PLACE_SHIFT + 16;
    private static final long GENERATION_MASK = (1L << (Long.SIZE - DialogueTable.ASKER_BITS - GENERATION_SHIFT)) - 1;

    private final long asker;
    private final @Nullable RequestMachine[] machines;
    private final int[] generations;
    private final int[] free;
    private int freeCount;
    /// All places from this one on are free.
    private int end;
    private long heldBytes;

    /// @param asker see [DialogueTable#askerOf]
    RequestTable(int capacity, long asker) {
        Invariant.check(capacity > 0 && capacity <= PLACES_MAX, "a table has 1 to 65536 places");
        this.asker = DialogueTable.prefixOf(asker);
        this.machines = new RequestMachine[capacity];
        this.generations = new int[capacity];
        this.free = new int[capacity];
        for (int place = capacity - 1; place >= 0; place--) {
            free[freeCount++] = place;
        }
    }

    boolean isFull() {
        return freeCount == 0;
    }

    int size() {
        return machines.length - freeCount;
    }

    /// The correlation of the next request that is added; its phase bits are zero.
    long nextCorrelation() {
        int place = free[freeCount - 1];
        return correlation(place);
    }

    private long correlation(int place) {
        return asker | (generations[place] & GENERATION_MASK) << GENERATION_SHIFT | (long) place << PLACE_SHIFT;
    }

    void add(RequestMachine machine) {
        int place = free[--freeCount];
        machines[place] = machine;
        end = Math.max(end, place + 1);
    }

    /// The request to which a reply belongs; null if it has ended.
    @Nullable
    RequestMachine find(long correlation) {
        int place = (int) (correlation >>> PLACE_SHIFT) & (PLACES_MAX - 1);
        long phaseless = correlation >>> PLACE_SHIFT << PLACE_SHIFT;
        return place < machines.length && correlation(place) == phaseless ? machines[place] : null;
    }

    /// Passes a reply to its request. A read fails as overloaded if the object in the reply does not fit into memory
    /// beside those of other requests. Otherwise a few clients that read many large objects at once could exhaust
    /// the node's memory. Small objects are always accepted, and so are all objects of a request that is the only
    /// one to hold any.
    void hear(
            RequestMachine machine,
            CoordinatorInput.Replied replied,
            ReplicationLimits limits,
            Now now,
            Outputs<Outcome> out) {
        long bytes = replied.reply().objectBytes();
        boolean isAlone = heldBytes == machine.heldBytes();
        boolean hasRoom =
                bytes <= 2L * limits.unaskedBytesMax() || isAlone || heldBytes + bytes <= limits.readBytesMax();
        Ticket ticket = machine.ticket();
        if (machine instanceof ReadMachine && ticket != null && !hasRoom) {
            ticket.fail(Failure.OVERLOADED, out);
        } else {
            long before = machine.heldBytes();
            machine.on(replied.from(), replied.reply(), now, out);
            heldBytes += machine.heldBytes() - before;
        }
    }

    /// Frees the place of a request that is done.
    void remove(long correlation) {
        free((int) (correlation >>> PLACE_SHIFT) & (PLACES_MAX - 1));
    }

    private void free(int place) {
        RequestMachine machine = machines[place];
        heldBytes -= machine == null ? 0 : machine.heldBytes();
        machines[place] = null;
        generations[place]++;
        free[freeCount++] = place;
    }

    /// Passes every request to `visitor`, in the order of their places. Removes those that are done afterwards.
    void sweep(Consumer<RequestMachine> visitor) {
        for (int place = 0; place < end; place++) {
            RequestMachine machine = machines[place];
            if (machine != null) {
                visitor.accept(machine);
                if (machine.isDone()) {
                    free(place);
                }
            }
        }
        while (end > 0 && machines[end - 1] == null) {
            end--;
        }
    }
}
