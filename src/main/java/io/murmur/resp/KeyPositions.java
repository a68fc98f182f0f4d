package io.murmur.resp;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Describes which arguments of a command are keys. Positions are counted as in the reply to `COMMAND`: the command
/// name is at position 0.
///
/// @param first the position of the first key; 0 if the command has no keys at fixed positions
/// @param last the position of the last key; a negative number counts from the end, so -1 is the last argument
/// @param step the distance from one key to the next
/// @param further how to find the keys that have no fixed positions
/// @param furtherStart the position at which the search for those keys starts
/// @param uses how the command uses its first key, its second key and so on. The last entry applies to all remaining
///     keys.
public record KeyPositions(int first, int last, int step, Further further, int furtherStart, List<Use> uses) {
    /// The ways to find keys whose positions depend on other arguments.
    public enum Further {
        NONE,
        /// An argument gives the number of keys that follow it. The number must be at least 1.
        COUNTED,
        /// Like [#COUNTED], but the number may be 0. Scripts declare their keys this way.
        DECLARED,
        /// Like [#COUNTED], but each key is followed by its value.
        PAIRS,
        /// The keys are the first half of the arguments after `STREAMS`.
        STREAMS,
        /// The key is the argument after `STORE` or `STOREDIST`.
        STORE
    }

    /// How a command uses a key, which determines the permission that a user needs.
    public enum Use {
        /// The command reveals something about the key, but not its value. Any permission for the key is sufficient.
        LOOK(false, false),
        READ(true, false),
        WRITE(false, true),
        BOTH(true, true);

        private final boolean reads;
        private final boolean writes;

        Use(boolean reads, boolean writes) {
            this.reads = reads;
            this.writes = writes;
        }

        public boolean reads() {
            return reads;
        }

        public boolean writes() {
            return writes;
        }
    }

    private static final String INVALID_ARGUMENTS = "Invalid arguments specified for command";

    public KeyPositions {
        uses = List.copyOf(uses);

        // `first` and `step` are both 0 or both positive. A `last` that counts from the start must not precede
        // `first`.
        if (first < 0 || (first == 0) != (step == 0) || (first > 0 && last >= 0 && last < first)) {
            throw new IllegalArgumentException("invalid key positions: " + first + " " + last + " " + step);
        }
        if ((further == Further.NONE) != (furtherStart <= 0)) {
            throw new IllegalArgumentException("invalid start position for further keys: " + furtherStart);
        }
    }

    /// Returns how the command uses a key, regardless of its options.
    ///
    /// @param index the index of the key in the list that [#positionsIn] returns
    Use useOf(int index) {
        return uses.get(Math.min(index, uses.size() - 1));
    }

    /// Returns whether the command can have keys.
    public boolean hasKeys() {
        return first > 0 || furtherStart > 0;
    }

    /// Returns the positions of the keys in `request`.
    ///
    /// @throws CommandError if the request has fewer keys than it declares
    public List<Integer> positionsIn(Request request) {
        int lastPosition = last >= 0 ? Math.min(last, request.size() - 1) : request.size() + last;
        List<Integer> positions = new ArrayList<>();
        for (int position = first; position > 0 && position <= lastPosition; position += step) {
            positions.add(position);
        }
        switch (further) {
            case NONE -> {}
            case COUNTED -> addCounted(request, 1, 1, positions);
            case DECLARED -> addCounted(request, 0, 1, positions);
            case PAIRS -> addCounted(request, 1, 2, positions);
            case STREAMS -> addStreams(request, positions);
            case STORE -> addStoreDestination(request, positions);
        }
        return positions;
    }

    private void addCounted(Request request, int min, int distance, List<Integer> positions) {
        long count = request.number(furtherStart, INVALID_ARGUMENTS);
        if (count < min || count > Math.ceilDiv(request.size() - furtherStart - 1, distance)) {
            throw new CommandError(INVALID_ARGUMENTS);
        }
        IntStream.range(0, (int) count).forEach(key -> positions.add(furtherStart + 1 + distance * key));
    }

    private void addStreams(Request request, List<Integer> positions) {
        int position = furtherStart;
        while (position < request.size() && !request.is(position, "STREAMS")) {
            // Skip the names of the group and the consumer, because either could be `STREAMS`.
            position += request.is(position, "GROUP") ? 3 : 1;
        }
        int argumentsAfterStreams = request.size() - 1 - position;
        if (argumentsAfterStreams <= 0 || argumentsAfterStreams % 2 != 0) {
            throw new CommandError(INVALID_ARGUMENTS);
        }
        IntStream.rangeClosed(position + 1, position + argumentsAfterStreams / 2)
                .forEach(positions::add);
    }

    private void addStoreDestination(Request request, List<Integer> positions) {
        for (int position = furtherStart; position + 1 < request.size(); position++) {
            if (request.is(position, "STORE") || request.is(position, "STOREDIST")) {
                positions.add(++position);
            } else if (request.is(position, "BY") || request.is(position, "GET")) {
                // Skip the pattern of this option, because it could be the word STORE.
                position++;
            }
        }
    }

    /// Returns whether some keys have no fixed positions.
    public boolean areMovable() {
        return further != Further.NONE;
    }
}
