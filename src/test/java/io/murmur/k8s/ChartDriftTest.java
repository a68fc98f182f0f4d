package io.murmur.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.murmur.config.ConfigurationFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the chart with the kustomize files, field by field and setting by setting. If a test fails after a change
/// to one of them, make the same change to the other.
@Execution(ExecutionMode.CONCURRENT)
final class ChartDriftTest {

    private static final String NODES = "StatefulSet/murmur";

    /// The fields that may differ in every object.
    private static final String OWN_FIELDS = String.join(
            "|",
            // Only Helm has these.
            ".*/metadata/(namespace|annotations/.*)",
            ".*/metadata/labels/(helm.sh/chart|app.kubernetes.io/(instance|managed-by))",
            "(ServiceMonitor|PrometheusRule|ConfigMap)/[^/]+/metadata/labels/app.kubernetes.io/name",
            ".*/terminationMessagePolicy",
            // The chart writes these defaults of Kubernetes.
            "Service/murmur/spec/type",
            ".*/rollingUpdate/partition",
            // The files differ, so the test compares the settings that result from them.
            "ConfigMap/murmur-config.*",
            ".*/volumes/config/configMap/name",
            ".*/env/MURMUR_(NAMESPACES_DEFAULT_PROTOCOL|REDIS_SERVER_NAME|CLUSTER_JOIN_AT_ONCE)/.*",
            // The chart defines the user "metrics" itself.
            ".*/env/METRICS_PASSWORD/.*");

    /// The chart's backup jobs log in with the configuration of the nodes, and have a service account.
    private static final String OWN_BACKUP_FIELDS = String.join(
            "|",
            ".*/metadata/labels/.*",
            ".*/(args|env)/.*",
            ".*/(volumes|volumeMounts)/(config|users)/.*",
            ".*/(prune|rehearsal)/volumeMounts/tls/.*",
            "CronJob/murmur-rehearsal/.*/volumes/tls/.*",
            ".*/(defaultMode|serviceAccountName)",
            "CronJob/murmur-online-backup/spec/suspend");

