package io.murmur.cli.plan;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Finds the changes of settings after which a namespace can lose data, or return older data, that it could not before.
final class Weakenings {

    private Weakenings() {}

    /// Returns one sentence for each such change.
    static List<String> between(Namespaces before, Namespaces after) {
        List<String> warnings = new ArrayList<>();
        for (Namespace old : before.all()) {
            after.all().stream().filter(next -> next.name().equals(old.name())).forEach(next -> {
                List<String> changes = next.isLeaderless() ? ofReplication(old, next) : new ArrayList<>();
                if (IntStream.range(0, Key.DATABASES)
                        .anyMatch(database ->
                                after.evictable(next, database).compareTo(before.evictable(old, database)) > 0)) {
                    changes.add("will evict keys that it keeps now");
                }
                if (old.changes().isOn() && !next.changes().isOn()) {
                    changes.add("will delete its change feed");
                } else if (old.changes().isOn() && next.changes().keepsLessThan(old.changes())) {
                    changes.add("will keep less of its change feed");
                }
                changes.forEach(change -> warnings.add("the namespace " + old.name() + " " + change));
            });
        }
        return warnings;
    }

    private static List<String> ofReplication(Namespace old, Namespace next) {
        List<String> changes = new ArrayList<>();
        if (!old.isLeaderless()) {
            changes.add("will no longer be linearizable");
        }
        if (next.writeQuorum() < old.writeQuorum()) {
            changes.add("will lower its write-quorum from " + old.writeQuorum() + " to " + next.writeQuorum());
        }
        if (next.readQuorum() < old.readQuorum()) {
            changes.add("will lower its read-quorum from " + old.readQuorum() + " to " + next.readQuorum());
        }
        if (old.synced() && !next.synced()) {
            changes.add("will acknowledge writes before they are on disk");
        }
        if (!old.sloppy() && next.sloppy()) {
            changes.add("will use sloppy quorums");
        }
        if (old.conflict() != next.conflict() && next.conflict() == ConflictRule.LAST_WRITER) {
            changes.add("will hide all but the newest of concurrent values");
        }
        return changes;
    }
}
