package io.murmur.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.load.DelayScale;
import io.murmur.cluster.load.RequestCounts;
import io.murmur.cluster.load.Tally;
import io.murmur.cluster.namespace.FakeCapacities;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.cluster.namespace.Remedy;
import io.murmur.cluster.namespace.SizeSummary;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests the metrics that a node exports, using a strict parser.
final class NodeMetricsTest {

    private static final String OF_KEYS_AND_CLOCKS =
            "murmur_(keyspace_.*|clock_(jumped|written_ahead)_seconds|partitions_degraded)";

    private static final String OF_SELF_REPAIR = "murmur_(self_repair_.*|disk_set_aside_bytes)";

    private static final String OF_TUNING = "murmur_(tuned|repair_limit_bytes)";

    private static final String OPERATION = "murmur_operation_seconds";

    private final NodeMetrics metrics = BoundMetrics.create();

    @AfterEach
    void close() {
        metrics.close();
    }

    @Test
    void everyFamilyHasTypeAndHelp() {
        for (PrometheusPage.Family family : page().families().values()) {
            assertFalse(family.help().isEmpty(), family.name());
            assertFalse(family.samples().isEmpty(), family.name());
        }
    }

    @Test
    void onlyCountersEndInTotal() {
        for (PrometheusPage.Family family : page().families().values()) {
            assertEquals(family.type().equals("counter"), family.name().endsWith("_total"), family.name());
        }
    }

    @Test
    void showsTheValuesOfItsSources() {
        assertSample("murmur_ready", 1);
        assertSample("murmur_lone_founders", 1);
        assertEquals(1, seriesOf("murmur_lone_founders"::equals));
        assertSample("murmur_peers", 2);
        assertSample("murmur_peers_reachable", 1);
        assertSample("murmur_placement_epoch", 7);
        assertSample("murmur_partitions_short", 4);
        assertSample("murmur_partitions_degraded", 9);
        assertSample("murmur_keys", 300);
        assertSample("murmur_keys_first", 100);
        assertSample("murmur_clock_lead_seconds", 0.25);
        assertSample("murmur_redis_connections", 11);
        assertSample("murmur_redis_connections_accepted_total", 12);
        assertSample("murmur_redis_connections_rejected_total", 13);
        assertSample("murmur_redis_commands_total", 16);
        assertSample("murmur_redis_errors_total", 17);
        assertSample("murmur_redis_received_bytes_total", 18);
        assertSample("murmur_redis_sent_bytes_total", 19);
        assertSample("murmur_frames_sent_total", 21);
        assertSample("murmur_frames_linked_total", 1);
        assertSample("murmur_messages_sent_total", 41);
        assertSample("murmur_frames_sent_bytes_total", 42);
        assertSample("murmur_membership_sent_bytes_total", 42);
        assertSample("murmur_frames_received_total", 22);
        assertSample("murmur_messages_received_total", 66);
        assertSample("murmur_frames_received_bytes_total", 44);
        assertSample("murmur_storage_requests_total", 62);
        assertSample("murmur_storage_written_bytes_total", 93);
        assertSample("murmur_storage_syncs_total", 30);
        assertSample("murmur_disk_free_bytes", 36);
        assertSample("murmur_storage_damaged_total", 38);
        assertSample("murmur_disk_reserve_bytes", 37);
        assertSample("murmur_gossip_oldest_seconds", 81);
    }

    @Test
    void showsReasonsAsTags() {
        String closed = "murmur_redis_connections_cut_total";
        assertEquals(14, page().sample(closed, closed + "{reason=\"garbage\"}"));
        assertEquals(15, page().sample(closed, closed + "{reason=\"stalled\"}"));
        String dropped = "murmur_frames_dropped_total";
        assertEquals(15, page().sample(dropped, dropped + "{reason=\"foreign_cluster\"}"));
        assertEquals(12, page().sample(dropped, dropped + "{reason=\"wrong_target\"}"));
        String messages = "murmur_messages_dropped_total";
        assertEquals(45, page().sample(messages, messages + "{reason=\"expired\"}"));
        assertEquals(46, page().sample(messages, messages + "{reason=\"unaddressed\"}"));
    }

