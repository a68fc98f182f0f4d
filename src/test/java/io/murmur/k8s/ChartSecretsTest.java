package io.murmur.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.murmur.testing.Full;
import io.murmur.transport.tls.CertificateAuthority;
import io.murmur.transport.tls.OwnKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Checks the secrets of a chart that is rendered without access to the cluster, as Argo CD does at each sync.
@Execution(ExecutionMode.CONCURRENT)
final class ChartSecretsTest {

    private static final String USERS = "Secret/murmur-users";
    private static final String TLS = "Secret/murmur-tls";
    private static final String AUTHORITY = "Secret/murmur-ca";

    private final Map<String, JsonObject> objects = new ConcurrentSkipListMap<>();

    @TempDir
    private Path folder = Path.of("");

    /// Helm and Argo CD delete an object before they create a hook of the same name.
    @Test
    void rendersTheSameEachTimeAndNoneOfTheLastingSecrets() throws IOException {
        String values = "{auth: {password: chosen}, monitoring: {enabled: true}}";
        Release release = render(values);
        assertEquals(release, render(values));
        assertEquals(List.of("Secret/murmur-create-secrets"), release.ids("Secret"));
        assertFalse(release.object("Job/murmur-create-secrets").toString().contains("chosen"));
    }

    @Test
    void createsSecretsOnceAndHidesThemFromPruning() throws IOException {
        SecretsJob job = job("monitoring: {enabled: true}");
        String output = job.complete(folder);
        Map<String, JsonObject> first = new TreeMap<>(objects);
        assertEquals(List.of(AUTHORITY, "Secret/murmur-metrics", TLS, USERS), List.copyOf(first.keySet()));
        Manifests.strictly(stored().documents());
        assertFalse(output.contains(String.valueOf(stored().data(USERS).get("password"))));
        for (JsonObject secret : first.values()) {
            assertEquals(
                    "{\"app.kubernetes.io/name\":\"murmur\"}",
                    Release.field(secret, "metadata", "labels").toString());
        }
        assertEquals("", job.complete(folder));
        assertEquals(first, objects);
    }

    @Test
    void keepsTheSecretsOfTheReleasedChartAndUsesItsAuthority() throws IOException {
        Release released = Release.parse(Files.readString(Path.of("src/test/resources/golden/chart/secrets.yaml")));
        objects.putAll(released.objects());
        SecretsJob job = job("");
        job.complete(folder);
        assertEquals(released.objects(), objects);
        objects.remove(TLS);
        job.complete(folder);
        assertEquals(released.data(TLS).get("ca.crt"), stored().data(TLS).get("ca.crt"));
        assertTrue(
                new CertificateAuthority(keyIn(AUTHORITY)).hasSigned(keyIn(TLS).certificate()));
    }

    @Test
    @Full
    void usesTheSecretsOfAJobThatWasFaster() throws IOException {
        Release release = render("");
        Release other = SecretsJob.install(release, folder);
        new SecretsJob(release, objects)
                .beforeCreation(id -> objects.putAll(id.equals(AUTHORITY) ? Map.of(id, other.object(id)) : Map.of()))
                .complete(folder);
        assertEquals(other.data(AUTHORITY), stored().data(AUTHORITY));
        assertEquals(other.data(TLS).get("ca.crt"), stored().data(TLS).get("ca.crt"));
        assertTrue(
                new CertificateAuthority(keyIn(AUTHORITY)).hasSigned(keyIn(TLS).certificate()));
        assertNotEquals(other.data(USERS), stored().data(USERS), "the same values must not give the same password");
    }

    @Test
    @Full
    void refusesValuesThatContradictTheSecrets() throws IOException {
        job("").complete(folder);
        assertRefused(job("auth: {password: another}"), "auth.password differs");
        assertRefused(job("tls: {extraNames: [db.example.org]}"), "issued for other names");
    }

    @Test
    @Full
    void createsNoAuthorityThatRunningNodesWouldDistrust() throws IOException {
        objects.put(
                "StatefulSet/murmur",
                JsonParser.parseString("{status: {readyReplicas: 1}}").getAsJsonObject());
        assertRefused(job("auth: {enabled: false}"), "would not trust a new authority");
        job("tls: {required: false}").complete(folder);
        assertTrue(objects.containsKey(TLS));
    }

    /// Argo CD runs its phase PreSync first, and then the waves of Sync in order. An ordinary object has the wave 0.
    @Test
    void letsArgoCdCreateSecretsBeforeTheFirstCheck() throws IOException {
        Release release = render("tls: {certManager: {enabled: true, issuerRef: {name: ca}}}");
        String wave = "argocd.argoproj.io/sync-wave";
        JsonObject prepare = release.object("Job/murmur-prepare");
        assertEquals("Sync", Release.text(prepare, "metadata", "annotations", "argocd.argoproj.io/hook"));
        assertEquals("-1", Release.text(prepare, "metadata", "annotations", wave));
        assertEquals("-2", Release.text(release.object("Certificate/murmur"), "metadata", "annotations", wave));
        assertFalse(release.object("Job/murmur-prepare-rollback").toString().contains("argocd"));
    }

    private void assertRefused(SecretsJob job, String reason) throws IOException {
        Map<String, JsonObject> before = new TreeMap<>(objects);
        SecretsJob.Result result = job.run(folder);
        assertEquals(1, result.exitCode());
        assertTrue(result.output().contains(reason), result.output());
        assertEquals(before, objects);
    }

    private OwnKey keyIn(String id) throws IOException {
        Map<String, String> data = stored().data(id);
        return OwnKey.parse(id, data.get("tls.crt"), data.get("tls.key"));
    }

    private Release stored() {
        return SecretsJob.asRelease(objects);
    }

    private SecretsJob job(String values) throws IOException {
        return new SecretsJob(render(values), objects);
    }

    private Release render(String values) throws IOException {
        return Helm.in(folder).render(values);
    }
}
