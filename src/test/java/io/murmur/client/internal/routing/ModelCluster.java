package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Simulated nodes that reply as `src/docs/develop/clients.md` specifies. They share one [ModelStore], which replaces
/// replication.
final class ModelCluster {

    static final List<Address> SEEDS = List.of(new Address("seed", 1), new Address("seed", 2), new Address("seed", 3));

    private static final int REPLICAS = 3;
    private static final int COMMAND_TIMEOUT_MILLIS = 5_000;
    private static final Reply OK = Reply.string("OK");
    private static final Reply UNKNOWN = Reply.error("UNKNOWN it may have been executed");
    private static final List<String> TEMPORARY = List.of("TRYAGAIN", "CLUSTERDOWN", "OVERLOADED", "DISKFULL");

    /// A simulated node and its current faults.
    static final class Node {
        final int site;
        Address address;
        boolean isDown;
        boolean isForeign;

        /// Whether the node's process is paused or its machine is gone.
        boolean isFrozen;

        /// Whether the node is reachable by clients but not by the other nodes.
        boolean isIsolated;

        /// The time after which the node applies a committed entry of the [ModelLog].
        int lagMillis;

        int appliedIndex;

        private Node(Address address, int site) {
            this.site = site;
            this.address = address;
        }

        boolean isHealthy() {
            return !isDown && !isFrozen && !isIsolated;
        }
    }

    final List<Node> members = new ArrayList<>();
    final boolean hasSequences;
    final boolean hasShortcuts;
    final boolean isHedged;
    final ModelNetwork network;
    final ModelLog log;
    int leader;
    long epoch;

    /// Whether nodes sometimes reject a command permanently, without checking for earlier attempts.
    boolean refusesAtRandom;

    /// Whether no command fails or is slow, so that a client has no reason to avoid a node.
    boolean isCalm;

    private final Timeline time;
    private final Ledger ledger;
    private final ModelStore store;
    private final List<Node> foreigners = new ArrayList<>();
    private int addresses;

    ModelCluster(Timeline time, Ledger ledger) {
        this.time = time;
        this.ledger = ledger;
        this.store = new ModelStore(time, ledger);
        this.hasSequences = time.chance(80);
        this.hasShortcuts = hasSequences && time.chance(80);
        this.isHedged = time.chance(60);
        this.network = new ModelNetwork(time);
        this.log = new ModelLog(time);
        IntStream.range(0, time.oneOf(List.of(3, 5))).forEach(_ -> join());
    }

    void join() {
        Node node = new Node(freshAddress(), addresses % ModelNetwork.SITES);
        node.lagMillis = time.oneOf(List.of(0, 50, 1_000));
        members.add(node);
        epoch++;
    }

    Address freshAddress() {
        return new Address("host" + addresses++, 7378);
    }

    /// Gives the address to a node of another cluster.
    void reuse(Address address) {
        Node foreigner = new Node(address, 0);
        foreigner.isForeign = true;
        foreigners.add(foreigner);
    }

    /// Returns the node at the address, or null if no machine has that address. A seed's host name still resolves
    /// to its member after the member has moved to a new address.
    @Nullable
    Node at(Address address) {
        return SEEDS.contains(address)
                ? members.get(SEEDS.indexOf(address))
                : Stream.concat(members.stream(), foreigners.stream())
                        .filter(node -> node.address.equals(address))
                        .findFirst()
                        .orElse(null);
    }

    /// Handles the commands of one attempt.
    void handle(
            Node node, List<List<String>> commands, boolean isWatching, long sentOrder, Consumer<List<Reply>> then) {
        String name = commands.getFirst().getFirst();
        Consumer<Reply> answer = reply -> then.accept(repliesTo(commands, Reply.string("QUEUED"), reply));
        Supplier<Reply> execute = () -> store.execute(commands, isWatching, sentOrder);
        if (name.equals("KV.TOPOLOGY")) {
            answer.accept(topologyAt(node));
        } else if (name.equals("PING") || name.equals("WATCH")) {
            answer.accept(OK);
        } else if (node.isForeign) {
            ledger.require(false, () -> commands + " went to another cluster");
            answer.accept(OK);
        } else if (name.equals("KV.SESSION")) {
            handleInSession(node, commands, sentOrder, then);
        } else if (refusesAtRandom && time.chance(4)) {
            then.accept(repliesTo(
                    commands,
                    Reply.error("ERR unknown command"),
                    Reply.error(commands.size() > 1 ? "EXECABORT discarded" : "NOPERM not allowed")));
        } else {
            replicate(node, execute, answer);
        }
    }

