package io.murmur.rules.format;

import com.palantir.javaformat.java.FormatterException;
import io.murmur.rules.tree.SourceTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Formats every source file of the repository: `mvn -q exec:exec@format`, from the root.
///
/// Java runs it directly from its source, so it also works while other classes do not compile.
public final class FormatCommand {

    private FormatCommand() {}

    /// Formats the files. With the arguments `--check LIST`, changes nothing, and prints which of the files named in
    /// the file `LIST` would change.
    ///
    /// Exits with 1 if a file cannot be parsed. The other files are still formatted.
    public static void main(String[] arguments) throws IOException {
        boolean onlyChecks = arguments.length == 2 && arguments[0].equals("--check");
        List<Path> files = onlyChecks
                ? Files.readAllLines(Path.of(arguments[1])).stream()
                        .map(Path::of)
                        .toList()
                : SourceTrees.files();
        SourceFormatter formatter = new SourceFormatter();
        int failures = 0;
        for (Path path : files) {
            try {
                format(formatter, path, onlyChecks);
            } catch (FormatterException failure) {
                failures++;
                System.err.println(path + ": " + failure.getMessage());
            }
        }
        System.exit(failures == 0 ? 0 : 1);
    }

    private static void format(SourceFormatter formatter, Path path, boolean onlyChecks)
            throws IOException, FormatterException {
        String text = Files.readString(path);
        String formatted = formatter.format(text);
        if (formatted.equals(text)) {
            return;
        }
        if (onlyChecks) {
            System.out.println("not formatted: " + path);
        } else {
            Files.writeString(path, formatted);
            System.out.println("formatted " + path);
        }
    }
}
