package io.murmur.config.settings;

import io.murmur.actor.coordinator.Coordinators;
import io.murmur.cluster.bootstrap.BootstrapLimits;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.membership.DetectorSettings;
import io.murmur.cluster.membership.MembershipLimits;
import io.murmur.cluster.plan.PlacementSettings;
import io.murmur.cluster.selfrepair.SelfRepairSettings;
import io.murmur.config.ConfigReader;
import io.murmur.config.MemoryPlan;
import io.murmur.config.Sizes;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.leaderless.antientropy.ExchangeSettings;
import io.murmur.leaderless.conversion.ConversionSettings;
import io.murmur.leaderless.operation.CoordinatorSettings;
import io.murmur.leaderless.operation.ReplicationLimits;
import io.murmur.leaderless.repair.scrub.ScrubSettings;
import io.murmur.leaderless.replica.ReplicaLimits;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.machine.ByteRate;
import io.murmur.machine.Safeguards;
import io.murmur.server.http.HttpServerSettings;
import io.murmur.storage.rocks.StorageSettings;
import io.murmur.transport.wire.FrameLimits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads the configuration blocks that consist mostly of numeric limits. Each method reads one block. The two numbers
/// after a key are the lowest and the highest allowed value, in bytes for sizes and in milliseconds for durations.
final class LimitReader {

    static final int LANES_MAX = 64;

    private static final int KIB = 1 << 10;
    private static final long MIB = 1L << 20;
    private static final long TIB = 1L << 40;
    private static final int SECOND = 1_000;
    private static final int MINUTE = 60 * SECOND;
    private static final int HOUR = 60 * MINUTE;
    private static final int MILLION = 1_000_000;
    private static final Map<String, LogSettings.Format> FORMATS = formats();
    private static final Map<String, LogSettings.Level> LEVELS = levels();

    private final ConfigReader murmurConfig;

    /// @param murmurConfig the settings below `murmur`
    LimitReader(ConfigReader murmurConfig) {
        this.murmurConfig = murmurConfig;
    }

    StorageSettings storage() {
        ConfigReader storage = murmurConfig.at("storage");
        long cacheBytes = storage.size("cache", 8 * MIB, TIB);
        long memtableBytes = storage.size("memtables", 4 * MIB, TIB);
        if (memtableBytes > cacheBytes) {
            storage.reject("memtables", "at most murmur.storage.cache, of which it is a part");
        }
        return new StorageSettings(
                cacheBytes,
                memtableBytes,
                storage.size("log-max", 16 * MIB, TIB),
                storage.size("reserve", MIB, TIB),
                storage.integer("queue-max", 16, 1 << 20));
    }

    NodeResources resources(@Nullable MemoryPlan memory, long heapBytes, StorageSettings storage) {
        ConfigReader consensus = murmurConfig.at("consensus");
        return new NodeResources(
                memory,
                heapBytes,
                consensus.valueOf("cache") == null
                        ? Sizes.consensusCacheBeside(storage.cacheBytes())
                        : consensus.size("cache", 8 * MIB, TIB),
                consensus.size("write-buffer", 4 * MIB, 1024 * MIB),
                murmurConfig.at("eviction").size("uses-bytes-max", MIB, TIB),
                murmurConfig.at("storage").isChosen("lanes"));
    }

    /// Reads the settings of the HTTP server. Returns null if there is no address to bind.
    @Nullable
    HttpServerSettings http(NodePlace place) {
        ConfigReader http = murmurConfig.at("http");
        int connectionsMax = http.integer("connections-max", 1, 65_535);
        long idleMillis = http.millis("idle-timeout", SECOND, HOUR);
        String allowed = "a list of host names without scheme, port or wildcard, such as [\"db.example.org\"]";
        List<String> hosts = new ArrayList<>(http.texts("browser-hosts", allowed));
        if (!hosts.stream().allMatch(host -> host.matches("[A-Za-z0-9._-]+"))) {
            http.reject("browser-hosts", allowed);
        }
        // Allow this node's own host name, because the dashboards of the other nodes link to it.
        hosts.add(place.address().host());
        boolean allowsRemotePlans = http.choice("remote-plans", NamespaceReader.SWITCHES);
        return place.bindHost().isEmpty()
                ? null
                : new HttpServerSettings(
                        place.bindHost(), place.httpPort(), connectionsMax, idleMillis, hosts, allowsRemotePlans);
    }

    int lanes() {
        return murmurConfig.at("storage").integer("lanes", 1, LANES_MAX);
    }

