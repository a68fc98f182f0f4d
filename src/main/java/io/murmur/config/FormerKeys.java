package io.murmur.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Supports configuration keys that have been renamed. The former name still works, both in files and in the
/// environment.
final class FormerKeys {

    private static final Map<String, String> FORMER_BY_KEY = Map.of(
            "write-quorum", "write-owners",
            "read-quorum", "read-owners",
            "heartbeat-interval", "hello-interval");

    private FormerKeys() {}

    /// Returns the former path of a key, or null if the key was never renamed.
    static @Nullable String formerPathOf(String path) {
        int keyStart = path.lastIndexOf('.') + 1;
        String former = FORMER_BY_KEY.get(path.substring(keyStart));
        return former == null ? null : path.substring(0, keyStart) + former;
    }

    /// Returns `config` with each former key name replaced by the current name.
    ///
    /// @param reference the defaults, which `config` may contain
    /// @param problems receives an entry for each key that is set under both names
    static Config replaceFormerNames(Config config, Config reference, Problems problems) {
        return replaceFormerNames("", config.root(), reference, problems).toConfig();
    }

    private static ConfigObject replaceFormerNames(
            String parent, ConfigObject block, Config reference, Problems problems) {
        ConfigObject result = block;
        for (Map.Entry<String, ConfigValue> entry : block.entrySet()) {
            if (entry.getValue() instanceof ConfigObject inner) {
                String path = parent + ConfigUtil.joinPath(entry.getKey()) + ".";
                result = result.withValue(entry.getKey(), replaceFormerNames(path, inner, reference, problems));
            }
        }
        // The key of an entry is the current name, and its value is the former name.
        for (Map.Entry<String, String> renaming : FORMER_BY_KEY.entrySet()) {
            ConfigValue former = block.get(renaming.getValue());
            // A block with the former name is not a setting. It may be a namespace or a user of that name.
            if (former == null || former instanceof ConfigObject) {
                continue;
            }
            String path = parent + renaming.getKey();
            ConfigValue currentValue = block.get(renaming.getKey());
            boolean isDefault =
                    reference.hasPath(path) && reference.getValue(path).equals(currentValue);
            if (currentValue != null && !isDefault) {
                problems.add(path + " is also set by its former name " + renaming.getValue() + " ("
                        + former.origin().description() + "); leave one of them out");
            }
            result = result.withoutKey(renaming.getValue()).withValue(renaming.getKey(), former);
        }
        return result;
    }
}
