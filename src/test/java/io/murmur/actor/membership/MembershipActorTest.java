package io.murmur.actor.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatVerdict;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.membership.DetectorSettings;
import io.murmur.cluster.membership.HeartbeatRefused;
import io.murmur.cluster.membership.MemberStage;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipLimits;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.cluster.membership.PeerProgressTable;
import io.murmur.cluster.membership.TransportNotice;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.util.Version;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.jdk.javaapi.CollectionConverters;

/// Three nodes with actors find each other, and notice when one stops.
class MembershipActorTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration INTERVAL = Duration.ofMillis(20);
    private static final MembershipLimits LIMITS =
            new MembershipLimits(50, 1_000, 5_000, 2, 0, DetectorSettings.DEFAULT);
    private static final FormedCluster FORMED = FormedCluster.firstEpoch(
            new ClusterId(0, 0x77),
            new ClusterTerms(InMemoryNetwork.NAMES, List.of(), 2, 4, ""),
            InMemoryNetwork.NAMES.stream()
                    .map(name -> new FormedCluster.Member(name, idOf(name)))
                    .toList());

    private final ActorTestKit kit = ActorTestKit.create();
    private final TestProbe<Message> probe = kit.createTestProbe();
    private final InMemoryNetwork network = new InMemoryNetwork();
    private final Map<String, MembershipView> views = new ConcurrentHashMap<>();
    private final Map<String, List<TransportNotice>> transport = new ConcurrentHashMap<>();
    private static final OwnProgress DATA_DIRECTORY = new OwnProgress(DataDirectoryStarts.NONE, 0, true);

    private final Map<String, ActorRef<ClusterEvent.ClusterDomainEvent>> subscribers = new ConcurrentHashMap<>();
    private final List<HeartbeatRefused> refusals = new CopyOnWriteArrayList<>();

    @AfterEach
    void shutDown() {
        kit.shutdownTestKit();
    }

    private static NodeId idOf(String name) {
        return new NodeId(0x100 + InMemoryNetwork.NAMES.indexOf(name));
    }

    private ActorRef<MembershipActor.Command> start(String name, long boot) {
        Introduction self = new Introduction(name, idOf(name), 7, boot);
        List<TransportNotice> notices = transport.computeIfAbsent(name, _ -> new CopyOnWriteArrayList<>());
        notices.clear();
        MembershipActor.Listeners listeners = new MembershipActor.Listeners(
                view -> views.put(name, view), _ -> {}, notices::add, refusals::add, _ -> {}, _ -> {});
        ActorRef<MembershipActor.Command> actor = kit.spawn(MembershipActor.create(
                new MembershipActor.Parameters(
                        self,
                        FORMED,
                        new ClientEndpoints(name + ".example", 7379, 7380),
                        PeerProgressTable.NONE,
                        LIMITS,
                        false),
                new MembershipActor.Dependencies(
                        InMemoryNetwork.addresses(),
                        network::send,
                        listeners,
                        () -> DATA_DIRECTORY,
                        () -> false,
                        List::of,
                        () -> new MembershipActor.Announcements(List.of(), true),
                        subscriber -> subscribers.put(name, subscriber),
                        InMemoryNetwork::now)));
        network.connect(InMemoryNetwork.addressOf(name), message -> actor.tell(commandFor(message)));
        return actor;
    }

    private static MembershipActor.Command commandFor(Message message) {
        if (message instanceof Heartbeat heartbeat) {
            return new MembershipActor.Command.HeartbeatReceived(
                    heartbeat, InMemoryNetwork.now().wallMillis());
        }
        throw new AssertionError("membership does not say " + message);
    }

    private void stop(String name, ActorRef<MembershipActor.Command> actor) {
        network.disconnect(InMemoryNetwork.addressOf(name));
        kit.stop(actor);
    }

    private <T> void await(String viewer, String seen, Function<MemberView, T> property, T expected) {
        probe.awaitAssert(PATIENCE, INTERVAL, () -> {
            MembershipView view = views.get(viewer);
            assertNotNull(view);
            MemberView member = view.member(idOf(seen));
            assertNotNull(member);
            assertEquals(expected, property.apply(member));
            return member;
        });
    }

    private void awaitAllReachable() {
        for (String viewer : InMemoryNetwork.NAMES) {
            InMemoryNetwork.NAMES.forEach(seen -> await(viewer, seen, MemberView::reachable, true));
        }
    }

    @Test
    void allNodesReachEachOther() {
        InMemoryNetwork.NAMES.forEach(name -> start(name, 10));
        awaitAllReachable();
        await("ant", "cat", MemberView::endpoints, new ClientEndpoints("cat.example", 7379, 7380));
        assertEquals(List.of(), refusals);
    }

    @Test
    void noticesWhenANodeStopsAndReturns() {
        start("ant", 10);
        start("bee", 20);
        ActorRef<MembershipActor.Command> cat = start("cat", 30);
        awaitAllReachable();

        stop("cat", cat);
        await("ant", "cat", MemberView::reachable, false);
        await("bee", "cat", MemberView::reachable, false);
        await("ant", "bee", MemberView::reachable, true);

        start("cat", 31);
        awaitAllReachable();
        await("ant", "cat", MemberView::peer, new Introduction("cat", idOf("cat"), 7, 31));
    }

    @Test
    void onlyTheLowestNodeMayFormThePekkoCluster() {
        start("ant", 10);
        start("bee", 20);
        start("cat", 30);
        probe.awaitAssert(PATIENCE, INTERVAL, () -> {
            assertEquals(List.of(new TransportNotice.MayFormTransport()), transport.get("ant"));
            return true;
        });
        assertEquals(List.of(), transport.get("bee"));

        subscribers.get("ant").tell(new ClusterEvent.MemberUp(pekkoMember(10, MemberStatus.up())));
        await("cat", "ant", MemberView::joined, true);
    }

    @Test
    void framesMakeASilentMemberReachable() {
        ActorRef<MembershipActor.Command> ant = start("ant", 10);
        ActorRef<MembershipActor.Command> bee = start("bee", 20);
        await("ant", "bee", MemberView::reachable, true);
        stop("bee", bee);
        await("ant", "bee", MemberView::reachable, false);
        ant.tell(new MembershipActor.Command.FramesReceived(List.of(idOf("bee"), idOf("cat"))));
        await("ant", "bee", MemberView::reachable, true);
    }

    @Test
    void reportsANonMember() {
        ActorRef<MembershipActor.Command> ant = start("ant", 10);
        Introduction stranger = new Introduction("dog", new NodeId(1), 1, 1);
        ant.tell(new MembershipActor.Command.HeartbeatReceived(
                new Heartbeat(
                        FORMED.cluster(),
                        stranger,
                        1,
                        new ClientEndpoints("dog", 1, 1),
                        DATA_DIRECTORY,
                        new Contact(true, false, 0, PeerProgress.NOTHING)),
                0));
        probe.awaitAssert(PATIENCE, INTERVAL, () -> {
            assertEquals(
                    HeartbeatVerdict.Reason.NOT_A_MEMBER, refusals.getFirst().reason());
            return true;
        });
    }

    @Test
    void followsTheEventsOfPekkoClusterForTheCurrentProcess() {
        start("ant", 10);
        start("bee", 20);
        start("cat", 30);
        awaitAllReachable();
        var events = subscribers.get("ant");
        Member bee = pekkoMember(20, MemberStatus.up());

        events.tell(new ClusterEvent.MemberLeft(pekkoMember(19, MemberStatus.leaving())));
        events.tell(new ClusterEvent.MemberUp(bee));
        await("ant", "bee", MemberView::stage, MemberStage.UP);
        events.tell(new ClusterEvent.UnreachableMember(bee));
        await("ant", "bee", MemberView::stage, MemberStage.OUTSIDE);
        await("ant", "bee", MemberView::reachable, true);
        events.tell(new ClusterEvent.ReachableMember(bee));
        await("ant", "bee", MemberView::stage, MemberStage.UP);

        events.tell(new ClusterEvent.MemberLeft(pekkoMember(20, MemberStatus.leaving())));
        events.tell(new ClusterEvent.MemberRemoved(pekkoMember(20, MemberStatus.removed()), MemberStatus.exiting()));
        events.tell(new ClusterEvent.MemberUp(pekkoMember(30, MemberStatus.up())));
        await("ant", "cat", MemberView::stage, MemberStage.UP);
        await("ant", "bee", MemberView::stage, MemberStage.LEAVING);
    }

    @Test
    void announcesAPlannedStopOutsideThePekkoCluster() {
        start("ant", 10);
        start("bee", 20).tell(new MembershipActor.Command.Stopping());

        await("ant", "bee", MemberView::stage, MemberStage.LEAVING);
    }

    private static Member pekkoMember(long boot, MemberStatus status) {
        var roles = CollectionConverters.asScala(List.of("dc-default", "boot-camp", PekkoEvents.roleOf(boot)));
        return new Member(
                new UniqueAddress(new Address("pekko", "murmur", "host", 1), boot),
                1,
                status,
                roles.toSet(),
                Version.Zero());
    }
}