    /// Handles `BEGIN LOCAL`, a command for the key of the [ModelLog], `TOKEN` and `END`. If the node refuses `BEGIN`,
    /// it executes the command outside the session.
    private void handleInSession(Node node, List<List<String>> commands, long sentOrder, Consumer<List<Reply>> then) {
        boolean isRefused = refusesAtRandom && time.chance(4);
        List<String> begin = commands.getFirst();
        long token = isRefused || begin.size() == 3 ? 0 : Long.parseLong(begin.getLast());
        List<String> command = commands.get(1);
        boolean isRead = command.getFirst().equals("GET");
        Consumer<Reply> answer = reply -> {
            long seen = reply.type() == Reply.Type.ERROR ? 0 : isRead ? reply.asLong() : log.indexOf(command.getLast());
            Reply refusal = Reply.error("NOPERM not allowed");
            Reply newToken = Reply.string(Long.toString(Math.max(token, seen)));
            then.accept(isRefused ? List.of(refusal, reply, refusal, OK) : List.of(OK, reply, newToken, OK));
        };
        if (!isRead) {
            replicate(node, () -> write(command, sentOrder), answer);
        } else if (log.appliedAt(node) >= token) {
            ledger.reached(node.appliedIndex < log.commitIndex() ? "local read behind the leader" : "local read");
            answer.accept(Reply.integer(node.appliedIndex));
        } else {
            ledger.reached("replica behind the session");
            replicate(node, () -> Reply.integer(log.commitIndex()), answer);
        }
    }

    private Reply write(List<String> command, long sentOrder) {
        Reply reply = store.execute(List.of(command), false, sentOrder);
        if (reply.type() != Reply.Type.ERROR) {
            log.append(command.getLast());
        }
        return reply;
    }

    /// Returns the replicas of a `raft` or `paxos` key, beginning with its leader or proposer.
    List<Node> replicasOf(String key) {
        int first = key.contains(":") ? TopologyReplies.partitionOf(key) : leader;
        int leaderRank = key.contains(":") ? leader : 0;
        return IntStream.range(0, REPLICAS)
                .mapToObj(place -> members.get((first + (leaderRank + place) % REPLICAS) % members.size()))
                .toList();
    }

    private void replicate(Node node, Supplier<Reply> execute, Consumer<Reply> answer) {
        boolean hasMajority =
                !node.isIsolated && 2 * members.stream().filter(Node::isHealthy).count() > members.size();
        if (isCalm) {
            answer.accept(execute.get());
        } else if (time.chance(hasMajority ? 4 : 50)) {
            answer.accept(Reply.error(time.oneOf(TEMPORARY) + " not executed"));
        } else if (!hasMajority || time.chance(4)) {
            if (time.chance(70)) {
                time.within(time.oneOf(List.of(1, 50, 3_000)), () -> {
                    var _ = execute.get();
                });
            }
            time.after(hasMajority ? 5 : COMMAND_TIMEOUT_MILLIS, () -> answer.accept(UNKNOWN));
        } else {
            time.within(5, () -> answer.accept(execute.get()));
        }
    }

    private static List<Reply> repliesTo(List<List<String>> commands, Reply queued, Reply last) {
        return commands.size() > 1 ? List.of(OK, queued, last) : List.of(last);
    }

    private Reply topologyAt(Node self) {
        List<Node> known = self.isForeign ? List.of(self) : members;
        List<Topology.Node> nodes = known.stream()
                .map(node -> new Topology.Node(
                        node.address.host(),
                        node.address,
                        "",
                        node.equals(self) || (!self.isIsolated && node.isHealthy())))
                .toList();
        List<String> features = hasShortcuts
                ? List.of("sequenced-once", "quorum-shortcuts")
                : hasSequences ? List.of("sequenced-once") : List.of();
        List<Integer> leaders = TopologyReplies.shifted(leader % REPLICAS, nodes.size());
        return TopologyReplies.of(
                self.isForeign ? "other" : "ours",
                epoch,
                features,
                nodes,
                new TopologyReplies.Groups(REPLICAS, leader % nodes.size(), leaders, leaders, false),
                other -> network.roundTripMillis(self.site, known.get(other).site));
    }
}
