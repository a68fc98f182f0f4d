package io.murmur.k8s;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the rendered base manifests. Each check also has faulty manifests that it must reject.
final class ManifestTest {

    private static final Path BASE = Path.of("k8s/base");
    private static final String SET = "StatefulSet";
    private static final String POD = "spec/template/spec/";
    private static final String CONTAINER = POD + "containers/0/";
    private static final String KEPT_APART =
            POD + "affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution/";

    /// The name of the check that overlays for fewer than three machines fail on purpose.
    static final String NEVER_SHARE = "pods never share a machine";

    /// A check from [SemanticChecks], and edits that must each make the check fail.
    record ManifestCheck(String name, Predicate<SemanticChecks> answer, List<Edit> faults) {

        @Override
        public String toString() {
            return name;
        }
    }

    /// Validates each file without kustomize. The test adds the selector that kustomize would normally add.
    @ParameterizedTest
    @ValueSource(strings = {"disruption-budget", "service-account", "services", "statefulset"})
    void eachFilePassesStrictValidation(String name) throws IOException {
        var documents = Manifests.documents(Files.readString(BASE.resolve(name + ".yaml")));
        if (name.equals("statefulset")) {
            edit(SET, "spec/selector", Map.of("matchLabels", Map.of("app.kubernetes.io/name", "murmur")))
                    .applyTo(documents);
        }
        assertDoesNotThrow(() -> Manifests.strictly(documents));
    }

    @Test
    void validatesAllFiles() throws IOException {
        try (Stream<Path> files = Files.list(BASE)) {
            assertEquals(
                    Set.of("disruption-budget", "service-account", "services", "statefulset", "kustomization"),
                    files.map(file -> file.getFileName().toString())
                            .filter(name -> name.endsWith(".yaml"))
                            .map(name -> name.replace(".yaml", ""))
                            .collect(toSet()));
        }
    }

    /// The disruption budget counts the desired pods of the StatefulSet. After scaling down, it would allow one of
    /// the remaining two pods to be evicted.
    @Test
    void documentedBackupForbidsEvictionWhileScaledDown() throws IOException {
        String page = Files.readString(Path.of("k8s/kustomize.md"));
        List<String> steps = Pattern.compile("\"maxUnavailable\":[0-9]|--replicas=[0-9]|rollout status")
                .matcher(page.substring(page.indexOf("## Backup"), page.indexOf("## Restore")))
                .results()
                .map(step -> step.group().replace("\"", ""))
                .toList();
        assertEquals(
                List.of(
                        "maxUnavailable:0",
                        "rollout status",
                        "--replicas=2",
                        "--replicas=3",
                        "rollout status",
                        "maxUnavailable:1"),
                steps);
    }

    /// The certificates on the page are issued for this Kubernetes namespace.
    @Test
    void documentedCommandsSpecifyNamespace() throws IOException {
        String page = Files.readString(Path.of("k8s/kustomize.md"));
        assertTrue(page.contains("=*.murmur-headless.prod.svc,"));
        List<String> commands = Pattern.compile("(?m)(?:^|`|\\| )(kubectl .*)$")
                .matcher(page)
                .results()
                .map(command -> command.group(1))
                .toList();
        assertTrue(commands.size() > 20, commands::toString);
        assertEquals(
                List.of("kubectl create namespace prod"),
                commands.stream()
                        .filter(command -> !command.startsWith("kubectl -n prod "))
                        .toList());
    }

    @Test
    void baseRequiresCertificatesAndPasswords() {
        Map<String, String> files =
                Manifests.strictly(rendered()).configMaps().getFirst().getData();
        Config security = ConfigFactory.parseString(files.get("security.conf"));
        assertEquals(Set.of("murmur"), security.root().keySet());
        assertEquals(Set.of("tls"), security.getConfig("murmur").root().keySet());
        assertEquals("required", security.getString("murmur.tls.clients"));
        assertEquals("required", security.getString("murmur.tls.nodes"));
        assertTrue(String.valueOf(files.get("security.conf")).contains("/etc/murmur-users/users.conf"));
    }

    @ParameterizedTest
    @MethodSource("questions")
    void basePassesEachCheck(ManifestCheck question) {
        assertTrue(question.answer.test(new SemanticChecks(Manifests.strictly(rendered()))), question.name);
    }

    @ParameterizedTest
    @MethodSource("questions")
    void eachCheckRejectsWrongManifests(ManifestCheck question) {
        for (Edit fault : question.faults) {
            List<Map<String, Object>> documents = rendered();
            fault.applyTo(documents);
            assertFalse(question.answer.test(new SemanticChecks(Manifests.strictly(documents))), fault::toString);
        }
    }

