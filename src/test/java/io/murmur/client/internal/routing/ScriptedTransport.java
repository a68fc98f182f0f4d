package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// A fake transport to four nodes, `n0` to `n3`, in the zones `a`, `b`, `c` and `a`. The nodes reply to the client's
/// health checks automatically. The test supplies the replies to all other attempts.
final class ScriptedTransport implements Transport {

    static final int TIMEOUT_MILLIS = 10_000;

    final List<Attempt> sent = new ArrayList<>();
    final List<Link> closed = new ArrayList<>();
    final List<Outcome> outcomes = new ArrayList<>();
    final int[] roundTripMillis = new int[4];
    int leader;
    int replicas = 3;
    boolean readsStale;
    List<String> features = List.of("sequenced-once");

    /// The round trips between the nodes.
    int[][] linkMillis = new int[4][4];

    /// The position of each `paxos` proposer among its replicas. At 0, the nodes do not report proposers.
    int proposerRank;

    /// The node that the other nodes cannot reach, or -1 for none.
    int cutOff = -1;

    /// The node whose address belongs to another cluster, or -1 for none.
    int foreign = -1;

    /// The node that has moved to a new address, or -1 for none.
    int moved = -1;

    private final Timeline time = new Timeline(0);
    final Dispatcher dispatcher;

    ScriptedTransport(String zone) {
        long second = TimeUnit.SECONDS.toNanos(1);
        var settings = new RoutingSettings(List.of(addressOf(0)), false, zone, 2, second, second, second / 50);
        dispatcher = new Dispatcher(settings, this, time.random, time::millis, time.nanos());
        tick();
        pass(500);
    }

    private static Address addressOf(int node) {
        return new Address("n" + node, 7378 + node);
    }

    static int nodeOf(Attempt attempt) {
        return attempt.link().address().port() - 7378;
    }

    private void tick() {
        dispatcher.tick(time.nanos());
        time.after(10, this::tick);
    }

    void pass(int millis) {
        time.runFor(millis);
    }

    Call callOf(Request request) {
        return new Call(request, time.nanos() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS), outcomes::add);
    }

    /// Submits a call, and returns the most recently sent attempt.
    Attempt submit(Call call) {
        dispatcher.submit(call, time.nanos());
        return sent.getLast();
    }

    Attempt submit(Object... words) {
        return submit(callOf(Request.of(Command.of(words))));
    }

    void answer(Attempt attempt, Reply... replies) {
        dispatcher.onReplies(attempt, List.of(replies), time.nanos());
    }

    void lose(Attempt attempt, boolean wasSent) {
        dispatcher.onAttemptLost(attempt, wasSent, "reset", time.nanos());
    }

    @Override
    public void send(Attempt attempt) {
        if (attempt.link().connectionId() != Link.MONITOR) {
            sent.add(attempt);
            return;
        }
        List<Topology.Node> nodes = IntStream.range(0, 4)
                .mapToObj(node -> new Topology.Node(
                        "n" + node,
                        node == moved ? new Address("new", 7378 + node) : addressOf(node),
                        "abca".substring(node, node + 1),
                        node != cutOff))
                .toList();
        int self = nodeOf(attempt);
        var groups = new TopologyReplies.Groups(
                replicas,
                leader,
                TopologyReplies.shifted(leader, 4),
                proposerRank == 0 ? List.of() : TopologyReplies.shifted(proposerRank, 4),
                readsStale);
        Reply reply = TopologyReplies.of(
                self == foreign ? "other" : "ours", 1, features, nodes, groups, other -> linkMillis[self][other]);
        time.after(roundTripMillis[self], () -> answer(attempt, reply));
    }

    @Override
    public void close(Link link, String reason) {
        closed.add(link);
    }

    @Override
    public void closeAll(Address address, String reason) {
        throw new AssertionError(address + " answers all checks");
    }
}
