package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatCheck;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatExtension;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatVerdict;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.machine.Invariant;
import io.murmur.machine.Machine;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguards;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The failure detector of a cluster member: a state machine that exchanges heartbeats with the other members.
/// `MembershipActor` runs it for the life of the process.
///
/// The machine sends a heartbeat to each watched member ([Watchlist]) once per interval. It also sends one
/// at once if a received heartbeat asks for a reply or comes from an unknown process. Two processes know each other
/// after two heartbeats. After three, they know that both directions work. Results are published as
/// [MembershipNotice]s.
///
/// A process starts unconfirmed. Its start is confirmed when every other member has received its heartbeats, or when
/// at least one has and [MembershipLimits#unreachableMillis] have passed ([StartConfirmation]). Until then, this
/// node's replicas neither serve reads nor acknowledge writes. The reason is that another member may know that this
/// data directory is an old copy, or the copy of a node that still runs. A directory that is known to be a copy
/// needs every member.
public final class MembershipMachine implements Machine<MembershipInput, Void> {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long SAVE_PROGRESS_MILLIS = 5_000;
    private static final int CLOCKS_PER_TICK = 64;

    private final Introduction self;

    private final ClientEndpoints endpoints;
    private final MembershipLimits limits;

    private final ClockGuard clockGuard;
    private final MedianClock medianClock;
    private final StartConfirmation confirmation;
    private final RefusalLog refusals = new RefusalLog();
    /// The state of each other member.
    private final Map<NodeId, PeerState> peers = new LinkedHashMap<>();

    /// The members whose view may change soon without a message. They are checked after each input.
    private final Set<PeerState> undecided = new LinkedHashSet<>();

    /// The members that have confirmed this start, even if they have stopped since.
    private final Set<NodeId> witnesses = new LinkedHashSet<>();

    private final DetectorContext context;
    private final Watchlist watchlist;
    private final SuspicionGossip gossip;
    private final PekkoView pekko;
    private final StrayProcesses strays;
    private final ViewPublisher views = new ViewPublisher();

    private FormedCluster formed;
    private HeartbeatCheck heartbeatCheck;
    private boolean mayWatchFew;
    private long nextHeartbeatNanos;
    private long lastInputNanos;
    private long clockCheckFromNanos;
    private OwnProgress dataDirectory;
    private boolean isConfirmed;
    private boolean isCopy;
    private List<NodeId> vacant = List.of();
    private boolean mayBeAlone;
    private long confirmableFromNanos;
    private PeerProgressTable savedProgress;
    private long savedAtNanos;
    private boolean hasNewProgress;
    private int clockCredit;
    /// The difference between this node's two clocks, as the other members know it.
    private long announcedBaseMillis;

    /// Creates the machine.
    ///
    /// @param self the identity of this process
    /// @param formed the cluster in its current epoch
    /// @param endpoints this node's addresses for clients
    /// @param progressTable the progress of the other members, as an earlier process of this node stored it
    /// @param detectors creates the detector of one link
    /// @param safeguards the enabled safety rules; all of them except in tests
    public MembershipMachine(
            Introduction self,
            FormedCluster formed,
            ClientEndpoints endpoints,
            PeerProgressTable progressTable,
            MembershipLimits limits,
            Supplier<AccrualDetector> detectors,
            Safeguards safeguards) {
        Invariant.check(
                self.name().equals(formed.nameOf(self.node())),
                () -> "node " + self.name() + " with id " + self.node() + " is not in its cluster");
        Invariant.check(self.boot() != Contact.NO_BOOT, "the boot number must not be the reserved value 0");
        this.self = self;
        this.formed = formed;
        this.endpoints = endpoints;
        this.limits = limits;
        this.dataDirectory = new OwnProgress(DataDirectoryStarts.NONE, 0, false);
        this.savedProgress = progressTable;
        this.heartbeatCheck = new HeartbeatCheck(self, formed);
        this.clockGuard = new ClockGuard(limits.guardMillis());
        this.medianClock = new MedianClock(limits);
        this.confirmation = new StartConfirmation(safeguards);
        this.context = new DetectorContext(self.boot(), limits, detectors, new LocalHealth(limits), safeguards);
        this.watchlist = new Watchlist(self.node(), formed, limits.neighbours(), this::peerOf);
        this.gossip = new SuspicionGossip(self.node(), limits, peers);
        this.pekko = new PekkoView(self.boot());
        this.strays = new StrayProcesses(self.boot());
    }

