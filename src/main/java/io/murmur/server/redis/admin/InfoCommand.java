package io.murmur.server.redis.admin;

import io.murmur.pubsub.BrokerStatistics;
import io.murmur.pubsub.Topic;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.cluster.ShownCluster;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// `INFO`: the fields that clients and tools of Redis use. Unknown values are left out. If keys cannot be counted, the
/// section Keyspace is left out, too: an empty one would mean that there are no keys.
final class InfoCommand {

    private static final List<String> EVERYTHING = List.of("default", "all", "everything");
    private static final String KEYSPACE = "Keyspace";

    private final ServerFacts server;
    private final BiConsumer<Call, Consumer<@Nullable String>> keyspace;

    /// @param keyspace creates the lines about keys
    InfoCommand(ServerFacts server, BiConsumer<Call, Consumer<@Nullable String>> keyspace) {
        this.server = server;
        this.keyspace = keyspace;
    }

    void info(Call call) {
        Request request = call.request();
        List<String> wanted = new ArrayList<>();
        for (int i = 1; i < request.size(); i++) {
            wanted.add(request.text(i).toLowerCase(Locale.ROOT));
        }
        StringBuilder text = new StringBuilder();
        section(text, wanted, "Server", serverLines(call.session()));
        section(text, wanted, "Clients", clientLines());
        section(text, wanted, "Memory", memoryLines());
        section(
                text,
                wanted,
                "Persistence",
                "loading:0\r\nasync_loading:0\r\naof_enabled:1\r\nrdb_bgsave_in_progress:0\r\n");
        section(text, wanted, "Stats", statisticsLines());
        section(text, wanted, "Replication", "role:master\r\nconnected_slaves:0\r\n");
        section(text, wanted, "CPU", ProcessUsage.processorLines());
        section(text, wanted, "Cluster", clusterLines());
        if (!isWanted(wanted, KEYSPACE)) {
            call.answer(new Reply.Verbatim(text.toString()));
            return;
        }
        keyspace.accept(call, lines -> {
            if (lines != null) {
                section(text, wanted, KEYSPACE, lines);
            }
            call.answer(new Reply.Verbatim(text.toString()));
        });
    }

    private static boolean isWanted(List<String> wanted, String name) {
        return wanted.isEmpty()
                || wanted.contains(name.toLowerCase(Locale.ROOT))
                || wanted.stream().anyMatch(EVERYTHING::contains);
    }

    private static void section(StringBuilder text, List<String> wanted, String name, String lines) {
        if (isWanted(wanted, name)) {
            text.append(text.isEmpty() ? "" : "\r\n");
            text.append("# ").append(name).append("\r\n").append(lines);
        }
    }

    private String serverLines(Session session) {
        long upSeconds = (server.wallClock().millis() - server.startedMillis()) / 1000;
        return "redis_version:" + ServerFacts.REDIS_VERSION + "\r\nmurmur_version:" + server.version()
                + "\r\nserver_name:murmur\r\nredis_mode:"
                + server.cluster().mode().word() + "\r\nos:" + System.getProperty("os.name", "")
                + "\r\narch_bits:64\r\nprocess_id:" + ProcessHandle.current().pid() + "\r\nrun_id:"
                + server.cluster().current().self().shownId() + "\r\ntcp_port:"
                + session.localPort() + "\r\nuptime_in_seconds:" + upSeconds
                + "\r\nuptime_in_days:" + upSeconds / 86_400 + "\r\nio_threads_active:" + server.dataThreads() + "\r\n";
    }

    private String clientLines() {
        return "connected_clients:" + server.sessions().size() + "\r\ncluster_connections:0\r\nmaxclients:"
                + server.connectionsMax() + "\r\nblocked_clients:0\r\ntracking_clients:0\r\n";
    }

    /// Keys are stored on disk, so there is no memory limit for them. `CONFIG GET maxmemory` returns the same.
    private static String memoryLines() {
        return ProcessUsage.memoryLines() + "maxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\n";
    }

    private String statisticsLines() {
        var statistics = server.statistics();
        return "total_connections_received:" + statistics.accepted() + "\r\ntotal_commands_processed:"
                + statistics.commands()
                + "\r\ntotal_net_input_bytes:" + statistics.bytesIn() + "\r\ntotal_net_output_bytes:"
                + statistics.bytesOut()
                + "\r\nrejected_connections:" + statistics.rejected() + "\r\ntotal_error_replies:" + statistics.errors()
                + "\r\nclient_output_buffer_limit_disconnections:" + statistics.cut()
                + "\r\nprotocol_error_disconnections:"
                + statistics.garbage() + "\r\nevicted_keys:0\r\npubsub_channels:"
                + server.broker().topicsHere(Topic.Kind.CHANNEL) + "\r\npubsub_patterns:"
                + server.broker().topicsHere(Topic.Kind.PATTERN) + "\r\npubsubshard_channels:"
                + server.broker().topicsHere(Topic.Kind.SHARD_CHANNEL) + "\r\n"
                + messageLines(server.broker().statistics());
    }

    private static String messageLines(BrokerStatistics broker) {
        return "pubsub_subscriptions:" + broker.subscriptions() + "\r\npubsub_published:" + broker.published()
                + "\r\npubsub_delivered:" + broker.delivered() + "\r\npubsub_dropped:" + broker.dropped()
                + "\r\npubsub_unread_bytes:" + broker.unreadBytes() + "\r\n";
    }

    private String clusterLines() {
        ShownCluster shown = server.cluster().current();
        return "cluster_enabled:" + (server.cluster().mode() == ServerMode.CLUSTER ? 1 : 0) + "\r\ncluster_id:"
                + shown.snapshot().clusterId() + "\r\nnode_name:" + shown.self().name() + "\r\n";
    }
}
