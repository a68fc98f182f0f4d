package io.murmur.sim;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.Moves;
import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.antientropy.ExchangeInput;
import io.murmur.leaderless.antientropy.ExchangeMachine;
import io.murmur.leaderless.antientropy.ExchangeNotice;
import io.murmur.leaderless.antientropy.ExchangeSettings;
import io.murmur.leaderless.antientropy.FillMachine;
import io.murmur.leaderless.antientropy.SweepSettings;
import io.murmur.leaderless.antientropy.answer.Deltas;
import io.murmur.leaderless.antientropy.answer.Holdings;
import io.murmur.leaderless.antientropy.answer.LaneSurveyor;
import io.murmur.leaderless.antientropy.answer.Responder;
import io.murmur.leaderless.antientropy.answer.Survey;
import io.murmur.leaderless.antientropy.answer.SurveyAnswer;
import io.murmur.leaderless.antientropy.link.LinkInput;
import io.murmur.leaderless.antientropy.link.LinkMachine;
import io.murmur.leaderless.antientropy.link.LinkNotice;
import io.murmur.leaderless.antientropy.link.LinkSettings;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.antientropy.pull.PullInput;
import io.murmur.leaderless.antientropy.pull.PullMachine;
import io.murmur.leaderless.antientropy.pull.PullSettings;
import io.murmur.leaderless.handoff.HandoffInput;
import io.murmur.leaderless.handoff.HandoffMachine;
import io.murmur.leaderless.handoff.HandoffNotice;
import io.murmur.leaderless.handoff.HandoffSettings;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.purge.PurgeInput;
import io.murmur.leaderless.purge.PurgeMachine;
import io.murmur.leaderless.purge.PurgeNotice;
import io.murmur.leaderless.purge.PurgeSettings;
import io.murmur.leaderless.repair.restore.RestoreInput;
import io.murmur.leaderless.repair.restore.RestoreMachine;
import io.murmur.leaderless.repair.restore.RestoreNotice;
import io.murmur.leaderless.repair.restore.RestoreSettings;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.ByteRate;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Runs anti-entropy (exchanges) for one simulated node. It sends and handles requests as the real actor does.
final class SimExchange implements Holdings {

    static final long TICK_MILLIS = 50;

    private static final int SCRUB_TICKS = 20;

    /// The number of ticks in each of two alternating periods. In one period, exchanges have the node to
    /// themselves. In the other, they give way to [#CLIENTS] clients.
    private static final int CROWDED_TICKS = 60;

    private static final int CLIENTS = 2;

    private final NodeId self;
    private final Shell shell;
    private final DialogueTable dialogues;
    private final ExchangeMachine machine;
    private final PurgeMachine purges;
    private final PullMachine pulls;
    private final RestoreMachine restores;
    private final HandoffMachine handoffs;
    private final @Nullable FillMachine fills;
    private final @Nullable LinkMachine links;
    /// Whether this node compares replicas and purges keys. If not, it only pulls.
    private final boolean exchanges;
    private final Responder responder;
    private final LaneSurveyor surveyor;
    private final Partitions partitions;
    private long ticks;

    /// The services that the exchanges need from their node.
    interface Shell extends SimLane.Shell {
        List<SimLane> lanes();

        void send(NodeId to, Message message, int waitsMillis);

        /// Called with each notice of an exchange.
        void noticed(ExchangeNotice notice);

        /// Returns whether other nodes may rely on this node's data.
        boolean isSource();

        /// Returns false once the run has stopped purges for its final comparison.
        boolean mayPurge();

        /// Returns the number of other nodes that must reply before this node's data is complete.
        int sourcesNeeded();

        Namespaces namespaces();

        /// Returns a number that changes whenever there is a reason to compare replicas again soon.
        long changes();

        /// Returns whether quorums are changing, so that this node has to catch up in all its partitions.
        boolean catchesUpAll();

        /// Returns the node's end of its links, or null in a run with one cluster.
        @Nullable
        SimLinks links();
    }

