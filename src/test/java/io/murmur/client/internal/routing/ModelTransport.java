package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The connections of one simulated client. A node handles the attempts of a connection one at a time. An attempt
/// that is in flight when its connection closes arrives late or never.
final class ModelTransport implements Transport {

    /// The time that the real transport needs to detect that an idle connection is broken.
    private static final int IDLE_CHECK_MILLIS = 5_500;

    private record Sent(Attempt attempt, List<List<String>> commands, long order) {}

    private static final class Connection {
        final Link link;
        final ModelCluster.@Nullable Node node;
        final Deque<Sent> pending = new ArrayDeque<>();
        boolean isOpen;
        boolean isClosed;
        boolean isHalfOpen;
        boolean isWatching;

        /// Whether the node has received the first pending attempt.
        boolean isBusy;

        Connection(Link link, ModelCluster.@Nullable Node node) {
            this.link = link;
            this.node = node;
        }
    }

    final Dispatcher dispatcher;

    /// The operation ids that were sent with `SEQ`.
    final Set<String> ids = new HashSet<>();

    /// Whether each route must be the fastest.
    boolean checksRoutes;

    private final int site;
    private final Timeline time;
    private final Ledger ledger;
    private final ModelCluster cluster;
    private final Sabotage sabotage;
    private final Map<Link, Connection> connections = new LinkedHashMap<>();
    private final Map<Attempt, String> leaderlessInFlight = new HashMap<>();

    ModelTransport(Timeline time, Ledger ledger, ModelCluster cluster, Sabotage sabotage) {
        this.site = time.random.nextInt(ModelNetwork.SITES);
        this.time = time;
        this.ledger = ledger;
        this.cluster = cluster;
        this.sabotage = sabotage;
        long second = TimeUnit.SECONDS.toNanos(1);
        // A hedged read that overtakes the first attempt changes the route, so some runs do without hedging.
        long hedgeNanos = cluster.isHedged ? second / 50 : 0;
        var settings = new RoutingSettings(ModelCluster.SEEDS, false, "", 2, second, second, hedgeNanos);
        this.dispatcher = new Dispatcher(
                settings, this, new SplittableRandom(time.random.nextLong()), time::millis, time.nanos());
    }

    static List<List<String>> textOf(Attempt attempt) {
        return attempt.commands().stream().map(ModelTransport::textOf).toList();
    }

    static List<String> textOf(List<byte[]> words) {
        return words.stream()
                .map(word -> new String(word, StandardCharsets.UTF_8))
                .toList();
    }

    @Override
    public void send(Attempt attempt) {
        Connection known = connections.get(attempt.link());
        if (attempt.needsOpenConnection() && (known == null || !known.isOpen)) {
            lose(attempt, false, "its watches are gone");
            return;
        }
        List<List<String>> commands =
                textOf(attempt).stream().map(sabotage::change).toList();
        if (sabotage == Sabotage.RENUMBER_BATCH
                && isBatch(attempt)
                && commands.getLast().contains("SEQ")) {
            commands.getLast().set(3, Long.toString(time.nextOrder()));
        }
        commands.forEach(words -> observe(attempt, words));
        if (sabotage == Sabotage.SEND_TWICE) {
            observe(attempt, commands.getLast());
        }
        Connection connection = known == null ? open(attempt.link()) : known;
        connection.pending.add(new Sent(attempt, commands, time.nextOrder()));
        checkRoute(attempt, connection);
        time.after(1, () -> deliver(connection));
    }

    private static boolean isBatch(Attempt attempt) {
        return attempt.call != null && attempt.call.isBatch;
    }

    private void checkRoute(Attempt attempt, Connection connection) {
        Call call = attempt.call;
        if (checksRoutes && call != null && call.attempts == 1 && !call.isPinned() && connection.node != null) {
            new RouteCheck(cluster, ledger).check(site, call.request(), connection.node);
        }
    }

    private void observe(Attempt attempt, List<String> words) {
        if (words.contains("SEQ")) {
            ids.add(words.get(1));
        } else if (words.contains("ID")) {
            String id = words.get(words.indexOf("ID") + 1);
            ledger.require(!leaderlessInFlight.containsValue(id), () -> words + " has two attempts in flight");
            leaderlessInFlight.put(attempt, id);
        }
    }

    private Connection open(Link link) {
        ModelCluster.Node node = cluster.at(link.address());
        Connection connection = new Connection(link, node);
        connections.put(link, connection);
        if (node != null && node.isDown) {
            time.after(1, () -> end(connection, "connection refused"));
        } else if (node != null) {
            time.within(3, () -> accept(connection, node));
        }
        return connection;
    }

