package io.murmur.cluster.bootstrap.durable;

import io.murmur.cluster.namespace.NamespaceKind;
import io.murmur.cluster.namespace.ReplicationProtocol;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Parses the settings of namespaces in the form in which a cluster stores them ([ClusterTerms#settings]). The text
/// consists of entries of the form `name{key=value,...}`, separated by spaces, such as `default{protocol=active}
/// orders{protocol=raft,together=off}`.
///
/// After the namespaces, each numbered database with a size limit has an entry, such as `:1{size-max=2GiB}`.
///
/// The suffix [#WITH_DATABASES] marks a cluster that has had numbered databases from the beginning. It looks like an
/// entry, but with a name that no namespace can have.
public final class SettingsText {

    /// The suffix of the text in every cluster that this version forms.
    public static final String WITH_DATABASES = " :{databases=16}";

    /// The key for the range of numbers of a namespace's Raft groups. It is present only if the range does not follow
    /// from the namespace's position in the text. Configuration files do not have this key.
    public static final String GROUP_RANGE = "group-range";

    /// The key for the number that selects the home partition of a namespace with a single group. Like
    /// [#GROUP_RANGE], it is present only if it differs from the namespace's position.
    public static final String HOME_INDEX = "home-index";

    /// The keys that only the cluster sets.
    public static final List<String> GROUP_KEYS = List.of(GROUP_RANGE, HOME_INDEX);

    /// The name of the entry that keeps the highest [#GROUP_RANGE] after its namespace has been removed.
    public static final String REMOVED = ":removed";

    /// The key for the preferred leaders. [#parse] returns its value as a list in brackets, such as `[a,b]`.
    public static final String LEADERS = "leaders";

    public static final String SIZE_MAX = "size-max";
    public static final String WHEN_FULL = "when-full";

    /// The key that allows self-repair to give up writes which only a missing node holds.
    public static final String EXPENDABLE = "expendable";

    /// The key that allows a leaderless namespace to serve commands that decide on a value that they have read.
    public static final String CONDITIONS = "conditions";

    /// The value of [#CONDITIONS] that allows these commands.
    public static final String BEST_EFFORT = "best-effort";

    /// The key that makes a namespace read-only.
    public static final String ACCESS = "access";

    /// The value of [#ACCESS] that refuses writes.
    public static final String READ_ONLY = "read-only";

    /// The settings of a change feed. They are stored only if they differ from their defaults.
    public static final String CHANGES = "changes";

    public static final String CHANGES_MAX = "changes-max";

    /// Begins the name of each entry that is not a namespace. The number of a database follows it.
    public static final String DATABASE_PREFIX = ":";

    /// Separates the elements of a list in the text, where a comma already separates the settings.
    public static final String LIST_SEPARATOR = "+";

    /// The default values of keys that are missing in a text. They must never change, because clusters may have been
    /// formed before these keys existed.
    private static final SortedMap<String, String> DEFAULTS = defaults();

    private SettingsText() {}

    private static SortedMap<String, String> defaults() {
        SortedMap<String, String> values = new TreeMap<>();
        values.put(ACCESS, "read-write");
        values.put(CHANGES, "off");
        values.put(CHANGES_MAX, "1GiB");
        values.put("commit", "off");
        values.put(CONDITIONS, "off");
        values.put(EXPENDABLE, "off");
        values.put(LEADERS, "[]");
        values.put("max-staleness", "unbounded");
        values.put("protocol", "active");
        values.put("read-repair", "blocking");
        values.put("reads", "linearizable");
        values.put(SIZE_MAX, "unlimited");
        values.put("sloppy", "off");
        values.put("together", "on");
        values.put(WHEN_FULL, "auto");
        return values;
    }

    /// Returns the value that a key has if the text omits it.
    public static String defaultOf(String key) {
        return Objects.requireNonNull(DEFAULTS.get(key), key);
    }

    /// Returns the elements of a list such as `[a,b]`. The brackets are optional.
    public static List<String> elementsOf(String list) {
        String inner = list.startsWith("[") && list.endsWith("]") ? list.substring(1, list.length() - 1) : list;
        return inner.isBlank()
                ? List.of()
                : Stream.of(inner.split(",", -1)).map(String::strip).toList();
    }

    /// Returns the zones and node names that each namespace prefers as its leaders.
    public static SortedMap<String, List<String>> leadersIn(String text) {
        SortedMap<String, List<String>> leaders = new TreeMap<>();
        parse(text).forEach((name, values) -> leaders.put(name, elementsOf(values.getOrDefault(LEADERS, ""))));
        return leaders;
    }

    /// Returns whether the values of a namespace, as [#parse] returns them, mark it as expendable.
    public static boolean isExpendable(Map<String, String> values) {
        return "on".equals(values.get(EXPENDABLE));
    }

    /// Returns the names of the namespaces with `access = read-only`.
    public static List<String> readOnlyIn(String text) {
        return parse(text).entrySet().stream()
                .filter(namespace -> READ_ONLY.equals(namespace.getValue().get(ACCESS)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Returns whether any namespace has leaders or proposers.
    public static boolean hasLeaders(String text) {
        return parse(text).values().stream()
                .map(values -> ReplicationProtocol.fromSettingName(values.get("protocol")))
                .anyMatch(protocol -> protocol == ReplicationProtocol.RAFT || protocol == ReplicationProtocol.PAXOS);
    }

    /// Returns whether two texts are equal apart from the databases, and from the values that namespaces have for
    /// `keys`.
    static boolean isEqualApartFrom(List<String> keys, String one, String other) {
        var first = parse(one);
        var second = parse(other);
        Stream.concat(first.values().stream(), second.values().stream())
                .toList()
                .forEach(values -> values.keySet().removeAll(keys));
        return !first.isEmpty() && first.equals(second);
    }

    /// Returns the configuration key for a key in the text. The text keeps the former names, because nodes of earlier
    /// versions also compare it.
    private static String configurationKeyOf(String storedKey) {
        return switch (storedKey) {
            case "write-owners" -> "write-quorum";
            case "read-owners" -> "read-quorum";
            default -> storedKey;
        };
    }

    static boolean hasDatabases(String text) {
        return text.endsWith(WITH_DATABASES);
    }

    /// Returns the namespaces in the order of the text. A namespace that was added later comes last, because the
    /// partitions of `raft` namespaces are numbered in this order.
    public static List<String> namesIn(String text) {
        return Stream.of(text.split(" ", -1))
                .map(entry -> entry.substring(0, Math.max(0, entry.indexOf('{'))))
                .filter(name -> !name.isEmpty() && !name.startsWith(DATABASE_PREFIX))
                .toList();
    }

    /// Returns the range in the entry [#REMOVED], or 0 if there is no such entry.
    public static int removedRangeIn(String text) {
        return Integer.parseInt(parseEntries(text)
                .getOrDefault(REMOVED, Collections.emptySortedMap())
                .getOrDefault(GROUP_RANGE, "0"));
    }

    /// Returns the first namespace that `after` adds or removes, or that has another [kind][ReplicationProtocol#kind]
    /// of storage than in `before`. Returns null if there is none.
    static @Nullable String firstStoredDifferently(String before, String after) {
        var namespacesBefore = parse(before);
        var namespacesAfter = parse(after);
        return Stream.concat(namesIn(after).stream(), namesIn(before).stream())
                .filter(name ->
                        !storageKindOf(namespacesBefore.get(name)).equals(storageKindOf(namespacesAfter.get(name))))
                .findFirst()
                .orElse(null);
    }

    static boolean isLeaderless(String text, String namespace) {
        return storageKindOf(parse(text).get(namespace)).equals(new NamespaceKind.Leaderless().toString());
    }

    private static String storageKindOf(@Nullable SortedMap<String, String> values) {
        if (values == null) {
            return "none";
        }
        String protocolName = values.get("protocol");
        ReplicationProtocol protocol = ReplicationProtocol.fromSettingName(protocolName);
        // A protocol of a later version is known by its name only.
        return protocol == null
                ? String.valueOf(protocolName)
                : protocol.kind(!"off".equals(values.get("together"))).toString();
    }

    /// Returns the values by namespace and key, or an empty map if `text` has another format.
    public static SortedMap<String, SortedMap<String, String>> parse(String text) {
        SortedMap<String, SortedMap<String, String>> namespaces = new TreeMap<>();
        parseEntries(text).forEach((name, values) -> {
            if (!name.startsWith(DATABASE_PREFIX)) {
                SortedMap<String, String> complete = new TreeMap<>(DEFAULTS);
                complete.putAll(values);
                namespaces.put(name, complete);
            }
        });
        return namespaces;
    }

    /// Returns the values of a numbered database by key, including those that have their defaults.
    public static SortedMap<String, String> valuesOfDatabase(String text, int database) {
        SortedMap<String, String> values = parseEntries(text).getOrDefault(DATABASE_PREFIX + database, new TreeMap<>());
        List.of(SIZE_MAX, WHEN_FULL).forEach(key -> values.putIfAbsent(key, defaultOf(key)));
        return values;
    }

    private static SortedMap<String, SortedMap<String, String>> parseEntries(String text) {
        SortedMap<String, SortedMap<String, String>> entries = new TreeMap<>();
        int end = hasDatabases(text) ? text.length() - WITH_DATABASES.length() : text.length();
        for (String entry : text.substring(0, end).split(" ", -1)) {
            int braceIndex = entry.indexOf('{');
            if (braceIndex < 1 || !entry.endsWith("}")) {
                return Collections.emptySortedMap();
            }
            SortedMap<String, String> values = new TreeMap<>();
            for (String pair :
                    entry.substring(braceIndex + 1, entry.length() - 1).split(",", -1)) {
                int equalsIndex = pair.indexOf('=');
                if (equalsIndex < 1) {
                    return Collections.emptySortedMap();
                }
                String storedKey = pair.substring(0, equalsIndex);
                String value = pair.substring(equalsIndex + 1);
                values.put(
                        configurationKeyOf(storedKey),
                        storedKey.equals(LEADERS) ? "[" + value.replace(LIST_SEPARATOR, ",") + "]" : value);
            }
            entries.put(entry.substring(0, braceIndex), values);
        }
        return Collections.unmodifiableSortedMap(entries);
    }
}
