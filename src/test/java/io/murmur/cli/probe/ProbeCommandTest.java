package io.murmur.cli.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.command.ErrorMessages;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.Executors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/// Runs `murmur probe` against a server with wrong replies. `MembershipPathTest` runs it against nodes.
final class ProbeCommandTest {

    @ParameterizedTest
    @CsvSource({
        "-WRONGPASS no,      WRONGPASS no",
        "+OK;-NOQUORUM few,  SET returned NOQUORUM few",
        "+OK;+OK;$-1,        GET returned (nil)",
        "+OK;+OK;+other,     GET returned other"
    })
    void failsOnAWrongReply(String replies, String message) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
                var executor = Executors.newSingleThreadExecutor()) {
            var served = executor.submit(() -> serve(server, replies));
            String address = "127.0.0.1:" + server.getLocalPort();
            StringWriter err = new StringWriter();
            int exitCode = new CommandLine(new ProbeCommand(Map.of("MURMUR_PASSWORD", "secret")))
                    .setErr(new PrintWriter(err))
                    .setExecutionExceptionHandler(new ErrorMessages())
                    .execute("--redis", address, "--address", address);
            assertEquals(1, exitCode);
            assertTrue(err.toString().contains(message), err.toString());
            assertTrue(served.get().contains("secret"));
        }
    }

    /// Sends the replies, and returns all that the client has sent.
    private static String serve(ServerSocket server, String replies) throws IOException {
        try (Socket client = server.accept()) {
            client.getOutputStream().write((replies + ";").replace(";", "\r\n").getBytes(StandardCharsets.UTF_8));
            return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
