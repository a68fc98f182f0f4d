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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests `murmur dev --profile` with real nodes and a real browser.
@Execution(ExecutionMode.CONCURRENT)
@Full
final class DevProfileIT {

    private static final String ZONES = "fetch('plan').then(reply => reply.json())"
            + ".then(plan => document.body.append('zones ' + plan.nodes.map(node => node.zone).join())) && true";

    private final int basePort = assertDoesNotThrow(Ports::freeDevBase);
    private final String home = "http://127.0.0.1:" + (basePort + 100) + "/";
    private final List<Process> started = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void stopDev() {
        started.forEach(Process::destroy);
        started.forEach(process -> process.onExit().join());
    }

    private void startDev(String... options) throws Exception {
        Path log = folder.resolve("dev-" + started.size() + ".txt");
        List<String> command = new ArrayList<>(List.of(Tools.MURMUR.toString(), "dev"));
        command.addAll(List.of("--data", folder.resolve("data").toString(), "--base-port", Integer.toString(basePort)));
        command.addAll(List.of(options));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().putAll(MurmurFleet.SHORT_LIVED);
        started.add(builder.start());
        await("dev prints the sites", Duration.ofMinutes(3), () -> read(log).contains("murmur-2 in Ohio"));
    }

    private static String read(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void keepsTheSitesAndTheirLinksAcrossARestart() throws Exception {
        startDev("--profile", "usa");
        stopDev();
        startDev();
        try (Browser browser = new Browser()) {
            browser.open(home + "#playground");
            browser.awaitText("murmur-1, Virginia", "murmur-3, Oregon");
            browser.click("[aria-label='murmur-1 to murmur-2: 11 ms']");
            browser.click("[data-parameters$='delay=100']");
            browser.click("[aria-label='murmur-1 to murmur-2: 111 ms']");
            browser.click("[data-action=heal]");
            browser.click("[aria-label='murmur-1 to murmur-2: 11 ms']");
            browser.evaluate(ZONES);
            browser.awaitText("zones Virginia,Ohio,Oregon");
            assertEquals(List.of(), browser.errors());
        }
    }
}
