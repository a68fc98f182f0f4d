package io.murmur.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import io.murmur.storage.failure.FileErrors;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.regex.Pattern;

/// Parses one file with the Typesafe Config library, and works around its handling of line endings. The library
/// treats a carriage return as a space. If the lines of a file end in a carriage return alone, a comment in the first
/// line would hide all settings. This class replaces such line endings first.
final class HoconFile {

    private static final Pattern LONE_CARRIAGE_RETURN = Pattern.compile("\r+(?!\r*\n)");
    private static final Pattern LINE_END = Pattern.compile("\r+\n|\r");
    /// The extension of properties files. The library parses them with the JDK's reader, which supports all line
    /// endings.
    private static final String PROPERTIES_EXTENSION = ".properties";

    private HoconFile() {}

    /// Returns whether the file has line endings that the library does not recognize.
    static boolean hasUnsupportedLineEndings(File file) {
        return file.isFile()
                && !file.getName().endsWith(PROPERTIES_EXTENSION)
                && LONE_CARRIAGE_RETURN.matcher(readText(file)).find();
    }

    /// Parses a file. Relative includes are resolved against the directory of the file.
    ///
    /// @param options parse options that do not allow missing files
    static Config parse(File file, ConfigParseOptions options) {
        if (!hasUnsupportedLineEndings(file)) {
            // The library cannot resolve relative includes if the path of the file has no directory.
            File fileWithDirectory = file.getParentFile() == null ? file.getAbsoluteFile() : file;
            return ConfigFactory.parseFile(fileWithDirectory, options.setIncluder(new RequiredIncludes(null)));
        }
        String text = LINE_END.matcher(readText(file)).replaceAll("\n");
        return ConfigFactory.parseReader(
                new StringReader(text),
                options.setIncluder(new RequiredIncludes(file.getAbsoluteFile().getParentFile()))
                        .setOriginDescription(file.getPath()));
    }

    private static String readText(File file) {
        try {
            return new String(Files.readAllBytes(file.toPath()), StandardCharsets.UTF_8);
        } catch (IOException failure) {
            throw new ConfigException.Generic(FileErrors.describe(failure), failure);
        }
    }
}