    @Override
    public void on(MembershipInput input, Now now, Outputs<Void> out) {
        Invariant.check(
                views.hasPublished() != input instanceof MembershipInput.Started,
                "membership must be started exactly once, before any other input");
        compensateForStall(now);
        switch (input) {
            case MembershipInput.Started started -> start(started, now, out);
            case MembershipInput.VacanciesChanged(var members) -> vacant = members;
            case MembershipInput.HeartbeatHeard(var heartbeat, var senderWallMillis) ->
                onHeartbeat(heartbeat, senderWallMillis, now, out);
            case MembershipInput.FramesHeard(var senders) -> senders.forEach(sender -> onFrame(sender, now));
            case MembershipInput.ProcessEnded(var node, var boot) -> onProcessEnded(node, boot, now);
            case MembershipInput.EpochChanged(var newEpoch) -> onEpochChanged(newEpoch, now, out);
            case MembershipInput.TransportChanged(var isJoined) -> pekko.setJoined(isJoined);
            case MembershipInput.StageChanged(var boot, var stage) -> {
                pekko.setStage(boot, stage);
                peers.values().stream().filter(peer -> peer.boot() == boot).forEach(peer -> update(peer, now));
            }
            case MembershipInput.ProcessesListed(var boots) -> strays.setListed(boots);
            case MembershipInput.TrafficSent(var node) -> onTrafficSent(node, now, out);
            case MembershipInput.AnnouncementsChanged(var isAllowed) -> {
                mayWatchFew = isAllowed;
                probeAll(now);
            }
            case MembershipInput.LinksMeasured(var times) ->
                peers.forEach(
                        (node, peer) -> peer.reachability().setRoundTrip(times.roundTripNanos(self.node(), node)));
            case MembershipInput.Ticked(var ownProgress, var isAllowed) -> {
                mayBeAlone = isAllowed;
                tick(ownProgress, now, out);
            }
        }
        List.copyOf(undecided).forEach(peer -> update(peer, now));
        confirmStartIfPossible(now);
        announceIfChanged(now, out);
        pekko.checkMustJoin(peers.values(), now, out);
        pekko.checkMayFound(hasLowestName(), formed.epoch(), peers.values(), now, out);
        views.publishIfChanged(clockGuard.verdict(), medianClock.time(), isConfirmed, out);
    }

    private void start(MembershipInput.Started started, Now now, Outputs<Void> out) {
        dataDirectory = started.dataDirectory();
        isCopy = started.isCopy();
        confirmableFromNanos = now.nanosAfterMillis(limits.unreachableMillis());
        savedAtNanos = now.nanos();
        clockCheckFromNanos = now.nanos();
        medianClock.start(now);
        announcedBaseMillis = TimeOfDay.baseMillis(now);
        nextHeartbeatNanos = now.nanosAfterMillis(limits.heartbeatGapMillisMin());
        addNewMembers(now, out);
        publishReport(now, out);
    }

    /// Compensates for a pause of this process. After a pause, the queued messages are older than they look. The
    /// other members only seem to be silent, and their clocks only seem to be behind. The checks are therefore
    /// postponed until the queued messages are handled.
    private void compensateForStall(Now now) {
        long idleNanos = now.nanos() - lastInputNanos;
        if (views.hasPublished() && idleNanos > limits.stallMillis() * NANOS_PER_MILLI) {
            watchlist.watched().forEach(peer -> peer.reachability().discountPause(idleNanos));
            context.health().onDelay(idleNanos / NANOS_PER_MILLI, now);
            confirmableFromNanos += idleNanos;
            clockCheckFromNanos = now.nanosAfterMillis(limits.heartbeatMillis());
        }
        lastInputNanos = now.nanos();
    }

