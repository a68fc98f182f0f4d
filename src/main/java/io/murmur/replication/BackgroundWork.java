package io.murmur.replication;

import io.murmur.actor.Inbox;
import io.murmur.actor.background.Answers;
import io.murmur.actor.background.Audits;
import io.murmur.actor.background.BackgroundActor;
import io.murmur.actor.background.ExchangeStatistics;
import io.murmur.actor.background.Exchanges;
import io.murmur.actor.background.Filling;
import io.murmur.actor.background.HandoffStatistics;
import io.murmur.actor.background.Handoffs;
import io.murmur.actor.background.JobContext;
import io.murmur.actor.background.LinkPulls;
import io.murmur.actor.background.OversizedKeys;
import io.murmur.actor.background.Pieces;
import io.murmur.actor.background.PullStatistics;
import io.murmur.actor.background.Pulls;
import io.murmur.actor.background.PurgeStatistics;
import io.murmur.actor.background.Purging;
import io.murmur.actor.background.Restoring;
import io.murmur.actor.background.ScrubStatistics;
import io.murmur.actor.background.Scrubbing;
import io.murmur.actor.coordinator.Coordinators;
import io.murmur.actor.replica.ReplicaDependencies;
import io.murmur.actor.replica.TableHoldings;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.config.settings.PekkoSettings;
import io.murmur.leaderless.antientropy.ExchangeMachine;
import io.murmur.leaderless.antientropy.ExchangeSettings;
import io.murmur.leaderless.antientropy.FillMachine;
import io.murmur.leaderless.antientropy.answer.Responder;
import io.murmur.leaderless.antientropy.link.LinkMachine;
import io.murmur.leaderless.antientropy.link.LinkSettings;
import io.murmur.leaderless.antientropy.pieces.PieceLimits;
import io.murmur.leaderless.antientropy.pieces.PieceMachine;
import io.murmur.leaderless.antientropy.pieces.PieceSource;
import io.murmur.leaderless.antientropy.pull.PullMachine;
import io.murmur.leaderless.antientropy.pull.PullSettings;
import io.murmur.leaderless.audit.AuditPlan;
import io.murmur.leaderless.audit.AuditRefused;
import io.murmur.leaderless.audit.AuditReport;
import io.murmur.leaderless.audit.AuditSettings;
import io.murmur.leaderless.audit.KeyReport;
import io.murmur.leaderless.handoff.HandoffMachine;
import io.murmur.leaderless.handoff.HandoffSettings;
import io.murmur.leaderless.purge.PurgeMachine;
import io.murmur.leaderless.purge.PurgeSettings;
import io.murmur.leaderless.repair.restore.RestoreMachine;
import io.murmur.leaderless.repair.restore.RestoreSettings;
import io.murmur.leaderless.repair.scrub.ScrubMachine;
import io.murmur.leaderless.repair.scrub.ScrubSettings;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.DialogueTable;
import io.murmur.watch.NodeGuardian;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;

/// Runs the background work of leaderless namespaces, which no client waits for: anti-entropy, purging, hinted
/// handoff, copying moved partitions, scrubbing and audits. This class assembles these jobs for the [BackgroundActor]
/// and exposes their statistics.
public final class BackgroundWork {

    /// How long another replica may take to fetch announced writes before this node announces them again.
    private static final long ANNOUNCE_AGAIN_MILLIS = 1_000;

    private final Supplier<ClusterState> cluster;
    private final Inbox<BackgroundActor.Command> inbox;
    private final ExchangeStatistics exchanges;
    private final PullStatistics pulls;
    private final PurgeStatistics purges = new PurgeStatistics();
    private final HandoffStatistics handoffs = new HandoffStatistics();
    private final OversizedKeys oversizedKeys = new OversizedKeys(System::nanoTime);
    private final ScrubStatistics scrub;
    private volatile Filling.Progress moveProgress = Filling.Progress.NONE;

