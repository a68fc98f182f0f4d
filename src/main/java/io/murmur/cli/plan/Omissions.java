package io.murmur.cli.plan;

import io.murmur.cli.plan.Weakenings.Weakening;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Rules;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Retention;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.ClusterRules;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Decides the values of the settings that a configuration omits. It does no I/O.
///
/// An omitted setting gets its default. But the configuration may be older than the setting, so there are exceptions:
///
/// | omitted | gets |
/// |---|---|
/// | `changes` of a feed | `suspended-` and its retention time, so that the feed can return without a gap |
/// | `changes-max` of a feed | its present value, if that is larger |
/// | `protocol` or `together` as well as `changes` | its present value, because new groups would not have the feed |
/// | a setting of any of the [Weakenings], with `--keep-protections` | its present value |
///
/// With that option, the number of replicas never falls either. The result is the same before and after it has been
/// applied, so `plan apply` ends, and can be repeated.
final class Omissions {

    private static final List<String> QUORUMS = List.of("write-quorum", "read-quorum");

    /// The goal with the values of its omitted settings, and a sentence for each value that stays.
    record Resolved(Goal goal, List<String> notes) {}

    private final Goal goal;
    private final ClusterFacts cluster;
    private final List<String> notes = new ArrayList<>();
    private Rules current;
    private Rules wanted;

    private Omissions(Goal goal, ClusterFacts cluster) {
        this.goal = goal;
        this.cluster = cluster;
        this.current = cluster.rules();
        this.wanted = goal.rules();
    }

    /// @throws BadSettings if the cluster has settings that this version does not know
    /// @throws PlanRefused if the rules are invalid for the number of replicas
    static Resolved resolve(Goal goal, ClusterFacts cluster) throws BadSettings {
        if (cluster.isEarlierRelease()) {
            return new Resolved(goal, List.of());
        }
        Omissions omissions = new Omissions(goal, cluster);
        if (goal.keepsProtections()) {
            omissions.keepReplicas();
            omissions.keepProtections();
        } else {
            omissions.spareFeeds();
        }
        return new Resolved(goal.withRules(omissions.wanted), List.copyOf(omissions.notes));
    }

    /// Gives both rules the larger number of replicas, which also makes their quorums comparable.
    private void keepReplicas() throws BadSettings {
        // Settings that this version does not know are reported as such, and not as a wrong number.
        var _ = ClusterRules.read(current);
        if (wanted.replicas() < current.replicas()) {
            notes.add("The cluster keeps its " + current.replicas() + " replicas of each key, although the"
                    + " configuration has only " + wanted.replicas() + ".");
            wanted = ClusterRules.withReplicas(wanted, "" + current.replicas());
        } else if (wanted.replicas() > current.replicas()) {
            current = ClusterRules.withReplicas(current, "" + wanted.replicas());
        }
    }

    /// A setting that stays can remove or reveal other weakenings, so they are found anew after each one.
    private void keepProtections() throws BadSettings {
        Set<Weakening> tried = new HashSet<>();
        List<Weakening> open = Weakenings.between(current, wanted);
        while (!open.isEmpty()) {
            Weakening weakening = open.getFirst();
            tried.add(weakening);
            open = (prevent(weakening, "Add that before the next upgrade") ? Weakenings.between(current, wanted) : open)
                    .stream().filter(other -> !tried.contains(other)).toList();
        }
    }

    /// Keeps the omitted settings of a weakening, unless the stated ones cause it anyway. Returns whether it has.
    private boolean prevent(Weakening weakening, String advice) throws BadSettings {
        String name = weakening.namespace();
        Map<String, String> present = valuesOf(current, name);
        Map<String, String> configured = valuesOf(wanted, name);
        SortedMap<String, String> kept = new TreeMap<>(present);
        kept.keySet().removeIf(key -> !weakening.keys().contains(key) || goal.states(name, key));
        kept.entrySet().removeAll(configured.entrySet());
        if (kept.isEmpty()) {
            return false;
        }
        // A change of the protocol would otherwise reset the stated quorums.
        SortedMap<String, String> given = new TreeMap<>(configured);
        given.keySet().removeIf(key -> !QUORUMS.contains(key) || !goal.states(name, key));
        given.putAll(kept);
        Rules candidate;
        try {
            candidate = ClusterRules.withNamespace(wanted, name, RuleChanges.pairs(given));
        } catch (PlanRefused contradiction) {
            return false;
        }
        if (Weakenings.between(current, candidate).contains(weakening)) {
            return false;
        }
        wanted = candidate;
        noteKept(name, kept, advice);
        return true;
    }

    private void spareFeeds() throws BadSettings {
        for (Namespace old : ClusterRules.read(current).all()) {
            String name = old.name();
            if (!old.changes().isRecorded() || !wanted.hasNamespace(name)) {
                continue;
            }
            if (!old.kind().equals(wantedNamespace(name).kind()) && !goal.states(name, SettingsText.CHANGES)) {
                var _ = prevent(Weakenings.ofReplacedFeed(name), "To delete the feed, set changes = off");
            }
            Namespace next = wantedNamespace(name);
            if (old.kind().equals(next.kind())) {
                spareFeed(name, old.changes(), next.changes());
            }
        }
    }

    private Namespace wantedNamespace(String name) throws BadSettings {
        return ClusterRules.read(wanted).all().stream()
                .filter(namespace -> namespace.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void spareFeed(String name, Retention present, Retention configured) {
        boolean isOmitted = !goal.states(name, SettingsText.CHANGES);
        if (isOmitted && cluster.has(Feature.SUSPENDED_FEEDS)) {
            set(name, Map.of(SettingsText.CHANGES, present.suspended().settingWord()));
        } else if (isOmitted) {
            keep(name, SettingsText.CHANGES, "Not all members can suspend a feed yet. To delete it, set changes = off");
        }
        if ((isOmitted || configured.isRecorded())
                && configured.bytesMax() < present.bytesMax()
                && !goal.states(name, SettingsText.CHANGES_MAX)) {
            keep(name, SettingsText.CHANGES_MAX, "To trim the feed, set a smaller size");
        }
    }

    private void keep(String name, String key, String advice) {
        Map<String, String> kept =
                Map.of(key, Objects.requireNonNull(valuesOf(current, name).get(key)));
        set(name, kept);
        noteKept(name, kept, advice);
    }

    private void set(String name, Map<String, String> values) {
        wanted = ClusterRules.withNamespace(wanted, name, RuleChanges.pairs(values));
    }

    private void noteKept(String name, Map<String, String> kept, String advice) {
        String changes = kept.getOrDefault(SettingsText.CHANGES, "");
        notes.add("The namespace " + name + " keeps " + String.join(" ", RuleChanges.pairs(kept))
                + ", which the configuration omits. "
                + (changes.startsWith(Retention.SUSPENDED_PREFIX)
                        ? "Its feed will be deleted unless you set changes = "
                                + changes.substring(Retention.SUSPENDED_PREFIX.length())
                        : advice)
                + ".");
    }

    private static Map<String, String> valuesOf(Rules rules, String name) {
        return Objects.requireNonNull(SettingsText.parse(rules.settings()).get(name));
    }
}