    SimExchange(SimCluster cluster, ActorId actor, Shell shell, long boot) {
        this.self = actor.node();
        this.shell = shell;
        this.partitions = cluster.partitionMap().partitions();
        // Few simulated clients would outrun a catch-up, so every third process starts with a sweep.
        var sweep = new SweepSettings(
                Math.floorMod(boot, 3),
                feature -> feature == Feature.OPERATION_COPIES
                        ? shell.copiesOperations()
                        : feature == Feature.HELD_MOVES || cluster.batchesPurges());
        ExchangeSettings settings = new ExchangeSettings(
                500,
                150,
                200,
                4,
                256,
                4 << 20,
                new ByteRate.Fixed(1 << 20),
                3_000,
                64,
                256,
                sweep,
                cluster.safeguards());
        this.dialogues = new DialogueTable(boot);
        this.machine = new ExchangeMachine(shell.known(), settings, dialogues);
        this.exchanges = cluster.options().exchanges();
        this.pulls = new PullMachine(self, PullSettings.of(400, settings), dialogues);
        PurgeSettings purging = new PurgeSettings(300, 16, 64, 200, 3, 2_000, 10_000, cluster.safeguards());
        this.purges = new PurgeMachine(
                shell.known(), shell::namespaces, cluster::batchesPurges, purging, dialogues.openPermanent());
        this.restores = new RestoreMachine(
                new RestoreSettings(shell::namespaces, 200, 300, 4_000, 4, 8, cluster.safeguards()),
                dialogues.openPermanent());
        this.handoffs = new HandoffMachine(
                actor,
                new HandoffSettings(shell::namespaces, 200, 300, 4, cluster.safeguards()),
                dialogues.openPermanent());
        this.fills = cluster.epochs() == null ? null : new FillMachine(settings, shell::namespaces, dialogues);
        this.links = shell.links() == null
                ? null
                : new LinkMachine(
                        shell.links().hasWan()
                                ? LinkSettings.of(ExchangeSettings.DEFAULT)
                                : new LinkSettings(400, 3_000, settings.withSettleMillis(0)),
                        dialogues,
                        shell::isSource);
        this.responder = new Responder(cluster.safeguards());
        this.surveyor = new LaneSurveyor(
                this::living,
                (partition, segment) -> segment(partition, segment).sum(),
                new SimRowStore(shell.disk(), shell::load),
                _ -> shell.rowLimits(),
                cluster.safeguards());
    }

    boolean isOwn(ReplicaReply reply) {
        return dialogues.isOwn(reply.correlation());
    }

    void replied(NodeId from, ReplicaReply reply) {
        pull(new PullInput.Stored(reply));
        link(new LinkInput.Stored(reply));
        step(new ExchangeInput.Stored(reply));
        purge(new PurgeInput.Replied(from, reply));
        restore(new RestoreInput.Replied(from, reply));
        handOff(new HandoffInput.Replied(from, reply));
        fill(new FillMachine.Input.Stored(reply));
    }

    private void link(LinkInput input) {
        if (links == null) {
            return;
        }
        RecordedOutputs<LinkNotice> out = new RecordedOutputs<>();
        links.on(input, shell.known(), shell.now(), out);
        for (Output<LinkNotice> output : out.drain()) {
            switch (output) {
                case Output.Send<LinkNotice>(var to, var message, var waits) -> shell.send(to, message, waits);
                case Output.Publish<LinkNotice>(LinkNotice.Arrived(var arrived)) ->
                    pull(new PullInput.Written(arrived));
                case Output.Publish<LinkNotice>(LinkNotice.Copied _) ->
                    Objects.requireNonNull(shell.links()).onCopied();
                case Output.Publish<LinkNotice> _, Output.Answer<LinkNotice> _ -> {}
            }
        }
    }

    /// Returns the age of the oldest write that a linked cluster may lack.
    long behindMillis(ClusterId linked) {
        return Objects.requireNonNull(links).behindMillis(linked, shell.now());
    }

    private void fill(FillMachine.Input input) {
        if (fills != null) {
            RecordedOutputs<ExchangeNotice> out = new RecordedOutputs<>();
            fills.on(input, shell.known(), shell.now(), out);
            run(out);
        }
    }

    /// Returns the progress of this node's moves.
    Steps.NodeProgress facts() {
        var done = new Moves.Done(Objects.requireNonNull(fills).caughtUp(), handoffs.emptied());
        return new Steps.NodeProgress(done, handoffs.emptyEpoch(), Steps.KeySearchResult.UNKNOWN);
    }