    private static final Pattern OWN_SETTINGS =
            Pattern.compile("murmur\\.(self-repair\\.enabled|http\\.remote-plans|access\\.users\\.metrics\\..*)");

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        overlays/raft            | ''
        base                     | ''
        overlays/zones           | zones: {enabled: true}
        overlays/shared-machines | sharedMachines: true
        overlays/monitoring      | monitoring: {enabled: true}
        overlays/open            | {tls: {enabled: false}, auth: {enabled: false}}
        """)
    void rendersTheObjectsAndSettingsOfKustomize(String directory, String values) throws Exception {
        Release kustomize = kustomize(directory);
        List<String> protocol =
                directory.endsWith("raft") ? List.of() : List.of("--set=namespaces.default.protocol=active");
        Release chart = withSecrets(Helm.in(folder).with(protocol).render(values));
        assertEquals(List.of(), fieldDifferences(kustomize, chart, OWN_FIELDS));
        assertEquals(List.of(), differences(settings(kustomize.withSecretsOf(chart)), settings(chart), OWN_SETTINGS));
    }

    @Test
    void noticesDifferentFieldsAndSettings() throws Exception {
        Release kustomize = kustomize("overlays/raft");
        Release chart = withSecrets(Helm.in(folder).render("{nodes: 4, extraConfig: murmur.shutdown.leave = 6 s}"));
        assertEquals(
                List.of("StatefulSet/murmur/spec/replicas: 3 or 4"), fieldDifferences(kustomize, chart, OWN_FIELDS));
        assertEquals(
                List.of("murmur.shutdown.leave: 5 s or 6 s"),
                differences(settings(kustomize.withSecretsOf(chart)), settings(chart), OWN_SETTINGS));
    }

    @Test
    void rendersTheBackupJobsOfKustomize() throws IOException {
        Release kustomize = kustomize("online-backup");
        Release chart = Helm.in(folder).render("backup: {enabled: true}");
        assertEquals(List.of(), fieldDifferences(kustomize, chart, OWN_FIELDS + "|" + OWN_BACKUP_FIELDS));
        String backup = "CronJob/murmur-online-backup";
        assertEquals(List.of("backup", "--prune=/backup/murmur", "--keep=14"), kustomize.arguments(backup));
        assertEquals(List.of("backup", "prune", "/backup/murmur", "--keep=14"), chart.arguments(backup));
        assertEquals(
                kustomize.arguments("CronJob/murmur-restore").subList(0, 2),
                chart.arguments("CronJob/murmur-restore").subList(0, 2));
    }

    /// Neither Helm nor kustomize reads files outside its own directory.
    @ParameterizedTest
    @ValueSource(strings = {"alerts.yaml", "murmur.json"})
    void hasCopiesOfTheMonitoringFiles(String name) throws IOException {
        Path original = Path.of("k8s/components/monitoring", name);
        Path copy = Helm.CHART.resolve("monitoring").resolve(name);
        assertEquals(-1, Files.mismatch(original, copy), "run: cp " + original + " " + copy);
    }

    @Test
    void hasACopyOfItsDefaults() throws IOException {
        assertEquals(
                Manifests.documents(Files.readString(Helm.CHART.resolve("values.yaml"))),
                Manifests.documents(Files.readString(Helm.CHART.resolve("defaults.yaml"))));
    }

    @Test
    void schemaHasEverySettingOfANamespace() throws IOException {
        JsonObject schema = JsonParser.parseString(Files.readString(Helm.CHART.resolve("values.schema.json")))
                .getAsJsonObject();
        assertEquals(
                new TreeSet<>(ConfigurationFile.reference()
                        .getObject("murmur.namespaces.default")
                        .keySet()),
                new TreeSet<>(Release.field(schema, "definitions", "namespace", "properties")
                        .getAsJsonObject()
                        .keySet()));
    }

    /// The settings name the certificate's files, but only a node reads them.
    private static Release withSecrets(Release chart) {
        String users = Base64.getEncoder()
                .encodeToString("murmur.access.users.default.password = a".getBytes(StandardCharsets.UTF_8));
        return chart.withSecretsOf(Release.parse("""
            {kind: Secret, metadata: {name: murmur-users}, data: {users.conf: "%s"}}
            ---
            {kind: Secret, metadata: {name: murmur-metrics}, data: {password: YQ==}}
            ---
            {kind: Secret, metadata: {name: murmur-tls}, data: {}}
            """.formatted(users)));
    }

    private Map<String, String> settings(Release release) throws Exception {
        return ContainerFiles.of(release, NODES, "murmur-3", folder).effectiveValues();
    }

    private static Release kustomize(String directory) {
        return Release.parse(Rendering.of(Path.of("k8s", directory)));
    }

    /// Compares all objects of kustomize. The chart has further objects, such as its hooks.
    private static List<String> fieldDifferences(Release kustomize, Release chart, String ignored) {
        Map<String, String> expected = new TreeMap<>();
        Map<String, String> actual = new TreeMap<>();
        Map<String, JsonObject> chartObjects = chart.objects();
        kustomize.objects().forEach((id, object) -> {
            flatten(id, object, expected);
            flatten(id, chartObjects.getOrDefault(id, new JsonObject()), actual);
        });
        return differences(expected, actual, Pattern.compile(ignored));
    }

    private static List<String> differences(Map<String, String> one, Map<String, String> other, Pattern ignored) {
        TreeSet<String> keys = new TreeSet<>(one.keySet());
        keys.addAll(other.keySet());
        return keys.stream()
                .filter(key -> !ignored.matcher(key).matches() && !Objects.equals(one.get(key), other.get(key)))
                .map(key -> key + ": " + one.get(key) + " or " + other.get(key))
                .toList();
    }

    /// Records each value under its path. An element of a list is identified by its name, or else by its position.
    private static void flatten(String path, JsonElement element, Map<String, String> values) {
        if (element instanceof JsonObject object) {
            object.asMap().forEach((key, value) -> flatten(path + "/" + key, value, values));
        } else if (element instanceof JsonArray list) {
            for (int index = 0; index < list.size(); index++) {
                JsonElement entry = list.get(index);
                String key = entry instanceof JsonObject named && named.has("name")
                        ? Release.text(named, "name")
                        : String.valueOf(index);
                flatten(path + "/" + key, entry, values);
            }
        } else {
            values.put(path, element.getAsString().strip());
        }
    }
}
