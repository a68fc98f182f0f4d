package io.murmur.server.redis.sentinel;

import io.murmur.pubsub.Broker;
import io.murmur.server.redis.cluster.Topology;
import io.murmur.server.redis.cluster.TopologyView;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.SessionDirectory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This node in its role as a sentinel. Thread-safe.
///
/// It does nothing until the cluster has a Sentinel client, so other programs on the plain port never notice it.
public final class Sentinel {

    /// How often the node should call [#tick].
    public static final Duration TICK = Duration.ofMillis(250);

    private static final Logger LOG = LoggerFactory.getLogger(Sentinel.class);
    private static final int OTHER_NAMES_MAX = 64;
    private static final int NAME_LENGTH_MAX = 256;

    /// What this node knows at one moment.
    ///
    /// @param master null if no node is eligible
    /// @param members those with a plain port
    record Sight(Topology.@Nullable Member master, List<Topology.Member> members) {}

    private final List<String> names;
    private final TopologyView view;
    private final Broker broker;
    private final SessionDirectory sessions;
    private final MasterChoice choice = new MasterChoice();

    /// The configured names and those that clients have asked for. Clients ignore announcements for other names.
    private final Set<String> announced;

    private int guesses;

    /// @param names of the master in `SENTINEL MASTERS`
    public Sentinel(List<String> names, TopologyView view, Broker broker, SessionDirectory sessions) {
        this.names = names;
        this.view = view;
        this.broker = broker;
        this.sessions = sessions;
        this.announced = new LinkedHashSet<>(names);
    }

    List<String> names() {
        return names;
    }

    /// Notes that a client uses the master of this name.
    synchronized void noteClientOf(String name) {
        view.noteSentinelClient();
        if (name.length() <= NAME_LENGTH_MAX && announced.size() < names.size() + OTHER_NAMES_MAX) {
            announced.add(name);
        }
    }

    synchronized Sight look() {
        List<Topology.Member> members = view.membersByPreference().stream()
                .filter(member -> member.plainPort() > 0)
                .toList();
        choice.look(members, view.isCutOff(), nowMillis());
        return new Sight(choice.master(), members);
    }

    /// The master, or else a guess; null if there is neither.
    ///
    /// A node that is cut off names the nodes in turn that were serving when it lost them, because the majority is
    /// among those. Without an address, Lettuce and node-redis would keep asking the same sentinel.
    synchronized Topology.@Nullable Member masterOrGuess(Sight sight) {
        if (sight.master() != null || !view.isCutOff()) {
            return sight.master();
        }
        List<Topology.Member> lost =
                sight.members().stream().filter(Topology.Member::isServing).toList();
        return lost.isEmpty() ? null : lost.get(Math.floorMod(guesses++, lost.size()));
    }

    /// Announces a change of the master, and disconnects clients while this node is cut off.
    public synchronized void tick() {
        if (!view.hasSentinelClients()) {
            return;
        }
        Sight sight = look();
        MasterChoice.Switch change = choice.takeSwitch(nowMillis());
        if (change != null) {
            announce(change);
        }
        if (choice.takeDisconnect(nowMillis())) {
            sight.members().stream().filter(member -> member.node().self()).forEach(this::disconnectClients);
        }
    }

    /// node-redis does not listen to `+switch-master`, but asks again after `+sdown`.
    private void announce(MasterChoice.Switch change) {
        for (String name : announced) {
            String from = name + " " + addressOf(change.from());
            publish("+sdown", "master " + from);
            publish("+switch-master", from + " " + addressOf(change.to()));
        }
    }

    private static String addressOf(Topology.Member member) {
        return member.node().host() + " " + member.plainPort();
    }

    private void publish(String channel, String message) {
        broker.deliverHere(channel.getBytes(StandardCharsets.UTF_8), message.getBytes(StandardCharsets.UTF_8), false);
    }

    /// Most clients ask for the master only when they connect. Their connections look like any others, so all are
    /// closed, except those that were used to find nodes.
    private void disconnectClients(Topology.Member self) {
        String port = Integer.toString(self.plainPort());
        List<Session> clients = sessions.all().stream()
                .filter(session -> session.localPort().equals(port) && !session.findsNodes())
                .toList();
        clients.forEach(session -> session.link().drain());
        if (!clients.isEmpty()) {
            LOG.warn(
                    "This node is cut off: it closes {} connections of the plain port, so that Sentinel clients move"
                            + " on",
                    clients.size());
        }
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
