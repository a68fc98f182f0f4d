package io.murmur.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.storage.Directories;
import io.murmur.testing.Full;
import io.murmur.testing.InstalledTool.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs Murmur in the files of the container image, in a private mount namespace. That needs no container runtime.
@Full
class ImageFilesIT {

    /// Runs `murmur $1` in the root `$0`. The password is built here, because this JVM may have an ASCII locale.
    private static final String RUN_INSIDE = """
        mkdir -p "$0/proc" "$0/dev" && mount --bind "$0" "$0" && mount --rbind /proc "$0/proc" &&
          mount --rbind /dev "$0/dev" &&
          exec env -i LC_ALL=C.UTF-8 "PASSWORD=$(printf 'gr\\303\\274n-1234567890')" "$(command -v chroot)" "$0" \\
            /opt/murmur/bin/murmur $1
        """;

    @Test
    void runsANodeAndAcceptsAPasswordOutsideAscii(@TempDir Path root) throws IOException {
        Path unshare = Tools.installed("unshare");
        assumeTrue(Tools.run(10, unshare, "--mount", "true").exitCode() == 0, "a mount namespace needs root");
        Result built = Tools.run(
                300,
                Tools.installed("env"),
                "PATH=" + Path.of(System.getProperty("java.home"), "bin") + ":" + System.getenv("PATH"),
                "sh",
                "src/main/image/make-root",
                root.toString(),
                Path.of("target/murmur.jar").toAbsolutePath().toString(),
                "scratch");
        assertEquals(0, built.exitCode(), built.toString());
        Files.writeString(root.resolve("n1.conf"), """
            murmur {
              node { name = n1, data = /data }
              cluster { replicas = 1, nodes = ["n1=127.0.0.1:7355"] }
              access.users.default.password = ${PASSWORD}
            }
            """);

        Result checked = murmur(root, "config check /n1.conf");
        assertEquals(0, checked.exitCode(), checked.toString());
        Result tested = murmur(root, "self-test");
        assertEquals(0, tested.exitCode(), tested.toString());

        Directories.delete(root.resolve("usr/lib/locale"));
        Result broken = murmur(root, "self-test");
        assertEquals(1, broken.exitCode(), broken.toString());
        assertTrue(broken.output().contains("not as UTF-8"), broken.toString());
    }

    private static Result murmur(Path root, String arguments) throws IOException {
        return Tools.run(
                180, Tools.installed("unshare"), "--mount", "sh", "-c", RUN_INSIDE, root.toString(), arguments);
    }
}
