package io.murmur.config;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The valid keys of the configuration. For an unknown key, this class suggests the most similar valid key.
///
/// Some blocks, such as `namespaces`, contain blocks whose names the operator chooses. Each of those inner blocks
/// allows the same keys as a model block in `reference.conf`.
final class KnownKeys {

    private final String root;
    private final ConfigObject reference;
    private final Map<String, String> openBlocks;
    private final List<String> paths = new ArrayList<>();

    /// Collects the keys of `reference.conf`.
    ///
    /// @param root the path of `reference`
    /// @param openBlocks the paths of the blocks whose inner blocks have freely chosen names, each with the name of
    ///     its model block
    KnownKeys(String root, ConfigObject reference, Map<String, String> openBlocks) {
        this.root = root;
        this.reference = reference;
        this.openBlocks = openBlocks;
        collect(root, reference);
    }

    private void collect(String path, ConfigObject object) {
        object.forEach((key, value) -> {
            String keyPath = path + "." + ConfigUtil.joinPath(key);
            if (value instanceof ConfigObject block) {
                collect(keyPath, block);
            } else {
                paths.add(keyPath);
            }
        });
        paths.sort(Comparator.naturalOrder());
    }

    /// Returns the paths of all keys that have values, in ascending order.
    List<String> paths() {
        return paths;
    }

    /// Reports every unknown key of `object`, every value in place of a block, and every block in place of a value.
    ///
    /// @return whether all blocks and values are where they are expected
    boolean check(ConfigObject object, Problems problems) {
        return check(root, object, reference, problems);
    }

    private boolean check(String path, ConfigObject object, ConfigObject schema, Problems problems) {
        boolean hasValidStructure = true;
        String model = openBlocks.get(path);
        for (Map.Entry<String, ConfigValue> entry : object.entrySet()) {
            String keyPath = path + "." + ConfigUtil.joinPath(entry.getKey());
            // In a block with freely chosen names, every entry is checked against the model block.
            ConfigValue expected = schema.get(model == null ? entry.getKey() : model);
            ConfigValue actual = entry.getValue();
            boolean isWrongName = expected == null || (model != null && !isBlockOf(expected, actual));
            if (isWrongName && Secrets.mayBePartOfSecret(path, entry.getKey(), actual)) {
                problems.add(hiddenKeyMessage(entry.getKey(), actual, schema));
                // Later checks would name the key.
                hasValidStructure = false;
            } else if (expected == null) {
                problems.add(keyPath + " is not a Murmur setting ("
                        + actual.origin().description() + "); " + adviceFor(keyPath, path, schema));
            } else if (expected instanceof ConfigObject block && actual instanceof ConfigObject inner) {
                hasValidStructure &= check(keyPath, inner, block, problems);
            } else if (expected instanceof ConfigObject block) {
                problems.add(keyPath, actual, "a block { } with the keys " + String.join(", ", sortedKeys(block)));
                hasValidStructure = false;
            } else if (actual.valueType() == ConfigValueType.OBJECT) {
                problems.add(keyPath, actual, "a value, not a block");
                hasValidStructure = false;
            }
        }
        return hasValidStructure;
    }

    /// Returns whether `actual` is a block with at least one key of `model`, or with no keys.
    private static boolean isBlockOf(ConfigValue model, ConfigValue actual) {
        return model instanceof ConfigObject keys
                && actual instanceof ConfigObject block
                && (block.isEmpty() || block.keySet().stream().anyMatch(keys::containsKey));
    }

    private static String hiddenKeyMessage(String key, ConfigValue value, ConfigObject siblings) {
        String nearest = nearest(key, sortedKeys(siblings));
        return "a key is not a Murmur setting (" + value.origin().description()
                + "). Its name could show a secret. Put passwords in double quotes"
                + (nearest == null ? "" : "; or did you mean " + nearest + "?");
    }

    private String adviceFor(String keyPath, String parent, ConfigObject siblings) {
        String replacement = RedisNames.settingFor(lastSegment(keyPath));
        if (replacement != null) {
            return siblings.containsKey(replacement)
                    ? "did you mean " + parent + "." + replacement + "?"
                    : "set " + replacement + " in murmur.namespaces.NAME or murmur.databases.NUMBER";
        }
        // `paths` has only the model of a namespace, database or user, and the advice must not send the operator there.
        Stream<String> ownPaths = sortedKeys(siblings).stream()
                .filter(key -> !(siblings.get(key) instanceof ConfigObject))
                .map(key -> parent + "." + key);
        String nearest =
                nearest(keyPath, Stream.concat(paths.stream(), ownPaths).toList());
        return nearest == null
                ? parent + " has the keys " + String.join(", ", sortedKeys(siblings))
                : "did you mean " + nearest + "?";
    }

    private static List<String> sortedKeys(ConfigObject block) {
        return block.keySet().stream().sorted().toList();
    }

    /// Returns the candidate that is most similar to `name`, or null if no candidate is similar enough.
    static @Nullable String nearest(String name, List<String> candidates) {
        String best = null;
        // Up to half of the key's letters may differ, and always at least two.
        int bestDistance = Math.max(2, lastSegment(name).length() / 2);
        for (String candidate : candidates) {
            int distance = distance(name, candidate);
            // The first candidate may equal the limit. Later ones must be better, so the first of equals wins.
            if (distance <= bestDistance && (best == null || distance < bestDistance)) {
                best = candidate;
                bestDistance = distance;
            }
        }
        return best;
    }

    /// Returns the smaller of two edit distances: the distance between the whole names, and the distance between
    /// their last parts plus one. The second distance finds a key that is in the wrong block.
    private static int distance(String name, String candidate) {
        int distanceInOtherBlock = Levenshtein.distance(lastSegment(name), lastSegment(candidate)) + 1;
        return Math.min(distanceInOtherBlock, Levenshtein.distance(name, candidate));
    }

    private static String lastSegment(String path) {
        return path.substring(path.lastIndexOf('.') + 1);
    }
}