    ReplicaActorSettings replicaActors() {
        ConfigReader replica = murmurConfig.at("replica");
        return new ReplicaActorSettings(
                replica.integer("readers", 1, LANES_MAX),
                replica.integer("waiting-max", 16, 1 << 20),
                replica.integer("snapshot-every", 10, MILLION));
    }

    MembershipSettings membership() {
        ConfigReader membership = murmurConfig.at("membership");
        long heartbeatMillis = membership.millis("heartbeat-interval", 10, MINUTE);
        long unreachableMillis = membership.millis("unreachable-after", 100, 10 * MINUTE);
        if (unreachableMillis < MembershipLimits.HEARTBEATS_PER_SILENCE_MIN * heartbeatMillis) {
            membership.reject(
                    "unreachable-after",
                    "at least " + MembershipLimits.HEARTBEATS_PER_SILENCE_MIN
                            + " times murmur.membership.heartbeat-interval");
        }
        ConfigReader detector = membership.at("detector");
        return new MembershipSettings(
                heartbeatMillis,
                unreachableMillis,
                membership.millis("clock-guard", 1, HOUR),
                membership.integer("watched-nodes", 2, ClusterTerms.NODES_MAX),
                membership.millis("pekko-wait", 0, HOUR),
                new DetectorSettings(
                        detector.integer("threshold", 1, 30),
                        detector.millis("deviation-min", 1, MINUTE),
                        detector.integer("samples", 10, 10_000),
                        detector.integer("timeout-factor-max", 1, 100)),
                membership.choice("start-alone", NamespaceReader.SWITCHES),
                murmurConfig.at("gossip").millis("interval", 10, HOUR));
    }

    PlacementSettings placement() {
        ConfigReader placement = murmurConfig.at("placement");
        return new PlacementSettings(
                placement.choice("automatic", NamespaceReader.SWITCHES),
                placement.millis("minimum-stay", 1_000, 24 * HOUR));
    }

    SelfRepairSettings selfRepair() {
        ConfigReader selfRepair = murmurConfig.at("self-repair");
        return new SelfRepairSettings(
                selfRepair.choice("enabled", NamespaceReader.SWITCHES),
                selfRepair.millisOrKeyword("off", SelfRepairSettings.NEVER, "rebuild-after", 5_000, 30L * 24 * HOUR),
                selfRepair.millis("replace-after", 1_000, 24 * HOUR),
                selfRepair.millisOrKeyword("off", 0, "replace-spacing", 60_000, 365L * 24 * HOUR));
    }

    ReplicaLimits replica(MembershipSettings membership) {
        ConfigReader replica = murmurConfig.at("replica");
        int elementsMax = replica.integer("elements-max", 1, 10_000);
        int rowsAbove = replica.integer("rows-above", 0, 10_000);
        // An operator who has lowered the limit wants it for all collections.
        boolean isLimited = elementsMax < ReplicaLimits.DEFAULT.elementsMax();
        return new ReplicaLimits(
                replica.integer("lease-size", 16, MILLION),
                replica.integer("operation-window", 1, 1 << 16),
                replica.integer("siblings-max", 1, 1_000),
                membership.clockGuardMillis(),
                elementsMax,
                RowLimits.above(isLimited ? 0 : rowsAbove));
    }

    CoordinatorSettings coordinator(ReplicaLimits replica) {
        ConfigReader coordinator = murmurConfig.at("coordinator");
        ReplicationLimits limits = new ReplicationLimits(
                coordinator.integer("in-flight-max", 1, ReplicationLimits.IN_FLIGHT_MAX),
                coordinator.millis("tick", 1, SECOND),
                coordinator.millis("resend-after", 1, MINUTE),
                coordinator.millis("hedge-after", 1, MINUTE),
                (int) coordinator.size("whole-object-max", 0, 128 * KIB),
                coordinator.integer("void-attempts-max", 1, 100_000),
                (int) coordinator.size("change-saves-min", 0, 16 * MIB),
                coordinator.size("read-bytes-max", MIB, TIB));
        return new CoordinatorSettings(limits, Safeguards.ALL, ConversionSettings.of(replica.rows()));
    }

    int coordinators() {
        return murmurConfig.at("coordinator").integer("count", 1, Coordinators.COUNT_MAX);
    }

