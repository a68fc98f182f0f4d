package io.murmur.linear;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/// Shrinks a history that is not linearizable to a small counterexample. The counterexample fails at the same reply
/// as the whole history, with the same possible values before that reply.
///
/// The algorithm starts with the latest operations, and adds earlier ones until the failure is reproduced. It then
/// removes unnecessary operations in chunks of decreasing size.
final class Counterexample {

    /// The budget for testing one candidate, in runs of an operation on the model. If it is exceeded, the removed
    /// chunk is kept.
    private static final long RUNS_MAX = 500_000;
    private static final long ALL_RUNS_MAX = 1_000_000;

    private final List<Operation> operations;
    private final Operation last;
    private final Set<String> possible;
    private long runs;

    private Counterexample(List<Operation> operations, Search search) {
        this.operations = operations;
        this.last = search.latest();
        this.possible = search.latestStates();
    }

    /// Builds the verdict for a failure.
    ///
    /// @param mistakes the number of other groups that are not linearizable
    static Verdict.Wrong of(Failure failure, int mistakes) {
        Search search = failure.search();
        Operation last = search.latest();
        List<Operation> before = failure.operations().stream()
                .filter(operation -> operation.sentNanos() <= last.endNanos())
                .sorted(Comparator.comparingLong(Operation::sentNanos))
                .toList();
        List<Operation> stretch = new Counterexample(before, search).find();
        return new Verdict.Wrong(
                stretch, last, List.copyOf(search.latestStates()), search.fitsAfter(before.reversed()), mistakes);
    }

    private List<Operation> find() {
        List<Operation> others = operations.reversed().stream()
                .filter(operation -> !operation.equals(last))
                .toList();
        int count = 0;
        // Double the number of recent operations until they reproduce the failure.
        while (count < others.size() && !reproducesFailure(others.subList(0, count))) {
            count = Math.min(others.size(), Math.max(1, count * 2));
        }
        List<Operation> kept = new ArrayList<>(others.subList(0, count));
        // Try to remove each chunk, then repeat with chunks of half the size.
        for (int part = (count + 1) / 2; part > 0; part /= 2) {
            for (int to = kept.size(); to > 0; to -= part) {
                List<Operation> less = new ArrayList<>(kept);
                less.subList(Math.max(0, to - part), to).clear();
                kept = reproducesFailure(less) ? less : kept;
            }
        }
        return with(kept);
    }

    /// Returns the failing operation and `others`, in the order in which they were sent.
    private List<Operation> with(List<Operation> others) {
        // Compare by identity, because two distinct operations may be equal.
        Set<Operation> all = Collections.newSetFromMap(new IdentityHashMap<>());
        all.addAll(others);
        all.add(last);
        return operations.stream().filter(all::contains).toList();
    }

    private boolean reproducesFailure(List<Operation> others) {
        if (runs > ALL_RUNS_MAX) {
            return false;
        }
        Search search = new Search(with(others), RUNS_MAX);
        Search.Result result = search.run();
        runs += search.runs();
        return result == Search.Result.NO_ORDER
                && search.latest().equals(last)
                && search.latestStates().equals(possible);
    }
}
