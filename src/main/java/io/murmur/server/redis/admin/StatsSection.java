package io.murmur.server.redis.admin;

import io.murmur.access.Audit;
import io.murmur.capacity.Capacities;
import io.murmur.messaging.pubsub.Broker;
import io.murmur.messaging.pubsub.BrokerStatistics;
import io.murmur.messaging.pubsub.Topic;
import io.murmur.messaging.tracking.Tracking;
import io.murmur.server.redis.session.ServerStatistics;
import io.murmur.server.redis.statistics.KeyStatistics;
import java.util.Locale;

/// Builds the `Stats` section of `INFO`.
final class StatsSection {

    private static final double BYTES_PER_KIB = 1024;

    private final StringBuilder lines = new StringBuilder();

    private StatsSection() {}

    static String lines(ServerFacts server) {
        StatsSection section = new StatsSection();
        section.addTraffic(server.statistics());
        section.add("total_net_repl_input_bytes", server.node().peerBytesIn().getAsLong());
        section.add("total_net_repl_output_bytes", server.node().peerBytesOut().getAsLong());
        section.addAccessDenials(server.audit());
        section.addKeys(server.node().keys(), server.node().capacities());
        section.addPubSub(server.broker());
        section.addTracking(server.tracking().figures());
        return section.lines.toString();
    }

    private void addTraffic(ServerStatistics server) {
        add("total_connections_received", server.acceptedConnections().sum());
        add("total_commands_processed", server.commands().sum());
        add("instantaneous_ops_per_sec", Math.round(server.commandsPerSecond()));
        add("total_net_input_bytes", server.bytesIn().sum());
        add("total_net_output_bytes", server.bytesOut().sum());
        add("instantaneous_input_kbps", kibibytes(server.bytesInPerSecond()));
        add("instantaneous_output_kbps", kibibytes(server.bytesOutPerSecond()));
        add("rejected_connections", server.rejectedConnections().sum());
        add("total_error_replies", server.errors().sum());
        add(
                "client_output_buffer_limit_disconnections",
                server.evictedConnections().sum());
        add("protocol_error_disconnections", server.protocolErrors().sum());
    }

    private void addAccessDenials(Audit audit) {
        add("acl_access_denied_auth", audit.count(Audit.Reason.PASSWORD));
        add("acl_access_denied_cmd", audit.count(Audit.Reason.COMMAND));
        add("acl_access_denied_key", audit.count(Audit.Reason.KEY));
        add("acl_access_denied_channel", audit.count(Audit.Reason.CHANNEL));
    }

    private void addKeys(KeyStatistics keys, Capacities capacities) {
        add("keyspace_hits", keys.hits().sum());
        add("keyspace_misses", keys.misses().sum());
        add("expired_keys", keys.expired().sum());
        add(
                "evicted_keys",
                capacities.figures().stream()
                        .mapToLong(figures -> figures.own().evictions())
                        .sum());
    }

    private void addPubSub(Broker broker) {
        BrokerStatistics brokerStatistics = broker.statistics();
        add("pubsub_channels", broker.localTopicCount(Topic.Kind.CHANNEL));
        add("pubsub_patterns", broker.localTopicCount(Topic.Kind.PATTERN));
        add("pubsubshard_channels", broker.localTopicCount(Topic.Kind.SHARD_CHANNEL));
        add("pubsub_subscriptions", brokerStatistics.subscriptions());
        add("pubsub_published", brokerStatistics.published());
        add("pubsub_delivered", brokerStatistics.delivered());
        add("pubsub_dropped", brokerStatistics.dropped());
        add("pubsub_unread_bytes", brokerStatistics.unreadBytes());
    }

    private void addTracking(Tracking.Figures tracking) {
        add("tracking_total_keys", tracking.keys());
        add("tracking_total_items", tracking.items());
        add("tracking_total_prefixes", tracking.prefixes());
        add("tracking_resets", tracking.resets());
    }

    private static String kibibytes(double bytes) {
        return String.format(Locale.ROOT, "%.2f", bytes / BYTES_PER_KIB);
    }

    private void add(String field, Object value) {
        lines.append(field).append(':').append(value).append("\r\n");
    }
}
