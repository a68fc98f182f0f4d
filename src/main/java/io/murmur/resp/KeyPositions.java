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
/// @param furtherAt the position at which the search for those keys starts
/// @param uses how the command uses its first key, its second key and so on. The last entry applies to all remaining
///     keys.
public record KeyPositions(int first, int last, int step, Further further, int furtherAt, List<Use> uses) {
    /// The ways to find keys whose positions depend on other arguments.
    public enum Further {
        NONE,
        /// An argument gives the number of keys that follow it. The number must be at least 1.
        COUNTED,
        /// Like [#COUNTED], but the number may be 0. Scripts declare their keys this way.
        DECLARED,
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
        if ((further == Further.NONE) != (furtherAt <= 0)) {
            throw new IllegalArgumentException("invalid start position for further keys: " + furtherAt);
        }
    }

    /// Returns how the command uses a key, regardless of its options.
    ///
    /// @param index the index of the key in the list that [#in] returns
    Use useOf(int index) {
        return uses.get(Math.min(index, uses.size() - 1));
    }

    /// Returns whether the command can have keys.
    public boolean hasAny() {
        return first > 0 || furtherAt > 0;
    }

    /// Returns the positions of the keys in `request`.
    ///
    /// @throws CommandError if the request has fewer keys than it declares
    public List<Integer> in(Request request) {
        int to = last >= 0 ? Math.min(last, request.size() - 1) : request.size() + last;
        List<Integer> positions = new ArrayList<>();
        for (int at = first; at > 0 && at <= to; at += step) {
            positions.add(at);
        }
        switch (further) {
            case NONE -> {}
            case COUNTED -> addCounted(request, 1, positions);
            case DECLARED -> addCounted(request, 0, positions);
            case STREAMS -> addStreams(request, positions);
            case STORE -> addStored(request, positions);
        }
        return positions;
    }

    private void addCounted(Request request, int min, List<Integer> positions) {
        long count = request.number(furtherAt, INVALID_ARGUMENTS);
        if (count < min || count >= request.size() - furtherAt) {
            throw new CommandError(INVALID_ARGUMENTS);
        }
        IntStream.rangeClosed(furtherAt + 1, furtherAt + (int) count).forEach(positions::add);
    }

    private void addStreams(Request request, List<Integer> positions) {
        int at = furtherAt;
        while (at < request.size() && !request.is(at, "STREAMS")) {
            // Skip the names of the group and the consumer, because either could be `STREAMS`.
            at += request.is(at, "GROUP") ? 3 : 1;
        }
        int following = request.size() - 1 - at;
        if (following <= 0 || following % 2 != 0) {
            throw new CommandError(INVALID_ARGUMENTS);
        }
        IntStream.rangeClosed(at + 1, at + following / 2).forEach(positions::add);
    }

    private void addStored(Request request, List<Integer> positions) {
        for (int at = furtherAt; at + 1 < request.size(); at++) {
            if (request.is(at, "STORE") || request.is(at, "STOREDIST")) {
                positions.add(++at);
            } else if (request.is(at, "BY") || request.is(at, "GET")) {
                // Skip the pattern of this option, because it could be the word STORE.
                at++;
            }
        }
    }

    /// Returns whether some keys have no fixed positions.
    public boolean areMovable() {
        return further != Further.NONE;
    }
}
