package io.murmur.linear;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Looks for an order of the operations of one group of keys that gives every client its answer.
///
/// It walks through the moments at which operations were sent and answered. An operation gets its place in the order as
/// late as possible: when its answer comes, or when another one needs it before itself (Lowe's just-in-time
/// linearization). Where nothing fits, the latest choice is taken back. What keeps this from taking for ever:
///
/// - Points (operations placed, state) from which no order was found are remembered, and never tried again.
/// - A read that fits gets its place at once, and so does whatever else can change nothing: no other place is better.
/// - A choice that has to do with none of the keys on which everything failed is skipped on the way back, and made
///   again on the way forward.
/// - An operation without an answer gets a place only if that makes a difference to the next one.
final class Search {

    enum Result {
        FOUND,
        NOT_THERE,
        /// The budget was used up, or a key expires.
        UNDECIDED
    }

    private static final int FAILED_MAX = 1_000_000;
    private static final int STATES_MAX = 100;
    private static final int BURST_BITS = 20;

    /// A point of the search. The sum stands for the set of placed operations: two sets have the same one with a
    /// probability of 2^-64.
    private record Point(int event, long placed, State state) {}

    private final Model model;
    private final Events events;
    private final long runsMax;

    private final List<Frame> frames = new ArrayList<>();
    private final Map<Point, BitSet> failed = new HashMap<>();
    /// The choices made last, by event and place in the burst.
    private final Map<Long, Integer> preferred = new HashMap<>();
    private final boolean[] isPlaced;
    private final long[] marks;
    private final OpenOperations answered;
    private final OpenOperations unanswered;
    /// What to take back: operations that were sent (2n) or placed (2n + 1).
    private int[] trail = new int[64];
    private int trailLength;

    private int event;
    private State state;
    private long placed;

    private int latest = Frame.NONE;
    private final Set<State> latestStates = new LinkedHashSet<>();

    /// @param runsMax after how many operations that were run it gives up
    Search(List<Operation> operations, long runsMax) {
        this.runsMax = runsMax;
        model = new Model(operations);
        events = new Events(operations, model);
        isPlaced = new boolean[operations.size()];
        marks = new SplittableRandom(operations.size()).longs(operations.size()).toArray();
        answered = new OpenOperations(operations.size());
        unanswered = new OpenOperations(operations.size());
        state = model.start();
    }

    Result run() {
        while (goOn()) {
            open();
            if (!choose()) {
                return model.runs() > runsMax || model.expiring() != null ? Result.UNDECIDED : Result.NOT_THERE;
            }
        }
        return Result.FOUND;
    }

    /// The operation that was answered when no order was left. Everything sent later has nothing to do with it.
    Operation latest() {
        return events.operations.get(events.operationAt(latest));
    }

    /// What the keys of [#latest] held when it was tried in vain.
    Set<String> latestStates() {
        Set<String> texts = new LinkedHashSet<>();
        latestStates.forEach(found -> texts.add(model.textOf(found, latest())));
        return texts;
    }

    /// The first of `candidates` after which [#latest] would have fitted.
    @Nullable
    Operation fitsBehind(List<Operation> candidates) {
        for (Operation candidate : candidates) {
            for (State found : latestStates) {
                State after = model.run(found, candidate.with(new Operation.Outcome.Unanswered()));
                if (!candidate.equals(latest()) && after != null && model.run(after, latest()) != null) {
                    return candidate;
                }
            }
        }
        return null;
    }

    /// How many operations it has run.
    long runs() {
        return model.runs();
    }

    /// An operation that makes a key expire, if one kept it from a result.
    @Nullable
    Operation expiring() {
        return model.expiring();
    }

    /// Passes events until an operation without a place was answered.
    ///
    /// @return false at the end of the history
    private boolean goOn() {
        for (; event < events.size(); event++) {
            int operation = events.operationAt(event);
            if (!events.isAnswerAt(event)) {
                openOf(operation).append(operation);
                record(operation * 2);
                placeIfIdle(operation);
            } else if (!isPlaced[operation]) {
                return true;
            }
        }
        return false;
    }

    private OpenOperations openOf(int operation) {
        return events.operations.get(operation).isAnswered() ? answered : unanswered;
    }

    private void record(int change) {
        if (trailLength == trail.length) {
            trail = Arrays.copyOf(trail, trailLength * 2);
        }
        trail[trailLength++] = change;
    }

    /// Places an operation that changes nothing if it fits.
    private void placeIfIdle(int operation) {
        if (events.areIdle[operation] && model.run(state, events.operations.get(operation)) != null) {
            place(operation);
        }
    }

    private void place(int operation) {
        openOf(operation).remove(operation);
        isPlaced[operation] = true;
        placed += marks[operation];
        record(operation * 2 + 1);
    }

    private void open() {
        int due = events.operationAt(event);
        Frame before = frames.isEmpty() ? null : frames.getLast();
        int burst = before != null && before.event == event ? before.burst + 1 : 0;
        if (event > latest) {
            latest = event;
            latestStates.clear();
        }
        Integer first = preferred.get(choiceAt(event, burst));
        boolean isOpen = first != null && !isPlaced[first];
        frames.add(new Frame(event, due, isOpen ? first : due, state, trailLength, burst, placed));
    }

    private static long choiceAt(int event, int burst) {
        return ((long) event << BURST_BITS) + burst;
    }

