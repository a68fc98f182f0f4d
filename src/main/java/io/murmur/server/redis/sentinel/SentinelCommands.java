package io.murmur.server.redis.sentinel;

import io.murmur.machine.dialogue.Quorums;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.cluster.Topology;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandHandler;
import io.murmur.server.redis.command.CommandRegistry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Handles `SENTINEL` and `ROLE`. Every node except the master is shown as a replica of the master. Every node except
/// this one is also shown as another sentinel.
public final class SentinelCommands {

    private static final Reply WRONG_PORT =
            Reply.error("SENTINEL is served on the plain port (murmur.ports.single), not on the cluster port");
    private static final Reply NO_MASTER =
            Reply.error("this sentinel knows of no node that is ready; ask another sentinel");
    private static final Reply MASTER_ROLE = Reply.array(Reply.bulk("master"), Replies.ZERO, Replies.EMPTY_ARRAY);
    private static final Reply NOT_FOR_PROBES = Reply.error("StackExchange.Redis must use Murmur without serviceName");
    private static final int NAME_INDEX = 2;

    private final Sentinel sentinel;
    private final ShownClusterCache cluster;

    public SentinelCommands(Sentinel sentinel, ShownClusterCache cluster) {
        this.sentinel = sentinel;
        this.cluster = cluster;
    }

    /// Registers the handlers of these commands.
    public void registerIn(CommandRegistry registry) {
        registry.serve("ROLE", call -> call.answer(isPlainPort() ? role() : MASTER_ROLE))
                .serve("SENTINEL GET-MASTER-ADDR-BY-NAME", sentinelHandler(this::masterAddress))
                .serve("SENTINEL MASTER", sentinelHandler(this::master))
                .serve("SENTINEL MASTERS", this::mastersUnlessProbe)
                .serve("SENTINEL REPLICAS", sentinelHandler(_ -> replicas()))
                .serve("SENTINEL SLAVES", sentinelHandler(_ -> replicas()))
                .serve("SENTINEL SENTINELS", sentinelHandler(_ -> sentinels()))
                .serve(
                        "SENTINEL MYID",
                        sentinelHandler(_ -> Reply.bulk(cluster.current().self().redisNodeId())));
    }

    private boolean isPlainPort() {
        return cluster.mode() == ServerMode.STANDALONE;
    }

    /// Creates the handler of a `SENTINEL` subcommand. It marks the connection as one that discovers nodes, and
    /// rejects the command on the cluster port.
    private CommandHandler sentinelHandler(Function<Request, Reply> reply) {
        return call -> {
            call.session().markUsedForDiscovery();
            call.answer(isPlainPort() ? reply.apply(call.request()) : WRONG_PORT);
        };
    }

    /// Handles `SENTINEL MASTERS`, but rejects it for StackExchange.Redis. That library sends the command on every
    /// connection. If the command succeeds, the library treats the server as a sentinel that holds no data.
    private void mastersUnlessProbe(Call call) {
        if (call.session().isNamedLike("SE.Redis")) {
            call.answer(NOT_FOR_PROBES);
        } else {
            sentinelHandler(_ -> masters()).handle(call);
        }
    }

    /// Returns the reply to `ROLE`. Every eligible node reports itself as a master, because another sentinel may have
    /// named it.
    private Reply role() {
        Sentinel.State state = sentinel.refresh();
        if (state.members().stream().anyMatch(member -> member.node().self() && member.isEligible())) {
            return MASTER_ROLE;
        }
        Topology.Member master = state.master();
        // The fields of a replica's ROLE: role, host and port of the master, link state, and replication offset.
        return Reply.array(
                Reply.bulk("slave"),
                Reply.bulk(master == null ? "?" : master.node().host()),
                Reply.number(master == null ? 0 : master.plainPort()),
                Reply.bulk("connect"),
                Reply.number(-1));
    }

    private Reply masterAddress(Request request) {
        sentinel.recordClientOf(request.text(NAME_INDEX));
        Topology.Member master = sentinel.masterOrGuess(sentinel.refresh());
        return master == null
                ? new Reply.NullArray()
                : Reply.texts(List.of(master.node().host(), Integer.toString(master.plainPort())));
    }

    private Reply master(Request request) {
        String name = request.text(NAME_INDEX);
        sentinel.recordClientOf(name);
        Sentinel.State state = sentinel.refresh();
        Topology.Member master = sentinel.masterOrGuess(state);
        return master == null ? NO_MASTER : masterEntry(name, master, true, state);
    }

    /// Returns the reply to `SENTINEL MASTERS`. If there is no master, it shows this node as a master that is down.
    /// redis-py then asks the next sentinel.
    private Reply masters() {
        sentinel.names().forEach(sentinel::recordClientOf);
        Sentinel.State state = sentinel.refresh();
        Topology.Member master = state.master();
        List<Topology.Member> shownMasters = master != null
                ? List.of(master)
                : state.members().stream()
                        .filter(member -> member.node().self())
                        .toList();
        return new Reply.Array(sentinel.names().stream()
                .flatMap(name -> shownMasters.stream().map(member -> masterEntry(name, member, master != null, state)))
                .toList());
    }

    private Reply masterEntry(String name, Topology.Member master, boolean isUp, Sentinel.State state) {
        int memberCount = state.members().size();
        return describeNode(
                name,
                master,
                flags("master", isUp),
                Map.of(
                        "config-epoch",
                        cluster.current().snapshot().configEpoch(),
                        "num-slaves",
                        memberCount - 1,
                        "num-other-sentinels",
                        memberCount - 1,
                        "quorum",
                        Quorums.majorityOf(memberCount)));
    }

    private Reply replicas() {
        Sentinel.State state = sentinel.refresh();
        Topology.Member master = state.master();
        return new Reply.Array(state.members().stream()
                .filter(member -> master == null || !member.hasSameAddressAs(master))
                .map(member -> describeNode(
                        member.node().host() + ":" + member.plainPort(),
                        member,
                        flags("slave", member.isEligible()),
                        Map.of(
                                "master-link-status", member.isEligible() ? "ok" : "err",
                                "master-host",
                                        master == null ? "?" : master.node().host(),
                                "master-port", master == null ? 0 : master.plainPort())))
                .toList());
    }

    private Reply sentinels() {
        return new Reply.Array(sentinel.refresh().members().stream()
                .filter(member -> !member.node().self())
                .map(member -> describeNode(
                        member.node().redisNodeId(),
                        member,
                        flags("sentinel", member.node().reachable()),
                        Map.of()))
                .toList());
    }

    private static String flags(String role, boolean isUp) {
        return isUp ? role : "s_down," + role + ",disconnected";
    }

    /// Builds the description of one node. As in Redis, all values are strings.
    private static Reply describeNode(
            String name, Topology.Member member, String flags, Map<String, Object> extraFields) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", name);
        fields.put("ip", member.node().host());
        fields.put("port", member.plainPort());
        fields.put("runid", member.node().redisNodeId());
        fields.put("flags", flags);
        fields.putAll(new TreeMap<>(extraFields));
        return new Reply.Map(fields.entrySet().stream()
                .flatMap(field -> Stream.of(
                        Reply.bulk(field.getKey()), Reply.bulk(field.getValue().toString())))
                .toList());
    }
}