    @Test
    void showsTheNumberAndTimeOfCommits() {
        String commit = "murmur_storage_commit_seconds";
        assertEquals(31, page().sample(commit, commit + "_count"));
        assertEquals(3.1, page().sample(commit, commit + "_sum"), 1e-9);
    }

    @Test
    void keepsItsSourcesAfterGarbageCollection() {
        System.gc();
        assertSample("murmur_redis_commands_total", 16);
        assertEquals(3.1, page().sample("murmur_storage_commit_seconds", "murmur_storage_commit_seconds_sum"), 1e-9);
    }

    @Test
    void showsOperationTimesAsAHistogram() {
        metrics.operations().recordStart();
        metrics.operations().recordEnd(OperationKind.GET, new Outcome.Counted(1), 1_500_000);
        String tags = "{kind=\"get\",result=\"ok\"";
        assertEquals(1, page().sample(OPERATION, OPERATION + "_count" + tags + "}"));
        assertEquals(0.0015, page().sample(OPERATION, OPERATION + "_sum" + tags + "}"));
        assertEquals(0, page().sample(OPERATION, OPERATION + "_bucket" + tags + ",le=\"0.001\"}"));
        assertEquals(1, page().sample(OPERATION, OPERATION + "_bucket" + tags + ",le=\"0.002\"}"));
        assertEquals(1, page().sample(OPERATION, OPERATION + "_bucket" + tags + ",le=\"+Inf\"}"));
    }

    @Test
    void countsRequestsInTheBucketsOfTheHistory() {
        OperationMetrics operations = metrics.operations();
        operations.recordEnd(OperationKind.LIST, new Outcome.Counted(1), 1_000_000);
        operations.recordEnd(OperationKind.PUT, new Outcome.Failed(Failure.WRONG_TYPE), 1_000_001);
        operations.recordEnd(OperationKind.DELETE, new Outcome.Failed(Failure.UNKNOWN), 9_000_000_000L);

        RequestCounts counts = metrics.requestCounts();

        assertEquals(
                Map.of(DelayScale.COARSE.bucketOf(1_000_000), 1L),
                counts.reads().buckets());
        assertEquals(Map.of(4, 1L, 15, 1L), counts.writes().buckets());
        assertEquals(1, counts.writes().errors());
        assertEquals(new Tally.Parts(1, 3_000, 2_500, 1_000), counts.writes().parts());
    }

    @Test
    void showsEachFailureReasonFromTheStart() {
        String failed = "murmur_operations_failed_total";
        for (Failure failure : EnumSet.complementOf(EnumSet.of(Failure.COPYING))) {
            String tag = "{reason=\"" + failure.name().toLowerCase(Locale.ROOT) + "\"}";
            assertEquals(0, page().sample(failed, failed + tag));
            metrics.operations().recordStart();
            metrics.operations().recordEnd(OperationKind.PUT, new Outcome.Failed(failure), 1_000);
            assertEquals(1, page().sample(failed, failed + tag));
        }
        metrics.operations().recordStart();
        metrics.operations().recordEnd(OperationKind.PUT, new Outcome.Failed(Failure.COPYING), 1_000);
        assertEquals(2, page().sample(failed, failed + "{reason=\"try_again\"}"));
        assertEquals(1, page().sample(OPERATION, OPERATION + "_count{kind=\"put\",result=\"too_few_owners\"}"));
        assertSample("murmur_operations_in_flight", 0);
    }