    /// Places one more operation, after it has taken back as many as it must.
    ///
    /// @return false when there is no order, or the budget is used up
    private boolean choose() {
        BitSet known = failed.get(pointOf(frames.getLast()));
        if (known != null) {
            frames.removeLast();
            goBack((BitSet) known.clone());
        }
        while (!frames.isEmpty() && model.runs() <= runsMax) {
            Frame frame = frames.getLast();
            int next = frame.next();
            if (next != Frame.NONE) {
                if (place(frame, next)) {
                    return true;
                }
            } else if (frame.needsOthers()) {
                frame.setOthers(othersOf(frame));
            } else {
                giveUp(frame, frame.blame);
                goBack((BitSet) frame.blame.clone());
            }
        }
        return false;
    }

    private static Point pointOf(Frame frame) {
        return new Point(frame.event, frame.placed, frame.state);
    }

    private boolean place(Frame frame, int operation) {
        State next = model.run(frame.state, events.operations.get(operation));
        if (next == null && operation == frame.due && frame.event == latest && latestStates.size() < STATES_MAX) {
            latestStates.add(frame.state);
        }
        boolean isInVain =
                frame.state.equals(next) && !events.operations.get(operation).isAnswered();
        if (next == null || isInVain || isPointless(frame, operation, next)) {
            return false;
        }
        frame.chosen = operation;
        if (operation == frame.due) {
            preferred.remove(choiceAt(frame.event, frame.burst));
        } else {
            preferred.put(choiceAt(frame.event, frame.burst), operation);
        }
        place(operation);
        state = next;
        for (int other = answered.first(); other != answered.end(); other = answered.after(other)) {
            if (meet(events.keys[operation], events.keys[other])) {
                placeIfIdle(other);
            }
        }
        return true;
    }

    private static boolean meet(int[] some, int[] others) {
        for (int key : some) {
            for (int other : others) {
                if (key == other) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Whether the operation placed just before `operation` need not have been placed: it was not answered and
    /// leaves no trace, or it may as well follow the one that is due.
    private boolean isPointless(Frame frame, int operation, State next) {
        Frame before = frame.burst == 0 ? null : frames.get(frames.size() - 2);
        if (before == null || frame.trail != before.trail + 1) {
            return false;
        }
        Operation earlier = events.operations.get(before.chosen);
        State without = model.run(before.state, events.operations.get(operation));
        boolean isPointless = without != null
                && ((!earlier.isAnswered() && without.equals(next))
                        || (operation == frame.due && next.equals(model.run(without, earlier))));
        if (isPointless) {
            frame.isPartial = true;
            mark(frame.blame, before.chosen);
        }
        return isPointless;
    }

    private void mark(BitSet keys, int operation) {
        for (int key : events.keys[operation]) {
            keys.set(key);
        }
    }

    /// The operations that may have to come before the one that is due: those that share a key with it, or with
    /// another one of them. Of equal ones without an answer the oldest stands for all.
    private int[] othersOf(Frame frame) {
        BitSet keys = new BitSet();
        mark(keys, frame.due);
        int before;
        do {
            before = keys.cardinality();
            reach(answered, keys);
            reach(unanswered, keys);
        } while (keys.cardinality() > before);
        frame.blame.or(keys);
        Set<Integer> twins = new HashSet<>(List.of(events.twins[frame.due]));
        twins.add(events.twins[frame.favourite]);
        return IntStream.concat(touching(answered, keys), touching(unanswered, keys))
                .filter(operation -> twins.add(events.twins[operation]))
                .toArray();
    }

    /// Adds the keys of all operations that share one with `keys`.
    private void reach(OpenOperations open, BitSet keys) {
        for (int operation = open.first(); operation != open.end(); operation = open.after(operation)) {
            if (touches(operation, keys)) {
                mark(keys, operation);
            }
        }
    }

    private IntStream touching(OpenOperations open, BitSet keys) {
        return IntStream.iterate(open.first(), operation -> operation != open.end(), open::after)
                .filter(operation -> touches(operation, keys));
    }

    private boolean touches(int operation, BitSet keys) {
        for (int key : events.keys[operation]) {
            if (keys.get(key)) {
                return true;
            }
        }
        return false;
    }

    /// Remembers that no order leads on from `frame`, the last one, and leaves it.
    private void giveUp(Frame frame, BitSet blame) {
        if (!frame.isPartial && failed.size() < FAILED_MAX) {
            failed.put(pointOf(frame), (BitSet) blame.clone());
        }
        frames.removeLast();
    }

    /// Returns to the latest choice that has to do with `blame`.
    private void goBack(BitSet blame) {
        while (!frames.isEmpty()) {
            Frame frame = frames.getLast();
            boolean matters = takeBack(frame, blame);
            if (matters) {
                frame.blame.or(blame);
                return;
            }
            giveUp(frame, blame);
        }
    }

    /// Takes back all that has happened since `frame`.
    ///
    /// @param blame grows by the keys of all operations that have to do with it
    /// @return whether the choice that was made there has
    private boolean takeBack(Frame frame, BitSet blame) {
        boolean matters = false;
        while (trailLength > frame.trail) {
            int change = trail[--trailLength];
            int operation = change / 2;
            if (change % 2 == 0) {
                openOf(operation).remove(operation);
                continue;
            }
            openOf(operation).putBack(operation);
            isPlaced[operation] = false;
            placed -= marks[operation];
            if (touches(operation, blame)) {
                mark(blame, operation);
                matters = operation == frame.chosen;
            }
        }
        event = frame.event;
        state = frame.state;
        return matters;
    }
}
