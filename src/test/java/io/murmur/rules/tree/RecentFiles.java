package io.murmur.rules.tree;

import io.murmur.testing.InstalledTool;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Selects the sources that the formatter and the linter check. Both judge a file almost entirely by its own text, so
/// the default tier checks only the files that differ from a commit in which `-Pfull` has checked all of them.
public final class RecentFiles {

    private static final Path CHECKED_COMMIT = Path.of("src", "test", "resources", "linted-commit.txt");
    private static final Pattern TYPE_NAME = Pattern.compile("\\b[A-Z]\\w*");

    private RecentFiles() {}

    /// Returns a test for paths relative to the repository's root. With `-Pfull`, it accepts every file.
    public static Predicate<Path> ofTier() throws IOException {
        return Tier.isFull()
                ? _ -> true
                : find(Path.of("."), Files.readString(CHECKED_COMMIT).strip());
    }

    /// Accepts the other files of `all` that mention the name of a recent one. A change can affect their null checks.
    public static Predicate<Path> mentioning(Predicate<Path> isRecent, List<Path> all) throws IOException {
        Set<String> names = all.stream()
                .filter(isRecent)
                .map(file -> file.getFileName().toString().replace(".java", ""))
                .collect(Collectors.toSet());
        Set<Path> found = new HashSet<>();
        for (Path file : all) {
            if (!isRecent.test(file)
                    && TYPE_NAME
                            .matcher(Files.readString(file))
                            .results()
                            .anyMatch(name -> names.contains(name.group()))) {
                found.add(file);
            }
        }
        return found::contains;
    }

    /// Accepts the Java files that differ from a commit. Accepts every file if Git or that commit is missing.
    static Predicate<Path> find(Path root, String commit) throws IOException {
        Optional<String> untracked = git(root, "ls-files --others --exclude-standard -- *.java");
        Optional<String> modified = git(root, "diff --name-only --no-renames " + commit + " -- *.java");
        if (untracked.isEmpty() || modified.isEmpty()) {
            return _ -> true;
        }
        return Set.copyOf(paths(untracked.get() + modified.get()))::contains;
    }

    private static List<Path> paths(String lines) {
        return lines.lines().filter(line -> !line.isEmpty()).map(Path::of).toList();
    }

    private static Optional<String> git(Path root, String arguments) throws IOException {
        Optional<InstalledTool> git = InstalledTool.findAll("git").findFirst();
        // Without this check, Git would use a repository that happens to contain an unpacked copy of the sources.
        if (git.isEmpty() || !Files.exists(root.resolve(".git"))) {
            return Optional.empty();
        }
        InstalledTool.Result result =
                git.get().execute(List.of(arguments.split(" ", -1)), builder -> builder.directory(root.toFile()));
        return result.exitCode() == 0 ? Optional.of(result.output()) : Optional.empty();
    }
}
