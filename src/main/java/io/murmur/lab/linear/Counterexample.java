package io.murmur.lab.linear;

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
    private static final long CANDIDATE_RUNS_MAX = 500_000;
    private static final long TOTAL_RUNS_MAX = 1_000_000;

    private final List<Operation> operations;
    private final Operation failingOperation;
    private final Set<String> possibleStates;
    private long runs;

    private Counterexample(List<Operation> operations, Search search) {
        this.operations = operations;
        this.failingOperation = search.latest();
        this.possibleStates = search.latestStates();
    }

    /// Builds the verdict for a failure.
    ///
    /// @param otherFailingGroups the number of other groups that are not linearizable
    static Verdict.NotLinearizable of(Failure failure, int otherFailingGroups) {
        Search search = failure.search();
        Operation failingOperation = search.latest();
        List<Operation> earlierOperations = failure.operations().stream()
                .filter(operation -> operation.sentNanos() <= failingOperation.endNanos())
                .sorted(Comparator.comparingLong(Operation::sentNanos))
                .toList();
        List<Operation> counterexample = new Counterexample(earlierOperations, search).shrink();
        return new Verdict.NotLinearizable(
                counterexample,
                failingOperation,
                List.copyOf(search.latestStates()),
                search.fitsAfter(earlierOperations.reversed()),
                otherFailingGroups);
    }

    private List<Operation> shrink() {
        List<Operation> others = operations.reversed().stream()
                .filter(operation -> !operation.equals(failingOperation))
                .toList();
        int count = 0;
        // Double the number of recent operations until they reproduce the failure.
        while (count < others.size() && !reproducesFailure(others.subList(0, count))) {
            count = Math.min(others.size(), Math.max(1, count * 2));
        }
        List<Operation> kept = new ArrayList<>(others.subList(0, count));
        // Try to remove each chunk, then repeat with chunks of half the size.
        for (int chunkSize = (count + 1) / 2; chunkSize > 0; chunkSize /= 2) {
            for (int to = kept.size(); to > 0; to -= chunkSize) {
                List<Operation> candidate = new ArrayList<>(kept);
                candidate.subList(Math.max(0, to - chunkSize), to).clear();
                kept = reproducesFailure(candidate) ? candidate : kept;
            }
        }
        return withFailingOperation(kept);
    }

    /// Returns the failing operation and `others`, in the order in which they were sent.
    private List<Operation> withFailingOperation(List<Operation> others) {
        // Compare by identity, because two distinct operations may be equal.
        Set<Operation> all = Collections.newSetFromMap(new IdentityHashMap<>());
        all.addAll(others);
        all.add(failingOperation);
        return operations.stream().filter(all::contains).toList();
    }

    private boolean reproducesFailure(List<Operation> others) {
        if (runs > TOTAL_RUNS_MAX) {
            return false;
        }
        Search search = new Search(withFailingOperation(others), CANDIDATE_RUNS_MAX);
        Search.Result result = search.run();
        runs += search.runs();
        return result == Search.Result.NO_ORDER
                && search.latest().equals(failingOperation)
                && search.latestStates().equals(possibleStates);
    }
}
