package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Simulated nodes that reply as `src/docs/clients.md` specifies. They share one [ModelStore], which replaces
/// replication.
final class ModelCluster {

    static final List<Address> SEEDS = List.of(new Address("seed", 1), new Address("seed", 2), new Address("seed", 3));

    private static final int COMMAND_TIMEOUT_MILLIS = 5_000;
    private static final Reply OK = Reply.string("OK");
    private static final Reply UNKNOWN = Reply.error("UNKNOWN it may have been executed");
    private static final List<String> TEMPORARY = List.of("TRYAGAIN", "CLUSTERDOWN", "OVERLOADED", "DISKFULL");

    /// A simulated node and its current faults.
    static final class Node {
        Address address;
        boolean isDown;
        boolean isForeign;

        /// Whether the node's process is paused or its machine is gone.
        boolean isFrozen;

        /// Whether the node is reachable by clients but not by the other nodes.
        boolean isIsolated;

        private Node(Address address) {
            this.address = address;
        }

        boolean isHealthy() {
            return !isDown && !isFrozen && !isIsolated;
        }
    }

    final List<Node> members = new ArrayList<>();
    final boolean hasSequences;
    int leader;
    long epoch;

    /// Whether nodes sometimes reject a command permanently, without checking for earlier attempts.
    boolean refusesAtRandom;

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
        IntStream.range(0, time.oneOf(List.of(3, 5))).forEach(_ -> join());
    }

    void join() {
        members.add(new Node(freshAddress()));
        epoch++;
    }

    Address freshAddress() {
        return new Address("host" + addresses++, 7378);
    }

    /// Gives the address to a node of another cluster.
    void reuse(Address address) {
        Node foreigner = new Node(address);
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
        } else if (refusesAtRandom && time.chance(4)) {
            then.accept(repliesTo(
                    commands,
                    Reply.error("ERR unknown command"),
                    Reply.error(commands.size() > 1 ? "EXECABORT discarded" : "NOPERM not allowed")));
        } else {
            replicate(node, execute, answer);
        }
    }

    private void replicate(Node node, Supplier<Reply> execute, Consumer<Reply> answer) {
        boolean hasMajority =
                !node.isIsolated && 2 * members.stream().filter(Node::isHealthy).count() > members.size();
        if (time.chance(hasMajority ? 4 : 50)) {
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
        List<Topology.Node> nodes = (self.isForeign ? List.of(self) : members)
                .stream()
                        .map(node -> new Topology.Node(
                                node.address.host(),
                                node.address,
                                "",
                                node.equals(self) || (!self.isIsolated && node.isHealthy())))
                        .toList();
        return TopologyReplies.of(self.isForeign ? "other" : "ours", epoch, hasSequences, nodes, leader % nodes.size());
    }
}
