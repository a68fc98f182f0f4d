package io.murmur.rules.tree;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The source files that the formatter and the linter have not passed yet. All files would take them five minutes of
/// processor time.
public final class ChangedSources {

    /// A commit in which all files have passed. Move it when builds become slow, after `-Dmurmur.all=true` has passed.
    private static final String PASSED = "d11cd040904f5f93a9191d8f38a3645a8f5c51da";

    private static final String VERSIONS_OF_TOOLS = "(errorprone|nullaway|palantir-java-format)\\.version>";

    private static final String RULES = "src/test/java/io/murmur/rules/";

    private ChangedSources() {}

    /// The files that differ from that commit, committed or not. All files if git cannot tell, if the tools or their
    /// rules have changed, or with `-Dmurmur.all=true`.
    public static List<Path> files() {
        List<Path> all = SourceTrees.files();
        try {
            if (Boolean.getBoolean("murmur.all") || haveRulesChanged()) {
                return all;
            }
            Set<Path> unchanged = git("ls-tree", "-r", "--name-only", PASSED, "src");
            unchanged.removeAll(git("diff", "--name-only", "--no-renames", "--relative", PASSED, "--", "src"));
            return all.stream().filter(file -> !unchanged.contains(file)).toList();
        } catch (IOException noHistory) {
            return all;
        }
    }

    private static boolean haveRulesChanged() throws IOException {
        return !git("diff", "--name-only", "-G" + VERSIONS_OF_TOOLS, PASSED, "--", "pom.xml")
                        .isEmpty()
                || !git("diff", "--name-only", PASSED, "--", RULES + "format", RULES + "lint")
                        .isEmpty();
    }

    private static Set<Path> git(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("git"));
        command.addAll(List.of(arguments));
        Process git = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (BufferedReader output = git.inputReader()) {
            Set<Path> paths = output.lines().map(Path::of).collect(Collectors.toCollection(HashSet::new));
            if (git.onExit().join().exitValue() != 0) {
                throw new IOException("git " + arguments[0] + " has failed");
            }
            return paths;
        }
    }
}