    @Test
    void showsTheLatencyBreakdown() {
        String parts = "murmur_delay_seconds";
        assertEquals(0.003, page().sample(parts, parts + "_sum{kind=\"write\",part=\"network\"}"), 1e-9);
        assertEquals(0.0025, page().sample(parts, parts + "_sum{kind=\"write\",part=\"processing\"}"), 1e-9);
        assertEquals(0.001, page().sample(parts, parts + "_sum{kind=\"write\",part=\"waiting\"}"), 1e-9);
        assertEquals(0, page().sample(parts, parts + "_count{kind=\"read\",part=\"waiting\"}"));
        String stages = "murmur_delay_stage_seconds";
        String link = "{node=\"murmur-2\",part=\"network\",stage=\"link\"}";
        assertEquals(1, page().sample(stages, stages + "_count" + link));
        assertEquals(0.003, page().sample(stages, stages + "_sum" + link), 1e-9);
    }

    @Test
    void showsOnlyCurrentCertificateProblems() {
        String name = "murmur_tls_flawed";
        metrics.setCertificateFlaws(List.of("host", "purpose"));
        assertEquals(1, page().sample(name, name + "{reason=\"host\"}"));
        metrics.setCertificateFlaws(List.of("expired"));
        assertEquals(1, page().sample(name, name + "{reason=\"expired\"}"));
        assertEquals(
                1, Objects.requireNonNull(page().families().get(name)).samples().size());
        metrics.setCertificateFlaws(List.of());
        assertFalse(page().families().containsKey(name));
    }

    /// Each series uses memory on a Prometheus server. Nine out of ten series count operations by kind, result and
    /// duration.
    @Test
    void limitsTheNumberOfSeries() {
        for (OperationKind kind : OperationKind.values()) {
            for (Failure failure : Failure.values()) {
                metrics.operations().recordStart();
                metrics.operations().recordEnd(kind, new Outcome.Failed(failure), 1_000);
            }
        }
        int series = seriesOf(name ->
                !name.matches("murmur_(raft_|paxos_|link_|local_|transactions|tracking_|backup_|size_|tombstones).*")
                        && !name.startsWith("murmur_membership_")
                        && !name.startsWith("murmur_change_")
                        && !name.startsWith("murmur_redis_refusals")
                        && !name.matches("murmur_(lone_founders|repair_oversized_keys)")
                        && !name.matches(OF_SELF_REPAIR)
                        && !name.matches(OF_TUNING)
                        && !name.matches(OF_KEYS_AND_CLOCKS));
        assertTrue(series < 1_308, () -> series + " series");
        assertEquals(1, seriesOf("murmur_repair_oversized_keys"::equals));
    }

    @Test
    void showsEachLinkedRegion() {
        Map<String, Integer> expected = Map.of(
                "up",
                0,
                "behind_seconds",
                112,
                "clock_offset_seconds",
                114,
                "sent_bytes_total",
                115,
                "uncompressed_bytes_total",
                116,
                "disk_full_seconds",
                117);
        expected.forEach((suffix, value) -> assertEquals(
                value.doubleValue(),
                page().sample("murmur_link_" + suffix, "murmur_link_" + suffix + "{link=\"west\"}")));
        assertEquals(
                1,
                page().sample(
                                "murmur_link_fault",
                                "murmur_link_fault{cause=\"login\",direction=\"incoming\",link=\"west\",member=\"west/n2\"}"));
    }

    @Test
    void hasOneSeriesForEachMeasuredLink() {
        metrics.setLinkTimes(Map.of("b", 0.012, "c", 0.073));
        assertEquals(2, seriesOf(family -> family.startsWith("murmur_link_round_trip")));
        String name = "murmur_link_round_trip_seconds";
        assertEquals(0.012, page().sample(name, name + "{peer=\"b\"}"));
        metrics.setLinkTimes(Map.of("c", 0.073));
        assertEquals(1, seriesOf(name::equals));
    }

    /// A node has 24 series. Each namespace adds 17, regardless of its number of groups. Each follower in a
    /// namespace adds 2.
    @Test
    void limitsTheNumberOfRaftSeries() {
        assertEquals(24 + 17 + 2, seriesOf(name -> name.startsWith("murmur_raft_")));
    }

