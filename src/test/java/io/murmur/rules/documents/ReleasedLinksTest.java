package io.murmur.rules.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks the links in released alerts, messages and configuration files. Operators keep these files, so a page that
/// moves must leave a forwarding page with the same headings.
final class ReleasedLinksTest {

    /// The links of the releases 0.1 to 0.5. Never remove one.
    private static final List<String> RELEASED = List.of(
            "k8s/README.md",
            "k8s/README.md#grow-the-volumes",
            "k8s/kustomize.md",
            "src/docs/backup.md#watch-the-age-of-the-last-backup",
            "src/docs/commands.md",
            "src/docs/databases.md",
            "src/docs/metrics.md",
            "src/docs/operations.md",
            "src/docs/runbooks.md",
            "src/docs/runbooks.md#a-follower-lags",
            "src/docs/runbooks.md#a-paxos-replica-is-not-filled",
            "src/docs/runbooks.md#a-replica-does-not-catch-up",
            "src/docs/runbooks.md#a-size-limit-is-reached",
            "src/docs/runbooks.md#a-transaction-is-blocked",
            "src/docs/runbooks.md#frequent-leader-changes",
            "src/docs/runbooks.md#no-leader",
            "src/docs/runbooks.md#replicas-are-paused",
            "src/docs/runbooks.md#slow-log-syncs",
            "src/docs/runbooks.md#the-raft-log-is-large",
            "src/docs/runbooks.md#tombstones-pile-up",
            "src/docs/self-repair.md#old-data",
            "src/docs/self-repair.md#when-it-needs-an-operator",
            "src/docs/size-limits.md");

    private static final Pattern RUNBOOK = Pattern.compile("runbook: (\\S+)");

    @Test
    void releasedLinksLeadToPages() throws IOException {
        assertEquals(List.of(), Documents.deadLinks(Path.of(""), RELEASED));
    }

    @Test
    void currentAlertsLeadToTheirRunbooks() throws IOException {
        List<String> links = RUNBOOK.matcher(Files.readString(Path.of("k8s/components/monitoring/alerts.yaml")))
                .results()
                .map(found -> found.group(1))
                .toList();
        assertFalse(links.isEmpty());
        assertEquals(List.of(), Documents.deadLinks(Path.of(""), links));
    }

    @Test
    void detectsMissingPagesAndHeadings(@TempDir Path root) throws IOException {
        Files.writeString(root.resolve("README.md"), "# No leader\n");
        List<String> links = List.of("README.md", "README.md#no-leader", "README.md#gone", "gone.md");
        assertEquals(List.of("README.md#gone", "gone.md"), Documents.deadLinks(root, links));
    }
}