    void noticed(ReplicaNotice notice) {
        switch (notice) {
            case ReplicaNotice.KeyDeleted died -> purge(new PurgeInput.Died(died));
            case ReplicaNotice.KeyWillExpire ends -> purge(new PurgeInput.Ends(ends));
            case ReplicaNotice.EventsMissed missed -> purge(new PurgeInput.Missed(missed));
            case ReplicaNotice.KeyExpired _, ReplicaNotice.KeyEvicted _, ReplicaNotice.KeyArrived _ -> {}
            case ReplicaNotice.Changed(var partitions) -> link(new LinkInput.Changed(partitions));
            case ReplicaNotice.Unpushed(var partitions) -> pull(new PullInput.Written(partitions));
            case ReplicaNotice.RowDamaged(var partition, var key) -> restore(new RestoreInput.Damaged(partition, key));
            case ReplicaNotice.VoidFound _,
                    ReplicaNotice.RolledBack _,
                    ReplicaNotice.TooLarge _,
                    ReplicaNotice.EventsLost _,
                    ReplicaNotice.ManySiblings _ -> {}
        }
    }

    private void pull(PullInput input) {
        RecordedOutputs<ExchangeNotice> out = new RecordedOutputs<>();
        pulls.on(input, shell.known(), shell.now(), out);
        run(out);
    }

    private void purge(PurgeInput input) {
        if (!exchanges) {
            return;
        }
        RecordedOutputs<PurgeNotice> out = new RecordedOutputs<>();
        purges.on(input, shell.known(), shell.now(), out);
        for (Output<PurgeNotice> output : out.drain()) {
            if (output instanceof Output.Send<PurgeNotice>(var to, var message, var waits)) {
                shell.send(to, message, waits);
            }
        }
    }

    private void restore(RestoreInput input) {
        RecordedOutputs<RestoreNotice> out = new RecordedOutputs<>();
        restores.on(input, shell.known(), shell.now(), out);
        for (Output<RestoreNotice> output : out.drain()) {
            if (output instanceof Output.Send<RestoreNotice>(var to, var message, var waits)) {
                shell.send(to, message, waits);
            }
        }
    }

    private void handOff(HandoffInput input) {
        RecordedOutputs<HandoffNotice> out = new RecordedOutputs<>();
        handoffs.on(input, shell.known(), shell.now(), out);
        for (Output<HandoffNotice> output : out.drain()) {
            if (output instanceof Output.Send<HandoffNotice>(var to, var message, var waits)) {
                shell.send(to, message, waits);
            }
        }
    }

    /// Scrubs as the actor does, except that each run covers all rows.
    private void scrub() {
        for (Key key : shell.disk().corrupt()) {
            restore(new RestoreInput.Damaged(partitions.of(key), key));
        }
    }

    void tick() {
        if (++ticks % SCRUB_TICKS == 0) {
            scrub();
        }
        restore(new RestoreInput.Ticked(shell.isSource()));
        handOff(new HandoffInput.Ticked(shell.isSource()));
        pull(new PullInput.Ticked());
        link(new LinkInput.Ticked(Set.of()));
        int clients = ticks / CROWDED_TICKS % 2 == 0 ? 0 : CLIENTS;
        step(new ExchangeInput.Ticked(shell.sourcesNeeded(), clients, shell.changes(), Set.of()));
        purge(new PurgeInput.Ticked(shell.isSource() && shell.mayPurge()));
        fill(new FillMachine.Input.Ticked(clients, shell.catchesUpAll()));
    }

    void handle(NodeId from, SyncMessage message) {
        switch (message) {
            case SyncMessage.Announced announced -> step(new ExchangeInput.Announced(from, announced));
            case SyncMessage.Unpushed telling -> {
                pull(new PullInput.Notified(from, telling));
                link(new LinkInput.Notified(from, telling));
            }
            case SyncMessage.Offered offered ->
                link(new LinkInput.Offered(from, offered, Deltas.expand(offered.deltas(), this)));
            case SyncMessage.PullEnded ended -> link(new LinkInput.Confirmed(from, ended));
            case SyncMessage.OfMoves moves -> link(new LinkInput.AboutMoves(from, moves));
            case SyncMessage.Pulled pulled -> pull(new PullInput.Confirmed(from, pulled));
            case SyncReply reply -> {
                pull(new PullInput.Answered(from, reply));
                link(new LinkInput.Answered(
                        from, reply instanceof SyncReply.DeltasSent deltas ? Deltas.expand(deltas, this) : reply));
                step(new ExchangeInput.Answered(from, reply));
                handOff(new HandoffInput.Answered(from, reply));
                fill(new FillMachine.Input.Answered(from, reply));
                if (from.equals(self)) {
                    purge(new PurgeInput.Listed(reply));
                }
            }
            case SyncRequest request -> asked(from, request);
        }
    }

    private void step(ExchangeInput input) {
        if (exchanges) {
            RecordedOutputs<ExchangeNotice> out = new RecordedOutputs<>();
            machine.on(input, shell.known(), shell.now(), out);
            run(out);
        }
    }

