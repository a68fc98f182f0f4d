package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatCheck;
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
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The failure detector of a cluster member: a state machine that exchanges heartbeats with all other members.
/// `MembershipActor` runs it for the life of the process.
///
/// The machine sends a heartbeat to every other member once per [MembershipLimits#heartbeatMillis]. It also sends one
/// at once if a received heartbeat asks for a reply or comes from an unknown process. Two processes know each other
/// after two heartbeats. After three, they know that both directions work. Results are published as
/// [MembershipNotice]s.
///
/// A process starts unconfirmed. Its start is confirmed when every other member has received its heartbeats, or when
/// at least one has and [MembershipLimits#unreachableMillis] have passed ([StartConfirmation]). Until then, this
/// node's replicas neither serve reads nor acknowledge writes. The reason is that another member may know that this
/// data directory is an old copy, or the copy of a node that still runs.
public final class MembershipMachine implements Machine<MembershipInput, Void> {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long SAVE_PROGRESS_MILLIS = 5_000;

    private final Introduction self;

    private final ClientEndpoints endpoints;
    private final MembershipLimits limits;

    private final ClockGuard clockGuard;
    private final MedianClock medianClock;
    private final StartConfirmation confirmation;
    private final RefusalLog refusals = new RefusalLog();
    /// The state of each other member.
    private final Map<NodeId, PeerState> peers = new LinkedHashMap<>();

    private FormedCluster formed;
    private HeartbeatCheck heartbeatCheck;
    private boolean isInPekkoCluster;
    private boolean mayFoundPekkoCluster;
    private long nextHeartbeatNanos;
    private long lastInputNanos;
    private long clockCheckFromNanos;
    private OwnProgress dataDirectory;
    private boolean isConfirmed;
    private boolean isConfirmedByAny;
    private boolean mayBeAlone;
    private long confirmableFromNanos;
    private PeerProgressTable savedProgress;
    private long savedAtNanos;
    private @Nullable MembershipView publishedView;

    /// Creates the machine.
    ///
    /// @param self the identity of this process
    /// @param formed the cluster in its current epoch
    /// @param endpoints this node's addresses for clients
    /// @param progressTable the progress of the other members, as an earlier process of this node stored it
    /// @param safeguards the enabled safety rules; all of them except in tests
    public MembershipMachine(
            Introduction self,
            FormedCluster formed,
            ClientEndpoints endpoints,
            PeerProgressTable progressTable,
            MembershipLimits limits,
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
        for (FormedCluster.Member member : formed.members()) {
            if (!member.node().equals(self.node())) {
                peers.put(
                        member.node(),
                        new PeerState(member, self.boot(), progressTable.progressOf(member.node()), limits));
            }
        }
    }

    @Override
    public void on(MembershipInput input, Now now, Outputs<Void> out) {
        Invariant.check(
                (publishedView == null) == input instanceof MembershipInput.Started,
                "membership must be started exactly once, before any other input");
        compensateForStall(now);
        switch (input) {
            case MembershipInput.Started(var ownProgress) -> start(ownProgress, now, out);
            case MembershipInput.HeartbeatHeard(var heartbeat, var senderWallMillis) ->
                onHeartbeat(heartbeat, senderWallMillis, now, out);
            case MembershipInput.FramesHeard(var senders) -> senders.forEach(sender -> onFrame(sender, now));
            case MembershipInput.ProcessEnded(var node, var boot) -> onProcessEnded(node, boot);
            case MembershipInput.EpochChanged(var newEpoch) -> onEpochChanged(newEpoch, now, out);
            case MembershipInput.TransportChanged(var isJoined) -> isInPekkoCluster = isJoined;
            case MembershipInput.LinksMeasured(var times) ->
                peers.forEach((node, peer) -> peer.setRoundTrip(times.roundTripNanos(self.node(), node)));
            case MembershipInput.Ticked(var ownProgress, var isAllowed) -> {
                mayBeAlone = isAllowed;
                tick(ownProgress, now, out);
            }
        }
        confirmStartIfPossible(now, out);
        checkMayFoundPekkoCluster(now, out);
        publishViewIfChanged(now, out);
    }

    private void start(OwnProgress ownProgress, Now now, Outputs<Void> out) {
        dataDirectory = ownProgress;
        confirmableFromNanos = now.nanosAfterMillis(limits.unreachableMillis());
        savedAtNanos = now.nanos();
        clockCheckFromNanos = now.nanos();
        medianClock.start(now);
        sendHeartbeats(now, out);
        if (!peers.isEmpty()) {
            List<String> names =
                    peers.values().stream().map(peer -> peer.member().name()).toList();
            out.publish(new TransportNotice.JoinTransport(names));
        }
    }

    /// Compensates for a pause of this process. After a pause, the queued messages are older than they look. The
    /// other members only seem to be silent, and their clocks only seem to be behind. The checks are therefore
    /// postponed until the queued messages are handled.
    private void compensateForStall(Now now) {
        long idleNanos = now.nanos() - lastInputNanos;
        if (publishedView != null && idleNanos > limits.stallMillis() * NANOS_PER_MILLI) {
            peers.values().forEach(peer -> peer.discountPause(idleNanos));
            confirmableFromNanos += idleNanos;
            clockCheckFromNanos = now.nanosAfterMillis(limits.heartbeatMillis());
        }
        lastInputNanos = now.nanos();
    }

