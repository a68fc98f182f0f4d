package io.murmur.server.redis.sentinel;

import io.murmur.machine.dialogue.Quorums;
import io.murmur.resp.Reply;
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
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/// Handles `SENTINEL` and `ROLE`. The other nodes are shown as replicas of the master, and as other sentinels.
public final class SentinelCommands {

    private static final Reply WRONG_PORT =
            Reply.error("SENTINEL is served on the plain port (murmur.ports.single), not on the cluster port");
    private static final Reply NO_MASTER =
            Reply.error("this sentinel knows of no node that is ready; ask another sentinel");
    /// Predis asks the next sentinel only after an error with this code.
    private static final Reply CUT_OFF =
            new Reply.Failure("IDONTKNOW", "this node is cut off from the cluster; ask another sentinel");

    private static final Reply NOT_FOR_PROBES =
            Reply.error("StackExchange.Redis with serviceName must use the sentinel port (murmur.ports.sentinel)");
    private static final int NAME_INDEX = 2;

    private final Sentinel sentinel;
    private final Roles roles;
    private final ShownClusterCache cluster;

    public SentinelCommands(Sentinel sentinel, Roles roles, ShownClusterCache cluster) {
        this.roles = roles;
        this.sentinel = sentinel;
        this.cluster = cluster;
    }

    /// Registers the handlers of these commands.
    public void registerIn(CommandRegistry registry) {
        registry.serve("ROLE", call -> call.answer(roles.role()))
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

    /// Creates the handler of a `SENTINEL` subcommand. It marks the connection as one that discovers nodes, and
    /// rejects the command on the cluster port.
    private CommandHandler sentinelHandler(Function<Call, Reply> reply) {
        return call -> {
            call.session().markUsedForDiscovery();
            call.answer(cluster.mode() == ServerMode.CLUSTER ? WRONG_PORT : reply.apply(call));
        };
    }

    /// Handles `SENTINEL MASTERS`, but rejects it for StackExchange.Redis on the ports for data. That library sends the
    /// command on every connection. If the command succeeds, it treats the server as a sentinel that holds no data.
    private void mastersUnlessProbe(Call call) {
        if (cluster.mode() != ServerMode.SENTINEL && call.session().isNamedLike("SE.Redis")) {
            call.answer(NOT_FOR_PROBES);
        } else {
            sentinelHandler(_ -> masters()).handle(call);
        }
    }

    private Reply masterAddress(Call call) {
        return aboutMaster(
                call,
                new Reply.NullArray(),
                (master, _) -> Reply.texts(List.of(master.node().host(), Integer.toString(master.plainPort()))));
    }

    private Reply master(Call call) {
        String name = call.request().text(NAME_INDEX);
        return aboutMaster(call, NO_MASTER, (master, state) -> masterEntry(name, master, true, state));
    }

    /// Answers a request for the master. A node that is cut off replies with a guess, but only to the first request
    /// of a connection. Clients that need a guess connect for each request. A client that stays connected polls all
    /// sentinels, as Redisson does, and would switch back and forth between a wrong guess and the real master.
    private Reply aboutMaster(Call call, Reply ifNone, BiFunction<Topology.Member, Sentinel.State, Reply> describe) {
        sentinel.recordClientOf(call.request().text(NAME_INDEX));
        boolean hasAskedBefore = call.session().hasAskedForMaster();
        call.session().markAskedForMaster();
        Sentinel.State state = sentinel.refresh();
        Topology.Member master = state.master();
        Topology.Member guess = state.guess();
        if (master != null) {
            return describe.apply(master, state);
        } else if (guess == null) {
            return ifNone;
        }
        return hasAskedBefore ? CUT_OFF : describe.apply(guess, state);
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
                master.plainPort(),
                flags("master", isUp),
                Map.of(
                        "config-epoch",
                        cluster.current().snapshot().configEpoch(),
                        "num-slaves",
                        Math.min(
                                memberCount - 1,
                                sentinel.replicasShownOn(cluster.mode(), state).size()),
                        "num-other-sentinels",
                        sentinel.otherSentinelsShownOn(cluster.mode(), state).size(),
                        "quorum",
                        Quorums.majorityOf(memberCount)));
    }

    private Reply replicas() {
        Sentinel.State state = sentinel.refresh();
        return new Reply.Array(sentinel.replicasShownOn(cluster.mode(), state).stream()
                .map(member -> describeNode(
                        member.node().host() + ":" + member.plainPort(),
                        member,
                        member.plainPort(),
                        flags("slave", member.isEligible()),
                        Map.of(
                                "master-link-status", member.isEligible() ? "ok" : "err",
                                "master-host", state.masterHost(),
                                "master-port", state.masterPort())))
                .toList());
    }

    /// Returns the reply to `SENTINEL SENTINELS`. A node that is cut off shows no sentinel as down. Redisson and
    /// node-redis forget such sentinels, and would be left with the only one that does not know the master.
    private Reply sentinels() {
        Sentinel.State state = sentinel.refresh();
        return new Reply.Array(sentinel.otherSentinelsShownOn(cluster.mode(), state).stream()
                .map(member -> describeNode(
                        member.node().redisNodeId(),
                        member,
                        sentinel.portOf(member, cluster.mode()),
                        flags("sentinel", member.node().reachable() || state.guess() != null),
                        Map.of()))
                .toList());
    }

    private static String flags(String role, boolean isUp) {
        return isUp ? role : "s_down," + role + ",disconnected";
    }

    /// Builds the description of one node. As in Redis, all values are strings.
    private static Reply describeNode(
            String name, Topology.Member member, int port, String flags, Map<String, Object> extraFields) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", name);
        fields.put("ip", member.node().host());
        fields.put("port", port);
        fields.put("runid", member.node().redisNodeId());
        fields.put("flags", flags);
        fields.putAll(new TreeMap<>(extraFields));
        return new Reply.Map(fields.entrySet().stream()
                .flatMap(field -> Stream.of(
                        Reply.bulk(field.getKey()), Reply.bulk(field.getValue().toString())))
                .toList());
    }
}
