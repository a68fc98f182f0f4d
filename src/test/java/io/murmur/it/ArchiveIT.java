package io.murmur.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.testing.Full;
import io.murmur.testing.InstalledTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests the archive that `mvn package` builds. It is unpacked in a directory without sources or a Maven project.
@Execution(ExecutionMode.CONCURRENT)
final class ArchiveIT {

    @TempDir
    private Path folder;

    private Path home = Path.of("");

    @BeforeEach
    void unpack() throws Exception {
        String name =
                "murmur-" + new InstalledTool(Path.of("bin/version")).run().strip();
        Tools.output(Tools.installed("tar"), "xzf", "target/" + name + ".tar.gz", "-C", folder.toString());
        home = folder.resolve(name);
    }

    @Test
    void runsWhereItIsUnpacked() throws Exception {
        String version = new InstalledTool(home.resolve("bin/murmur")).run("--version");
        assumeTrue(Files.exists(Path.of(".git")), "the version names a commit only in a Git checkout");
        String name = home.getFileName().toString().replaceFirst("-", " ");
        assertTrue(version.matches(Pattern.quote(name) + "\ncommit [0-9a-f]{7,}(, changed since)?\n"), version);
    }

    @Test
    @Full
    void checksAConfigurationThatIncludesAProfile() throws Exception {
        Path file = Files.writeString(folder.resolve("murmur.conf"), """
            include required(file("%s"))
            murmur.node { name = n1, data = "%s" }
            murmur.cluster.nodes = ["n1=127.0.0.1:7355", "n2=127.0.0.1:7356", "n3=127.0.0.1:7357"]
            """.formatted(
                        home.resolve("config/laptop.conf"), Files.createDirectory(folder.resolve("data"))));
        assertEquals(
                file + " is a valid configuration for n1",
                Tools.output(home.resolve("bin/murmur"), "config", "check", file.toString())
                        .lines()
                        .toList()
                        .getLast());
    }

    @Test
    @Full
    void resolvesIncludesOfFileGivenWithoutDirectory() throws Exception {
        Files.writeString(folder.resolve("name.conf"), "murmur.node.name = included");
        Files.writeString(folder.resolve("murmur.conf"), "include \"name.conf\"");
        String line = "cd \"$0\" && \"$1\" config print murmur.conf";
        String printed = Tools.output(
                Path.of("/bin/sh"),
                "-c",
                line,
                folder.toString(),
                home.resolve("bin/murmur").toString());
        assertTrue(printed.contains("murmur.node.name = included"), printed);
    }

    /// Runs the second and third steps of the installation page. The directories of the first machine are replaced
    /// by paths in this test's directory.
    @Test
    @Full
    void installationPageProducesValidSecureConfiguration() throws Exception {
        Path etc = Files.createDirectory(folder.resolve("etc"));
        String lines = Pattern.compile("(?ms)^   ```\n(.*?)^   ```$")
                .matcher(Files.readString(home.resolve("src/docs/operate/installation.md")))
                .results()
                .skip(1)
                .limit(2)
                .map(block -> block.group(1).replaceAll("(?m)^   (?:scp .*\n)?", ""))
                .collect(Collectors.joining())
                .replace("/root", folder.toString())
                .replace("/etc/murmur", etc.toString())
                .replace("/opt/murmur", home.toString())
                .replace(
                        "/var/lib/murmur",
                        Files.createDirectory(folder.resolve("data")).toString());
        Path script = Files.writeString(folder.resolve("steps"), lines);
        Tools.output(Path.of("/bin/sh"), "-e", script.toString());
        Path file = etc.resolve("murmur.conf");
        assertEquals(
                file + " is a valid configuration for n1",
                Tools.output(home.resolve("bin/murmur"), "config", "check", file.toString())
                        .lines()
                        .toList()
                        .getLast());
    }

    @Test
    void containsThirdPartyLicences() throws IOException {
        String licences = Files.readString(home.resolve("THIRD-PARTY.txt"));
        assertTrue(licences.contains("org.rocksdb:rocksdbjni"), licences);
        assertTrue(licences.contains("org.apache.pekko:pekko-cluster-typed"), licences);
    }
}
