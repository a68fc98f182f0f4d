package io.murmur.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.util.Yaml;
import io.murmur.cli.backup.BackupCommand;
import io.murmur.testing.InstalledTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the rendered overlays. Also checks that the alerts and the dashboard query only metrics that exist.
final class OverlayTest {

    private static final Path BACKUP = Path.of("k8s/backup");
    private static final Path MONITORING = Path.of("k8s/components/monitoring");
    private static final String RUNBOOKS = "src/docs/operate/runbooks.md";
    /// The resource kinds of the Prometheus operator, which the client library does not know.
    private static final Set<String> OPERATOR_KINDS = Set.of("ServiceMonitor", "PrometheusRule");
    private static final Pattern METRIC = Pattern.compile("(?:murmur|jvm|process|system)_[a-z0-9_]+");

    @ParameterizedTest
    @ValueSource(strings = {"dev", "shared-machines", "zones", "monitoring", "open", "raft"})
    void overlaysPassChecksOfTheBase(String name) {
        boolean shares = List.of("dev", "shared-machines").contains(name);
        SemanticChecks meaning = new SemanticChecks(manifests(name));
        ManifestTest.questions()
                .forEach(question -> assertEquals(
                        !shares || !question.name().equals(ManifestTest.NEVER_SHARE),
                        question.answer().test(meaning),
                        question.name()));
    }

    @Test
    void baseAndOverlayChooseTheProtocolOfTheDefaultNamespace() {
        assertEquals("active", protocolOf(Manifests.strictly(rendered(Path.of("k8s/base")))));
        assertEquals("raft", protocolOf(manifests("raft")));
    }

    /// Returns the protocol of the default namespace. An environment variable overrides the file.
    private static String protocolOf(Manifests manifests) {
        String file = manifests.configMaps().getFirst().getData().get("murmur.conf");
        return manifests.pod().getContainers().getFirst().getEnv().stream()
                .filter(variable -> variable.getName().equals("MURMUR_NAMESPACES_DEFAULT_PROTOCOL"))
                .map(variable -> String.valueOf(variable.getValue()))
                .findFirst()
                .orElseGet(() -> ConfigFactory.parseString(file).getString("murmur.namespaces.default.protocol"));
    }

    @Test
    void zonesAreFilledEvenly() {
        assertTrue(new SemanticChecks(manifests("zones")).podsFillThreeZones());
        assertFalse(new SemanticChecks(manifests("monitoring")).podsFillThreeZones());
    }

    /// A pod does not know its zone. If it joined at once, it might put a second replica of a key into that zone.
    @Test
    void additionalPodsWaitForAPlanOnlyWithZones() {
        assertFalse(new SemanticChecks(manifests("zones")).furtherPodsGetDataAtOnce());
        assertTrue(new SemanticChecks(manifests("monitoring")).furtherPodsGetDataAtOnce());
    }

    /// The job copies the volume of the pod that is removed first when the StatefulSet is scaled down. The job's
    /// own pod must not be mistaken for a node.
    @Test
    void backupCopiesTheVolumeOfTheLastPod() throws IOException {
        Manifests base = manifests("monitoring");
        Manifests backup = Manifests.strictly(rendered(BACKUP));
        var template = backup.backupJob().getSpec().getJobTemplate().getSpec().getTemplate();
        String last = "data-murmur-" + (base.statefulSet().getSpec().getReplicas() - 1);
        String own = backup.volumes().getFirst().getMetadata().getName();
        assertEquals(Set.of(last, own), claims(template.getSpec()));
        assertEquals(
                base.pod().getContainers().getFirst().getImage(),
                template.getSpec().getContainers().getFirst().getImage());
        assertTrue(template.getMetadata() == null || template.getMetadata().getLabels() == null);
        assertEquals(true, backup.backupJob().getSpec().getSuspend());
        var shell = (V1Pod) Manifests.strictly(Manifests.documents(Files.readString(BACKUP.resolve("shell.yaml"))))
                .objects()
                .getFirst();
        assertEquals(Set.of(last, own), claims(shell.getSpec()), "volumes of the shell");
    }

    /// The job runs alongside the nodes, and its arguments must be valid for the program.
    @Test
    void onlineBackupUsesNoVolumeOfANode() {
        Manifests backup = Manifests.strictly(rendered(Path.of("k8s/online-backup")));
        var template = backup.backupJob().getSpec().getJobTemplate().getSpec().getTemplate();
        V1PodSpec pod = template.getSpec();
        assertEquals(Set.of(backup.volumes().getFirst().getMetadata().getName()), claims(pod));
        assertEquals(
                Set.of("murmur/backup-claim"),
                template.getMetadata().getLabels().keySet());
        for (var container :
                List.of(pod.getInitContainers().getFirst(), pod.getContainers().getFirst())) {
            assertEquals(manifests("raft").pod().getContainers().getFirst().getImage(), container.getImage());
            String[] arguments = container.getArgs().stream()
                    .skip(1)
                    .map(word -> word.replace("$(POD_NAMESPACE)", "prod"))
                    .toArray(String[]::new);
            var command = BackupCommand.create(Map.of(), false);
            assertEquals(List.of(), command.parseArgs(arguments).unmatched());
        }
    }

