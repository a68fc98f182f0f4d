package io.murmur.it;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the image that `src/main/image/build` has saved, in the same way as Kubernetes: not as root, with a read-only
/// root file system and without capabilities. The test is skipped if there is no image or no Docker daemon.
final class ImageIT {

    private static final Path IMAGE = Path.of("target/murmur-image.tar");
    private static final long START_SECONDS_MAX = 60;

    @TempDir
    private Path folder;

    @Test
    void servesWithoutPrivileges() throws Exception {
        assumeTrue(Files.exists(IMAGE), "no image was built");
        Path docker = Tools.installed("docker");
        assumeTrue(Tools.run(START_SECONDS_MAX, docker, "version").exitCode() == 0, "no Docker daemon answers");
        String loaded = Tools.output(docker, "load", "-i", IMAGE.toString());
        // Buildah saves the image under two names.
        String names = loaded.substring(loaded.indexOf(": ") + 2);
        String image = names.split("[,\\s]", 2)[0];
        assertEquals(
                Tools.output(docker, "version", "--format={{.Server.Arch}}"),
                Tools.output(docker, "image", "inspect", "--format={{.Architecture}}", image),
                "the machines that the image says it is for");
        SingleNode node = SingleNode.on(Path.of("/data"));
        Path file = Files.writeString(folder.resolve("murmur.conf"), node.configuration());
        String container = Tools.output(
                        docker,
                        "run",
                        "--detach",
                        "--network=host",
                        "--read-only",
                        "--cap-drop=ALL",
                        "--security-opt=no-new-privileges",
                        "--tmpfs=/tmp:exec,mode=1777",
                        "--volume=" + file + ":/etc/murmur/murmur.conf:ro",
                        image,
                        "node",
                        "--config",
                        "/etc/murmur/murmur.conf")
                .strip();
        try {
            await("the node in the container is ready", Duration.ofSeconds(START_SECONDS_MAX), node::isReady);
            Tools.output(docker, "exec", container, "murmur", "status");
            Tools.output(docker, "exec", container, "murmur", "verify", "--quick");
            Tools.output(docker, "stop", "-t", "10", container);
            assertEquals(
                    "0",
                    Tools.output(docker, "inspect", "--format={{.State.ExitCode}}", container)
                            .strip());
        } finally {
            Tools.output(docker, "rm", "--force", "--volumes", container);
        }
    }
}
