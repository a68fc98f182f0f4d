package io.murmur.it;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.server.http.Browser;
import io.murmur.testing.Full;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests the playground of `murmur dev` in a real browser. All tests share one cluster, and each test first removes
/// all faults.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.CONCURRENT)
@Order(2)
@Full
final class PlaygroundIT {

    private static final String MARKUP = "<script>alert(1)</script>";
    private static final int STEPS = 5;

    private final int basePort = assertDoesNotThrow(Ports::freeDevBase);
    private final String home = "http://127.0.0.1:" + (basePort + 100) + "/";
    private @Nullable Process dev;
    private @Nullable Browser started;

    @BeforeAll
    void startClusterAndBrowser(@TempDir Path folder) throws Exception {
        started = new Browser();
        Path log = folder.resolve("dev.txt");
        ProcessBuilder builder = new ProcessBuilder(
                        Tools.MURMUR.toString(), "dev", "--temporary", "--base-port", Integer.toString(basePort))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(MurmurFleet.SHORT_LIVED);
        dev = builder.start();
        await("dev prints the address", Duration.ofMinutes(3), () -> says(log, "dashboard " + home));
    }

    private static boolean says(Path log, String text) {
        try {
            return Files.readString(log).contains(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @AfterAll
    void stopClusterAndBrowser() {
        if (dev != null) {
            dev.destroy();
            dev.onExit().join();
        }
        if (started != null) {
            started.close();
        }
    }

    private Browser browser() {
        return Objects.requireNonNull(started);
    }

    @BeforeEach
    void openThePlayground() throws Exception {
        browser().open(home);
        browser().click("nav a[href='#playground']");
        browser().click("[data-action=heal]");
    }

    @AfterEach
    void hasNoErrorsAndNoForeignElements() throws Exception {
        assertEquals(
                0,
                browser()
                        .evaluate("document.querySelectorAll('main script').length")
                        .asInt());
        assertEquals(List.of(), browser().errors());
    }

    /// Plays one of the playground's stories, and expects the given text after each step.
    private void play(int story, String... texts) throws Exception {
        assertEquals(STEPS, texts.length);
        browser().click(".story:nth-child(" + story + ")");
        for (String text : texts) {
            browser().click(".next:enabled");
            browser().awaitText(text);
        }
        browser().awaitText("Lost writes: 0.", "The end.");
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void playsWritesOnBothSidesStoryWithMarkupInKey() throws Exception {
        browser().click("[data-cell]");
        browser().evaluate("document.querySelector('input').value = '" + MARKUP + "'");
        browser().evaluate("document.querySelector('form').requestSubmit()");
        browser().click("strong[title*='" + MARKUP + "']");
        play(
                1,
                "the same value in active and passive",
                "murmur-3 is alone",
                "murmur-1 was acknowledged, and the one at murmur-3 was acknowledged",
                "murmur-1 was acknowledged, and the one at murmur-3 was refused (CLUSTERDOWN)",
                "as concurrent values");
        browser()
                .awaitText(
                        "SET 'play-passive:" + MARKUP + "'", "Gossip: ", "Merkle comparison: ", "Repair: ", "Replay ");
        browser().awaitText(" in active.", " in passive.");
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void playsIsolatedLeaderStory() throws Exception {
        play(
                2,
                "the same value in raft and paxos",
                "was the raft leader, and is now alone",
                "raft write was refused (CLUSTERDOWN), and its paxos write was refused (CLUSTERDOWN)",
                "raft has elected murmur-",
                "has caught up");
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void playsCoordinatorCrashStory() throws Exception {
        play(
                3,
                "the same value in two-phase and three-phase",
                "died before it decided",
                "the other nodes could end the open transaction",
                "was refused (TRYAGAIN)",
                "two-phase accepts writes again");
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void playsLostDiskStory() throws Exception {
        browser().click(".story:nth-child(4)");
        for (String text : List.of(
                "the same value in active and passive",
                "only when a second node had stored it",
                "long enough to click",
                "The passive write was acknowledged, and the active write was refused (CLUSTERDOWN)",
                "Lost writes: 1.")) {
            browser().click(".next:enabled");
            browser().awaitText(text);
        }
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void cutsAndDelaysALinkByClicks() throws Exception {
        browser().click("[data-select=link-0]");
        browser().click("[data-action=cut]");
        browser().click("[aria-label='murmur-1 to murmur-2: cut']");
        browser().click("[data-parameters$='delay=100']");
        browser().click("[aria-label='murmur-1 to murmur-2: +100 ms']");
        browser().click("[data-action=limit]");
        browser().click("[aria-label='murmur-1 to murmur-2: 100 kbit']");
        browser().click("[data-parameters$='delay=0']");
        browser().click("[aria-label='murmur-1 to murmur-2: link']");
        browser().click("nav a[href='#overview']");
        browser().awaitText("Healthy: the cluster can lose one node.", "as seen by murmur-1");
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void otherOriginsCannotInjectFaultsAndNodesDoNotServePlayground() throws Exception {
        String kill = "playground/kill?node=0";
        String ofNode = "http://127.0.0.1:" + (basePort + 101) + "/";
        // This page has a different origin, and no content security policy that would block the requests.
        browser().open(ofNode + "health/live");
        browser().evaluate("""
            Promise.allSettled([{}, { method: 'POST', mode: 'no-cors' }, { method: 'POST', headers: { 'Murmur-Playground': '1' } }]
              .map(request => fetch('%s', request))).then(() => document.body.append('tried'))\
            """.formatted(home + kill));
        browser().awaitText("tried");
        List<String> errors = browser().errors();
        assertEquals(
                2,
                errors.stream()
                        .filter(error -> error.contains("blocked by CORS policy"))
                        .count(),
                errors::toString);
        String header = "Murmur-Playground: 1\r\n";
        assertEquals(403, statusOf(100, "POST /" + kill, "evil.example:" + (basePort + 100), header));
        assertEquals(403, statusOf(100, "POST /" + kill, "127.0.0.1", header + "Origin: http://evil.example\r\n"));
        assertEquals(403, statusOf(100, "POST /" + kill, "127.0.0.1", ""));
        assertEquals(409, statusOf(100, "POST /playground/kill?node=3", "127.0.0.1", header));
        assertEquals(405, statusOf(101, "POST /" + kill, "127.0.0.1", header));
        assertEquals(404, statusOf(101, "GET /playground/view.js", "127.0.0.1", ""));
        assertEquals(200, statusOf(101, "GET /health/live", "127.0.0.1", ""));
        browser().open(ofNode);
        browser().awaitText("as seen by murmur-1");
        assertEquals(
                0,
                browser()
                        .evaluate("document.querySelectorAll('a[href=\"#playground\"]').length")
                        .asInt());
    }

    private int statusOf(int portOffset, String request, String host, String headers) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), basePort + portOffset)) {
            String text = request + " HTTP/1.1\r\nHost: " + host + "\r\n" + headers
                    + "Content-Length: 0\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            return Integer.parseInt(
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).split(" ", 3)[1]);
        }
    }
}
