package io.murmur.rules.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.testing.InstalledTool;
import io.murmur.testing.InstalledTool.Result;
import io.murmur.testing.Scripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that all copies of the version agree, and tests `bin/version`, which maintains them.
final class VersionTest {

    private static final Path SCRIPT = Path.of("bin/version");
    private static final String OLD = "1.2.3";
    /// Each `@` is a copy of the version. The other numbers must never change.
    private static final Map<String, String> FILES = Map.of(
            "pom.xml", "  <artifactId>murmur</artifactId>\n  <!-- A comment. -->\n  <version>@</version>\n",
            "src/kit/pom.xml", "<artifactId>murmur-kit</artifactId>\n<version>@</version><version>1.2.3</version>",
            "README.md", "io.murmur:murmur-client:@, murmur-@.tar.gz, --set image.tag=@, since 1.2.3",
            "config/compose.yaml", "image: murmur:@",
            "k8s/Chart.yaml", "version: @\nappVersion: @\nkubeVersion: 1.2.3\nnewTag: @",
            "src/docs/changelog.yaml", "murmur:1.2.3");

    @TempDir
    private Path root = Path.of("");

    @Test
    void allCopiesInTheRepositoryAgree() throws IOException {
        assertEquals("", new InstalledTool(SCRIPT).run("--check"));
    }

    @Test
    void rewritesOnlyTheCopies() throws IOException {
        InstalledTool script = createRepository();
        for (String version : List.of("2.0.0-SNAPSHOT", "2.0.0-rc1", "2.10.0")) {
            script.run(version);
            assertEquals(version + "\n", script.run());
            assertFilesHave(version);
        }
    }

    @Test
    void namesAFileThatDiffers() throws IOException {
        InstalledTool script = createRepository();
        Files.writeString(root.resolve("config/compose.yaml"), "image: murmur:1.2.30");
        Result result = script.execute(List.of("--check"), _ -> {});
        assertEquals(1, result.exitCode());
        assertTrue(result.errors().endsWith(".\nconfig/compose.yaml\n"), result.errors());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "2.0", "v2.0.0", "2.00.0", "--force"})
    void refusesWhatIsNotAVersion(String text) throws IOException {
        assertEquals(2, createRepository().execute(List.of(text), _ -> {}).exitCode());
        assertFilesHave(OLD);
    }

    private InstalledTool createRepository() throws IOException {
        for (var file : FILES.entrySet()) {
            Path path = root.resolve(file.getKey());
            Files.createDirectories(path.resolveSibling(""));
            Files.writeString(path, file.getValue().replace("@", OLD));
        }
        return new InstalledTool(Scripts.write(root.resolve(SCRIPT), Files.readString(SCRIPT)));
    }

    private void assertFilesHave(String version) throws IOException {
        for (var file : FILES.entrySet()) {
            assertEquals(file.getValue().replace("@", version), Files.readString(root.resolve(file.getKey())));
        }
    }
}