    /// Starts the background actor.
    ///
    /// @param boot the random number that identifies this start of the process
    /// @param mayBatchPurges whether all nodes understand the requests that purge several keys
    /// @param catchesUpAll whether a plan is changing quorums, in which case this node must catch up in all its
    ///     partitions
    public BackgroundWork(
            ActorRef<NodeGuardian.Command> guardian,
            long boot,
            DataPath dataPath,
            ExchangeSettings exchangeSettings,
            PieceLimits pieceLimits,
            ScrubSettings scrubSettings,
            PurgeSettings purgeSettings,
            BooleanSupplier mayBatchPurges,
            Exchanges.Callbacks exchangeCallbacks,
            BooleanSupplier catchesUpAll,
            LinkPulls.Callbacks linkCallbacks) {
        ReplicaDependencies replicas = dataPath.replicas();
        NamespaceSource namespaces = dataPath.namespaces();
        ClusterState clusterState = replicas.cluster().get();
        this.cluster = replicas.cluster();
        this.inbox = dataPath.background();
        this.exchanges = new ExchangeStatistics(sharedPartitionsByPeer(clusterState), System::nanoTime);
        this.pulls = new PullStatistics(clusterState.peers(), System::nanoTime);
        this.scrub = new ScrubStatistics(clusterState.partitions(), System::nanoTime);
        JobContext jobContext = new JobContext(
                replicas.self().node(),
                cluster,
                replicas.gate()::hasCompleteData,
                replicas.gate()::mayServeCopies,
                dataPath::operationsInFlightAt,
                replicas.newOutbox(),
                replicas.clock());
        // A dialogue is a job's series of requests to other nodes. The table matches each reply to its dialogue.
        DialogueTable dialogues = new DialogueTable(DialogueTable.requesterOf(boot, Coordinators.BACKGROUND_INDEX));
        Purging purging = new Purging(
                new PurgeMachine(clusterState, namespaces, mayBatchPurges, purgeSettings, dialogues.openPermanent()),
                purges,
                jobContext);
        Restoring restoring = new Restoring(
                new RestoreMachine(RestoreSettings.of(namespaces), dialogues.openPermanent()), scrub, jobContext);
        HandoffMachine handoff =
                new HandoffMachine(replicas.self(), HandoffSettings.of(namespaces), dialogues.openPermanent());
        var fillCallbacks = new Filling.Callbacks(
                catchesUpAll,
                exchangeCallbacks.listener().andThen(exchanges::record),
                progress -> moveProgress = progress);
        var localPulls = new Pulls(
                new PullMachine(jobContext.self(), PullSettings.of(ANNOUNCE_AGAIN_MILLIS, exchangeSettings), dialogues),
                pulls,
                exchanges,
                replicas.capacities().pullLag(),
                jobContext);
        var cached = new TableHoldings(replicas.dataDirectory().objects());
        var uncached = new TableHoldings(replicas.dataDirectory().objects().uncached());
        var jobs = new BackgroundActor.Jobs(
                new Exchanges(
                        new ExchangeMachine(clusterState, exchangeSettings, dialogues),
                        exchanges,
                        exchangeCallbacks,
                        purging,
                        jobContext),
                localPulls,
                new LinkPulls(
                        new LinkMachine(LinkSettings.of(exchangeSettings), dialogues, jobContext.hasCompleteData()),
                        localPulls,
                        cached,
                        linkCallbacks,
                        jobContext),
                purging,
                new Handoffs(handoff, handoffs, jobContext),
                new Filling(
                        new FillMachine(exchangeSettings, namespaces, dialogues), handoff, fillCallbacks, jobContext),
                new Scrubbing(
                        new ScrubMachine(clusterState, scrubSettings, dialogues.openPermanent(), boot),
                        scrub,
                        dataPath.surveys(),
                        jobContext),
                restoring,
                new Audits(AuditSettings.DEFAULT, dialogues, jobContext),
                new Pieces(new PieceMachine(pieceLimits, cached, dialogues.openPermanent()), oversizedKeys, jobContext),
                new Answers(
                        new Responder(exchangeSettings.safeguards()),
                        new PieceSource(pieceLimits, replicas.features(), cached),
                        new Answers.Sources(dataPath.surveys(), uncached, cached, oversizedKeys),
                        restoring,
                        jobContext));
        NodeGuardian.start(
                guardian,
                BackgroundActor.create(jobs, jobContext, inbox),
                "background",
                DispatcherSelector.fromConfig(PekkoSettings.BACKGROUND_DISPATCHER));
    }

    /// Updates the statistics after the partition map has changed.
    void updateStatistics() {
        ClusterState clusterState = cluster.get();
        exchanges.updateSharedPartitions(sharedPartitionsByPeer(clusterState));
        pulls.updatePeers(clusterState.peers());
        scrub.updatePartitions(clusterState.partitions());
    }

    /// Returns the progress of the partition moves that involve this node.
    Filling.Progress moveProgress() {
        return moveProgress;
    }

    private static Map<NodeId, int[]> sharedPartitionsByPeer(ClusterState clusterState) {
        Map<NodeId, int[]> shared = new TreeMap<>();
        for (NodeId peer : clusterState.peers()) {
            shared.put(
                    peer,
                    clusterState.sharedWith(peer).stream()
                            .mapToInt(Integer::intValue)
                            .toArray());
        }
        return shared;
    }

    /// Checks whether the replicas of the given partitions agree.
    ///
    /// @param checksRows whether the replicas also read and check every row
    /// @param unreachable the unreachable nodes, which are not asked
    public CompletionStage<AuditReport> verify(
            List<Integer> partitions, boolean checksRows, Set<NodeId> unreachable, LinkedClusters linked) {
        CompletableFuture<AuditReport> report = new CompletableFuture<>();
        AuditPlan plan = new AuditPlan(cluster.get().partitionMap(), partitions, checksRows, unreachable, linked);
        return submit(new BackgroundActor.Command.Verify(plan, report), report);
    }

    /// Collects the state of a key from each of its replicas.
    ///
    /// @param unreachable the unreachable nodes, which are not asked
    public CompletionStage<KeyReport> explain(Key key, Set<NodeId> unreachable) {
        CompletableFuture<KeyReport> report = new CompletableFuture<>();
        AuditPlan plan =
                new AuditPlan(cluster.get().partitionMap(), List.of(), false, unreachable, LinkedClusters.NONE);
        return submit(new BackgroundActor.Command.Explain(key, plan, report), report);
    }

    private <R> CompletionStage<R> submit(BackgroundActor.Command request, CompletableFuture<R> report) {
        if (!inbox.offer(request)) {
            report.completeExceptionally(new AuditRefused("this node is overloaded; try again later"));
        }
        return report;
    }

    public ExchangeStatistics exchanges() {
        return exchanges;
    }

    OversizedKeys oversizedKeys() {
        return oversizedKeys;
    }

    public PullStatistics pulls() {
        return pulls;
    }

    public PurgeStatistics purges() {
        return purges;
    }

    HandoffStatistics handoffs() {
        return handoffs;
    }

    public ScrubStatistics scrub() {
        return scrub;
    }
}
