package io.murmur.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.testing.Full;
import io.murmur.testing.InstalledTool;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests the client's jar as users get it: compiled for Java 17, and with its own relocated Netty and Caffeine.
@Execution(ExecutionMode.CONCURRENT)
final class ClientJarIT {

    static final String JAR = "target/client/murmur-client.jar";
    private static final int TESTS_SECONDS_MAX = 480;
    private static final String OWN_NETTY = "io/murmur/client/internal/shaded/io/netty/";

    @Test
    void usesOnlyItsOwnCopiesOfNettyAndCaffeine() throws IOException {
        try (JarFile jar = new JarFile(JAR)) {
            assertNotNull(jar.getEntry(OWN_NETTY + "channel/MultiThreadIoEventLoopGroup.class"));
            assertNotNull(jar.getEntry("io/murmur/client/internal/shaded/caffeine/cache/Caffeine.class"));
            for (JarEntry entry : Collections.list(jar.entries())) {
                if (entry.getName().endsWith(".class")) {
                    assertTrue(entry.getName().startsWith("io/murmur/client/"), entry.getName());
                    assertFalse(textOf(jar, entry).replace(OWN_NETTY, "").contains("io/netty/"), entry.getName());
                    assertFalse(textOf(jar, entry).contains("com/github/benmanes/"), entry.getName());
                }
            }
        }
    }

    /// The unit tests use a copy of the client that is compiled with them. In this test, the jar comes first on the
    /// class path and hides that copy.
    @Test
    @Full
    void passesTheTestsOfThePublicApi() throws IOException, InterruptedException {
        InstalledTool.Result ended = Tools.run(
                TESTS_SECONDS_MAX,
                Path.of(System.getProperty("java.home"), "bin", "java"),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx1g",
                "-Dmurmur.full=true",
                "-cp",
                JAR + File.pathSeparator + System.getProperty("java.class.path"),
                "org.junit.platform.console.ConsoleLauncher",
                "execute",
                "--fail-if-no-tests",
                "--disable-ansi-colors",
                "--select-package=io.murmur.client",
                "--exclude-package=io.murmur.client.internal",
                "--select-class=io.murmur.node.JavaClientPathTest");

        assertEquals(0, ended.exitCode(), ended.output());
    }

    private static String textOf(JarFile jar, JarEntry entry) throws IOException {
        try (InputStream in = jar.getInputStream(entry)) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }
}
