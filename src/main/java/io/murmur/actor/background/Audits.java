package io.murmur.actor.background;

import io.murmur.actor.NodeClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.audit.Audit;
import io.murmur.leaderless.audit.AuditPlan;
import io.murmur.leaderless.audit.AuditRefused;
import io.murmur.leaderless.audit.AuditReport;
import io.murmur.leaderless.audit.AuditSettings;
import io.murmur.leaderless.audit.KeyAudit;
import io.murmur.leaderless.audit.KeyReport;
import io.murmur.leaderless.audit.PeerInquiry;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/// Runs the audits (`murmur verify` and `murmur explain`) that clients of this node have requested.
public final class Audits {

    private static final int RUNNING_MAX = 4;
    /// Maximum duration of an audit, because idle HTTP connections are closed after 30 s.
    private static final long DURATION_MILLIS_MAX = 25_000;

    private final AuditSettings settings;
    private final DialogueTable dialogues;
    private final NodeClock clock;
    private final Outputs<?> out;
    private final List<RunningAudit<?>> running = new ArrayList<>();

    private record RunningAudit<R>(
            PeerInquiry<R> inquiry, CompletableFuture<R> report, long deadlineNanos, AtomicBoolean completed) {

        /// Completes the future on another thread, because its callback builds a document from the result.
        void complete() {
            completed.set(true);
            R result = inquiry.report();
            report.completeAsync(() -> result);
        }

        void completeIfOver(Now now) {
            if (!inquiry.isDone() && now.hasReached(deadlineNanos)) {
                inquiry.abort();
                complete();
            } else if (inquiry.isDone()) {
                complete();
            }
        }
    }

    public Audits(AuditSettings settings, DialogueTable dialogues, JobContext context) {
        this.settings = settings;
        this.dialogues = dialogues;
        this.clock = context.clock();
        this.out = context.outbox()::send;
    }

    void verify(AuditPlan plan, CompletableFuture<AuditReport> report) {
        start(correlations -> new Audit(plan, settings, correlations), report);
    }

    void explain(Key key, AuditPlan plan, CompletableFuture<KeyReport> report) {
        start(correlations -> new KeyAudit(key, plan, settings, correlations), report);
    }

    private <R> void start(Function<Correlations, PeerInquiry<R>> inquiryFactory, CompletableFuture<R> report) {
        if (running.size() >= RUNNING_MAX) {
            report.completeExceptionally(
                    new AuditRefused("this node is already running " + RUNNING_MAX + " audits; try again later"));
            return;
        }
        Now now = clock.now();
        PeerInquiry<R> inquiry = inquiryFactory.apply(dialogues.open());
        running.add(
                new RunningAudit<>(inquiry, report, now.nanosAfterMillis(DURATION_MILLIS_MAX), new AtomicBoolean()));
        inquiry.begin(now, out);
        completeIfOver(now);
    }

    void onSyncReply(NodeId from, SyncReply reply) {
        Now now = clock.now();
        running.forEach(audit -> audit.inquiry().onReply(from, reply, now, out));
        completeIfOver(now);
    }

    void tick() {
        Now now = clock.now();
        running.forEach(audit -> audit.inquiry().tick(now, out));
        completeIfOver(now);
    }

    private void completeIfOver(Now now) {
        running.forEach(audit -> audit.completeIfOver(now));
        // The future may also be done because its caller has cancelled it.
        running.removeIf(audit -> audit.completed().get() || audit.report().isDone());
    }
}
