package io.murmur.load.faults;

import io.murmur.load.drill.AdminClient;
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
record Agreement(AdminClient admin) {

    private static final Duration LIMIT = Duration.ofSeconds(40);

    /// Returns whether the clocks and Merkle tree roots of all replicas are currently equal.
    boolean isReached() throws IOException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + server() + "/verify?read=false"))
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

    /// Checks that the replicas come to agree in every row, and that the nodes report no open network partition.
    void check(String name, Runner runner) throws IOException {
        runner.await(name + ": the replicas agree", this::isReached);
        Commands.Ended verify = run("verify");
        if (verify.exit() != 0) {
            runner.findings().fault(name + ": murmur verify: " + verify.output());
        }
        runner.await(name + ": murmur outages succeeds", () -> run("outages").exit() == 0);
    }

    private Commands.Ended run(String command) throws IOException {
        return Commands.run(List.of(admin.program().toString(), command, "--address", server()));
    }

    private String server() {
        return admin.nodes().httpServer(0);
    }
}