    private void run(RecordedOutputs<ExchangeNotice> out) {
        for (Output<ExchangeNotice> output : out.drain()) {
            switch (output) {
                case Output.Send<ExchangeNotice>(_, SyncMessage.Announced _, _) when !shell.isSource() -> {}
                case Output.Send<ExchangeNotice>(var to, var message, var waits) -> shell.send(to, message, waits);
                case Output.Publish<ExchangeNotice>(ExchangeNotice notice) -> noticed(notice);
                case Output.Publish<ExchangeNotice> _, Output.Answer<ExchangeNotice> _ -> {}
            }
        }
    }

    private void noticed(ExchangeNotice notice) {
        if (notice instanceof ExchangeNotice.Agreed(var peer, var agreed)) {
            purge(new PurgeInput.Agreed(peer, agreed));
        }
        shell.noticed(notice);
    }

    private void asked(NodeId from, SyncRequest request) {
        Survey survey = responder.surveyFor(request, shell.known());
        if (!shell.isSource() && !from.equals(self)) {
            shell.send(from, new SyncReply.Declined(request.correlation(), Refusal.BOOTSTRAPPING), -1);
        } else if (survey == null) {
            answer(from, request, null);
        } else {
            new Asking(from, request, survey).begin();
        }
    }

    private void answer(NodeId to, SyncRequest request, @Nullable SurveyAnswer finding) {
        SyncReply reply = responder.answer(request, finding, this);
        shell.send(to, reply, -1);
        link(new LinkInput.Served(to, request, reply));
    }

    /// A request whose reply is assembled from several lanes.
    private final class Asking {
        private final NodeId from;
        private final SyncRequest request;
        private final Survey survey;
        private final List<SurveyAnswer> findings = new ArrayList<>();
        private int waiting;

        Asking(NodeId from, SyncRequest request, Survey survey) {
            this.from = from;
            this.request = request;
            this.survey = survey;
        }

        void begin() {
            List<SimLane> lanes = shell.lanes();
            List<SimLane> asked = List.copyOf(lanes);
            waiting = asked.size();
            asked.forEach(lane -> lane.survey(state -> found(surveyor.answer(state, survey, shell.known()))));
        }

        private void found(SurveyAnswer finding) {
            findings.add(finding);
            if (--waiting == 0) {
                answer(
                        from,
                        request,
                        findings.stream().reduce(SurveyAnswer::combine).orElseThrow());
            }
        }
    }

    private List<SurveyAnswer.LiveDot> living(int partition, ActorId actor, long from, long to, int max) {
        List<SurveyAnswer.LiveDot> living = new ArrayList<>();
        for (Key key : keysOf(partition)) {
            // The dot index can be read even where an object is corrupt.
            for (Sibling sibling : shell.disk().object(key).siblings()) {
                long counter = sibling.dot().counter();
                if (sibling.dot().actor().equals(actor) && counter >= from && counter <= to) {
                    living.add(new SurveyAnswer.LiveDot(sibling.dot(), key));
                }
            }
        }
        living.sort(Comparator.comparing(SurveyAnswer.LiveDot::dot));
        return living.subList(0, Math.min(max, living.size()));
    }

    private List<Key> keysOf(int partition) {
        return shell.disk().keys().stream()
                .filter(key -> partitions.of(key) == partition)
                .toList();
    }

    @Override
    public @Nullable StoredObject object(int partition, Key key) {
        return shell.load(key);
    }

    private static IndexedKey heldKey(Key key, StoredObject object) {
        return new IndexedKey(
                key, ObjectDigest.contentOf(object), IndexRow.of(object).expiresAt());
    }

    @Override
    public StoredSegment segment(int partition, int segment) {
        List<IndexedKey> held = new ArrayList<>();
        int next = MerkleTree.SEGMENTS;
        for (Key key : keysOf(partition)) {
            int segmentOfKey = MerkleTree.segmentOf(key.hash());
            if (segmentOfKey > segment) {
                next = Math.min(next, segmentOfKey);
            } else if (segmentOfKey == segment) {
                StoredObject object = shell.disk().object(key);
                if (object.isKnown()) {
                    held.add(heldKey(key, object));
                }
            }
        }
        return new StoredSegment(held, next, true);
    }

    @Override
    public long digest(int partition, Key key) {
        StoredObject object = shell.disk().object(key);
        return object.isKnown() ? ObjectDigest.contentOf(object) : 0;
    }
}