    @Test
    void restoreReadsTheVolumeOfTheOnlineBackup() throws IOException {
        String text = Files.readString(Path.of("k8s/online-backup/restore.yaml"));
        V1PodSpec pod = Yaml.loadAs(text, V1CronJob.class)
                .getSpec()
                .getJobTemplate()
                .getSpec()
                .getTemplate()
                .getSpec();
        assertEquals(Set.of("murmur-online-backup"), claims(pod));
        var container = pod.getContainers().getFirst();
        assertEquals(true, Yaml.loadAs(text, V1CronJob.class).getSpec().getSuspend());
        assertEquals(
                List.of("restore", "--from=/backup/murmur"), container.getArgs().subList(0, 2));
    }

    @Test
    void nightlyBackupEndsBeforeTheNextIsDue() {
        var job = Manifests.strictly(rendered(Path.of("k8s/online-backup")))
                .backupJob()
                .getSpec()
                .getJobTemplate();
        assertTrue(job.getSpec().getActiveDeadlineSeconds() < Duration.ofDays(1).toSeconds());
    }

    @Test
    void allJobsUseTheImageOfTheUsersKustomization(@TempDir Path own) throws IOException {
        Files.createSymbolicLink(own.resolve("k8s"), Path.of("k8s").toAbsolutePath());
        Files.writeString(own.resolve("kustomization.yaml"), """
            resources: [k8s/overlays/raft, k8s/online-backup, k8s/backup]
            images: [{name: murmur, newName: registry.example.com/murmur, newTag: mine}]
            """);
        List<String> images = Pattern.compile("image=([^,}]+)")
                .matcher(rendered(own).toString())
                .results()
                .map(found -> found.group(1))
                .toList();
        assertEquals(
                Collections.nCopies(6, "registry.example.com/murmur:mine"),
                images,
                "node, copy, backup, prune, rehearsal, restore");
    }

    private static Set<String> claims(V1PodSpec pod) {
        return pod.getVolumes().stream()
                .filter(volume -> volume.getPersistentVolumeClaim() != null)
                .map(volume -> volume.getPersistentVolumeClaim().getClaimName())
                .collect(Collectors.toSet());
    }

    private static Manifests manifests(String overlay) {
        List<Map<String, Object>> documents = rendered(Path.of("k8s/overlays", overlay));
        documents.removeIf(OverlayTest::isOfOperator);
        return Manifests.strictly(documents);
    }

    @Test
    void monitoringAddsPrometheusOperatorResources() {
        Set<String> kinds = new TreeSet<>();
        rendered(Path.of("k8s/overlays/monitoring")).stream()
                .filter(OverlayTest::isOfOperator)
                .forEach(document -> kinds.add((String) document.get("kind")));
        assertEquals(OPERATOR_KINDS, kinds);
    }

    /// Runs the documented command for users who run Prometheus without the operator.
    @Test
    void documentedCommandExtractsPlainAlertRules() throws Exception {
        String command = Files.readString(Path.of("src/docs/reference/metrics.md"))
                .lines()
                .filter(line -> line.startsWith("sed ") && line.endsWith(" > murmur-alerts.yml"))
                .findFirst()
                .orElseThrow()
                .replace(" > murmur-alerts.yml", "");
        String printed = InstalledTool.find("sh").run("-c", command);
        Map<String, Object> alone = Manifests.documents(printed).getFirst();
        Map<String, Object> framed = Manifests.documents(Files.readString(MONITORING.resolve("alerts.yaml")))
                .getFirst();
        assertEquals(framed.get("spec"), alone);
    }

    @ParameterizedTest
    @ValueSource(strings = {"alerts.yaml", "murmur.json"})
    void queriesOnlyDocumentedMetrics(String file) throws IOException {
        Set<String> documented = metricsIn(Files.readString(Path.of("src/docs/reference/metrics.md")));
        Set<String> asked = metricsIn(Files.readString(MONITORING.resolve(file)));
        assertTrue(asked.size() > 5, asked::toString);
        asked.removeIf(metric ->
                documented.contains(metric) || documented.contains(metric.replaceFirst("_(?:bucket|sum|count)$", "")));
        assertEquals(Set.of(), asked);
    }

    @Test
    void hasRunbookForEachAlertOfRaftAndPaxos() throws IOException {
        List<String> anchors = Files.readAllLines(Path.of(RUNBOOKS)).stream()
                .filter(line -> line.startsWith("### "))
                .map(line -> line.substring(4).toLowerCase(Locale.ROOT).replace(' ', '-'))
                .toList();
        String[] alerts =
                Files.readString(MONITORING.resolve("alerts.yaml")).split("- alert: Murmur(?:Raft|Paxos)", -1);
        assertTrue(alerts.length > 1);
        for (String alert : List.of(alerts).subList(1, alerts.length)) {
            assertTrue(anchors.stream().anyMatch(anchor -> alert.contains(RUNBOOKS + "#" + anchor + "\n")), alert);
        }
    }

    private static Set<String> metricsIn(String text) {
        Set<String> names = new TreeSet<>();
        METRIC.matcher(text).results().map(MatchResult::group).forEach(names::add);
        return names;
    }

    private static List<Map<String, Object>> rendered(Path folder) {
        return Manifests.documents(Rendering.of(folder));
    }

    private static boolean isOfOperator(Map<String, Object> document) {
        return OPERATOR_KINDS.contains(String.valueOf(document.get("kind")));
    }
}
