package io.murmur.cli.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.murmur.tls.Certificates;
import io.murmur.tls.TlsFiles;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeHttp;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads the zones of pods from the Kubernetes API, with the service account of the pod that runs this command. The
/// zone of a pod is a label of its machine. The account needs the verb `get` on pods and on nodes.
final class KubernetesZones {

    private static final String ZONE_LABEL = "topology.kubernetes.io/zone";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final long RESPONSE_BYTES_MAX = 8L << 20;
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final JsonMapper MAPPER = new JsonMapper();

    private final NodeHttp http;
    private final Address server;
    private final Path account;
    private final String namespace;
    private final Map<String, String> knownZones = new TreeMap<>();

    private KubernetesZones(NodeHttp http, Address server, Path account, String namespace) {
        this.http = http;
        this.server = server;
        this.account = account;
        this.namespace = namespace;
    }

    /// @param account the directory with the files `token`, `ca.crt` and `namespace`
    /// @throws CommandFailed if the command does not run in a pod with a service account
    static KubernetesZones of(Map<String, String> environment, Path account) throws CommandFailed {
        String host = environment.get("KUBERNETES_SERVICE_HOST");
        String port = environment.get("KUBERNETES_SERVICE_PORT");
        try {
            if (host == null || port == null) {
                throw new IOException("KUBERNETES_SERVICE_HOST or KUBERNETES_SERVICE_PORT is not set");
            }
            return new KubernetesZones(
                    NodeHttp.anonymous(Certificates.read(new TlsFiles(null, null, account.resolve("ca.crt")))),
                    Address.parse((host.contains(":") ? "[" + host + "]" : host) + ":" + port),
                    account,
                    Files.readString(account.resolve("namespace")).strip());
        } catch (IOException | IllegalArgumentException unusable) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--zones-from-kubernetes needs a pod with the token of a service account: "
                            + unusable.getMessage());
        }
    }

    /// Returns the zone of a pod, or null if the pod does not exist or has no machine yet.
    ///
    /// @throws CommandFailed if the API fails, or the machine has no zone
    @Nullable
    String zoneOf(String pod) throws CommandFailed, InterruptedException {
        if (knownZones.containsKey(pod)) {
            return knownZones.get(pod);
        }
        try (HttpClient client = http.client(TIMEOUT)) {
            String machine = get(client, "/api/v1/namespaces/" + namespace + "/pods/" + pod)
                    .path("spec")
                    .path("nodeName")
                    .asText();
            if (machine.isEmpty()) {
                return null;
            }
            String zone = get(client, "/api/v1/nodes/" + machine)
                    .path("metadata")
                    .path("labels")
                    .path(ZONE_LABEL)
                    .asText();
            if (zone.isEmpty()) {
                throw new IOException("its machine " + machine + " has no label " + ZONE_LABEL);
            }
            knownZones.put(pod, zone);
            return zone;
        } catch (IOException | IllegalArgumentException failed) {
            throw unknownZone(pod, failed.getMessage() == null ? "no response from " + server : failed.getMessage());
        }
    }

    static CommandFailed unknownZone(String pod, String reason) {
        return new CommandFailed(ExitCode.FAILURE, "Kubernetes does not tell the zone of " + pod + ": " + reason);
    }

    /// Returns an object of the API, or an empty one if it does not exist.
    private JsonNode get(HttpClient client, String path) throws IOException, InterruptedException {
        // Kubernetes replaces the token before it expires, so read it for each request.
        String token = Files.readString(account.resolve("token")).strip();
        if (!token.matches("[!-~]+")) {
            // The HTTP client would reject it with a message that contains the token.
            throw new IOException(account.resolve("token") + " does not contain a token");
        }
        HttpRequest request = http.request(server, path)
                .header("Authorization", "Bearer " + token)
                .header("Accept", "application/json")
                .timeout(TIMEOUT)
                .build();
        HttpResponse<byte[]> response =
                client.send(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), RESPONSE_BYTES_MAX));
        return switch (response.statusCode()) {
            case OK -> MAPPER.readTree(response.body());
            case NOT_FOUND -> MAPPER.createObjectNode();
            default ->
                throw new IOException("GET " + path + " returns HTTP " + response.statusCode()
                        + "; the service account needs the verb get on pods and nodes");
        };
    }
}
