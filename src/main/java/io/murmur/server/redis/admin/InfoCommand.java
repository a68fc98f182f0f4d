package io.murmur.server.redis.admin;

import io.murmur.resp.RedisVersion;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.cluster.ShownCluster;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.SessionTotals;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Implements `INFO`, with the fields that Redis clients and tools use.
///
/// A field is omitted if its value is unknown. The whole `Keyspace` section is omitted if the keys cannot be counted,
/// because an empty section would mean that there are no keys.
final class InfoCommand {

    private static final List<String> ALL_SECTIONS_KEYWORDS = List.of("all", "everything");
    /// The long sections that `INFO` omits by default, as in Redis.
    private static final List<String> NON_DEFAULT_SECTIONS = List.of("Commandstats", "Latencystats");
    /// The `Persistence` section, which is constant. A node accepts clients only after it has loaded its data. It
    /// logs every write, and it never saves or rewrites a file in a child process.
    private static final String PERSISTENCE = """
        loading:0\r
        async_loading:0\r
        aof_enabled:1\r
        rdb_bgsave_in_progress:0\r
        aof_rewrite_in_progress:0\r
        """;
    private static final String KEYSPACE = "Keyspace";

    private final ServerFacts server;
    private final BiConsumer<Call, Consumer<@Nullable String>> keyspaceLines;

    /// @param keyspaceLines computes the lines of the `Keyspace` section and passes them to the consumer, or passes
    ///     null if the keys cannot be counted
    InfoCommand(ServerFacts server, BiConsumer<Call, Consumer<@Nullable String>> keyspaceLines) {
        this.server = server;
        this.keyspaceLines = keyspaceLines;
    }

    void info(Call call) {
        List<String> requestedSections = sectionsOf(call.request());
        Session session = call.session();
        StringBuilder text =
                describeNode(requestedSections, session.database(), session.localPort(), server.role()::infoLines);
        if (server.cluster().mode() == ServerMode.SENTINEL || !isRequested(requestedSections, KEYSPACE)) {
            call.answer(new Reply.Verbatim(text.toString()));
            return;
        }
        // Counting the keys is asynchronous, so this section comes last and its callback sends the reply.
        keyspaceLines.accept(call, lines -> {
            if (lines != null) {
                appendSection(text, requestedSections, KEYSPACE, () -> lines);
            }
            call.answer(new Reply.Verbatim(text.toString()));
        });
    }

    /// Returns the reply for a script. It has no `Keyspace` section, because a script cannot wait for other nodes. Its
    /// `tcp_port` is 0, because a script has no connection. Its role is `master`, because a script can write.
    String describeForScript(Request request, int database) {
        return describeNode(sectionsOf(request), database, "0", () -> "role:master\r\nconnected_slaves:0\r\n")
                .toString();
    }

    private static List<String> sectionsOf(Request request) {
        List<String> requestedSections = new ArrayList<>();
        for (int i = 1; i < request.size(); i++) {
            requestedSections.add(request.text(i).toLowerCase(Locale.ROOT));
        }
        return requestedSections;
    }

    /// Returns the requested sections, except `Keyspace`.
    private StringBuilder describeNode(
            List<String> requestedSections, int database, String port, Supplier<String> roleLines) {
        StringBuilder text = new StringBuilder();
        appendSection(text, requestedSections, "Server", () -> serverLines(port));
        appendSection(text, requestedSections, "Clients", this::clientLines);
        if (server.cluster().mode() == ServerMode.SENTINEL) {
            appendSection(text, requestedSections, "Sentinel", roleLines);
            return text;
        }
        appendSection(text, requestedSections, "Memory", () -> memoryLines(database));
        appendSection(text, requestedSections, "Persistence", () -> PERSISTENCE);
        appendSection(text, requestedSections, "Stats", () -> StatsSection.lines(server));
        appendSection(text, requestedSections, "Replication", roleLines);
        appendSection(text, requestedSections, "CPU", ProcessUsage::cpuLines);
        appendSection(
                text, requestedSections, "Commandstats", server.statistics().byCommand()::callLines);
        appendSection(text, requestedSections, "Errorstats", server.statistics().byError()::lines);
        appendSection(
                text, requestedSections, "Latencystats", server.statistics().byCommand()::latencyLines);
        appendSection(text, requestedSections, "Cluster", this::clusterLines);
        appendSection(text, requestedSections, "Sizes", () -> SizesSection.lines(server.sizes()));
        return text;
    }

