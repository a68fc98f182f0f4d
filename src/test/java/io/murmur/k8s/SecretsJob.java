package io.murmur.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.murmur.cli.command.ErrorMessages;
import io.murmur.cli.secrets.SecretsCommand;
import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.TestCertificates;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import picocli.CommandLine;

/// Runs the chart's job that creates secrets, with its rendered arguments and files. The API is a mock on loopback,
/// which allows only what the rendered role allows.
final class SecretsJob {

    /// The exit code of the job, and everything that it has printed.
    record Result(int exitCode, String output) {}

    private final Release release;
    private final Map<String, JsonObject> objects;
    private final String name;
    private Consumer<String> beforeCreation = _ -> {};

    /// @param objects the objects of the Kubernetes namespace `prod`, by id, to which the job adds its secrets
    SecretsJob(Release release, Map<String, JsonObject> objects) {
        this.release = release;
        this.objects = objects;
        this.name = release.ids("StatefulSet").getFirst().replace("StatefulSet/", "") + "-create-secrets";
    }

    /// Returns a release together with the secrets that its job creates in an empty namespace.
    static Release install(Release release, Path folder) throws IOException {
        Map<String, JsonObject> objects = new ConcurrentSkipListMap<>();
        new SecretsJob(release, objects).complete(folder);
        return release.withSecretsOf(asRelease(objects));
    }

    static Release asRelease(Map<String, JsonObject> objects) {
        return Release.parse(objects.values().stream().map(new Gson()::toJson).collect(Collectors.joining("\n---\n")));
    }

    /// Calls `action` with the id of each secret that the job is about to create.
    SecretsJob beforeCreation(Consumer<String> action) {
        beforeCreation = action;
        return this;
    }

    /// Runs the job, which must succeed, and returns its output.
    String complete(Path folder) throws IOException {
        Result result = run(folder);
        assertEquals(0, result.exitCode(), result.output());
        return result.output();
    }

    Result run(Path folder) throws IOException {
        Path root = ContainerFiles.of(release, "Job/" + name, "job", folder).root();
        TestCertificates certificates = new TestCertificates(root);
        Files.copy(certificates.authorities(), root.resolve("ca.crt"));
        Files.writeString(root.resolve("namespace"), "prod");
        Files.writeString(root.resolve("token"), name);
        List<String> arguments = new ArrayList<>(release.arguments("Job/" + name));
        assertEquals("secrets", arguments.removeFirst());
        arguments.replaceAll(argument -> argument.replace("=/etc/", "=" + root + "/etc/"));
        arguments.add("--service-account=" + root);

        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(
                Certificates.read(certificates.issue("api", "127.0.0.1")).context()));
        server.createContext("/", this::respond);
        server.start();
        try {
            String port = String.valueOf(server.getAddress().getPort());
            var environment = Map.of("KUBERNETES_SERVICE_HOST", "127.0.0.1", "KUBERNETES_SERVICE_PORT", port);
            StringWriter output = new StringWriter();
            int exitCode = new CommandLine(new SecretsCommand(environment))
                    .setExecutionExceptionHandler(new ErrorMessages())
                    .setOut(new PrintWriter(output))
                    .setErr(new PrintWriter(output))
                    .execute(arguments.toArray(String[]::new));
            return new Result(exitCode, output.toString());
        } finally {
            server.stop(0);
        }
    }

    private void respond(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String last = path.substring(path.lastIndexOf('/') + 1);
        String request = exchange.getRequestMethod() + " " + path;
        try (exchange) {
            if (request.equals("POST /api/v1/namespaces/prod/secrets") && isAllowed("create", "secrets", "")) {
                create(exchange);
            } else if (request.equals("GET /api/v1/namespaces/prod/secrets/" + last)
                    && isAllowed("get", "secrets", last)) {
                get(exchange, "Secret/" + last);
            } else if (request.equals("GET /apis/apps/v1/namespaces/prod/statefulsets/" + last)
                    && isAllowed("get", "statefulsets", last)) {
                get(exchange, "StatefulSet/" + last);
            } else {
                exchange.sendResponseHeaders(403, -1);
            }
        }
    }

    private void create(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        JsonObject secret = JsonParser.parseString(body).getAsJsonObject();
        String id = "Secret/" + Release.text(secret, "metadata", "name");
        beforeCreation.accept(id);
        exchange.sendResponseHeaders(objects.putIfAbsent(id, secret) == null ? 201 : 409, -1);
    }

    private void get(HttpExchange exchange, String id) throws IOException {
        JsonObject object = objects.get(id);
        if (object == null) {
            exchange.sendResponseHeaders(404, -1);
            return;
        }
        byte[] body = object.toString().getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
    }

    private boolean isAllowed(String verb, String resource, String resourceName) {
        return release.object("Role/" + name).getAsJsonArray("rules").asList().stream()
                .map(rule -> rule.getAsJsonObject())
                .anyMatch(rule -> lists(rule, "verbs", verb)
                        && lists(rule, "resources", resource)
                        && (!rule.has("resourceNames") || lists(rule, "resourceNames", resourceName)));
    }

    private static boolean lists(JsonObject rule, String field, String value) {
        return rule.getAsJsonArray(field).contains(new JsonPrimitive(value));
    }
}
