package io.murmur.node.configuration;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import io.murmur.storage.failure.FileTrouble;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.regex.Pattern;

/// Reads one file with the library. To the library a carriage return is a space, so in a file whose lines end in one
/// alone, a comment in the first line would hide all settings. Such line ends are replaced here.
final class HoconFile {

    private static final Pattern RETURN_ALONE = Pattern.compile("\r+(?!\r*\n)");
    private static final Pattern LINE_END = Pattern.compile("\r+\n|\r");
    /// The library reads this format with a reader of Java, which knows all line ends.
    private static final String PROPERTIES = ".properties";

    private HoconFile() {}

    /// Whether its lines end in a way that the library does not read.
    static boolean needsLineEnds(File file) {
        return file.isFile()
                && !file.getName().endsWith(PROPERTIES)
                && RETURN_ALONE.matcher(textOf(file)).find();
    }

    /// Reads a file. Includes in it start from its folder.
    ///
    /// @param options must not allow missing files
    static Config parse(File file, ConfigParseOptions options) {
        if (!needsLineEnds(file)) {
            // The library finds nothing beside a file that is named without a folder.
            File located = file.getParentFile() == null ? file.getAbsoluteFile() : file;
            return ConfigFactory.parseFile(located, options.setIncluder(new RequiredIncludes(null)));
        }
        String text = LINE_END.matcher(textOf(file)).replaceAll("\n");
        return ConfigFactory.parseReader(
                new StringReader(text),
                options.setIncluder(new RequiredIncludes(file.getAbsoluteFile().getParentFile()))
                        .setOriginDescription(file.getPath()));
    }

    private static String textOf(File file) {
        try {
            return new String(Files.readAllBytes(file.toPath()), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new ConfigException.Generic(FileTrouble.sentence(unreadable), unreadable);
        }
    }
}
