package io.murmur.config;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigParseable;
import java.io.File;
import java.net.URL;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Makes every `include` in a configuration file required. By default, the Typesafe Config library ignores a missing
/// file, so its settings would be lost silently. Relative names are resolved against the directory of the including
/// file.
final class RequiredIncludes implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL, ConfigIncluderClasspath {

    private final @Nullable File directory;
    private final @Nullable ConfigIncluder defaultIncluder;

    /// @param directory the directory against which relative names are resolved, or null if the library knows the
    ///     including file
    RequiredIncludes(@Nullable File directory) {
        this(directory, null);
    }

    private RequiredIncludes(@Nullable File directory, @Nullable ConfigIncluder defaultIncluder) {
        this.directory = directory;
        this.defaultIncluder = defaultIncluder;
    }

    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
        return new RequiredIncludes(
                directory, defaultIncluder == null ? fallback : defaultIncluder.withFallback(fallback));
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String target) {
        File beside = beside(context, target);
        if (beside != null) {
            return includeFile(context, beside);
        }
        // The library also tries file extensions for a name that has none.
        File withExtension = beside(context, target + ".conf");
        if (withExtension != null) {
            requireUtf8(withExtension);
        }
        // The default includer cannot load the file if it does not know the directory, or the file's line endings.
        if (withExtension != null && (directory != null || HoconFile.hasUnsupportedLineEndings(withExtension))) {
            return includeFile(context, withExtension);
        }
        try {
            return defaultIncluder(ConfigIncluder.class).include(new StrictContext(context), target);
        } catch (ConfigException.IO missing) {
            throw missingFileError(target, missing);
        }
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File target) {
        File beside = target.isAbsolute() ? target : beside(context, target.getPath());
        File found = beside == null ? target : beside;
        if (!found.exists()) {
            throw missingFileError(found.getPath(), null);
        }
        requireUtf8(found);
        return HoconFile.hasUnsupportedLineEndings(found)
                ? HoconFile.parse(found, context.parseOptions()).root()
                : defaultIncluder(ConfigIncluderFile.class).includeFile(new StrictContext(context), found);
    }

    /// Returns the file with this name in the directory of the including file, or null if it does not exist.
    private @Nullable File beside(ConfigIncludeContext context, String name) {
        if (directory != null) {
            File sibling = new File(directory, name);
            return sibling.exists() ? sibling : null;
        }
        ConfigParseable relative = context.relativeTo(name);
        String path = relative == null ? null : relative.origin().filename();
        return path != null && new File(path).exists() ? new File(path) : null;
    }

    /// Creates the error for a missing file. The library's own error would say that the file is not on the class
    /// path.
    private static ConfigException missingFileError(String name, @Nullable Throwable cause) {
        String where = new File(name).isAbsolute() ? "" : " in the same directory";
        return new ConfigException.Generic("it includes " + name + ", which does not exist" + where, cause);
    }

    private static void requireUtf8(File file) {
        String problem = PlainText.findProblem(file.toPath());
        if (problem != null) {
            throw new ConfigException.Generic(problem);
        }
    }

    @Override
    public ConfigObject includeURL(ConfigIncludeContext context, URL target) {
        return defaultIncluder(ConfigIncluderURL.class).includeURL(new StrictContext(context), target);
    }

    @Override
    public ConfigObject includeResources(ConfigIncludeContext context, String target) {
        return defaultIncluder(ConfigIncluderClasspath.class).includeResources(new StrictContext(context), target);
    }

    /// Returns the library's default includer. The library sets it as the fallback before it calls this class. The
    /// default includer supports all kinds of includes, so the cast succeeds.
    private <T> T defaultIncluder(Class<T> type) {
        return type.cast(Objects.requireNonNull(defaultIncluder));
    }

    /// An include context whose parse options do not allow missing files.
    private record StrictContext(ConfigIncludeContext context) implements ConfigIncludeContext {

        @Override
        public @Nullable ConfigParseable relativeTo(String name) {
            return context.relativeTo(name);
        }

        @Override
        public ConfigParseOptions parseOptions() {
            return context.parseOptions().setAllowMissing(false);
        }

        @Override
        public ConfigIncludeContext setParseOptions(ConfigParseOptions options) {
            return new StrictContext(context.setParseOptions(options));
        }
    }
}
