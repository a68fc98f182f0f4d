package io.murmur.cluster.bootstrap.durable;

import io.murmur.cluster.namespace.ReplicationProtocol;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Parses the settings of namespaces as a cluster stores them ([ClusterTerms#settings]): `name{key=value,...}`,
/// separated by spaces.
///
/// Behind them [#WITH_DATABASES] stands for a cluster that has had numbered databases from the beginning. Its name
/// is one that no namespace can have.
public final class SettingsText {

    /// Ends the text of all clusters that this version forms.
    public static final String WITH_DATABASES = " :{databases=16}";

    /// The key for the range of numbers that the Raft groups of a namespace have, if that is not its place in the text.
    /// No configuration file has this key.
    public static final String GROUP_RANGE = "group-range";

    /// Values of keys that are missing in a text. They never change, since clusters may have been formed before
    /// these keys existed.
    private static final SortedMap<String, String> LEFT_OUT = leftOut();

    private SettingsText() {}

    private static SortedMap<String, String> leftOut() {
        SortedMap<String, String> values = new TreeMap<>();
        values.put("commit", "off");
        values.put("protocol", "active");
        values.put("read-repair", "blocking");
        values.put("sloppy", "off");
        values.put("together", "on");
        return values;
    }

    /// The name in the configuration of a key in the text. The text keeps former names, since all nodes compare
    /// it, also those of earlier versions.
    private static String keyOf(String stored) {
        return switch (stored) {
            case "write-owners" -> "write-quorum";
            case "read-owners" -> "read-quorum";
            default -> stored;
        };
    }

    static boolean hasDatabases(String text) {
        return text.endsWith(WITH_DATABASES);
    }

    /// The namespaces in the order of the text. One that was added later stands behind the others: the partitions
    /// of `raft` namespaces are numbered by it.
    public static List<String> namesIn(String text) {
        return Stream.of(text.split(" ", -1))
                .map(one -> one.substring(0, Math.max(0, one.indexOf('{'))))
                .filter(name -> !name.isEmpty() && !name.equals(":"))
                .toList();
    }

    /// The first namespace that `after` adds, or whose keys it stores in another way than `before`: with another
    /// [kind][ReplicationProtocol#kind]. Null if there is none.
    static @Nullable String firstStoredDifferently(String before, String after) {
        var old = parse(before);
        var next = parse(after);
        return namesIn(after).stream()
                .filter(name -> !storageOf(old.get(name)).equals(storageOf(next.get(name))))
                .findFirst()
                .orElse(null);
    }

    private static String storageOf(@Nullable SortedMap<String, String> values) {
        if (values == null) {
            return "none";
        }
        String word = values.get("protocol");
        ReplicationProtocol protocol = ReplicationProtocol.named(word);
        // A protocol of a later version is known by its name only.
        return protocol == null
                ? String.valueOf(word)
                : protocol.kind(!"off".equals(values.get("together"))).toString();
    }

    /// Values by namespace and key; empty if `text` has another format.
    public static SortedMap<String, SortedMap<String, String>> parse(String text) {
        SortedMap<String, SortedMap<String, String>> all = new TreeMap<>();
        int end = hasDatabases(text) ? text.length() - WITH_DATABASES.length() : text.length();
        for (String one : text.substring(0, end).split(" ", -1)) {
            int open = one.indexOf('{');
            if (open < 1 || !one.endsWith("}")) {
                return Collections.emptySortedMap();
            }
            SortedMap<String, String> values = new TreeMap<>(LEFT_OUT);
            for (String pair : one.substring(open + 1, one.length() - 1).split(",", -1)) {
                int equals = pair.indexOf('=');
                if (equals < 1) {
                    return Collections.emptySortedMap();
                }
                String stored = pair.substring(0, equals);
                values.put(keyOf(stored), pair.substring(equals + 1));
            }
            all.put(one.substring(0, open), values);
        }
        return all;
    }
}
