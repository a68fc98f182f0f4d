package io.murmur.resp;

import io.murmur.bytes.MalformedBytes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Where the keys of a command stand among its arguments, counted as `COMMAND` counts them: the name is 0.
///
/// @param first position of the first key; 0 if the command has no keys at fixed positions
/// @param last position of the last key; negative numbers count from the end, -1 is the last argument
/// @param step distance from one key to the next
/// @param further how keys are found that have no fixed positions
/// @param furtherAt the position from which on they are looked for
/// @param uses what the command does with the first key, the second and so on; the last one holds for all others
public record KeyPositions(int first, int last, int step, Further further, int furtherAt, List<Use> uses) {
    /// Keys whose positions depend on other arguments.
    public enum Further {
        NONE,
        /// As many as a number before them says, at least one.
        COUNTED,
        /// The same for scripts, which may have none.
        DECLARED,
        /// The first half of what follows `STREAMS`.
        STREAMS,
        /// What follows `STORE` or `STOREDIST`.
        STORE
    }

    /// What a command does with a key, as far as a user needs permission for it.
    public enum Use {
        /// Tells something of the key, but not what it holds. Any permission for the key will do.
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

    private static final String MISCOUNTED = "Invalid arguments specified for command";

    public KeyPositions {
        uses = List.copyOf(uses);

        if (first < 0 || (first == 0) != (step == 0) || (first > 0 && last >= 0 && last < first)) {
            throw new IllegalArgumentException("keys cannot stand at " + first + " " + last + " " + step);
        }
        if ((further == Further.NONE) != (furtherAt <= 0)) {
            throw new IllegalArgumentException("keys cannot be looked for at " + furtherAt);
        }
    }

    /// What the command does with the key at `index` of those that [#in] returns, regardless of options.
    Use useOf(int index) {
        return uses.get(Math.min(index, uses.size() - 1));
    }

    /// Whether the command can have keys.
    public boolean hasAny() {
        return first > 0 || furtherAt > 0;
    }

    /// The positions of the keys in `request`.
    ///
    /// @throws MalformedBytes when the request has fewer keys than it says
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
        long count = request.number(furtherAt, MISCOUNTED);
        if (count < min || count >= request.size() - furtherAt) {
            throw new MalformedBytes(MISCOUNTED);
        }
        IntStream.rangeClosed(furtherAt + 1, furtherAt + (int) count).forEach(positions::add);
    }

    private void addStreams(Request request, List<Integer> positions) {
        int at = furtherAt;
        while (at < request.size() && !request.is(at, "STREAMS")) {
            // A group or consumer may have any name.
            at += request.is(at, "GROUP") ? 3 : 1;
        }
        int behind = request.size() - 1 - at;
        if (behind <= 0 || behind % 2 != 0) {
            throw new MalformedBytes(MISCOUNTED);
        }
        IntStream.rangeClosed(at + 1, at + behind / 2).forEach(positions::add);
    }

    private void addStored(Request request, List<Integer> positions) {
        for (int at = furtherAt; at + 1 < request.size(); at++) {
            if (request.is(at, "STORE") || request.is(at, "STOREDIST")) {
                positions.add(++at);
            } else if (request.is(at, "BY") || request.is(at, "GET")) {
                at++;
            }
        }
    }

    /// Whether some keys have no fixed positions.
    public boolean areMovable() {
        return further != Further.NONE;
    }
}
