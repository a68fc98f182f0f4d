package io.murmur.config.settings;

import io.murmur.config.ConfigReader;
import io.murmur.config.MissingVariable;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The location of a node's data directory.
///
/// @param path the absolute path. A relative path in the configuration is resolved against the directory of the
///     configuration file.
/// @param legacyPath the path that earlier versions used, because they resolved relative paths against the working
///     directory. Null if the configured path is absolute.
public record DataLocation(Path path, @Nullable Path legacyPath) {

    private static final DataLocation NONE = new DataLocation(Path.of(""), null);
    private static final String KEY = "data";
    private static final String ALLOWED_VALUES = "the path of this node's data directory";
    private static final Pattern VARIABLE = Pattern.compile("\\$[{(A-Za-z_]");

    /// Reads the location. The result must not be used if problems were recorded.
    ///
    /// @param node the settings below `murmur.node`
    /// @param base the directory of the configuration file
    static DataLocation read(ConfigReader node, Path base) {
        String text = node.text(KEY, ALLOWED_VALUES);
        if (text.isEmpty()) {
            return NONE;
        }
        MissingVariable variable = node.missingVariableAt(KEY);
        if (variable != null && variable.effect() == MissingVariable.Effect.TEXT) {
            // Without the variable, the path names another directory, in which the node would start without its data.
            node.reject(KEY, ALLOWED_VALUES + ", in full");
            return NONE;
        }
        try {
            Path configuredPath = Path.of(text);
            String expansionProblem = expansionProblem(text);
            if (expansionProblem != null) {
                node.reject(KEY, ALLOWED_VALUES + ", " + expansionProblem + literalDirectoryHint(configuredPath));
                return NONE;
            }
            Path path = base.resolve(configuredPath).toAbsolutePath().normalize();
            return new DataLocation(
                    path,
                    configuredPath.isAbsolute()
                            ? null
                            : configuredPath.toAbsolutePath().normalize());
        } catch (InvalidPathException e) {
            node.reject(
                    KEY,
                    ALLOWED_VALUES
                            + ", in characters that this process can use in file names: start it with LC_ALL=C.UTF-8");
            return NONE;
        }
    }

    /// Checks a configured path for `~` and for quoted variables, which are not expanded. Returns a text to append to
    /// the description of the allowed values, or null if the path has neither.
    static @Nullable String expansionProblem(String text) {
        if (text.startsWith("~")) {
            return "written in full: only shells replace ~. Write ${HOME}\"/...\", with the variable outside of the"
                    + " quotes";
        }
        return VARIABLE.matcher(text).find()
                ? "without variables in quotes, where nothing replaces them: write ${NAME}\"/...\""
                : null;
    }

    /// Returns a hint about the directory that an earlier version may have created by taking the path literally.
    /// Returns an empty string if that directory does not exist.
    private static String literalDirectoryHint(Path configuredPath) {
        return Files.isDirectory(configuredPath)
                ? ". An earlier start used the directory " + configuredPath.toAbsolutePath()
                        + ": move that directory first"
                : "";
    }
}
