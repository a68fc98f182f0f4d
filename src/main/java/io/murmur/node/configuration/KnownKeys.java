package io.murmur.node.configuration;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The valid keys of the configuration. For an unknown key, this class suggests the most similar valid key.
///
/// Some blocks, such as `namespaces`, contain blocks whose names the operator chooses. Each of those inner blocks
/// allows the same keys as a model block in `reference.conf`.
final class KnownKeys {

    private final String root;
    private final ConfigObject known;
    private final Map<String, String> openBlocks;
    private final List<String> paths = new ArrayList<>();

    /// Collects the keys of `reference.conf`.
    ///
    /// @param root the path of `known`
    /// @param openBlocks the paths of the blocks whose inner blocks have freely chosen names, each with the name of
    ///     its model block
    KnownKeys(String root, ConfigObject known, Map<String, String> openBlocks) {
        this.root = root;
        this.known = known;
        this.openBlocks = openBlocks;
        collect(root, known);
    }

    private void collect(String path, ConfigObject object) {
        object.forEach((key, value) -> {
            String at = path + "." + ConfigUtil.joinPath(key);
            if (value instanceof ConfigObject block) {
                collect(at, block);
            } else {
                paths.add(at);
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
        return check(root, object, known, problems);
    }

    private boolean check(String path, ConfigObject object, ConfigObject schema, Problems problems) {
        boolean blocksAreBlocks = true;
        String model = openBlocks.get(path);
        for (Map.Entry<String, ConfigValue> entry : object.entrySet()) {
            String at = path + "." + ConfigUtil.joinPath(entry.getKey());
            // In a block with freely chosen names, every entry is checked against the model block.
            ConfigValue expected = schema.get(model == null ? entry.getKey() : model);
            ConfigValue found = entry.getValue();
            if (expected == null) {
                problems.add(at + " is not a Murmur setting (" + found.origin().description() + "); "
                        + adviceOn(at, path, schema));
            } else if (expected instanceof ConfigObject block && found instanceof ConfigObject inner) {
                blocksAreBlocks &= check(at, inner, block, problems);
            } else if (expected instanceof ConfigObject block) {
                problems.add(at, found, "a block { } with the keys " + String.join(", ", sorted(block)));
                blocksAreBlocks = false;
            } else if (found.valueType() == ConfigValueType.OBJECT) {
                problems.add(at, found, "a value, not a block");
                blocksAreBlocks = false;
            }
        }
        return blocksAreBlocks;
    }

    private String adviceOn(String at, String parent, ConfigObject siblings) {
        String nearest = nearest(at, paths);
        return nearest == null
                ? parent + " has the keys " + String.join(", ", sorted(siblings))
                : "did you mean " + nearest + "?";
    }

    private static List<String> sorted(ConfigObject block) {
        return block.keySet().stream().sorted().toList();
    }

    /// Returns the candidate that is most similar to `name`, or null if no candidate is similar enough.
    static @Nullable String nearest(String name, List<String> candidates) {
        String best = null;
        // Up to half of the key's letters may differ, and always at least two.
        int bestDistance = Math.max(2, lastOf(name).length() / 2);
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
        int elsewhere = Levenshtein.distance(lastOf(name), lastOf(candidate)) + 1;
        return Math.min(elsewhere, Levenshtein.distance(name, candidate));
    }

    private static String lastOf(String path) {
        return path.substring(path.lastIndexOf('.') + 1);
    }
}
