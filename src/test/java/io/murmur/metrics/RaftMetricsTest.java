package io.murmur.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.shard.raft.RaftStatistics;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class RaftMetricsTest {

    @AutoClose
    private final NodeMetrics metrics = new NodeMetrics();

    private final RaftStatistics statistics = new RaftStatistics();

    @BeforeEach
    void bind() {
        metrics.bindRaft(statistics);
    }

    @Test
    void exportsEachValueUnderItsName() {
        statistics.publish(BoundMetrics.viewWithFollower("n2"));
        statistics.recordEarlyReply();
        statistics.recordWrongRows();
        statistics.setDifferingGroups(7);
        List<String> missing = new ArrayList<>("""
            murmur_raft_groups{raft_namespace="jobs"} 256.0
            murmur_raft_groups_without_majority{raft_namespace="jobs"} 91.0
            murmur_raft_replicas{raft_namespace="jobs"} 92.0
            murmur_raft_leaders{raft_namespace="jobs"} 93.0
            murmur_raft_replicas_catching_up{raft_namespace="jobs"} 94.0
            murmur_raft_term{raft_namespace="jobs"} 95.0
            murmur_raft_no_leader_seconds{raft_namespace="jobs"} 96.0
            murmur_raft_follower_lag_entries{follower="n2",raft_namespace="jobs"} 97.0
            murmur_raft_follower_lag_seconds{follower="n2",raft_namespace="jobs"} 98.0
            murmur_raft_elections_total{raft_namespace="jobs"} 101.0
            murmur_raft_leader_changes_total{raft_namespace="jobs",reason="no_answer"} 102.0
            murmur_raft_leader_changes_total{raft_namespace="jobs",reason="disk"} 0.0
            murmur_raft_snapshots_total{raft_namespace="jobs"} 103.0
            murmur_raft_snapshot_received_bytes_total{raft_namespace="jobs"} 104.0
            murmur_raft_paused 1.0
            murmur_raft_wrong_rows_total 1.0
            murmur_raft_differing_groups 7.0
            murmur_raft_early_replies_total 1.0
            """.lines().toList());
        missing.removeAll(metrics.scrape().lines().toList());
        assertEquals(List.of(), missing);
    }

    @Test
    void tracksAddedAndRemovedNamespacesAndFollowers() {
        assertFalse(metrics.scrape().contains("raft_namespace"));
        statistics.publish(BoundMetrics.viewWithFollower("n2"));
        assertTrue(metrics.scrape().contains("follower=\"n2\""));
        statistics.publish(BoundMetrics.viewWithFollower("n3"));
        String page = metrics.scrape();
        assertFalse(page.contains("follower=\"n2\""));
        assertTrue(page.contains("follower=\"n3\""));
        assertTrue(page.contains("murmur_raft_elections_total{raft_namespace=\"jobs\"} 101.0"));
    }
}
