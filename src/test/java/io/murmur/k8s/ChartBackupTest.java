package io.murmur.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubernetes.client.openapi.models.V1Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Checks the chart's jobs for backups, rehearsals and restores.
@Execution(ExecutionMode.CONCURRENT)
final class ChartBackupTest {

    private static final String REHEARSAL = "CronJob/murmur-rehearsal";
    private static final String RESTORE_LAST = "CronJob/murmur-restore-last";

    @TempDir
    private Path folder = Path.of("");

    private static V1Volume temporaryVolume(Release release, String id) {
        return release.pod(id).getSpec().getVolumes().stream()
                .filter(volume -> volume.getName().equals("tmp"))
                .findFirst()
                .orElseThrow();
    }

    /// Returns the values of the recording rule that the alerts read, by task.
    private static List<String> expectations(Release release) {
        return Release.field(release.object("PrometheusRule/murmur-backup"), "spec", "groups")
                .getAsJsonArray()
                .get(0)
                .getAsJsonObject()
                .getAsJsonArray("rules")
                .asList()
                .stream()
                .map(rule -> Release.text(rule.getAsJsonObject(), "labels", "task") + " "
                        + Release.text(rule.getAsJsonObject(), "expr"))
                .toList();
    }

    /// A pod that satisfies its own affinity can start anywhere while no other pod has the label.
    @Test
    void allPodsWithTheClaimRequireEachOthersMachine() throws IOException {
        Release release = Helm.in(folder).render("backup: {enabled: true, follow: true}");
        List<String> users = release.objects().keySet().stream()
                .filter(id -> release.object(id).toString().contains("\"claimName\":\"murmur-online-backup\""))
                .toList();

        assertEquals(6, users.size(), users::toString);
        for (String id : users) {
            var pod = release.pod(id);
            var term = pod.getSpec()
                    .getAffinity()
                    .getPodAffinity()
                    .getRequiredDuringSchedulingIgnoredDuringExecution()
                    .getFirst();
            Map<String, String> label = Map.of("murmur/backup-claim", "murmur-online-backup");
            assertEquals("kubernetes.io/hostname", term.getTopologyKey(), id);
            assertEquals(label, term.getLabelSelector().getMatchLabels(), id);
            assertTrue(pod.getMetadata().getLabels().entrySet().containsAll(label.entrySet()), id);
        }
    }

    @Test
    void schedulesRehearsalsAndKeepsByAge() throws IOException {
        Release release = Helm.in(folder).render("""
            monitoring: {enabled: true}
            backup: {enabled: true, keepFor: 30d, rehearsal: {enabled: true}, temporary: {size: 40Gi}}
            """);

        assertEquals("false", Release.text(release.object(REHEARSAL), "spec", "suspend"));
        assertEquals(List.of("backup", "verify", "/backup/murmur", "--rehearse"), release.arguments(REHEARSAL));
        assertTrue(
                release.arguments("CronJob/murmur-online-backup").containsAll(List.of("--keep=14", "--keep-for=30d")));
        assertTrue(release.arguments(RESTORE_LAST).contains("--at=latest"));
        for (String id : List.of(REHEARSAL, RESTORE_LAST, "CronJob/murmur-restore")) {
            assertEquals(
                    "40Gi",
                    temporaryVolume(release, id).getEmptyDir().getSizeLimit().toSuffixedString());
        }
        assertEquals(List.of("follow vector(0)", "rehearsal vector(1)"), expectations(release));
    }

    @Test
    void rehearsesOnlyByHandUnlessEnabled() throws IOException {
        Release release = Helm.in(folder).render("""
            monitoring: {enabled: true, alerts: false}
            backup: {enabled: true, follow: true, temporary: {storageClass: fast}}
            """);

        assertEquals("true", Release.text(release.object(REHEARSAL), "spec", "suspend"));
        var claim = temporaryVolume(release, REHEARSAL).getEphemeral().getVolumeClaimTemplate();
        assertEquals("fast", claim.getSpec().getStorageClassName());
        assertEquals(List.of("follow vector(1)", "rehearsal vector(0)"), expectations(release));
    }
}