    /// @param messageBytesMax the maximum size of a message, into which a page must fit
    ExchangeSettings exchange(long messageBytesMax) {
        ConfigReader exchange = murmurConfig.at("exchange");
        ExchangeSettings defaults = ExchangeSettings.DEFAULT;
        return new ExchangeSettings(
                exchange.millis("interval", 10, HOUR),
                exchange.millis("settle", 0, MINUTE),
                exchange.millis("ask-again-after", 10, MINUTE),
                exchange.integer("asks-max", 1, 100),
                (int) exchange.size("page", KIB, MIB),
                (int) Math.min(defaults.hotBytesMax(), messageBytesMax / 4),
                new ByteRate.Fixed(exchange.size("bytes-per-second", KIB, TIB)),
                exchange.millis("compare-all-after", SECOND, 24 * HOUR),
                defaults.partitionsMax(),
                defaults.segmentsMax(),
                defaults.sweep(),
                Safeguards.ALL);
    }

    ScrubSettings scrub() {
        ConfigReader scrub = murmurConfig.at("scrub");
        ScrubSettings defaults = ScrubSettings.DEFAULT;
        return new ScrubSettings(
                scrub.millis("every", MINUTE, 365L * 24 * HOUR),
                scrub.size("bytes-per-second", KIB, TIB),
                defaults.pageBytes());
    }

    FrameLimits frames() {
        ConfigReader frames = murmurConfig.at("frames");
        return new FrameLimits(
                (int) frames.size("bytes-max", KIB, 4 * MIB), frames.integer("messages-max", 1, 1 << 16));
    }

    BootstrapLimits bootstrap() {
        ConfigReader bootstrap = murmurConfig.at("formation");
        long min = bootstrap.millis("round-min", 10, 10 * MINUTE);
        long max = bootstrap.millis("round-max", 10, 10 * MINUTE);
        if (max < min) {
            bootstrap.reject("round-max", "at least murmur.formation.round-min");
        }
        // The problem has been recorded. Taking the minimum only keeps the constructor from throwing.
        return new BootstrapLimits(Math.min(min, max), max, bootstrap.millis("founder-wait", 0, 10 * MINUTE));
    }

    LogSettings log() {
        ConfigReader log = murmurConfig.at("log");
        return new LogSettings(
                log.choice("format", FORMATS), log.choice("level", LEVELS), log.choice("level-of-libraries", LEVELS));
    }

    WorkLimits commands() {
        ConfigReader commands = murmurConfig.at("commands");
        return new WorkLimits(
                (int) commands.millis("time-max", SECOND, 10 * MINUTE),
                commands.integer("script-steps-max", 1_000_000, Integer.MAX_VALUE),
                commands.size("script-bytes-max", WorkLimits.SCRIPT_BYTES_MIN, 16L << 30));
    }

    WorkLimits leaderlessCommands(WorkLimits commands) {
        ConfigReader leaderless = murmurConfig.at("commands").at("leaderless");
        return new WorkLimits(
                (int) leaderless.millis("time-max", 100, MINUTE),
                leaderless.integer("script-steps-max", 1_000_000, Integer.MAX_VALUE),
                commands.scriptBytes(),
                "murmur.commands.leaderless");
    }

    ShutdownSettings shutdown() {
        ConfigReader shutdown = murmurConfig.at("shutdown");
        long leaveMillis = shutdown.millis("leave", 0, 10 * MINUTE);
        long drainMillis = shutdown.millis("drain", 0, 10 * MINUTE);
        long limitMillis = shutdown.millis("limit", SECOND, HOUR);
        if (limitMillis <= leaveMillis + drainMillis) {
            shutdown.reject(
                    "limit", "more than murmur.shutdown.leave and murmur.shutdown.drain, which are parts of it");
        }
        long pekkoMillis =
                Math.min(shutdown.millis("pekko-leave", 0, MINUTE), (limitMillis - leaveMillis - drainMillis) / 2);
        return new ShutdownSettings(leaveMillis, drainMillis, pekkoMillis, limitMillis);
    }

    private static Map<String, LogSettings.Format> formats() {
        Map<String, LogSettings.Format> byName = new LinkedHashMap<>();
        byName.put("text", LogSettings.Format.TEXT);
        byName.put("json", LogSettings.Format.JSON);
        return byName;
    }

    private static Map<String, LogSettings.Level> levels() {
        Map<String, LogSettings.Level> byName = new LinkedHashMap<>();
        byName.put("error", LogSettings.Level.ERROR);
        byName.put("warn", LogSettings.Level.WARN);
        byName.put("info", LogSettings.Level.INFO);
        byName.put("debug", LogSettings.Level.DEBUG);
        byName.put("trace", LogSettings.Level.TRACE);
        return byName;
    }
}
