package io.murmur.cli.secrets;

import io.murmur.tool.KubernetesApi;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The secrets of one release of the chart, which are named `NAME-SUFFIX`. This class cannot change or delete one.
final class ReleaseSecrets {

    private final KubernetesApi api;
    private final String name;
    private final PrintWriter out;

    ReleaseSecrets(KubernetesApi api, String name, PrintWriter out) {
        this.api = api;
        this.name = name;
        this.out = out;
    }

    String nameOf(String suffix) {
        return name + "-" + suffix;
    }

    /// Returns a secret, or a missing node if it does not exist.
    JsonNode read(String suffix) throws IOException, InterruptedException {
        return api.get(collection() + "/" + nameOf(suffix));
    }

    /// Creates a secret unless it exists. Returns the stored one, which another job may have created meanwhile.
    JsonNode createIfMissing(String suffix, Map<String, String> data, Map<String, String> annotations)
            throws IOException, InterruptedException {
        JsonNode existing = read(suffix);
        if (!existing.isMissingNode()) {
            return existing;
        }
        ObjectNode secret = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", "v1")
                .put("kind", "Secret")
                .put("type", data.containsKey("tls.key") ? "kubernetes.io/tls" : "Opaque");
        ObjectNode metadata = secret.putObject("metadata").put("name", nameOf(suffix));
        // With the label app.kubernetes.io/instance, Argo CD would take the secret for its own, and prune it.
        metadata.putObject("labels").put("app.kubernetes.io/name", name);
        annotations.forEach(metadata.putObject("annotations")::put);
        ObjectNode encoded = secret.putObject("data");
        data.forEach((key, value) ->
                encoded.put(key, Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8))));
        if (!api.create(collection(), secret)) {
            return read(suffix);
        }
        out.println("Created the secret " + nameOf(suffix) + ".");
        out.flush();
        return secret;
    }

    /// Returns the value of a key, or an empty string if the secret lacks it.
    static String valueOf(JsonNode secret, String key) {
        return new String(
                Base64.getDecoder().decode(secret.path("data").path(key).asString("")), StandardCharsets.UTF_8);
    }

    private String collection() {
        return "/api/v1/namespaces/" + api.namespace() + "/secrets";
    }
}
