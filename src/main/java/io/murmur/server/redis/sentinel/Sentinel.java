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

/// Makes this node act as a Redis Sentinel. It announces changes of the master, and disconnects clients while this
/// node is cut off from the cluster. [MasterChoice] makes the decisions. Thread-safe.
///
/// It does nothing until the cluster has a Sentinel client, so it does not affect clusters whose programs use the
/// plain port directly.
public final class Sentinel {

    /// The interval at which the node should call [#tick].
    public static final Duration TICK_INTERVAL = Duration.ofMillis(250);

    private static final Logger LOG = LoggerFactory.getLogger(Sentinel.class);
    private static final int OTHER_NAMES_MAX = 64;
    private static final int NAME_LENGTH_MAX = 256;

    /// The master and the members as this node sees them at one moment.
    ///
    /// @param master null if no node is eligible
    /// @param members the members that have a plain port
    record State(Topology.@Nullable Member master, List<Topology.Member> members) {}

    private final List<String> names;
    private final TopologyView view;
    private final Broker broker;
    private final SessionDirectory sessions;
    private final MasterChoice choice = new MasterChoice();

    /// The master names for which changes are announced: the configured names, and the names that clients have asked
    /// for. A client ignores announcements for names other than its own.
    private final Set<String> announcedNames;

    private int guessCount;

    /// @param names the master names that `SENTINEL MASTERS` lists
    public Sentinel(List<String> names, TopologyView view, Broker broker, SessionDirectory sessions) {
        this.names = names;
        this.view = view;
        this.broker = broker;
        this.sessions = sessions;
        this.announcedNames = new LinkedHashSet<>(names);
    }

    List<String> names() {
        return names;
    }

    /// Records that a client uses this master name.
    synchronized void recordClientOf(String name) {
        view.recordSentinelClient();
        if (name.length() <= NAME_LENGTH_MAX && announcedNames.size() < names.size() + OTHER_NAMES_MAX) {
            announcedNames.add(name);
        }
    }

    /// Updates the choice of the master, and returns the current state.
    synchronized State refresh() {
        List<Topology.Member> members = view.membersByPreference().stream()
                .filter(member -> member.plainPort() > 0)
                .toList();
        choice.update(members, view.isCutOff(), nowMillis());
        return new State(choice.master(), members);
    }

    /// Returns the master. If there is none and this node is cut off, returns a guess. Returns null if there is
    /// neither.
    ///
    /// The guess rotates through the nodes that were serving when this node lost contact, because the majority is
    /// among them. If they got no address, Lettuce and node-redis would keep asking the same sentinel.
    synchronized Topology.@Nullable Member masterOrGuess(State state) {
        if (state.master() != null || !view.isCutOff()) {
            return state.master();
        }
        List<Topology.Member> candidates =
                state.members().stream().filter(Topology.Member::isServing).toList();
        return candidates.isEmpty() ? null : candidates.get(Math.floorMod(guessCount++, candidates.size()));
    }

    /// Announces a change of the master, and disconnects clients while this node is cut off.
    public synchronized void tick() {
        if (!view.hasSentinelClients()) {
            return;
        }
        State state = refresh();
        MasterChoice.Switch change = choice.pollSwitch(nowMillis());
        if (change != null) {
            announce(change);
        }
        if (choice.pollDisconnect(nowMillis())) {
            state.members().stream().filter(member -> member.node().self()).forEach(this::disconnectClients);
        }
    }

    /// Publishes a change of the master. It also publishes `+sdown`, because node-redis ignores `+switch-master` and
    /// asks again only after `+sdown`.
    private void announce(MasterChoice.Switch change) {
        for (String name : announcedNames) {
            String nameAndOldAddress = name + " " + addressOf(change.from());
            publish("+sdown", "master " + nameAndOldAddress);
            publish("+switch-master", nameAndOldAddress + " " + addressOf(change.to()));
        }
    }

    private static String addressOf(Topology.Member member) {
        return member.node().host() + " " + member.plainPort();
    }

    private void publish(String channel, String message) {
        broker.deliverLocally(
                channel.getBytes(StandardCharsets.UTF_8), message.getBytes(StandardCharsets.UTF_8), false);
    }

    /// Closes the connections of the plain port, because most clients ask for the master only when they connect. The
    /// connections of Sentinel clients look like any others, so all are closed, except those that were used to
    /// discover nodes, and those whose stale reads or local sessions still work here.
    private void disconnectClients(Topology.Member self) {
        String port = Integer.toString(self.plainPort());
        List<Session> clients = sessions.all().stream()
                .filter(session -> session.localPort().equals(port) && !session.isUsedForDiscovery())
                .filter(session -> !session.usesStaleReads() && session.localIndexes() == null)
                .toList();
        clients.forEach(session -> session.link().drain());
        if (!clients.isEmpty()) {
            LOG.warn(
                    "This node is cut off from the cluster. It is closing {} connections of the plain port,"
                            + " so that Sentinel clients switch to another node",
                    clients.size());
        }
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
