package io.murmur.linear;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/// Finds a few operations that explain why a history is wrong: as few as it takes to fail at the same answer, with the
/// same values before it, as the whole history does.
///
/// It begins with the latest ones, adds earlier ones until that is so, and takes away again what is not needed, in ever
/// smaller parts.
final class Stretch {

    /// A part whose search takes longer stays.
    private static final long RUNS_MAX = 500_000;
    private static final long ALL_RUNS_MAX = 1_000_000;

    private final List<Operation> operations;
    private final Operation last;
    private final Set<String> possible;
    private long runs;

    private Stretch(List<Operation> operations, Search search) {
        this.operations = operations;
        this.last = search.latest();
        this.possible = search.latestStates();
    }

    /// @param mistakes how many more there are
    static Verdict.Wrong of(Failure failure, int mistakes) {
        Search search = failure.search();
        Operation last = search.latest();
        List<Operation> before = failure.operations().stream()
                .filter(operation -> operation.sentNanos() <= last.endNanos())
                .sorted(Comparator.comparingLong(Operation::sentNanos))
                .toList();
        List<Operation> stretch = new Stretch(before, search).find();
        return new Verdict.Wrong(
                stretch, last, List.copyOf(search.latestStates()), search.fitsBehind(before.reversed()), mistakes);
    }

    private List<Operation> find() {
        List<Operation> others = operations.reversed().stream()
                .filter(operation -> !operation.equals(last))
                .toList();
        int count = 0;
        while (count < others.size() && !suffices(others.subList(0, count))) {
            count = Math.min(others.size(), Math.max(1, count * 2));
        }
        List<Operation> kept = new ArrayList<>(others.subList(0, count));
        for (int part = (count + 1) / 2; part > 0; part /= 2) {
            for (int to = kept.size(); to > 0; to -= part) {
                List<Operation> less = new ArrayList<>(kept);
                less.subList(Math.max(0, to - part), to).clear();
                kept = suffices(less) ? less : kept;
            }
        }
        return with(kept);
    }

    /// The last operation and `others`, in the order in which they were sent.
    private List<Operation> with(List<Operation> others) {
        // By identity: two operations may look alike.
        Set<Operation> all = Collections.newSetFromMap(new IdentityHashMap<>());
        all.addAll(others);
        all.add(last);
        return operations.stream().filter(all::contains).toList();
    }

    private boolean suffices(List<Operation> others) {
        if (runs > ALL_RUNS_MAX) {
            return false;
        }
        Search search = new Search(with(others), RUNS_MAX);
        Search.Result result = search.run();
        runs += search.runs();
        return result == Search.Result.NOT_THERE
                && search.latest().equals(last)
                && search.latestStates().equals(possible);
    }
}
