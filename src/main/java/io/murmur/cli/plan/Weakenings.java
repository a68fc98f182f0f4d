package io.murmur.cli.plan;

import io.murmur.capacity.SizeLimit;
import io.murmur.capacity.WhenFull;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Rules;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.cluster.namespace.Retention;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.ClusterRules;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/// Finds the changes of settings after which a namespace can lose data, or return older data, that it could not before.
/// `plan apply` warns of each of them, and [Omissions] prevents them in a rollback.
final class Weakenings {

    private static final String PROTOCOL = "protocol";
    private static final String TOGETHER = "together";

    /// One protection that a namespace loses.
    ///
    /// @param effect continues a sentence that begins with the namespace
    /// @param keys the settings whose old values keep the protection
    record Weakening(String namespace, String effect, List<String> keys) {

        String sentence() {
            return "the namespace " + namespace + " " + effect;
        }
    }

    private final Namespace old;
    private final Namespace next;
    private final List<Weakening> found = new ArrayList<>();

    private Weakenings(Namespace old, Namespace next) {
        this.old = old;
        this.next = next;
    }

    /// Returns the weakenings of the namespaces that both rules have. For each namespace, those that a change of the
    /// protocol causes come before those of the settings that depend on the protocol.
    static List<Weakening> between(Rules before, Rules after) throws BadSettings {
        Namespaces oldNamespaces = ClusterRules.read(before);
        Namespaces nextNamespaces = ClusterRules.read(after);
        var oldValues = SettingsText.parse(before.settings());
        var nextValues = SettingsText.parse(after.settings());
        List<Weakening> all = new ArrayList<>();
        for (Namespace old : oldNamespaces.all()) {
            Namespace next = nextNamespaces.all().stream()
                    .filter(other -> other.name().equals(old.name()))
                    .findFirst()
                    .orElse(null);
            if (next == null) {
                continue;
            }
            Weakenings weakenings = new Weakenings(old, next);
            weakenings.compareProtocols();
            weakenings.compareFeeds();
            if (old.isReadOnly() && !next.isReadOnly()) {
                weakenings.add("will accept writes again", SettingsText.ACCESS);
            }
            if (next.isLeaderless()) {
                weakenings.compareReplication();
            } else if (next.protocol() == ReplicationProtocol.RAFT) {
                weakenings.compareReads();
            }
            weakenings.compareEviction(oldNamespaces, nextNamespaces);
            if (!SettingsText.isExpendable(Objects.requireNonNull(oldValues.get(old.name())))
                    && SettingsText.isExpendable(Objects.requireNonNull(nextValues.get(old.name())))) {
                weakenings.add("will let self-repair give up writes", SettingsText.EXPENDABLE);
            }
            all.addAll(weakenings.found);
        }
        return all;
    }

    /// Returns the loss of a feed in a namespace that gets new groups, which have nothing of the old ones.
    static Weakening ofReplacedFeed(String namespace) {
        return new Weakening(namespace, "will delete its change feed", List.of(PROTOCOL, TOGETHER));
    }

    private void add(String effect, String... keys) {
        found.add(new Weakening(old.name(), effect, List.of(keys)));
    }

    private void compareProtocols() {
        if (!old.isLeaderless() && next.isLeaderless()) {
            add("will no longer be linearizable", PROTOCOL, TOGETHER);
        } else if (old.protocol() == ReplicationProtocol.ACTIVE && next.protocol() == ReplicationProtocol.PASSIVE) {
            add("will acknowledge writes that only one replica has", PROTOCOL);
        }
    }

    private void compareFeeds() {
        Retention before = old.changes();
        Retention after = next.changes();
        if (!before.isRecorded()) {
            return;
        } else if (!old.kind().equals(next.kind())) {
            found.add(ofReplacedFeed(old.name()));
        } else if (!after.isRecorded()) {
            add("will delete its change feed", SettingsText.CHANGES);
        } else if (before.isOn() && !after.isOn()) {
            add(
                    "will suspend its change feed, and delete it after " + after.durationWord()
                            + " unless changes is set again",
                    SettingsText.CHANGES);
        } else if (after.millis() < before.millis()) {
            add("will keep less of its change feed", SettingsText.CHANGES);
        }
        if (after.isRecorded() && after.bytesMax() < before.bytesMax()) {
            add("will keep less of its change feed", SettingsText.CHANGES_MAX);
        }
    }

    private void compareReplication() {
        if (next.writeQuorum() < old.writeQuorum()) {
            add("will lower its write-quorum from " + old.writeQuorum() + " to " + next.writeQuorum(), "write-quorum");
        }
        if (next.readQuorum() < old.readQuorum()) {
            add("will lower its read-quorum from " + old.readQuorum() + " to " + next.readQuorum(), "read-quorum");
        }
        if (old.synced() && !next.synced()) {
            add("will acknowledge writes before they are on disk", "durability");
        }
        if (!old.sloppy() && next.sloppy()) {
            add("will use sloppy quorums", "sloppy");
        }
        if (old.conflict() != next.conflict() && next.conflict() == ConflictRule.LAST_WRITER) {
            add("will hide all but the newest of concurrent values", "conflict");
        }
        if (old.repair() != next.repair() && (old.repair() == ReadRepair.BLOCKING || next.repair() == ReadRepair.OFF)) {
            add("will repair outdated replicas later", "read-repair");
        }
        if (!old.hasBestEffortConditions() && next.hasBestEffortConditions()) {
            add("will let two clients win the same condition", SettingsText.CONDITIONS);
        }
    }

    private void compareReads() {
        if (!old.locality().readsStale() && next.locality().readsStale()) {
            add("will serve stale reads", "reads");
        }
        // The bound 0 stands for none. It also applies to connections that ask for stale reads themselves.
        long before = old.locality().maxStalenessMillis();
        long after = next.locality().maxStalenessMillis();
        if (before > 0 && (after == 0 || after > before)) {
            add("will allow older data in stale reads", "max-staleness");
        }
    }

    private void compareEviction(Namespaces before, Namespaces after) {
        boolean refuses = old.limit().whenFull() == WhenFull.REFUSE;
        boolean evictsMore = IntStream.range(0, Key.DATABASES)
                .anyMatch(database -> after.evictable(next, database).compareTo(before.evictable(old, database)) > 0);
        if (evictsMore && refuses) {
            add("will evict keys that it keeps now", SettingsText.WHEN_FULL);
        } else if (evictsMore) {
            // Any other value of when-full protects keys only together with a size.
            add("will evict keys that it keeps now", SettingsText.SIZE_MAX, SettingsText.WHEN_FULL);
        } else if (refuses && next.limit().equals(SizeLimit.NONE)) {
            add("will no longer be exempt from the eviction of databases", SettingsText.WHEN_FULL);
        }
    }
}