    @ParameterizedTest
    @MethodSource("schemaFaults")
    void strictValidationRejectsSchemaErrors(Edit fault) {
        List<Map<String, Object>> documents = rendered();
        fault.applyTo(documents);
        assertThrows(IllegalArgumentException.class, () -> Manifests.strictly(documents));
    }

    @Test
    void refusesDuplicateKeys() {
        assertThrows(IllegalArgumentException.class, () -> Manifests.documents("a: 1\na: 2\n"));
    }

    static Stream<Edit> schemaFaults() {
        return Stream.of(
                edit(SET, "spec/replica", 3),
                edit(SET, CONTAINER + "imagePolicy", "Always"),
                edit(SET, "spec/replicas", "five"),
                edit(SET, "spec/selector", null),
                edit(SET, CONTAINER + "name", null),
                edit(SET, CONTAINER + "resources/limits/memory", "2GiB"),
                edit(SET, "kind", "StatefulSets"),
                edit("Service", "apiVersion", "v2"));
    }

    static Stream<ManifestCheck> questions() {
        return Stream.of(questionsAboutTheNetwork(), questionsAboutVolumes(), questionsAboutPods())
                .flatMap(questions -> questions);
    }

    private static Stream<ManifestCheck> questionsAboutTheNetwork() {
        Map<String, String> others = Map.of("app.kubernetes.io/name", "other");
        return Stream.of(
                question(
                        "selectors meet the pods",
                        SemanticChecks::selectorsMeetThePods,
                        edit(SET, "spec/selector/matchLabels", others),
                        edit("Service", "spec/selector", others),
                        edit("PodDisruptionBudget", "spec/selector/matchLabels", others),
                        edit(SET, POD + "topologySpreadConstraints/0/labelSelector/matchLabels", others),
                        edit(SET, KEPT_APART + "0/labelSelector/matchLabels", others)),
                question(
                        "peers are found before they are ready",
                        SemanticChecks::peersAreFoundBeforeTheyAreReady,
                        edit(SET, "spec/serviceName", "murmur"),
                        edit(SET, "spec/serviceName", "nobody")),
                question(
                        "clients find ready pods only",
                        SemanticChecks::clientsFindReadyPodsOnly,
                        edit("Service", "spec/publishNotReadyAddresses", true),
                        edit("Service", "spec/clusterIP", "None")),
                question(
                        "services lead to ports",
                        SemanticChecks::servicesLeadToPorts,
                        edit("Service", "spec/ports/0/targetPort", "nowhere"),
                        edit("Service", "spec/ports/0/port", 6379)),
                question(
                        "meshes pass every port",
                        SemanticChecks::meshesPassEveryPort,
                        edit("Service", "spec/ports/0/appProtocol", null)),
                question(
                        "restarts have a pause",
                        SemanticChecks::restartsHaveAPause,
                        edit(SET, CONTAINER + "readinessProbe/successThreshold", null)),
                question(
                        "unready pods block no drain",
                        SemanticChecks::unreadyPodsBlockNoDrain,
                        edit("PodDisruptionBudget", "spec/unhealthyPodEvictionPolicy", null)),
                question(
                        "ports are those of the design",
                        SemanticChecks::portsAreThoseOfTheDesign,
                        edit(SET, CONTAINER + "ports/0/containerPort", 6379)),
                question(
                        "probes ask the right questions",
                        SemanticChecks::probesAskTheRightQuestions,
                        edit(SET, CONTAINER + "livenessProbe/httpGet/path", "/health/ready"),
                        edit(SET, CONTAINER + "readinessProbe/httpGet/port", "admin"),
                        edit(SET, CONTAINER + "startupProbe", null)),
                question(
                        "evictions leave a quorum",
                        SemanticChecks::evictionsLeaveAQuorum,
                        edit("PodDisruptionBudget", "spec/maxUnavailable", 2),
                        edit("PodDisruptionBudget", "spec/maxUnavailable", 0)),
                question(
                        "settings name every pod",
                        SemanticChecks::settingsNameEveryPod,
                        edit(SET, "spec/replicas", 5),
                        edit(SET, "metadata/name", "store"),
                        edit("ConfigMap", "data/murmur.conf", "murmur.cluster { nodes = [], replicas = 3 }")));
    }

