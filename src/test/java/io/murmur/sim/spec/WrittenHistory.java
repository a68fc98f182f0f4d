package io.murmur.sim.spec;

import io.murmur.leaderless.replica.RowLane;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Plays a written history of one key on three real replicas, without a network, and checks every reply and read
/// against [ConcurrentKey]. Each line begins with its time in milliseconds:
///
/// | line | meaning |
/// |---|---|
/// | `10 n0 HSET 5 a b` | A [Verb] at replica 0. The number is its value, its expiry time, or both. Names follow. |
/// | `20 exchange 0 1` | These replicas exchange their writes. |
/// | `30 n1 read` | Replica 1 reads the key. |
final class WrittenHistory {
    private static final String KEY = "k";

    private final List<RowLane> lanes;
    private final ConcurrentKey specification;

    /// For each replica, a bit for each command that it has.
    private final long[] seen = new long[3];

    private int steps;
    private View lastRead = View.ABSENT;

    /// @param headElements the number of elements above which a collection gets rows, or 0 for no rows
    WrittenHistory(int headElements, Safeguards safeguards) {
        this.lanes = IntStream.rangeClosed(1, seen.length)
                .mapToObj(node -> new RowLane(node, new RowLimits(headElements, 64, 1_000), safeguards))
                .toList();
        this.specification = new ConcurrentKey(headElements > 0);
    }

    View lastRead() {
        return lastRead;
    }

    /// Returns all views that the specification allows at a replica.
    String allowedAt(int node, long millis) {
        return ConcurrentKey.anyOf(specification.viewsAt(seen[node], millis).stream());
    }

    /// Plays lines up to the first one that the specification rejects.
    @Nullable
    Mismatch play(List<String> lines) {
        for (String line : lines) {
            List<String> words = List.of(line.strip().split(" +", -1));
            Mismatch mismatch = play(Long.parseLong(words.getFirst()), words.get(1), words.subList(2, words.size()));
            if (mismatch != null) {
                return mismatch;
            }
        }
        return null;
    }

    private @Nullable Mismatch play(long millis, String subject, List<String> rest) {
        if (subject.equals("exchange")) {
            exchange(millis, rest.stream().map(Integer::valueOf).toList());
            return null;
        }
        int node = Integer.parseInt(subject.substring(1));
        return rest.getFirst().equals("read") ? read(millis, node) : write(millis, node, commandOf(rest));
    }

    private static Command commandOf(List<String> words) {
        boolean hasNumber = words.size() > 1 && Character.isDigit(words.get(1).charAt(0));
        long number = hasNumber ? Long.parseLong(words.get(1)) : 0;
        return new Command(
                Verb.valueOf(words.getFirst()), words.subList(hasNumber ? 2 : 1, words.size()), number, number);
    }

    private @Nullable Mismatch write(long millis, int node, Command command) {
        Reply reply = lanes.get(node).run(millis, List.of(command.toRequest(KEY)));
        var step = new Step(steps++, node, millis, seen[node], command);
        seen[node] |= 1L << step.index();
        return specification.write(step, OneRedis.textOf(reply));
    }

    private @Nullable Mismatch read(long millis, int node) {
        lastRead = OneRedis.viewOf(((Reply.Array) lanes.get(node).run(millis, OneRedis.readsOf(KEY))).elements());
        return specification.read(seen[node], millis, lastRead);
    }

    /// The second round spreads the corrections that the first has caused.
    private void exchange(long millis, List<Integer> nodes) {
        for (int round = 0; round < 2; round++) {
            nodes.forEach(to -> nodes.forEach(from -> catchUp(millis, to, from)));
        }
    }

    private void catchUp(long millis, int to, int from) {
        if (from != to) {
            lanes.get(to).catchUp(millis, lanes.get(from), Key.of(KEY));
            seen[to] |= seen[from];
        }
    }
}