    @Test
    void showsPaxosInElevenSeries() {
        String rounds = "murmur_paxos_rounds_total";
        assertEquals(1, page().sample(rounds, rounds + "{round=\"read\"}"));
        assertEquals(2, page().sample(rounds, rounds + "{round=\"prepare\"}"));
        assertEquals(3, page().sample(rounds, rounds + "{round=\"accept\"}"));
        assertSample("murmur_paxos_conflicts_total", 4);
        assertSample("murmur_paxos_takeovers_total", 5);
        assertSample("murmur_paxos_repairs_total", 6);
        assertSample("murmur_paxos_purges_total", 7);
        String shortcuts = "murmur_paxos_shortcuts_total";
        assertEquals(8, page().sample(shortcuts, shortcuts + "{shortcut=\"sample\"}"));
        assertEquals(9, page().sample(shortcuts, shortcuts + "{shortcut=\"offer\"}"));
        assertSample("murmur_paxos_groups_without_majority", 2);
        assertSample("murmur_paxos_replicas_catching_up", 1);
        assertEquals(11, seriesOf(name -> name.startsWith("murmur_paxos_")));
    }

    @Test
    void limitsTheNumberOfSeriesOfTransactions() {
        assertEquals(8, seriesOf(name -> name.startsWith("murmur_transactions")));
    }

    @Test
    void limitsTheNumberOfSeriesOfLocalReads() {
        assertEquals(6, seriesOf(name -> name.startsWith("murmur_local_")));
    }

    @Test
    void limitsTheNumberOfSeriesOfMembership() {
        assertEquals(1, seriesOf(name -> name.startsWith("murmur_membership_")));
    }

    @Test
    void limitsTheNumberOfSeriesOfFeeds() {
        assertEquals(1, seriesOf(name -> name.startsWith("murmur_change_")));
    }

    @Test
    void limitsTheNumberOfSeriesOfTracking() {
        assertEquals(3, seriesOf(name -> name.startsWith("murmur_tracking_")));
    }

    /// Each namespace and each database in use has 6 series, and a limit adds 3.
    @Test
    void showsSizesOfTheClusterAndCountersOfTheNode() {
        assertEquals(6 * (4 + 2) + 3 * 4, seriesOf(name -> name.startsWith("murmur_size_")));
        assertSize("murmur_size_keys", "namespace", "default", 2_000);
        assertSize("murmur_size_bytes", "database", "3", 49 << 20);
        assertSize("murmur_size_limit_bytes", "database", "3", 50 << 20);
        assertSize("murmur_size_evictions_total", "namespace", "cache", 5_000);
        assertSize("murmur_size_refusals_total", "namespace", "jobs", 4);
        assertSize("murmur_size_unevictable_bytes", "namespace", "cache", 0);
        assertSize("murmur_size_unevictable_bytes", "namespace", "uploads", 170 << 20);
        assertSize("murmur_size_refusing", "namespace", "cache", 0);
        assertSize("murmur_size_refusing", "namespace", "jobs", 1);
        String lookups = "murmur_size_lookups_total";
        assertEquals(900, page().sample(lookups, lookups + "{name=\"cache\",result=\"hit\",scope=\"namespace\"}"));
        assertSample("murmur_tombstones", 87);
    }

    @Test
    void seriesOfLimitsFollowAPlan() {
        Namespaces unlimited = new Namespaces(Namespace.raft("default", 2, true), List.of());
        var settings = new AtomicReference<>(FakeCapacities.EXAMPLE_SETTINGS);
        try (NodeMetrics changing = new NodeMetrics()) {
            changing.bindSizes(() -> SizeSummary.of(settings.get(), FakeCapacities.example()), () -> 0);
            assertTrue(changing.scrape().contains("murmur_size_limit_bytes{"));
            settings.set(unlimited);
            String page = changing.scrape();
            assertFalse(page.contains("murmur_size_limit_bytes{") || page.contains("name=\"cache\""), page);
            assertTrue(page.contains("murmur_size_keys{name=\"default\",scope=\"namespace\"} 2000"), page);
        }
    }

