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

/// Searches for a linearization of one group of operations: an order in which every operation gets the reply that its
/// client received.
///
/// The search walks through the requests and replies in time order ([Events]). To *place* an operation is to append
/// it to the order. Each operation is placed as late as possible: when its reply arrives, or when another operation
/// needs its effect (Lowe's just-in-time linearization). If no operation fits, the search undoes its latest choice.
///
/// These optimizations keep the search fast:
///
/// - Memoization: a combination of placed operations and state that has failed is never tried again.
/// - An operation that changes nothing, such as a read, is placed as soon as it fits. No later position is better.
/// - Backjumping: backtracking skips a choice that involves none of the keys that caused the failure. The same choice
///   is made again on the way forward.
/// - An operation without a reply is placed only if it affects the next operation.
final class Search {

    enum Result {
        FOUND,
        NO_ORDER,
        /// The budget was used up, or the result depends on a key that expires.
        UNDECIDED
    }

    private static final int FAILED_MAX = 1_000_000;
    private static final int STATES_MAX = 100;
    private static final int BURST_BITS = 20;

    /// A point of the search, for memoization. `placed` is a hash of the set of placed operations. Two sets collide
    /// with a probability of 2^-64.
    private record Point(int event, long placed, State state) {}

    private final Model model;
    private final Events events;
    private final long runsMax;

    private final List<Frame> frames = new ArrayList<>();
    /// The points from which no valid order continues, each with the keys that caused the failure.
    private final Map<Point, BitSet> failed = new HashMap<>();
    /// The most recent choices, keyed by the event and the position among the choices at that event.
    private final Map<Long, Integer> preferred = new HashMap<>();
    private final boolean[] isPlaced;
    private final long[] operationHashes;
    private final OpenOperations answered;
    private final OpenOperations unanswered;
    /// The undo trail. The entry 2n means that operation n was sent, and 2n + 1 that it was placed.
    private int[] trail = new int[64];
    private int trailLength;

    private int event;
    private State state;
    private long placed;

    /// The furthest event at which the search had to make a choice.
    private int latest = Frame.NONE;
    private final Set<State> latestStates = new LinkedHashSet<>();

    /// @param runsMax the number of runs of operations after which the search stops as undecided
    Search(List<Operation> operations, long runsMax) {
        this.runsMax = runsMax;
        model = new Model(operations);
        events = new Events(operations, model);
        isPlaced = new boolean[operations.size()];
        operationHashes =
                new SplittableRandom(operations.size()).longs(operations.size()).toArray();
        answered = new OpenOperations(operations.size());
        unanswered = new OpenOperations(operations.size());
        state = model.start();
    }

    Result run() {
        while (advance()) {
            open();
            if (!choose()) {
                return model.runs() > runsMax || model.expiring() != null ? Result.UNDECIDED : Result.NO_ORDER;
            }
        }
        return Result.FOUND;
    }

    /// Returns the operation whose reply is the furthest point that the search reached. Operations sent after that
    /// reply play no part in the failure.
    Operation latest() {
        return events.operations.get(events.operationAt(latest));
    }

    /// Returns the values that the keys of [#latest] had in the failed attempts to place it.
    Set<String> latestStates() {
        Set<String> texts = new LinkedHashSet<>();
        latestStates.forEach(found -> texts.add(model.textOf(found, latest())));
        return texts;
    }

