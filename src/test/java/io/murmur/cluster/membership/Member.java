package io.murmur.cluster.membership;

import io.murmur.actor.membership.PekkoDetector;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// One member under test, with its clocks. The test delivers the messages of its peers.
final class Member {

    static final ClusterId CLUSTER = new ClusterId(0, 0x77);
    static final long BOOT = 1_000;
    static final OwnProgress DATA_DIRECTORY = new OwnProgress(DataDirectoryStarts.NONE, 0, true);

    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");

    /// A heartbeat that was sent.
    record Sent(NodeId to, Heartbeat heartbeat) {}

    private final FormedCluster formed;
    private final Introduction self;
    private final MembershipMachine machine;
    private final RecordedOutputs<Void> outputs = new RecordedOutputs<>();
    private final List<Sent> sent = new ArrayList<>();
    private final List<MembershipNotice> notices = new ArrayList<>();
    private final TreeMap<Long, MembershipView> views = new TreeMap<>();
    // The clock starts negative and far from zero, which is valid for a monotonic clock.
    private long nanos = -3_000_000_000L;
    private boolean mayBeAlone;
    private long wallMillis = 1_700_000_000_000L;

    Member(String name, int members) {
        this(name, members, Safeguards.ALL);
    }

    Member(String name, int members, Safeguards safeguards) {
        List<String> names = NAMES.subList(0, members);
        List<FormedCluster.Member> table = names.stream()
                .map(each -> new FormedCluster.Member(each, idOf(each)))
                .toList();
        formed = FormedCluster.firstEpoch(CLUSTER, new ClusterTerms(names, List.of(), 1, 4, ""), table);
        self = new Introduction(name, idOf(name), 7, BOOT);
        machine = new MembershipMachine(
                self,
                formed,
                serversOf(name),
                PeerProgressTable.NONE,
                MembershipLimits.DEFAULT,
                PekkoDetector.factory(MembershipLimits.DEFAULT),
                safeguards);
    }

    /// Returns a member that has started. Its first outputs are dropped.
    static Member started(String name, int members) {
        Member member = new Member(name, members);
        member.tell(new MembershipInput.Started(DATA_DIRECTORY));
        member.forget();
        return member;
    }

    static NodeId idOf(String name) {
        return new NodeId(0x100 + NAMES.indexOf(name));
    }

    static ClientEndpoints serversOf(String name) {
        return new ClientEndpoints("host-" + name, 7379, 7380);
    }

    static Introduction peer(String name, long boot) {
        return new Introduction(name, idOf(name), 7, boot);
    }

    static Heartbeat heartbeat(Introduction from, Contact contact) {
        return new Heartbeat(CLUSTER, from, 1, serversOf(from.name()), DATA_DIRECTORY, contact);
    }

    /// Returns a heartbeat of a peer that receives this member's heartbeats and is not in the Pekko cluster.
    static Heartbeat heartbeat(String name, long boot) {
        return heartbeat(peer(name, boot), new Contact(false, false, BOOT, PeerProgress.NOTHING));
    }

    Now now() {
        return new Now(nanos, wallMillis);
    }

    Introduction self() {
        return self;
    }

    void tell(MembershipInput input) {
        machine.on(input, now(), outputs);
        for (Output<Void> output : outputs.drain()) {
            switch (output) {
                case Output.Send<Void>(var to, Heartbeat heartbeat, _) -> sent.add(new Sent(to, heartbeat));
                case Output.Publish<Void>(MembershipView view) -> {
                    notices.add(view);
                    if (!views.isEmpty() && view.version() != views.lastKey() + 1) {
                        throw new AssertionError("after view " + views.lastKey() + " came " + view.version());
                    }
                    views.put(view.version(), view);
                }
                case Output.Publish<Void>(MembershipNotice notice) -> notices.add(notice);
                case Output.Publish<Void> _, Output.Send<Void> _, Output.Answer<Void> _ ->
                    throw new AssertionError("membership does not ask for " + output);
            }
        }
    }

    /// Delivers a heartbeat without delay, from a peer whose clock agrees with this node's.
    void hear(Heartbeat heartbeat) {
        tell(new MembershipInput.HeartbeatHeard(heartbeat, wallMillis));
    }

    /// Delivers a heartbeat without delay, from a peer whose clock is `aheadMillis` ahead of this node's.
    void hear(Heartbeat heartbeat, long aheadMillis) {
        tell(new MembershipInput.HeartbeatHeard(heartbeat, wallMillis + aheadMillis));
    }

    /// Simulates an operator who allows this member to decide without any other member.
    void allowToBeAlone() {
        mayBeAlone = true;
    }

    /// Lets time pass, with a tick every 50 ms.
    void pass(long millis) {
        for (long left = millis; left > 0; left -= 50) {
            standStill(Math.min(50, left));
            tell(new MembershipInput.Ticked(DATA_DIRECTORY, mayBeAlone));
        }
    }

    /// Lets time pass without any input.
    void standStill(long millis) {
        nanos += millis * 1_000_000;
        wallMillis += millis;
    }

    /// Sets the wall clock forward, or back if `millis` is negative.
    void jumpWallClock(long millis) {
        wallMillis += millis;
    }

    void forget() {
        sent.clear();
        notices.clear();
    }

    /// Returns the heartbeats that were sent since the last call.
    List<Sent> sent() {
        List<Sent> list = List.copyOf(sent);
        sent.clear();
        return list;
    }

    /// Returns the notices of one kind that were published since the last call.
    <N extends MembershipNotice> List<N> notices(Class<N> kind) {
        List<N> list = notices.stream().filter(kind::isInstance).map(kind::cast).toList();
        notices.removeIf(kind::isInstance);
        return list;
    }

    MembershipView view() {
        return views.lastEntry().getValue();
    }

    MemberView viewOf(String name) {
        MemberView member = view().member(idOf(name));
        if (member == null) {
            throw new AssertionError("no member " + name);
        }
        return member;
    }

    boolean sees(String name) {
        return viewOf(name).reachable();
    }
}