    private void accept(Connection connection, ModelCluster.Node node) {
        if (node.isFrozen && !connection.isClosed) {
            time.after(100, () -> accept(connection, node));
        } else {
            connection.isOpen = true;
            deliver(connection);
        }
    }

    private void deliver(Connection connection) {
        ModelCluster.Node node = connection.node;
        Sent first = connection.pending.peek();
        if (node == null || first == null || !connection.isOpen || connection.isBusy || connection.isHalfOpen) {
            return;
        } else if (node.isFrozen) {
            time.after(100, () -> deliver(connection));
            return;
        }
        String name = first.commands().getFirst().getFirst();
        boolean wasWatching = connection.isWatching;
        connection.isWatching = name.equals("WATCH") || (wasWatching && !name.equals("MULTI"));
        connection.isBusy = true;
        // The whole round trip is spent on the way back.
        int distanceMillis = sabotage == Sabotage.HIDE_DISTANCE ? 0 : cluster.network.roundTripMillis(site, node.site);
        cluster.handle(
                node,
                first.commands(),
                wasWatching,
                first.order(),
                replies -> time.after(1 + distanceMillis, () -> reply(connection, node, replies)));
    }

    private void reply(Connection connection, ModelCluster.Node node, List<Reply> replies) {
        if (connection.isClosed || connection.isHalfOpen) {
            return;
        } else if (node.isFrozen) {
            time.after(100, () -> reply(connection, node, replies));
            return;
        }
        Attempt attempt = connection.pending.remove().attempt();
        connection.isBusy = false;
        leaderlessInFlight.remove(attempt);
        dispatcher.onReplies(attempt, falsify(attempt, replies), time.nanos());
        dispatcher.advancePipelines(time.nanos());
        deliver(connection);
    }

    private List<Reply> falsify(Attempt attempt, List<Reply> replies) {
        if (sabotage == Sabotage.INVENT_REPLY && replies.getFirst().type() == Reply.Type.INTEGER) {
            return List.of(Reply.integer(0));
        }
        boolean isUnknown = replies.getLast().errorCode().equals("UNKNOWN");
        return sabotage == Sabotage.SPLIT_UNKNOWN_BATCH && isBatch(attempt) && isUnknown
                ? List.of(Reply.error("EXECABORT discarded"))
                : replies;
    }

    @Override
    public void close(Link link, String reason) {
        Connection connection = connections.get(link);
        if (connection != null && sabotage != Sabotage.NEVER_CLOSE) {
            end(connection, reason);
        }
    }

    @Override
    public void closeAll(Address address, String reason) {
        List.copyOf(connections.keySet()).stream()
                .filter(link -> link.address().equals(address))
                .forEach(link -> close(link, reason));
    }

    private void end(Connection connection, String reason) {
        connection.isClosed = true;
        connections.remove(connection.link, connection);
        ModelCluster.Node node = connection.node;
        boolean isReceived = connection.isBusy;
        for (Sent sent : connection.pending) {
            lose(sent.attempt(), connection.isOpen && sabotage != Sabotage.CLAIM_UNSENT, reason);
            if (node != null && connection.isOpen && !isReceived && time.chance(70)) {
                ledger.reached("delayed");
                time.within(
                        3_000,
                        () -> cluster.handle(node, sent.commands(), connection.isWatching, sent.order(), _ -> {}));
            }
            isReceived = false;
        }
        connection.pending.clear();
    }

    private void lose(Attempt attempt, boolean wasSent, String reason) {
        time.after(0, () -> {
            leaderlessInFlight.remove(attempt);
            dispatcher.onAttemptLost(attempt, wasSent, reason, time.nanos());
        });
    }

    /// Breaks all connections to a node.
    ///
    /// @param isSilent true if the client is not notified
    void breakAll(ModelCluster.Node node, boolean isSilent) {
        List.copyOf(connections.values()).stream()
                .filter(connection -> node.equals(connection.node))
                .forEach(connection -> cut(connection, isSilent));
    }

    /// Breaks one randomly chosen connection.
    void breakOne(boolean isSilent) {
        if (!connections.isEmpty()) {
            cut(time.oneOf(List.copyOf(connections.values())), isSilent);
        }
    }

    private void cut(Connection connection, boolean isSilent) {
        if (!isSilent) {
            end(connection, "connection reset");
            return;
        }
        connection.isHalfOpen = true;
        time.after(IDLE_CHECK_MILLIS, () -> {
            if (connection.pending.isEmpty()) {
                end(connection, "it has not answered a PING");
            }
        });
    }
}