    private void onEpochChanged(FormedCluster newEpoch, Now now, Outputs<Void> out) {
        formed = newEpoch;
        heartbeatCheck = new HeartbeatCheck(self, newEpoch);
        peers.keySet().retainAll(newEpoch.nodes());
        for (FormedCluster.Member member : newEpoch.members()) {
            if (!member.node().equals(self.node()) && !peers.containsKey(member.node())) {
                PeerState peer = new PeerState(member, self.boot(), savedProgress.progressOf(member.node()), limits);
                peers.put(member.node(), peer);
                sendHeartbeat(peer, now, out);
            }
        }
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
                    peer.suspect(refused);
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
        boolean isNewProcess = peer.accept(heartbeat, senderWallMillis, now);
        HeartbeatVerdict.Refused copied = peer.takeSuspicion();
        if (copied != null) {
            report(heartbeat.self().node(), copied, now, out);
        }
        PeerProgress ownRememberedProgress = heartbeat.contact().rememberedProgress();
        if (ownRememberedProgress.contradicts(self, dataDirectory)) {
            out.publish(new OldCopyRestored("node " + heartbeat.self().name() + " remembers writes up to "
                    + ownRememberedProgress.synced() + " that this node's data directory lacks: it was rolled back"));
        }
        if (isNewProcess) {
            // Compare the clock before the member counts as reachable, because expiry depends on it.
            medianClock.compareClocks(peers.values(), now);
        }
        if (isNewProcess || heartbeat.contact().wantsReply()) {
            sendHeartbeat(peer, now, out);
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
            peer.onFrame(now);
        }
    }

    private void onProcessEnded(NodeId node, long boot) {
        PeerState peer = peers.get(node);
        if (peer != null) {
            peer.markEnded(boot);
        }
    }

    private void tick(OwnProgress ownProgress, Now now, Outputs<Void> out) {
        dataDirectory = ownProgress;
        if (now.hasReached(nextHeartbeatNanos)) {
            sendHeartbeats(now, out);
        }
        if (now.hasReached(clockCheckFromNanos)) {
            clockGuard.update(peers.values(), now);
        }
        medianClock.tick(peers.values(), now);
        if (now.nanos() - savedAtNanos >= SAVE_PROGRESS_MILLIS * NANOS_PER_MILLI) {
            saveProgress(now, out);
        }
    }

    private void saveProgress(Now now, Outputs<Void> out) {
        savedAtNanos = now.nanos();
        TreeMap<NodeId, PeerProgress> remembered = new TreeMap<>();
        peers.forEach((node, peer) -> remembered.put(node, peer.rememberedProgress()));
        PeerProgressTable progressTable = new PeerProgressTable(remembered);
        if (!progressTable.equals(savedProgress)) {
            savedProgress = progressTable;
            out.publish(progressTable);
        }
    }

    private void confirmStartIfPossible(Now now, Outputs<Void> out) {
        if (isConfirmed) {
            return;
        }
        // A peer with a later epoch cannot confirm the start: this node may have more replicas than it knows, or
        // none.
        Predicate<PeerState> confirms = peer -> peer.hasHeardUs() && peer.epoch() <= formed.epoch();
        boolean isConfirmedByAll = peers.values().stream().allMatch(confirms);
        isConfirmedByAny |= peers.values().stream().anyMatch(confirms);
        if (confirmation.isConfirmed(
                isConfirmedByAll, isConfirmedByAny, now.hasReached(confirmableFromNanos), mayBeAlone)) {
            isConfirmed = true;
            // Send heartbeats at once, so that the other members start to count this node's replicas.
            sendHeartbeats(now, out);
        }
    }

    private void sendHeartbeats(Now now, Outputs<Void> out) {
        nextHeartbeatNanos = now.nanosAfterMillis(limits.heartbeatGapMillisMin());
        peers.values().forEach(peer -> sendHeartbeat(peer, now, out));
    }

    private void sendHeartbeat(PeerState peer, Now now, Outputs<Void> out) {
        Contact contact =
                new Contact(!peer.isKnown(), isInPekkoCluster, peer.heardBoot(now), peer.rememberedProgress());
        OwnProgress report = dataDirectory.servingOnlyIf(isConfirmed);
        out.send(
                peer.member().node(),
                new Heartbeat(formed.cluster(), self, formed.epoch(), endpoints, report, contact));
    }

    /// Publishes a notice when this node may found the Pekko cluster. Only the node with the lowest name may do so,
    /// and only while no other member is in a Pekko cluster. This rules out a second Pekko cluster.
    private void checkMayFoundPekkoCluster(Now now, Outputs<Void> out) {
        boolean hasLowestName = formed.members().getFirst().node().equals(self.node());
        boolean mayFoundNow = hasLowestName
                && !isInPekkoCluster
                && peers.values().stream().allMatch(peer -> peer.isOutsidePekkoCluster(now));
        if (mayFoundNow && !mayFoundPekkoCluster) {
            out.publish(new TransportNotice.MayFormTransport());
        }
        mayFoundPekkoCluster = mayFoundNow;
    }

    private void publishViewIfChanged(Now now, Outputs<Void> out) {
        List<MemberView> members = new ArrayList<>(peers.size() + 1);
        for (FormedCluster.Member member : formed.members()) {
            // Only this node itself has no peer state. It always counts as reachable.
            PeerState peer = peers.get(member.node());
            members.add(
                    peer == null
                            ? new MemberView(
                                    self.node(),
                                    self.name(),
                                    self,
                                    true,
                                    endpoints,
                                    isInPekkoCluster,
                                    dataDirectory.servingOnlyIf(isConfirmed).isServing())
                            : peer.view(now));
        }
        MembershipView previousView = publishedView;
        MembershipView view = new MembershipView(
                previousView == null ? 1 : previousView.version() + 1,
                members,
                clockGuard.verdict(),
                medianClock.time(),
                isConfirmed);
        if (previousView == null || !previousView.hasSameContentAs(view)) {
            publishedView = view;
            out.publish(view);
        }
    }
}
