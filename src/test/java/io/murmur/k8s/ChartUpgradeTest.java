package io.murmur.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.murmur.testing.Full;
import io.murmur.watch.CertificateWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Checks what the chart renders or refuses when its `lookup` calls find an existing cluster.
@Execution(ExecutionMode.CONCURRENT)
final class ChartUpgradeTest {

    private static final String NODES = "StatefulSet/murmur";
    private static final String PREPARE = "Job/murmur-prepare";
    private static final String SECRETS = "Job/murmur-create-secrets";
    private static final String SERVICE = "Service/murmur";
    private static final String TLS = "Secret/murmur-tls";
    private static final String ALLOW_DOWN = "--allow-down";

    private final FakeApiServer kubernetes = new FakeApiServer();
    private final Helm helm;
    private final Path folder;

    ChartUpgradeTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        helm = kubernetes.helm(folder);
    }

    @AfterEach
    void stopServer() {
        kubernetes.close();
    }

    @Test
    void neverWritesItsSecretsAgain() throws IOException {
        Release first = installWithSecrets();
        assertEquals(List.of("Secret/murmur-ca", TLS, "Secret/murmur-users"), first.ids("Secret"));
        assertEquals(List.of("pre-install", "pre-upgrade"), first.hookEvents(SECRETS), "a rollback must not run it");
        Release upgrade = helm.render("nodes: 4");
        assertEquals(List.of(), upgrade.ids("Secret"));
        assertFalse(upgrade.ids("Job").contains(SECRETS), "an earlier image lacks the job's command");
        assertRefused("auth: {password: another}", "auth.password differs");
        uninstall();
        assertFalse(helm.render("").ids("Job").contains(SECRETS));
    }

    @Test
    @Full
    void issuesNewCertificatesWithTheSameAuthority() throws Exception {
        Release first = installWithSecrets();
        Release renamed = helm.render("tls: {extraNames: [db.example.org]}");
        assertEquals(List.of(TLS), renamed.ids("Secret"));
        kubernetes.objects().remove(TLS);
        new SecretsJob(helm.render(""), kubernetes.objects()).complete(folder);
        for (Release renewed : List.of(renamed, SecretsJob.asRelease(kubernetes.objects()))) {
            assertEquals(first.data(TLS).get("ca.crt"), renewed.data(TLS).get("ca.crt"));
            assertNotEquals(first.data(TLS).get("tls.crt"), renewed.data(TLS).get("tls.crt"));
            ContainerFiles node = ContainerFiles.of(first.withSecretsOf(renewed), NODES, "murmur-0", folder);
            assertEquals(List.of(), CertificateWatch.validate(node.settings("murmur.conf")));
        }
        kubernetes.objects().keySet().removeAll(List.of(TLS, "Secret/murmur-ca"));
        assertRefused("", "would not trust a new authority");
    }

    @Test
    @Full
    void keepsItsStorageClassesRegistryAndPublishedPorts() throws IOException {
        install(3);
        kubernetes.add("""
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: murmur-online-backup},
             spec: {storageClassName: standard}}
            """);
        String values = """
            global: {storageClass: fast, imageRegistry: mirror.example.com}
            service: {type: LoadBalancer}
            backup: {enabled: true}
            """;
        assertEquals(List.of(7379, 6379, 26379), helm.render(values).ports(SERVICE), "7380 was not published");
        kubernetes.objects().get(SERVICE).getAsJsonObject("spec").addProperty("type", "LoadBalancer");
        Release release = helm.render(values);
        assertEquals(List.of(7379, 7380, 6379, 26379), release.ports(SERVICE));
        assertEquals("", release.storageClass());
        JsonObject backups = release.object("PersistentVolumeClaim/murmur-online-backup");
        assertEquals("standard", Release.text(backups, "spec", "storageClassName"));
        assertTrue(release.image(NODES).startsWith("murmur:"));
        for (String warning : List.of("port 7380", "nodes keep their", "backups keep their", "mirror.example.com")) {
            assertTrue(release.warnings().contains(warning), release.warnings());
        }
    }

    @Test
    @Full
    void keepsItsStorageClassAndRegistryWhileItsStatefulSetIsDeleted() throws IOException {
        install(3);
        kubernetes.objects().remove(NODES);
        kubernetes.add("""
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-murmur-0},
             spec: {storageClassName: standard}}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: murmur-0}, spec: {containers: [{image: "murmur:0.1.0"}]},
             status: {conditions: [{type: Ready, status: "True"}]}}
            """);
        Release release = helm.render("global: {storageClass: fast, imageRegistry: mirror.example.com}");
        assertEquals("standard", release.storageClass());
        assertTrue(release.image(NODES).startsWith("murmur:"));
    }

    @Test
    @Full
    void upgradesAClusterThatIsDownUnlessNodesMustLeave() throws IOException {
        install(4);
        assertFalse(helm.render("nodes: 4").arguments(PREPARE).contains(ALLOW_DOWN));
        addPods(4, "False");
        assertTrue(helm.render("nodes: 4").arguments(PREPARE).contains(ALLOW_DOWN));
        List<String> shrinking = helm.render("nodes: 3").arguments(PREPARE);
        assertTrue(shrinking.containsAll(List.of("--before-rollout", "--nodes=murmur-0,murmur-1,murmur-2")));
        assertFalse(shrinking.contains(ALLOW_DOWN));
    }

    @Test
    void refusesWithoutHooksWhatOnlyHooksCanDo() throws IOException {
        install(4);
        assertRefused("{nodes: 3, hooks: {enabled: false}}", "exec murmur-0 -- murmur plan leave murmur-3\n");
        assertRefused("{nodes: 4, hooks: {enabled: false}, namespaces: {new: {}}}", "might not take effect");
        helm.render("{nodes: 4, hooks: {enabled: false}}");
        uninstall();
        assertRefused("{nodes: 4, hooks: {enabled: false}, namespaces: {new: {}}}", "might not take effect");
    }

    /// A rollback runs the hooks of the revision to which it returns, and that revision may have fewer nodes.
    @Test
    void keepsOnlyTheHooksOfARollbackAndOfSecretsWithoutHooks() throws IOException {
        Release release = Helm.in(folder).render("{hooks: {enabled: false}, zones: {enabled: true}}");
        assertEquals(List.of("Job/murmur-apply-rollback", SECRETS, "Job/murmur-prepare-rollback"), release.ids("Job"));
        assertEquals(List.of("pre-rollback"), release.hookEvents("ConfigMap/murmur-next-config"));
        assertTrue(release.ids("ServiceAccount").contains("ServiceAccount/murmur-zones"));
    }

    @Test
    void refusesQuorumsThatMoreCopiesWouldChange() throws IOException {
        String values = "{nodes: 5, copies: 5, namespaces: {cache: {protocol: active, write-quorum: %s}}}";
        assertRefused(values.formatted("3"), "cache.write-quorum must be 1 or majority");
        helm.render(values.formatted("majority"));
    }

    @Test
    @Full
    void stopsNoSecondPod() throws IOException {
        install(3);
        addPods(1, "False");
        assertRefused("image: {tag: new}", "restart murmur-1 while murmur-0 is not ready");
        helm.render("{image: {tag: new}, restartWhileUnready: true}");
        helm.render("nodes: 4");
        // After a failed upgrade, the last pod is down, and it is also the first that Kubernetes replaces.
        addPods(3, "False");
        addPods(2, "True");
        helm.render("image: {tag: new}");
    }

    @Test
    @Full
    void keepsPodsThatWereAddedByHand() throws IOException {
        install(3);
        nodes().getAsJsonObject("spec").addProperty("replicas", 5);
        assertRefused("", "--set nodes=5");
        helm.render("nodes: 5");
    }

    @Test
    @Full
    void explainsFieldsThatCannotChange() throws IOException {
        install(3);
        assertRefused(
                "storage: {size: 30Gi}",
                "patch pvc data-murmur-2 -p '{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"30Gi\"}}}}'");
        assertRefused("storage: {storageClass: fast}", "--cascade=orphan");
        assertRefused("fullnameOverride: store", "fullnameOverride=murmur");
        helm.render("storage: {size: 20480Mi}");
        kubernetes.objects().remove(NODES);
        helm.render("storage: {size: 30Gi}");
    }

    @Test
    void installsAgainOnlyWithANodeForEveryKeptVolume() throws IOException {
        install(5);
        uninstall();
        assertRefused("", "--set nodes=5");
        helm.render("nodes: 5");
    }

    @Test
    void adoptsPodsAndSecretsButNoStatefulSetOrCronJob() throws IOException {
        addPods(4, "True");
        kubernetes.add("""
            {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: murmur}, spec: {replicas: 4}}
            ---
            {apiVersion: batch/v1, kind: CronJob, metadata: {name: murmur-online-backup}}
            ---
            {apiVersion: v1, kind: Secret, metadata: {name: murmur-tls}, data: {ca.crt: YQ==}}
            ---
            {apiVersion: v1, kind: Secret, metadata: {name: murmur-users}, data: {users.conf: YQ==}}
            """);
        assertRefused("nodes: 4", "delete statefulset murmur --cascade=orphan");
        kubernetes.objects().remove(NODES);
        assertRefused("{nodes: 4, backup: {enabled: true}}", "delete cronjob murmur-online-backup");
        assertRefused("", "--set nodes=4");
        assertRefused("nodes: 5", "--set nodes=4");
        Release adopted = helm.render("nodes: 4");
        assertEquals(List.of(), adopted.ids("Secret"));
        assertFalse(adopted.ids("Job").contains(SECRETS));
        assertFalse(adopted.arguments(PREPARE).contains(ALLOW_DOWN));
    }

    @Test
    void bindsAndKeepsTheBackupVolume() throws IOException {
        String values = "backup: {enabled: true}";
        Release first = helm.render(values);
        JsonObject claim = first.object("PersistentVolumeClaim/murmur-online-backup");
        assertEquals("keep", Release.text(claim, "metadata", "annotations", "helm.sh/resource-policy"));
        assertEquals(1, bindJobs(first));
        kubernetes.add("""
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: murmur-online-backup}, status: {phase: Bound}}
            """);
        assertEquals(0, bindJobs(helm.render(values)));
    }

    @Test
    void podsOfASharedBackupClaimRunAnywhere() throws IOException {
        kubernetes.add("""
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: nfs}, spec: {accessModes: [ReadWriteMany]}}
            """);
        Release release = helm.render("backup: {enabled: true, volume: {existingClaim: nfs}}");
        assertNull(release.pod("CronJob/murmur-restore").getSpec().getAffinity());
    }

    @Test
    void keepsTheImmutableFieldsOfTheReleasedChart() throws IOException {
        Path golden = Path.of("src/test/resources/golden/chart/immutable-fields.yaml");
        Release release = helm.render("{commonLabels: {team: a}, sidecars: [{name: agent, image: agent}]}");
        Manifests.documents(Files.readString(golden))
                .getFirst()
                .forEach((field, value) -> assertEquals(
                        new Gson().toJsonTree(value), Release.field(release.object(NODES), "spec", field), field));
        assertEquals(
                Release.field(release.object(NODES), "spec", "selector", "matchLabels"),
                Release.field(release.object(SERVICE), "spec", "selector"),
                "the service must also select the old pods");
    }

    @Test
    @Full
    void singleNodeCannotGrow() throws IOException {
        helm.render("{nodes: 1, hooks: {enabled: false}}");
        install(1);
        JsonObject template = Release.field(nodes(), "spec", "volumeClaimTemplates")
                .getAsJsonArray()
                .get(0)
                .getAsJsonObject();
        kubernetes.add("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-murmur-0, labels: %s}}"
                .formatted(Release.field(template, "metadata", "labels")));
        helm.render("{nodes: 1, image: {tag: new}}");
        assertRefused("", "single node cannot grow");
        uninstall();
        assertRefused("", "single node cannot grow");
        helm.render("nodes: 1");
    }

    @Test
    @Full
    void clusterCannotShrinkToASingleNode() throws IOException {
        install(3);
        assertRefused("nodes: 1", "cannot shrink to a single node");
        uninstall();
        assertRefused("nodes: 1", "cannot shrink to a single node");
    }

    private static long bindJobs(Release release) {
        return release.ids("Job").stream()
                .filter(id -> id.startsWith("Job/murmur-bind-"))
                .count();
    }

    /// Stores the objects of a new release, and the pods and volumes that Kubernetes would create for it.
    private void install(int nodes) throws IOException {
        Release release = helm.render("nodes: " + nodes);
        kubernetes.objects().putAll(release.objects());
        kubernetes.add("{apiVersion: v1, kind: Secret, metadata: {name: murmur-tls}}");
        addPods(nodes, "True");
    }

    private Release installWithSecrets() throws IOException {
        Release release = SecretsJob.install(helm.render(""), folder);
        kubernetes.objects().putAll(release.objects());
        addPods(3, "True");
        return release;
    }

    private void uninstall() {
        kubernetes.objects().keySet().removeIf(id -> !id.matches("(Secret|PersistentVolumeClaim)/.*"));
    }

    private void addPods(int count, String readiness) {
        for (int number = 0; number < count; number++) {
            kubernetes.add("""
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-murmur-%1$d}}
                ---
                {apiVersion: v1, kind: Pod, metadata: {name: murmur-%1$d},
                 status: {conditions: [{type: Ready, status: "%2$s"}]}}
                """.formatted(number, readiness));
        }
    }

    private JsonObject nodes() {
        return Objects.requireNonNull(kubernetes.objects().get(NODES));
    }

    private void assertRefused(String values, String advice) throws IOException {
        String refusal = helm.refusal(values);
        assertTrue(refusal.contains(advice), refusal);
    }
}
