package io.murmur.lab.linear;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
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

    private static final int FAILED_POINTS_MAX = 1_000_000;
    private static final int STATES_MAX = 100;
    private static final int CHOICE_INDEX_BITS = 20;

    /// A point of the search, for memoization. `placedHash` is a hash of the set of placed operations. Two sets collide
    /// with a probability of 2^-64.
    private record Point(int event, long placedHash, State state) {}

    private final Model model;
    private final Events events;
    private final long runsMax;
    private final Shortcut shortcut;

    private final List<Frame> frames = new ArrayList<>();
    /// The points from which no valid order continues, each with the keys that caused the failure.
    private final Map<Point, BitSet> failedPoints = new HashMap<>();
    /// The most recent choices, keyed by the event and the position among the choices at that event.
    private final Map<Long, Integer> preferred = new HashMap<>();
    private final boolean[] isPlaced;
    private final long[] operationHashes;
    private final OpenOperations answered;
    private final OpenOperations unanswered;
    /// Working space of [#alternativesOf].
    private final int[] candidates;

    private final BitSet seenEquivalents = new BitSet();
    /// The undo trail. The entry 2n means that operation n was sent, and 2n + 1 that it was placed.
    private int[] trail = new int[64];
    private int trailLength;

    private int event;
    private State state;
    private long placedHash;

    /// The furthest event at which the search had to make a choice.
    private int latest = Frame.NONE;
    private final Set<State> latestStates = new LinkedHashSet<>();

    /// @param runsMax the number of runs of operations after which the search stops as undecided
    Search(List<Operation> operations, long runsMax) {
        this(operations, runsMax, Shortcut.NONE);
    }

    /// Creates a search that may miss orders. Only its result [Result#FOUND] has a meaning.
    Search(List<Operation> operations, long runsMax, Shortcut shortcut) {
        this.runsMax = runsMax;
        this.shortcut = shortcut;
        model = new Model();
        events = new Events(operations, model);
        isPlaced = new boolean[operations.size()];
        operationHashes =
                new SplittableRandom(operations.size()).longs(operations.size()).toArray();
        answered = new OpenOperations(operations.size());
        unanswered = new OpenOperations(operations.size());
        candidates = new int[operations.size()];
        state = model.initialState();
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
        latestStates.forEach(failedState -> texts.add(model.textOf(failedState, latest())));
        return texts;
    }

    /// Returns the first of `candidates` after which [#latest] would have fitted, or null.
    @Nullable
    Operation fitsAfter(List<Operation> candidates) {
        for (Operation candidate : candidates) {
            for (State failedState : latestStates) {
                State after = model.run(failedState, candidate.withOutcome(new Operation.Outcome.Unanswered()));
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
                openListOf(operation).append(operation);
                pushTrail(operation * 2);
                placeIfChangesNothing(operation);
            } else if (!isPlaced[operation]) {
                return true;
            }
        }
        return false;
    }

    private OpenOperations openListOf(int operation) {
        return events.operations.get(operation).isAnswered() ? answered : unanswered;
    }

    private void pushTrail(int change) {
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
        openListOf(operation).remove(operation);
        isPlaced[operation] = true;
        placedHash += operationHashes[operation];
        pushTrail(operation * 2 + 1);
    }

    /// Pushes a frame for the reply at the current event.
    private void open() {
        int due = events.operationAt(event);
        Frame previous = frames.isEmpty() ? null : frames.getLast();
        int choicesAtEvent = previous != null && previous.event == event ? previous.choicesAtEvent + 1 : 0;
        if (event > latest) {
            latest = event;
            latestStates.clear();
        }
        Integer first = preferred.get(choiceKey(event, choicesAtEvent));
        int next = first != null && !isPlaced[first] ? first : due;
        frames.add(new Frame(event, due, next, state, trailLength, choicesAtEvent, placedHash));
    }

    private static long choiceKey(int event, int choicesAtEvent) {
        return ((long) event << CHOICE_INDEX_BITS) + choicesAtEvent;
    }

    /// Places one more operation, and backtracks first if necessary.
    ///
    /// @return false if there is no valid order, or the budget is used up
    private boolean choose() {
        BitSet cachedConflictKeys = failedPoints.get(pointOf(frames.getLast()));
        if (cachedConflictKeys != null) {
            frames.removeLast();
            backjump((BitSet) cachedConflictKeys.clone());
        }
        while (!frames.isEmpty() && model.runs() <= runsMax) {
            Frame frame = frames.getLast();
            int next = frame.next();
            if (next != Frame.NONE) {
                if (place(frame, next)) {
                    return true;
                }
            } else if (frame.needsAlternatives()) {
                frame.setAlternatives(alternativesOf(frame));
            } else {
                popFailed(frame, frame.conflictKeys);
                backjump((BitSet) frame.conflictKeys.clone());
            }
        }
        return false;
    }

    private static Point pointOf(Frame frame) {
        return new Point(frame.event, frame.placedHash, frame.state);
    }

    /// Tries to place `operation` as the frame's choice, and returns whether it fits.
    private boolean place(Frame frame, int operation) {
        State next = model.run(frame.state, events.operations.get(operation));
        if (next == null
                && operation == frame.dueOperation
                && frame.event == latest
                && latestStates.size() < STATES_MAX) {
            latestStates.add(frame.state);
        }
        boolean hasNoEffect =
                frame.state.equals(next) && !events.operations.get(operation).isAnswered();
        if (next == null || hasNoEffect || isRedundant(frame, operation, next)) {
            return false;
        }
        frame.chosen = operation;
        if (operation == frame.dueOperation) {
            preferred.remove(choiceKey(frame.event, frame.choicesAtEvent));
        } else {
            preferred.put(choiceKey(frame.event, frame.choicesAtEvent), operation);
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

    private static boolean shareKey(int[] keys, int[] others) {
        for (int key : keys) {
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
    private boolean isRedundant(Frame frame, int operation, State next) {
        Frame previous = frame.choicesAtEvent == 0 ? null : frames.get(frames.size() - 2);
        // The check applies only if the previous choice, and nothing else, was placed since the previous frame.
        if (previous == null || frame.trailLength != previous.trailLength + 1) {
            return false;
        }
        Operation earlier = events.operations.get(previous.chosen);
        State stateWithoutPrevious = model.run(previous.state, events.operations.get(operation));
        boolean isRedundant = stateWithoutPrevious != null
                && ((!earlier.isAnswered() && stateWithoutPrevious.equals(next))
                        || (operation == frame.dueOperation && next.equals(model.run(stateWithoutPrevious, earlier))));
        if (isRedundant) {
            frame.isPartial = true;
            addKeysOf(frame.conflictKeys, previous.chosen);
        }
        return isRedundant;
    }

    private void addKeysOf(BitSet keys, int operation) {
        for (int key : events.keys[operation]) {
            keys.set(key);
        }
    }

    /// Returns the operations that may have to precede the due operation: those that share a key with it, directly
    /// or transitively. Of several identical operations without a reply, only one is returned.
    private int[] alternativesOf(Frame frame) {
        int count = collectCandidates(frame);
        BitSet keys = new BitSet();
        addKeysOf(keys, frame.dueOperation);
        int previous;
        do {
            previous = keys.cardinality();
            for (int i = 0; i < count; i++) {
                if (touches(candidates[i], keys)) {
                    addKeysOf(keys, candidates[i]);
                }
            }
        } while (keys.cardinality() > previous);
        frame.conflictKeys.or(keys);
        seenEquivalents.clear();
        seenEquivalents.set(events.firstEquivalent[frame.dueOperation]);
        seenEquivalents.set(events.firstEquivalent[frame.preferred]);
        int kept = 0;
        for (int i = 0; i < count; i++) {
            int operation = candidates[i];
            if (touches(operation, keys) && !seenEquivalents.get(events.firstEquivalent[operation])) {
                seenEquivalents.set(events.firstEquivalent[operation]);
                candidates[kept++] = operation;
            }
        }
        return Arrays.copyOf(candidates, kept);
    }

    /// Writes the open operations that the top frame may place to [#candidates], and returns their number.
    private int collectCandidates(Frame frame) {
        int count = 0;
        for (int operation = answered.first(); operation != answered.end(); operation = answered.after(operation)) {
            candidates[count++] = operation;
        }
        int inRow = 0;
        for (int back = 1; back <= frame.choicesAtEvent; back++) {
            inRow += events.operations
                            .get(frames.get(frames.size() - 1 - back).chosen)
                            .isAnswered()
                    ? 0
                    : 1;
        }
        int firstUnanswered = count;
        for (int other = unanswered.first(); other != unanswered.end(); other = unanswered.after(other)) {
            if (shortcut.allows(inRow, frame.event - events.requestOf(other))) {
                candidates[count++] = other;
            }
        }
        // A shortcut tries the newest operation first. Older ones have probably been lost.
        for (int low = firstUnanswered, high = count - 1;
                low < high && !shortcut.equals(Shortcut.NONE);
                low++, high--) {
            int older = candidates[low];
            candidates[low] = candidates[high];
            candidates[high] = older;
        }
        return count;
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
        if (!frame.isPartial && failedPoints.size() < FAILED_POINTS_MAX) {
            failedPoints.put(pointOf(frame), (BitSet) conflictKeys.clone());
        }
        frames.removeLast();
    }

    /// Backtracks to the latest choice that involves the keys in `conflictKeys`.
    private void backjump(BitSet conflictKeys) {
        while (!frames.isEmpty()) {
            Frame frame = frames.getLast();
            boolean isRelevant = undo(frame, conflictKeys);
            if (isRelevant) {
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
        boolean isRelevant = false;
        while (trailLength > frame.trailLength) {
            int change = trail[--trailLength];
            int operation = change / 2;
            if (change % 2 == 0) {
                openListOf(operation).remove(operation);
                continue;
            }
            openListOf(operation).restore(operation);
            isPlaced[operation] = false;
            placedHash -= operationHashes[operation];
            if (touches(operation, conflictKeys)) {
                addKeysOf(conflictKeys, operation);
                isRelevant = operation == frame.chosen;
            }
        }
        event = frame.event;
        state = frame.state;
        return isRelevant;
    }
}
