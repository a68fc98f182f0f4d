package io.murmur.load.fault;

import io.murmur.load.scene.Commands;
import io.murmur.server.http.status.StatusJson;
import io.murmur.server.http.status.Verification;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;

/// Asks Murmur itself whether the replicas agree.
///
/// @param program the start script
/// @param server the HTTP address of a node, such as `10.77.0.1:7380`
public record Agreement(String program, String server) {

    private static final Duration LIMIT = Duration.ofSeconds(40);

    /// Returns whether the clocks and Merkle tree roots of all replicas are currently equal.
    public boolean isReached() throws IOException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + server + "/verify?read=false"))
                    .timeout(LIMIT)
                    .build();
            HttpResponse<byte[]> response = client.send(request, HttpResponse.BodyHandlers.ofByteArray());
            return response.statusCode() == 200
                    && StatusJson.readVerification(response.body()).verdict().equals(Verification.AGREED);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    /// Compares every row (`murmur verify`).
    ///
    /// @return the command's output if it found a difference, else an empty list
    List<String> verify() throws IOException {
        Commands.Ended ended = Commands.run(List.of(program, "verify", "--address", server));
        return ended.exit() == 0 ? List.of() : List.of("murmur verify: " + ended.output());
    }

    /// Runs the command that lists the network partitions that the nodes noticed. It succeeds if each node has
    /// synchronised with all others.
    Commands.Ended cuts() throws IOException {
        return Commands.run(List.of(program, "cuts", "--address", server));
    }
}
