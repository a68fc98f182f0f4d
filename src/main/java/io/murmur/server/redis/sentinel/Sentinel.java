package io.murmur.server.redis.sentinel;

import io.murmur.messaging.pubsub.Broker;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.cluster.Topology;
import io.murmur.server.redis.cluster.TopologyView;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.SessionDirectory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes this node act as a Redis Sentinel. It announces changes of the master, and disconnects clients while this
/// node is cut off from the cluster. [MasterChoice] and [MasterGuess] make the decisions. Thread-safe.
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
    /// @param guess the probable master of the majority; null unless this node is cut off
    /// @param members the members that have a plain port
    record State(Topology.@Nullable Member master, Topology.@Nullable Member guess, List<Topology.Member> members) {

        boolean isSelfEligible() {
            return members.stream().anyMatch(member -> member.node().self() && member.isEligible());
        }

        /// Returns the host of the master, or `?` as in Redis if there is none.
        String masterHost() {
            return master == null ? "?" : master.node().host();
        }

        int masterPort() {
            return master == null ? 0 : master.plainPort();
        }
    }

    private final List<String> names;
    private final boolean hasOneMaster;
    private final TopologyView view;
    private final Broker broker;
    private final SessionDirectory sessions;
    private final MasterChoice choice;
    private final MasterGuess guess = new MasterGuess();

    /// The master names for which changes are announced: the configured names, and the names that clients have asked
    /// for. A client ignores announcements for names other than its own.
    private final Set<String> announcedNames;

    public Sentinel(SentinelSettings settings, TopologyView view, Broker broker, SessionDirectory sessions) {
        this.names = settings.names();
        this.hasOneMaster = settings.hasOneMaster();
        this.choice = new MasterChoice(hasOneMaster ? 0 : MasterChoice.SETTLE_MILLIS);
        this.view = view;
        this.broker = broker;
        this.sessions = sessions;
        this.announcedNames = new LinkedHashSet<>(names);
    }

    List<String> names() {
        return names;
    }

    boolean hasOneMaster() {
        return hasOneMaster;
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
        if (hasOneMaster) {
            // All nodes must agree. So the choice depends neither on the leader that this node knows, nor on the past.
            members = members.stream()
                    .sorted(Comparator.comparing(member -> member.node().name()))
                    .toList();
        }
        boolean isCutOff = view.isCutOff();
        long nowMillis = nowMillis();
        choice.update(members, isCutOff, nowMillis);
        return new State(choice.master(), guess.update(members, isCutOff, nowMillis), members);
    }

    /// Returns the members that a port lists as replicas. The sentinel port lists them only if they also report that
    /// role themselves, because Predis and redis-rs check it.
    List<Topology.Member> replicasShownOn(ServerMode mode, State state) {
        Topology.Member master = state.master();
        return mode == ServerMode.SENTINEL && !hasOneMaster
                ? List.of()
                : state.members().stream()
                        .filter(member -> master == null || !member.hasSameAddressAs(master))
                        .toList();
    }

    /// Returns the other members that have the same kind of port.
    List<Topology.Member> otherSentinelsShownOn(ServerMode mode, State state) {
        return state.members().stream()
                .filter(member -> !member.node().self() && portOf(member, mode) > 0)
                .toList();
    }

    /// Returns the sentinel port or the plain port of another member, or 0 if it is unknown.
    int portOf(Topology.Member member, ServerMode mode) {
        return mode == ServerMode.SENTINEL ? view.sentinelPortOf(member.node().id()) : member.plainPort();
    }

    /// Announces a change of the master, and disconnects clients while this node is cut off.
    public synchronized void tick() {
        if (!view.hasSentinelClients()) {
            return;
        }
        State state = refresh();
        // A node that is being cut off loses the members that it watches well before the others.
        MasterChoice.Switch change = view.isInDoubt() ? null : choice.pollSwitch(nowMillis());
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