    /// Returns the first of `candidates` after which [#latest] would have fitted, or null.
    @Nullable
    Operation fitsAfter(List<Operation> candidates) {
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

    /// Returns the number of times that an operation was run.
    long runs() {
        return model.runs();
    }

    /// Returns an operation that sets an expiry and so prevented a result, or null.
    @Nullable
    Operation expiring() {
        return model.expiring();
    }

    /// Advances through the events until it reaches the reply to an operation that is not placed.
    ///
    /// @return false at the end of the history
    private boolean advance() {
        for (; event < events.size(); event++) {
            int operation = events.operationAt(event);
            if (!events.isAnswerAt(event)) {
                openOf(operation).append(operation);
                record(operation * 2);
                placeIfChangesNothing(operation);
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

    /// Places the operation if it changes nothing and its reply fits the current state.
    private void placeIfChangesNothing(int operation) {
        if (events.changedNothing[operation] && model.run(state, events.operations.get(operation)) != null) {
            place(operation);
        }
    }

    private void place(int operation) {
        openOf(operation).remove(operation);
        isPlaced[operation] = true;
        placed += operationHashes[operation];
        record(operation * 2 + 1);
    }

    /// Pushes a frame for the reply at the current event.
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

    /// Places one more operation, and backtracks first if necessary.
    ///
    /// @return false if there is no valid order, or the budget is used up
    private boolean choose() {
        BitSet known = failed.get(pointOf(frames.getLast()));
        if (known != null) {
            frames.removeLast();
            backjump((BitSet) known.clone());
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
                popFailed(frame, frame.conflictKeys);
                backjump((BitSet) frame.conflictKeys.clone());
            }
        }
        return false;
    }

    private static Point pointOf(Frame frame) {
        return new Point(frame.event, frame.placed, frame.state);
    }

    /// Tries to place `operation` as the frame's choice, and returns whether it fits.
    private boolean place(Frame frame, int operation) {
        State next = model.run(frame.state, events.operations.get(operation));
        if (next == null && operation == frame.due && frame.event == latest && latestStates.size() < STATES_MAX) {
            latestStates.add(frame.state);
        }
        boolean hasNoEffect =
                frame.state.equals(next) && !events.operations.get(operation).isAnswered();
        if (next == null || hasNoEffect || isPointless(frame, operation, next)) {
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
        // The new state may let waiting reads of the same keys fit.
        for (int other = answered.first(); other != answered.end(); other = answered.after(other)) {
            if (shareKey(events.keys[operation], events.keys[other])) {
                placeIfChangesNothing(other);
            }
        }
        return true;
    }

    private static boolean shareKey(int[] some, int[] others) {
        for (int key : some) {
            for (int other : others) {
                if (key == other) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Returns whether placing the previous operation before `operation` was unnecessary. That is so if the
    /// previous operation has no reply and leaves no trace, or if it could equally follow the due operation.
    private boolean isPointless(Frame frame, int operation, State next) {
        Frame before = frame.burst == 0 ? null : frames.get(frames.size() - 2);
        // The check applies only if the previous choice, and nothing else, was placed since the previous frame.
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
            mark(frame.conflictKeys, before.chosen);
        }
        return isPointless;
    }

    private void mark(BitSet keys, int operation) {
        for (int key : events.keys[operation]) {
            keys.set(key);
        }
    }

    /// Returns the operations that may have to precede the due operation: those that share a key with it, directly
    /// or transitively. Of several identical operations without a reply, only the oldest is returned.
    private int[] othersOf(Frame frame) {
        BitSet keys = new BitSet();
        mark(keys, frame.due);
        int before;
        do {
            before = keys.cardinality();
            reach(answered, keys);
            reach(unanswered, keys);
        } while (keys.cardinality() > before);
        frame.conflictKeys.or(keys);
        Set<Integer> twins = new HashSet<>(List.of(events.firstEquivalent[frame.due]));
        twins.add(events.firstEquivalent[frame.preferred]);
        return IntStream.concat(touching(answered, keys), touching(unanswered, keys))
                .filter(operation -> twins.add(events.firstEquivalent[operation]))
                .toArray();
    }

    /// Adds to `keys` the keys of all operations that share a key with it.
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

    /// Records that no valid order continues from `frame`, which must be the top frame, and pops it.
    private void popFailed(Frame frame, BitSet conflictKeys) {
        if (!frame.isPartial && failed.size() < FAILED_MAX) {
            failed.put(pointOf(frame), (BitSet) conflictKeys.clone());
        }
        frames.removeLast();
    }

    /// Backtracks to the latest choice that involves the keys in `conflictKeys`.
    private void backjump(BitSet conflictKeys) {
        while (!frames.isEmpty()) {
            Frame frame = frames.getLast();
            boolean matters = undo(frame, conflictKeys);
            if (matters) {
                frame.conflictKeys.or(conflictKeys);
                return;
            }
            popFailed(frame, conflictKeys);
        }
    }

    /// Undoes everything that has happened since `frame` was created.
    ///
    /// @param conflictKeys the keys that caused the failure. The keys of each undone operation that touches them
    ///     are added
    /// @return whether the operation chosen in `frame` touches these keys
    private boolean undo(Frame frame, BitSet conflictKeys) {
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
            placed -= operationHashes[operation];
            if (touches(operation, conflictKeys)) {
                mark(conflictKeys, operation);
                matters = operation == frame.chosen;
            }
        }
        event = frame.event;
        state = frame.state;
        return matters;
    }
}