    @Test
    void hasOneSeriesForEachRecentlyRefusedCommand() {
        var recent = new AtomicReference<>(List.of(new RefusedCommand("jobs", "XADD", Remedy.RAFT, 2, 0)));
        String series = "murmur_redis_refusals_total{command=\"XADD\",key_namespace=\"jobs\",needs=\"raft\"} ";
        try (NodeMetrics changing = new NodeMetrics()) {
            changing.bindRefusals(recent::get);
            assertTrue(changing.scrape().contains(series + "2"));
            recent.set(List.of(new RefusedCommand("jobs", "XADD", Remedy.RAFT, 3, 0)));
            assertTrue(changing.scrape().contains(series + "3"));
            recent.set(List.of());
            assertFalse(changing.scrape().contains("murmur_redis_refusals"));
        }
    }

    private void assertSize(String metric, String scope, String name, double expected) {
        assertEquals(expected, page().sample(metric, metric + "{name=\"" + name + "\",scope=\"" + scope + "\"}"));
    }

    @Test
    void showsTunedSettingsInFourSeries() {
        assertEquals(1, page().sample("murmur_tuned", "murmur_tuned{setting=\"repair-bytes-per-second\"}"));
        assertEquals(0, page().sample("murmur_tuned", "murmur_tuned{setting=\"loglevel\"}"));
        assertSample("murmur_repair_limit_bytes", 89);
        assertEquals(4, seriesOf(name -> name.matches(OF_TUNING)));
    }

    @Test
    void showsBackupsInThreeSeries() {
        assertSample("murmur_backup_age_seconds", 86);
        assertSample("murmur_backup_oldest_moment_age_seconds", 87);
        assertSample("murmur_backup_newest_moment_age_seconds", 88);
        assertSample("murmur_backup_rehearsal_age_seconds", 89);
        assertSample("murmur_change_feeds", 1);
        assertEquals(4, seriesOf(name -> name.startsWith("murmur_backup_")));
    }

    @Test
    void showsSelfRepairInEightSeries() {
        String state = "murmur_self_repair_state";
        assertEquals(1, page().sample(state, state + "{state=\"needs-operator\"}"));
        assertEquals(0, page().sample(state, state + "{state=\"waiting\"}"));
        assertSample("murmur_self_repair_repairs", 2);
        assertSample("murmur_disk_set_aside_bytes", 88);
        assertSample("murmur_self_repair_refilled", 1);
        assertEquals(8, seriesOf(name -> name.matches(OF_SELF_REPAIR)));
    }

    @Test
    void limitsTheNumberOfSeriesOfKeysAndClocks() {
        assertEquals(6, seriesOf(name -> name.matches(OF_KEYS_AND_CLOCKS)));
    }

    private int seriesOf(Predicate<String> isCounted) {
        return page().families().entrySet().stream()
                .filter(family -> isCounted.test(family.getKey()))
                .mapToInt(family -> family.getValue().samples().size())
                .sum();
    }

    @Test
    void ratesCountOnlySuccessfulOperations() {
        metrics.tick(0);
        for (int i = 0; i < 30; i++) {
            metrics.operations().recordStart();
            metrics.operations().recordEnd(OperationKind.GET, new Outcome.Counted(1), 1_000);
            metrics.operations().recordStart();
            metrics.operations().recordEnd(OperationKind.DELETE, new Outcome.Failed(Failure.UNKNOWN), 1_000);
        }
        metrics.tick(2_000_000_000L);
        assertEquals(15.0, metrics.readsPerSecond());
        assertEquals(0.0, metrics.writesPerSecond());
    }

    private PrometheusPage page() {
        return PrometheusPage.parse(metrics.scrape());
    }

    private void assertSample(String name, double expected) {
        assertEquals(expected, page().sample(name, name));
    }
}