    private static boolean isRequested(List<String> requestedSections, String name) {
        return ((requestedSections.isEmpty() || requestedSections.contains("default"))
                        && !NON_DEFAULT_SECTIONS.contains(name))
                || requestedSections.contains(name.toLowerCase(Locale.ROOT))
                || requestedSections.stream().anyMatch(ALL_SECTIONS_KEYWORDS::contains);
    }

    private static void appendSection(
            StringBuilder text, List<String> requestedSections, String name, Supplier<String> lines) {
        if (isRequested(requestedSections, name)) {
            text.append(text.isEmpty() ? "" : "\r\n");
            text.append("# ").append(name).append("\r\n").append(lines.get());
        }
    }

    private String serverLines(String port) {
        long uptimeSeconds = (server.wallClock().millis() - server.startedMillis()) / 1000;
        return "redis_version:" + RedisVersion.TEXT + "\r\nmurmur_version:" + server.version()
                + "\r\nserver_name:murmur\r\nredis_mode:"
                + server.cluster().mode().displayName() + "\r\nos:" + System.getProperty("os.name", "")
                + "\r\narch_bits:64\r\nprocess_id:" + ProcessHandle.current().pid() + "\r\nrun_id:"
                + server.cluster().current().self().redisNodeId() + "\r\ntcp_port:"
                + port + "\r\nuptime_in_seconds:" + uptimeSeconds
                + "\r\nuptime_in_days:" + uptimeSeconds / 86_400 + "\r\nio_threads_active:" + server.dataThreads()
                + "\r\n";
    }

    /// Returns the `Clients` section. `cluster_connections` counts two connections for each reachable node, one in
    /// each direction.
    private String clientLines() {
        SessionTotals sessions = server.sessions().totals();
        long peers = server.cluster().current().snapshot().nodes().stream()
                .filter(node -> node.reachable() && !node.self())
                .count();
        return "connected_clients:" + server.sessions().size() + "\r\ncluster_connections:" + 2 * peers
                + "\r\nmaxclients:" + server.connectionsMax() + "\r\nblocked_clients:" + sessions.blocked()
                + "\r\ntracking_clients:" + server.tracking().figures().clients() + "\r\npubsub_clients:"
                + sessions.subscribed() + "\r\nwatching_clients:"
                + sessions.watching() + "\r\n";
    }

    /// Returns the `Memory` section. Tools compare `used_memory` with `maxmemory`, so with a limit it is the size of
    /// the limited data. It must come first, because `redis-cli --stat` takes the first field whose name contains
    /// that text.
    private String memoryLines(int database) {
        MaxMemory limit = MaxMemory.of(server, database);
        return (limit.bytesMax() > 0
                        ? ProcessUsage.sizeLines("used_memory", limit.usedBytes())
                        : ProcessUsage.residentLines("used_memory"))
                + ProcessUsage.memoryLines() + "mem_clients_normal:"
                + server.sessions().totals().bytes() + "\r\n"
                + ProcessUsage.sizeLines("maxmemory", limit.bytesMax())
                + "maxmemory_policy:" + limit.policy() + "\r\n";
    }

    private String clusterLines() {
        ShownCluster assignment = server.cluster().current();
        return "cluster_enabled:" + (server.cluster().mode() == ServerMode.CLUSTER ? 1 : 0) + "\r\ncluster_id:"
                + assignment.snapshot().clusterId() + "\r\nnode_name:"
                + assignment.self().name() + "\r\n";
    }
}
