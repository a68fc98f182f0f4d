package io.murmur.cluster.bootstrap.durable;

import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;

/// A configuration key in which two [ClusterTerms] differ.
///
/// @param key the full path of the key
/// @param here the value in the first terms
/// @param there the value in the other terms
public record TermsDifference(String key, String here, String there) {

    /// Shown instead of a missing value.
    public static final String NOT_SET = "not set";

    private static final String SET = "set";
    private static final int SHOWN_MAX = 60;

    /// Returns all differences between the two terms.
    static List<TermsDifference> all(ClusterTerms here, ClusterTerms there) {
        List<TermsDifference> found = new ArrayList<>();
        compare("murmur.cluster.nodes", here.nodes(), there.nodes(), found);
        compare("murmur.cluster.dangerously-form-without", here.leftOut(), there.leftOut(), found);
        found.addAll(inSettings(here, there));
        compare(
                "the number of databases, which depends on the version of Murmur,",
                databases(here),
                databases(there),
                found);
        return found;
    }

    /// Returns the differences between a configuration and the cluster's current rules.
    public static List<TermsDifference> inSettings(ClusterTerms here, FormedCluster formed) {
        return inSettings(here, formed.rules(), formed.terms().partitions());
    }

    /// Returns the differences in those settings that a configuration file cannot change after the cluster is formed.
    public static List<TermsDifference> inSettings(ClusterTerms here, ClusterTerms there) {
        return inSettings(here, new FormedCluster.Rules(there.replicas(), there.settings()), there.partitions());
    }

    private static List<TermsDifference> inSettings(ClusterTerms here, FormedCluster.Rules there, int partitions) {
        List<TermsDifference> found = new ArrayList<>();
        compare("murmur.cluster.replicas", here.replicas(), there.replicas(), found);
        compare("murmur.cluster.partitions", here.partitions(), partitions, found);
        if (!here.settings().equals(there.settings())) {
            compareNamespaces(here.settings(), there.settings(), found);
        }
        return found;
    }

    private static int databases(ClusterTerms terms) {
        return terms.hasDatabases() ? Key.DATABASES : 1;
    }

    private static void compare(String key, Object here, Object there, List<TermsDifference> found) {
        if (!here.equals(there)) {
            found.add(new TermsDifference(key, here.toString(), there.toString()));
        }
    }

    private static void compareNamespaces(String here, String there, List<TermsDifference> found) {
        var ours = SettingsText.parse(here);
        var theirs = SettingsText.parse(there);
        // A text that cannot be parsed may be a hash. Show both texts around their first difference.
        if (ours.isEmpty() || theirs.isEmpty()) {
            int at = commonLength(here, there);
            found.add(new TermsDifference("murmur.namespaces", shown(here, at), shown(there, at)));
            return;
        }
        TreeSet<String> names = new TreeSet<>(ours.keySet());
        names.addAll(theirs.keySet());
        for (String name : names) {
            String path = "murmur.namespaces." + name;
            SortedMap<String, String> our = ours.get(name);
            SortedMap<String, String> their = theirs.get(name);
            if (our == null || their == null) {
                found.add(new TermsDifference(path, our == null ? NOT_SET : SET, their == null ? NOT_SET : SET));
            } else {
                compareValues(path, our, their, found);
            }
        }
    }

    private static void compareValues(
            String path,
            SortedMap<String, String> ours,
            SortedMap<String, String> theirs,
            List<TermsDifference> found) {
        TreeSet<String> keys = new TreeSet<>(ours.keySet());
        keys.addAll(theirs.keySet());
        for (String key : keys) {
            compare(path + "." + key, ours.getOrDefault(key, NOT_SET), theirs.getOrDefault(key, NOT_SET), found);
        }
    }

    private static int commonLength(String left, String right) {
        int at = 0;
        while (at < Math.min(left.length(), right.length()) && left.charAt(at) == right.charAt(at)) {
            at++;
        }
        return at;
    }

    /// Returns an excerpt of `settings` around the position `at`.
    private static String shown(String settings, int at) {
        int from = Math.max(0, at - SHOWN_MAX / 2);
        int to = Math.min(settings.length(), from + SHOWN_MAX);
        return "\"" + (from > 0 ? "..." : "") + settings.substring(from, to) + (to < settings.length() ? "..." : "")
                + "\"";
    }
}
