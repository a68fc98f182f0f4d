package io.murmur.rules.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.testing.InstalledTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecentFilesTest {

    @TempDir
    private Path root;

    @Test
    void selectsEveryFileThatDiffersFromTheCommit() throws IOException {
        git("init");
        for (List<String> commit : List.of(List.of("A", "B"), List.of("C", "D"))) {
            write(commit, "first");
            git("add .");
            git("-c user.name=test -c user.email=test@example.test commit -m change");
        }
        write(List.of("E"), "staged");
        git("add .");
        write(List.of("B", "F"), "not staged");

        assertEquals("BEF", selected("HEAD"));
        assertEquals("BCDEF", selected("HEAD~1"));
        assertEquals("ABCDEF", selected("0123456789"));
    }

    @Test
    void selectsAllFilesWithoutAHistory() throws IOException {
        assertEquals("ABCDEF", selected("HEAD"));
        Files.writeString(root.resolve(".git"), "damaged");
        assertEquals("ABCDEF", selected("HEAD"));
    }

    @Test
    void findsTheFilesThatMentionARecentOne() throws IOException {
        write(List.of("Changed"), "class Changed {}");
        write(List.of("Caller"), "int size = Changed.size();");
        write(List.of("Other"), "ChangedKeys keys; Caller caller;");
        List<Path> all = Stream.of("Changed", "Caller", "Other")
                .map(name -> root.resolve("src").resolve(name + ".java"))
                .toList();

        Predicate<Path> mentions = RecentFiles.mentioning(all.getFirst()::equals, all);

        assertEquals(List.of(all.get(1)), all.stream().filter(mentions).toList());
    }

    private String selected(String commit) throws IOException {
        Predicate<Path> isRecent = RecentFiles.find(root, commit);
        return Stream.of("A", "B", "C", "D", "E", "F")
                .filter(name -> isRecent.test(Path.of("src", name + ".java")))
                .collect(Collectors.joining());
    }

    private void write(List<String> names, String text) throws IOException {
        for (String name : names) {
            Files.writeString(Files.createDirectories(root.resolve("src")).resolve(name + ".java"), text);
        }
    }

    private void git(String arguments) throws IOException {
        InstalledTool.Result result = InstalledTool.find("git").execute(List.of(arguments.split(" ", -1)), builder -> {
            // The user's settings and variables could name hooks, or another repository.
            builder.directory(root.toFile()).environment().clear();
            builder.environment().put("GIT_CONFIG_NOSYSTEM", "true");
        });
        assertEquals(0, result.exitCode(), result.errors());
    }
}
