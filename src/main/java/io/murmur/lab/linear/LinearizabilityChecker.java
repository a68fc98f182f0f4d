package io.murmur.lab.linear;

import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Checks whether a history of operations is linearizable, starting from an empty database. Immutable and
/// thread-safe.
///
/// Expiry is not modeled. The verdict is [Verdict.Undecided] if it depends on a key that expires.
public final class LinearizabilityChecker {

    /// The default budget. It suffices for a million operations, and limits a hopeless search of one group to a few
    /// seconds.
    public static final long RUNS_MAX = 10_000_000;

    /// The budget of the first, quick search: the number of runs on the model for each operation.
    private static final long QUICK_RUNS_PER_OPERATION = 30;

    /// The search with one [Shortcut] gets the budget divided by this number.
    private static final long SHORTCUT_DIVISOR = 10;

    private final long runsMax;

    /// Creates a checker.
    ///
    /// @param runsMax the maximum number of times that operations are run on the model for one group of keys. An
    ///     operation that fits at once is run two to four times
    public LinearizabilityChecker(long runsMax) {
        this.runsMax = runsMax;
    }

    /// Checks a history, whose operations may be in any order. If there are several violations, reports the
    /// earliest.
    ///
    /// @throws IllegalArgumentException if the engine cannot run a command
    public Verdict check(List<Operation> history) {
        List<String> undecided = new ArrayList<>();
        Failure earliest = null;
        int otherFailingGroups = 0;
        for (List<Operation> group : groupsOf(history)) {
            // Try a quick search first. Most histories are linearizable, and finding their order is faster than
            // checking all projections.
            Search.Result quick = new Search(group, Math.min(runsMax, QUICK_RUNS_PER_OPERATION * group.size())).run();
            if (quick == Search.Result.FOUND || (quick == Search.Result.UNDECIDED && hasLikelyOrder(group))) {
                continue;
            }
            // A projection onto a few keys often shows a violation much faster than the full search.
            Failure failure = new Projections(group).find(runsMax);
            Search search = new Search(group, runsMax);
            Search.Result result = failure == null ? search.run() : Search.Result.NO_ORDER;
            if (result == Search.Result.UNDECIDED) {
                undecided.add(undecidedReason(group, search));
            } else if (result == Search.Result.NO_ORDER) {
                Failure found = failure == null ? new Failure(group, search) : failure;
                otherFailingGroups += earliest == null ? 0 : 1;
                earliest = earliest == null || found.failedAtNanos() < earliest.failedAtNanos() ? found : earliest;
            }
        }
        if (earliest != null) {
            return Counterexample.of(earliest, otherFailingGroups);
        }
        return undecided.isEmpty() ? new Verdict.Linearizable() : new Verdict.Undecided(undecided);
    }

    /// Returns whether one of the [Shortcut]s finds an order.
    private boolean hasLikelyOrder(List<Operation> group) {
        return !group.stream().allMatch(Operation::isAnswered)
                && Shortcut.ALL.stream()
                        .anyMatch(shortcut ->
                                new Search(group, runsMax / SHORTCUT_DIVISOR, shortcut).run() == Search.Result.FOUND);
    }

    private String undecidedReason(List<Operation> group, Search search) {
        String prefix = group.size() + " operations on keys linked with "
                + Texts.quoteIfNeeded(
                        Facts.keysOf(group.getFirst()).iterator().next().bytes()) + ": ";
        Operation expiring = search.expiring();
        return prefix
                + (expiring == null
                        ? "given up after running " + runsMax + " operations"
                        : "time is not judged, and a key expires by " + Texts.format(expiring));
    }

    /// Returns the operations that may have taken effect, split into groups that have no key in common.
    private static Collection<List<Operation>> groupsOf(List<Operation> history) {
        Map<Key, Key> parents = new HashMap<>();
        List<Operation> relevant = new ArrayList<>();
        List<Key> firstKeys = new ArrayList<>();
        for (Operation operation : history) {
            Facts.requireSupported(operation, Model.ENGINE);
            boolean isRefused = operation.outcome() instanceof Operation.Outcome.Refused;
            if (!isRefused && (operation.isAnswered() || !Facts.isReadOnly(operation))) {
                relevant.add(operation);
                List<Key> keys = List.copyOf(Facts.keysOf(operation));
                firstKeys.add(keys.getFirst());
                // Union-find: all keys of one operation belong to the same group.
                keys.forEach(key -> parents.put(rootOf(parents, key), rootOf(parents, keys.getFirst())));
            }
        }
        Map<Key, List<Operation>> groups = new LinkedHashMap<>();
        for (int i = 0; i < relevant.size(); i++) {
            groups.computeIfAbsent(rootOf(parents, firstKeys.get(i)), _ -> new ArrayList<>())
                    .add(relevant.get(i));
        }
        return groups.values();
    }

    /// Returns the key that represents the group of `key`, and shortens the path to it.
    private static Key rootOf(Map<Key, Key> parents, Key key) {
        Key root = key;
        Key parent = parents.getOrDefault(root, root);
        while (!parent.equals(root)) {
            parents.put(root, parents.getOrDefault(parent, parent));
            root = parent;
            parent = parents.getOrDefault(root, root);
        }
        return root;
    }
}