    private void onEpochChanged(FormedCluster newEpoch, Now now, Outputs<Void> out) {
        formed = newEpoch;
        heartbeatCheck = new HeartbeatCheck(self, newEpoch);
        peers.keySet().retainAll(new TreeSet<>(newEpoch.nodes()));
        undecided.removeIf(peer -> !peers.containsKey(peer.node()));
        watchlist.applyEpoch(newEpoch);
        gossip.forgetFormerMembers();
        hasNewProgress = true;
        addNewMembers(now, out);
    }

    private void addNewMembers(Now now, Outputs<Void> out) {
        for (FormedCluster.Member member : formed.members()) {
            if (!member.node().equals(self.node()) && !peers.containsKey(member.node())) {
                PeerState peer = new PeerState(member, savedProgress.progressOf(member.node()), context, now);
                peers.put(member.node(), peer);
                probeAtOnce(peer, now, out);
            }
        }
        views.replaceAll(formed.nodes().stream()
                .map(node -> node.equals(self.node()) ? ownView() : viewOf(peerOf(node), now))
                .toList());
    }

    private void onHeartbeat(Heartbeat heartbeat, long senderWallMillis, Now now, Outputs<Void> out) {
        NodeId sender = heartbeat.self().node();
        PeerState peer = peers.get(sender);
        switch (checkHeartbeat(heartbeat, peer, now)) {
            case HeartbeatVerdict.Accepted _ -> {
                // The peer is null if this is the process's own heartbeat, sent to an address that leads back to it.
                if (peer != null) {
                    accept(peer, heartbeat, senderWallMillis, now, out);
                }
            }
            case HeartbeatVerdict.Refused refused -> {
                if (peer != null && refused.reason() == HeartbeatVerdict.Reason.COPIED_VOLUME) {
                    // This may be a quick restart, so it is reported only if the known process sends another
                    // heartbeat.
                    peer.recordPossibleCopy(refused);
                    probeAtOnce(peer, now, out);
                } else if (heartbeat.epoch() <= formed.epoch()
                        || !heartbeat.cluster().equals(formed.cluster())) {
                    // A sender with a later epoch is not reported. It may be a new member that this node does not
                    // know yet.
                    report(sender, refused, now, out);
                }
            }
        }
    }

    private HeartbeatVerdict checkHeartbeat(Heartbeat heartbeat, @Nullable PeerState peer, Now now) {
        return peer == null
                ? heartbeatCheck.check(heartbeat, null, PeerProgress.NOTHING)
                : heartbeatCheck.check(heartbeat, peer.knownProcess(now), peer.rememberedProgress());
    }

    private void accept(PeerState peer, Heartbeat heartbeat, long senderWallMillis, Now now, Outputs<Void> out) {
        if (peer.isOvertaken(heartbeat)) {
            // Its frame has also delivered outdated announcements, which only another heartbeat corrects.
            watchlist.probe(peer, now);
            onFrame(peer.node(), now);
            return;
        }
        boolean wasReachable = peer.reachability().isReachable();
        long previousBoot = peer.boot();
        boolean isNewProcess = peer.accept(heartbeat, senderWallMillis, now);
        hasNewProgress |= !peer.rememberedProgress().equals(savedProgress.progressOf(peer.node()));
        reportCopies(peer, heartbeat, now, out);
        if (isNewProcess) {
            pekko.forget(previousBoot);
        }
        if (isNewProcess || !wasReachable) {
            medianClock.include(peer, peers.values(), now);
        }
        if (isNewProcess || peer.needsWatch(now)) {
            watchlist.watch(peer, now);
        }
        update(peer, now);
        watchlist.releaseIfPossible(peer, now);
        HeartbeatExtension extension = heartbeat.extension();
        // A watched member gets its reply with the next round.
        boolean owesReply =
                extension != null && extension.isProbe() && !peer.reachability().isWatched();
        if (isNewProcess || heartbeat.contact().wantsReply() || owesReply) {
            sendHeartbeat(peer, now, out);
        }
        if (extension != null) {
            for (PeerState suspect : gossip.receive(peer, extension, now)) {
                probeAtOnce(suspect, now, out);
                // The next round tells the sender whether the suspect has replied.
                watchlist.probe(peer, now);
            }
        }
    }

