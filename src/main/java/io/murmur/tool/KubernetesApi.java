package io.murmur.tool;

import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.TlsFiles;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/// Reads and creates objects in the Kubernetes API, with the service account of the pod that runs this command.
public final class KubernetesApi {

    /// The directory in which Kubernetes mounts the credentials of a pod.
    public static final Path STANDARD_ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final long RESPONSE_BYTES_MAX = 8L << 20;
    private static final int OK = 200;
    private static final int CREATED = 201;
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final JsonMapper MAPPER = new JsonMapper();

    private final NodeHttp http;
    private final Address server;
    private final Path account;
    private final String namespace;

    private KubernetesApi(NodeHttp http, Address server, Path account, String namespace) {
        this.http = http;
        this.server = server;
        this.account = account;
        this.namespace = namespace;
    }

    /// Connects to the API that the environment names.
    ///
    /// @param account the directory with the files `token`, `ca.crt` and `namespace`
    /// @param purpose the command or option that needs the API, for the error message
    /// @throws CommandFailed if the command does not run in a pod with a service account
    public static KubernetesApi of(Map<String, String> environment, Path account, String purpose) throws CommandFailed {
        String host = environment.get("KUBERNETES_SERVICE_HOST");
        String port = environment.get("KUBERNETES_SERVICE_PORT");
        try {
            if (host == null || port == null) {
                throw new IOException("KUBERNETES_SERVICE_HOST or KUBERNETES_SERVICE_PORT is not set");
            }
            return new KubernetesApi(
                    NodeHttp.anonymous(Certificates.read(new TlsFiles(null, null, account.resolve("ca.crt")))),
                    Address.parse((host.contains(":") ? "[" + host + "]" : host) + ":" + port),
                    account,
                    Files.readString(account.resolve("namespace")).strip());
        } catch (IOException | IllegalArgumentException unusable) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    purpose + " needs a pod with the token of a service account: " + unusable.getMessage());
        }
    }

    /// Returns the Kubernetes namespace of this pod.
    public String namespace() {
        return namespace;
    }

    /// Returns an object, or a missing node if it does not exist.
    public JsonNode get(String path) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = send(http.request(server, path));
        return switch (response.statusCode()) {
            case OK -> objectOf(response);
            case NOT_FOUND -> MissingNode.getInstance();
            default -> throw failure(response, "get");
        };
    }

    /// Adds an object to the collection at `path`. Returns false, and changes nothing, if its name is taken.
    public boolean create(String path, JsonNode object) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = send(http.request(server, path)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofByteArray(MAPPER.writeValueAsBytes(object))));
        return switch (response.statusCode()) {
            case OK, CREATED -> true;
            case CONFLICT -> false;
            default -> throw failure(response, "create");
        };
    }

    /// The message omits that of the parser, which may quote a secret.
    private static JsonNode objectOf(HttpResponse<byte[]> response) throws IOException {
        try {
            return MAPPER.readTree(response.body());
        } catch (JacksonException _) {
            throw new IOException("GET " + response.uri().getPath() + " returns no JSON");
        }
    }

    /// The message omits the body of the response, which may quote a secret.
    private static IOException failure(HttpResponse<byte[]> response, String verb) {
        int status = response.statusCode();
        boolean isDenied = status == NodeHttp.UNAUTHORIZED || status == NodeHttp.FORBIDDEN;
        return new IOException(response.request().method() + " "
                + response.uri().getPath() + " returns HTTP " + status
                + (isDenied ? "; the service account needs the verb " + verb + ", or a policy forbids this" : ""));
    }

    private HttpResponse<byte[]> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        // Kubernetes replaces the token before it expires, so read it for each request.
        String token = Files.readString(account.resolve("token")).strip();
        if (!token.matches("[!-~]+")) {
            // The HTTP client would reject it with a message that contains the token.
            throw new IOException(account.resolve("token") + " does not contain a token");
        }
        request.header("Authorization", "Bearer " + token)
                .header("Accept", "application/json")
                .timeout(TIMEOUT);
        try (HttpClient client = http.client(TIMEOUT)) {
            return client.send(request.build(), BodyHandlers.limiting(BodyHandlers.ofByteArray(), RESPONSE_BYTES_MAX));
        } catch (IOException failed) {
            String reason = failed.getMessage() == null ? "" : ": " + failed.getMessage();
            throw new IOException("no response from " + server + reason, failed);
        }
    }
}
