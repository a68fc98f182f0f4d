package io.murmur.transport.link;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.testing.Tier;
import io.murmur.transport.wire.Frame;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Tests that other nodes learn immediately that a process was killed. The kernel closes the sockets of the process
/// in no particular order, so its port may still accept connections after its existing connections are closed.
final class KilledProcessTest {

    private static final int TIMES = Tier.choose(1, 5);
    private static final int SECONDS_MAX = 20;

    /// A process that accepts links until it is killed.
    static final class Listener {

        private Listener() {}

        public static void main(String[] arguments) throws Exception {
            FrameLinks links =
                    FrameLinks.listen("127.0.0.1", 0, new FrameLinks.Rules(() -> 10, 1 << 20, null), () -> _ -> {});
            System.out.println(links.port());
            // The parent process keeps standard input open until it exits.
            var _ = System.in.read();
        }
    }

    @Test
    void reportsProcessEndImmediately() throws IOException, InterruptedException {
        int told = 0;
        try (FrameLinks links =
                FrameLinks.listen("127.0.0.1", 0, new FrameLinks.Rules(() -> 10, 1 << 20, null), () -> _ -> {})) {
            for (int i = 0; i < TIMES; i++) {
                told += isTold(links, "node" + i) ? 1 : 0;
            }
        }
        assertEquals(TIMES, told);
    }

    private static boolean isTold(FrameLinks links, String node) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Listener.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader out =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            int port = Integer.parseInt(out.readLine());
            CountDownLatch ended = new CountDownLatch(1);
            links.ensureConnected(node, 1, new FrameLinks.Place("127.0.0.1", port, null), ended::countDown);
            await("the link opens", () -> links.send(node, Frame.ofOwned(new byte[1])));
            process.destroyForcibly();
            return ended.await(SECONDS_MAX, TimeUnit.SECONDS);
        } finally {
            process.destroyForcibly();
        }
    }
}