    private void reportCopies(PeerState peer, Heartbeat heartbeat, Now now, Outputs<Void> out) {
        HeartbeatVerdict.Refused copied = peer.takeProvenCopy();
        if (copied != null) {
            report(peer.node(), copied, now, out);
        }
        PeerProgress ownRememberedProgress = heartbeat.contact().rememberedProgress();
        if (ownRememberedProgress.contradicts(self, dataDirectory)) {
            out.publish(new OldCopyRestored("node " + heartbeat.self().name() + " remembers writes up to "
                    + ownRememberedProgress.synced() + " that this node's data directory lacks: it was rolled back"));
        }
    }

    private void report(NodeId sender, HeartbeatVerdict.Refused refused, Now now, Outputs<Void> out) {
        if (refusals.shouldLog(sender, refused.reason(), now)) {
            out.publish(new HeartbeatRefused(sender, refused.reason(), refused.message()));
        }
    }

    private void onFrame(NodeId sender, Now now) {
        PeerState peer = peers.get(sender);
        if (peer != null) {
            peer.reachability().onMessage(now);
            update(peer, now);
        }
    }

    private void onTrafficSent(NodeId node, Now now, Outputs<Void> out) {
        PeerState peer = peers.get(node);
        if (peer != null) {
            peer.reachability().onTrafficSent(now);
            probeAtOnce(peer, now, out);
        }
    }

    private void onProcessEnded(NodeId node, long boot, Now now) {
        PeerState peer = peers.get(node);
        if (peer != null && peer.boot() == boot) {
            peer.reachability().onProcessEnded();
            update(peer, now);
        }
    }

    private void tick(OwnProgress ownProgress, Now now, Outputs<Void> out) {
        dataDirectory = ownProgress;
        List.copyOf(watchlist.watched()).forEach(peer -> update(peer, now));
        compareClocks(now);
        if (strays.check(peers.values(), formed.epoch(), now, out)) {
            probeAll(now);
        }
        if (now.hasReached(nextHeartbeatNanos)) {
            boolean isFounding = hasLowestName() && pekko.needsFounding(peers.values());
            watchlist.setWatchesAll(!mayWatchFew || !isConfirmed || isFounding, peers.values(), now);
            watchlist.beginRound(gossip.openCount(), now);
            sendHeartbeats(now, out);
            publishReport(now, out);
        }
        if (hasNewProgress && now.nanos() - savedAtNanos >= SAVE_PROGRESS_MILLIS * NANOS_PER_MILLI) {
            saveProgress(now, out);
        }
    }

    private void publishReport(Now now, Outputs<Void> out) {
        List<NodeId> regular = watchlist.watched().stream()
                .filter(peer -> watchlist.isRegular(peer, now))
                .map(PeerState::node)
                .toList();
        views.publishIfChanged(
                new WatchReport(regular, gossip.known(now), context.health().delayMillis(now)), out);
    }

    private void compareClocks(Now now) {
        boolean wasSet = Math.abs(TimeOfDay.baseMillis(now) - announcedBaseMillis) >= MembershipView.LEAD_STEP_MILLIS;
        if (wasSet) {
            announcedBaseMillis = TimeOfDay.baseMillis(now);
            probeAll(now);
        }
        // A comparison reads all clocks. A large, idle cluster compares less often, so that the cost stays level.
        clockCredit += CLOCKS_PER_TICK + watchlist.watched().size();
        if (clockCredit >= peers.size()) {
            clockCredit = 0;
            if (now.hasReached(clockCheckFromNanos)) {
                clockGuard.update(peers.values(), now);
            }
            medianClock.tick(peers.values(), now);
        }
    }