    private static Stream<ManifestCheck> questionsAboutVolumes() {
        return Stream.of(
                question(
                        "mounts name volumes",
                        SemanticChecks::mountsNameVolumes,
                        edit(SET, CONTAINER + "volumeMounts/0/name", "disk")),
                question(
                        "configuration is rendered",
                        SemanticChecks::configurationIsRendered,
                        edit("ConfigMap", "metadata/name", "murmur-config"),
                        edit("ConfigMap", "data", Map.of("other.conf", ""))),
                question(
                        "volumes are never deleted",
                        SemanticChecks::volumesAreNeverDeleted,
                        edit(SET, "spec/persistentVolumeClaimRetentionPolicy", null),
                        edit(SET, "spec/persistentVolumeClaimRetentionPolicy/whenScaled", "Delete")));
    }

    private static Stream<ManifestCheck> questionsAboutPods() {
        return Stream.of(
                question(
                        "pods are started together",
                        SemanticChecks::podsAreStartedTogether,
                        edit(SET, "spec/podManagementPolicy", "OrderedReady"),
                        edit(SET, "spec/podManagementPolicy", null)),
                question(
                        "further pods join",
                        SemanticChecks::furtherPodsJoin,
                        edit(SET, "spec/serviceName", "other"),
                        edit("ConfigMap", "data/murmur.conf", "murmur.cluster.join-token = word"),
                        edit("ConfigMap", "data/murmur.conf", "murmur.node.host = murmur-3.murmur-headless.prod.svc")),
                question(
                        "enumerations hold known values",
                        SemanticChecks::enumerationsHoldKnownValues,
                        edit(SET, CONTAINER + "imagePullPolicy", "Sometimes"),
                        edit(SET, "spec/updateStrategy/type", "Rolling"),
                        edit(SET, POD + "topologySpreadConstraints/0/whenUnsatisfiable", "Perhaps"),
                        edit(SET, "spec/volumeClaimTemplates/0/spec/accessModes/0", "ReadWriteTwice")),
                question(
                        "containers are restricted",
                        SemanticChecks::containersAreRestricted,
                        edit(SET, POD + "securityContext/runAsNonRoot", false),
                        edit(SET, POD + "securityContext/seccompProfile/type", "Unconfined"),
                        edit(SET, CONTAINER + "securityContext/readOnlyRootFilesystem", false),
                        edit(SET, CONTAINER + "securityContext/allowPrivilegeEscalation", true),
                        edit(SET, CONTAINER + "securityContext/capabilities/drop", List.of("NET_RAW"))),
                question(
                        "pods learn nothing of the cluster",
                        SemanticChecks::podsLearnNothingOfTheCluster,
                        edit(SET, POD + "enableServiceLinks", null),
                        edit(SET, POD + "automountServiceAccountToken", true)),
                question(
                        "the node uses the memory of its container",
                        SemanticChecks::theNodeUsesTheMemoryOfItsContainer,
                        edit(SET, CONTAINER + "resources/requests/memory", "1Gi"),
                        edit(SET, CONTAINER + "env/2/valueFrom/resourceFieldRef/resource", "limits.cpu")),
                question(
                        "the node counts only its own cores",
                        SemanticChecks::theNodeCountsOnlyItsOwnCores,
                        edit(SET, CONTAINER + "env/3/valueFrom/resourceFieldRef/resource", "limits.cpu")),
                question(
                        "there is time to drain",
                        SemanticChecks::thereIsTimeToDrain,
                        edit(SET, POD + "terminationGracePeriodSeconds", 10)),
                question(
                        "the image is pinned",
                        SemanticChecks::theImageIsPinned,
                        edit(SET, CONTAINER + "image", "murmur:latest"),
                        edit(SET, CONTAINER + "image", "registry.example:5000/murmur")),
                question(
                        NEVER_SHARE,
                        SemanticChecks::podsNeverShareAMachine,
                        edit(SET, KEPT_APART + "0/topologyKey", "rack"),
                        edit(SET, POD + "affinity", null)),
                question(
                        "pods spread over zones",
                        SemanticChecks::podsSpreadOverZones,
                        edit(SET, POD + "topologySpreadConstraints/0/topologyKey", "rack")),
                question(
                        "pods know their names",
                        SemanticChecks::podsKnowTheirNames,
                        edit(SET, CONTAINER + "env/0/valueFrom/fieldRef/fieldPath", "metadata.namespace"),
                        edit(SET, CONTAINER + "env/1/valueFrom/fieldRef/fieldPath", "metadata.name")));
    }

    private static List<Map<String, Object>> rendered() {
        return Manifests.documents(Rendering.of(BASE));
    }

    private static ManifestCheck question(String name, Predicate<SemanticChecks> answer, Edit... faults) {
        return new ManifestCheck(name, answer, List.of(faults));
    }

    private static Edit edit(String kind, String path, @Nullable Object value) {
        return new Edit(kind, path, value);
    }
}
