package io.murmur.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// Runs tests that use the extension. A script stands in for the server, and records the requests.
final class MurmurClusterTest {

    private static final String SERVER = """
        while read -r request; do
          echo "$request" >> "$0.log"
          echo "=ok 1 2 3 4 log"
        done
        echo ended >> "$0.log"
        """;

    @TempDir
    private static Path folder;

    /// The tests that [#requestsOf] runs.
    static final class Application {

        @RegisterExtension
        final MurmurCluster cluster = MurmurCluster.oneNode().program(folder.resolve("murmur"));

        final String url = cluster.url();

        @Test
        @Disabled("its instance must not leave a cluster running")
        void disabled() {
            cluster.kill(1);
        }

        @TestFactory
        Stream<DynamicTest> dynamic() {
            return Stream.of(dynamicTest(url, () -> cluster.kill(1)), dynamicTest(url, () -> cluster.restart(1)));
        }
    }

    private static List<String> requestsOf(String method) throws IOException {
        Files.writeString(folder.resolve("murmur"), SERVER);
        Files.deleteIfExists(folder.resolve("murmur.log"));
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .build())
                .execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(DiscoverySelectors.selectMethod(Application.class, method))
                        .enableImplicitConfigurationParameters(false)
                        .build());
        return Files.readAllLines(folder.resolve("murmur.log"));
    }

    @Test
    void disabledTestLeavesNoClusterRunning() throws IOException {
        assertEquals(List.of("heal", "describe 1", "ended"), requestsOf("disabled"));
    }

    @Test
    void urlsHavePasswordAndTlsIndependently() throws IOException {
        Path program = Files.writeString(folder.resolve("urls"), SERVER);
        try (MurmurCluster plain = MurmurCluster.oneNode().program(program);
                MurmurCluster withPassword =
                        MurmurCluster.oneNode().program(program).password("ü +@");
                MurmurCluster withTls = MurmurCluster.oneNode().program(program).tls()) {
            assertEquals("murmur://127.0.0.1:1", plain.url());
            assertEquals("murmur://127.0.0.1:1?seeds-only=true", plain.node(1).url());
            assertEquals("redis://127.0.0.1:1", plain.node(1).redisUrl());
            assertThrows(IllegalStateException.class, plain::sslContext);

            assertEquals("murmur://default:%C3%BC%20%2B%40@127.0.0.1:1", withPassword.url());
            assertEquals(
                    "redis://default:%C3%BC%20%2B%40@127.0.0.1:1",
                    withPassword.node(1).redisUrl());

            assertEquals(
                    "murmurs://127.0.0.1:1?seeds-only=true&tls-ca=" + withTls.authorityFile(),
                    URLDecoder.decode(withTls.node(1).url(), StandardCharsets.UTF_8));
            assertEquals("rediss://127.0.0.1:1", withTls.node(1).redisUrl());
        }
    }

    @Test
    void rejectsEmptyPassword() {
        assertThrows(
                IllegalArgumentException.class, () -> MurmurCluster.oneNode().password(""));
    }

    @Test
    void healsFaultsAfterEachDynamicTest() throws IOException {
        assertEquals(
                List.of("heal", "describe 1", "kill 1", "heal", "restart 1", "heal", "ended"), requestsOf("dynamic"));
    }
}