    private void saveProgress(Now now, Outputs<Void> out) {
        savedAtNanos = now.nanos();
        hasNewProgress = false;
        TreeMap<NodeId, PeerProgress> remembered = new TreeMap<>();
        peers.forEach((node, peer) -> remembered.put(node, peer.rememberedProgress()));
        PeerProgressTable progressTable = new PeerProgressTable(remembered);
        if (!progressTable.equals(savedProgress)) {
            savedProgress = progressTable;
            out.publish(progressTable);
        }
    }

    private void confirmStartIfPossible(Now now) {
        if (isConfirmed) {
            return;
        }
        // A peer with a later epoch cannot confirm the start: this node may have more replicas than it knows, or
        // none.
        Predicate<PeerState> confirms = peer -> peer.hasHeardUs() && peer.epoch() <= formed.epoch();
        boolean isConfirmedByAll = peers.values().stream().allMatch(confirms);
        witnesses.addAll(
                peers.values().stream().filter(confirms).map(PeerState::node).toList());
        boolean hasEnoughWitnesses = confirmation.hasEnoughWitnesses(isCopy, witnesses, peers.keySet(), vacant);
        isConfirmed = confirmation.isConfirmed(
                isConfirmedByAll, hasEnoughWitnesses, now.hasReached(confirmableFromNanos), mayBeAlone);
    }

    /// Probes all members if this node's own state has changed, because most get no regular heartbeats.
    private void announceIfChanged(Now now, Outputs<Void> out) {
        MemberView own = ownView();
        MemberView previous = views.replace(own);
        boolean isUrgent =
                own.isServing() != previous.isServing() || (pekko.isStopping() && own.stage() != previous.stage());
        if (isUrgent || own.joined() != previous.joined()) {
            probeAll(now);
        }
        if (isUrgent) {
            sendHeartbeats(now, out);
        }
    }

    /// Probes all members, beginning with the next round.
    private void probeAll(Now now) {
        peers.values().forEach(peer -> watchlist.probe(peer, now));
    }

    private void probeAtOnce(PeerState peer, Now now, Outputs<Void> out) {
        if (watchlist.probe(peer, now)) {
            sendHeartbeat(peer, now, out);
        }
    }

    private void sendHeartbeats(Now now, Outputs<Void> out) {
        nextHeartbeatNanos = now.nanosAfterMillis(limits.heartbeatGapMillisMin());
        watchlist.watched().forEach(peer -> sendHeartbeat(peer, now, out));
    }

    private void sendHeartbeat(PeerState peer, Now now, Outputs<Void> out) {
        out.send(
                peer.node(),
                new Heartbeat(
                        formed.cluster(),
                        self,
                        formed.epoch(),
                        endpoints,
                        dataDirectory.servingOnlyIf(isConfirmed),
                        peer.nextContact(pekko.isJoined(), now),
                        peer.nextExtension(pekko.isStopping(), gossip.newest(), gossip.refutedFor(peer, now), now)));
    }

    /// Brings a member's reachability, suspicion and view up to date.
    private void update(PeerState peer, Now now) {
        peer.reachability().update(now);
        gossip.update(peer, now);
        MemberView view = viewOf(peer, now);
        if (views.replace(view).reachable() != view.reachable()) {
            watchlist.onReachabilityChanged();
            // The message that made the member reachable may be a late one of a process that has ended.
            watchlist.probe(peer, now);
        }
        if (peer.reachability().isInDoubt(now) || view.stage() == MemberStage.JOINING) {
            undecided.add(peer);
        } else {
            undecided.remove(peer);
        }
    }

    private MemberView viewOf(PeerState peer, Now now) {
        return peer.view(pekko.stageOf(peer.boot()), now);
    }

    private MemberView ownView() {
        return new MemberView(
                self.node(),
                self.name(),
                self,
                true,
                endpoints,
                pekko.isJoined(),
                isConfirmed && dataDirectory.isServing(),
                pekko.stageOf(self.boot()));
    }

    private boolean hasLowestName() {
        return formed.members().getFirst().node().equals(self.node());
    }

    private PeerState peerOf(NodeId node) {
        return Objects.requireNonNull(peers.get(node));
    }
}
