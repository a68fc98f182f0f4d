package io.murmur.leaderless.replica;

import io.murmur.leaderless.value.MoveMark;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/// Finds the values that a program may have moved between its keys, as `SMOVE`, `LMOVE` or a script does. The effects
/// do not say which value went where. So each key that has lost a value gets a [MoveMark] for each other key that has
/// gained one. Mutable.
final class ProgramMoves {
    private final Set<Key> sources = new TreeSet<>();
    private final Set<Key> targets = new TreeSet<>();

    /// Takes note of a changed key or element row.
    void onChanged(Key key, StoredObject before, StoredObject after) {
        if (before.siblings().stream().anyMatch(sibling -> isLost(sibling, before, after))) {
            sources.add(key.owner());
        }
        if (after.siblings().stream().anyMatch(sibling -> sibling.isValue() && !before.holds(sibling.dot()))) {
            targets.add(key.owner());
        }
    }

    /// A writer also replaces its span when it only adds rows.
    private static boolean isLost(Sibling sibling, StoredObject before, StoredObject after) {
        ActorId writer = sibling.dot().actor();
        return sibling.isValue()
                && !after.holds(sibling.dot())
                && !(sibling.part() instanceof RowSpan
                        && RowSpan.deletedUpTo(after, writer) == RowSpan.deletedUpTo(before, writer));
    }

    /// Adds the marks to the changed objects.
    ///
    /// @param newDots the events of each changed key. A head has its last event after those of its rows
    void mark(int partition, Map<Key, StoredObject> changed, Map<Key, List<Dot>> newDots) {
        Function<Key, Dot> lastOf =
                key -> Objects.requireNonNull(newDots.get(key)).getLast();
        // Without a limit, a script with thousands of keys would need quadratic time.
        List<MoveMark> ofAll = targets.size() <= MoveMark.NAMED_MAX
                ? null
                : List.of(new MoveMark(
                        partition,
                        MoveMark.ANY_KEY,
                        Collections.max(targets.stream().map(lastOf).toList())));
        for (Key source : sources) {
            List<MoveMark> marks = ofAll != null
                    ? ofAll
                    : targets.stream()
                            .filter(target -> !target.equals(source))
                            .map(target -> new MoveMark(partition, target.hash(), lastOf.apply(target)))
                            .toList();
            if (!marks.isEmpty()) {
                changed.computeIfPresent(source, (_, object) -> MoveMark.addTo(object, marks, lastOf.apply(source)));
            }
        }
    }
}
