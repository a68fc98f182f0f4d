package io.murmur.rules.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The table of the program's modules. Each row names a module and the modules that it may use.
///
/// Each new module needs a row. A module includes its subpackages, unless some of them are modules themselves. In
/// that case, each subpackage needs a row. Names are relative to the root package, so the same table works for the
/// fixtures.
final class Modules {

    /// A wildcard for the modules that are listed in [#CORE] or are subpackages of one of them.
    private static final String ANY_CORE = "core.*";

    private static final List<String> CORE = List.of(
            "bytes", "machine", "encoding", "capacity", "cluster", "leaderless", "access.rules", "access.exchange");
    private static final String ANY_ACTOR = "actor.*";
    private static final String ANYTHING = "*";

    /// The modules that [#ANYTHING] does not include. A row must name them to use them.
    private static final List<String> TOP = List.of(
            "config",
            "watch",
            "membership",
            "protection",
            "messaging.hosting",
            "replication",
            "report",
            "node",
            "tool",
            "backup",
            "lab",
            "cli");

    /// The modules that include their other subpackages, although one subpackage is a module of its own.
    private static final List<String> UNDIVIDED = List.of("storage", "lab");

    private static final Map<String, List<String>> ALLOWED = new LinkedHashMap<>();

    static {
        module("bytes");
        module("machine", "bytes");
        module("machine.dialogue", "machine");
        module("machine.trace", "machine");
        module("machine.transfer", "bytes", "machine", "machine.dialogue");
        module("encoding", "bytes", "machine");
        module("capacity", "bytes", "machine");

        protocol("cluster.ring");
        protocol("cluster.namespace");
        protocol("cluster.features");
        protocol("cluster.gossip");
        protocol("cluster.load", "machine.trace", "cluster.namespace");
        protocol("cluster.bootstrap", "cluster.ring", "cluster.namespace");
        protocol("cluster.membership", "cluster.ring", "cluster.bootstrap");
        protocol("cluster.plan", "cluster.ring", "cluster.namespace", "cluster.bootstrap");
        protocol(
                "cluster.linked",
                "cluster.features",
                "cluster.ring",
                "cluster.namespace",
                "cluster.bootstrap",
                "cluster.plan");
        protocol("cluster.selfrepair", "cluster.ring", "cluster.bootstrap", "cluster.plan");

        protocol("leaderless.version");
        protocol("leaderless.merkle");
        protocol("leaderless.value", "encoding", "cluster.namespace", "leaderless.version");
        protocol(
                "leaderless.rows", "encoding", "cluster.namespace", "leaderless.version", "leaderless.value", "engine");
        leaderless("leaderless.replica");
        leaderless("leaderless.antientropy");
        leaderless("leaderless.purge", "leaderless.antientropy");
        leaderless("leaderless.conversion", "leaderless.purge");
        leaderless("leaderless.operation", "machine.trace", "leaderless.conversion");
        leaderless("leaderless.handoff", "leaderless.antientropy");
        leaderless("leaderless.repair", "leaderless.antientropy");
        leaderless("leaderless.audit", "leaderless.antientropy");
        leaderless("leaderless.outage");
        leaderless("leaderless.eviction");
        leaderless("leaderless.execution", "resp", "engine");

        module("transport.tls", "bytes");
        module("transport.redis", "machine", "resp");
        module("storage.log", "machine");
        module("storage", ANY_CORE, "engine", "consensus", "storage.log");
        module("transport.wire", ANY_CORE);
        module("transport.link", "transport.wire", "transport.tls");
        module("actor", ANY_CORE, "transport.wire");
        module("actor.membership", ANY_CORE, "consensus", "transport.wire", "storage", ANY_ACTOR);
        module("actor.transport", ANY_CORE, "transport.wire", ANY_ACTOR);
        module("actor.access", ANY_CORE, "transport.wire", ANY_ACTOR);
        module("actor.gossip", ANY_CORE, "transport.wire", ANY_ACTOR);
        module("actor.capacity", ANY_CORE, "transport.wire", ANY_ACTOR);
        module("actor.background", ANY_CORE, "transport.wire", ANY_ACTOR);
        module("actor.replica", ANY_CORE, "transport.wire", "storage", ANY_ACTOR);
        module("actor.coordinator", ANY_CORE, "transport.wire", ANY_ACTOR);
        module("actor.consensus", ANY_CORE, "transport.wire", ANY_ACTOR);

        module("resp", "bytes");
        module("engine", "bytes", "machine", "encoding", "capacity", "resp");
        // Scripting is separate from the engine, because the engine uses only the JDK.
        module("script", "bytes", "machine", "encoding", "access.rules", "resp", "engine");
        module("messaging.pubsub", ANY_CORE, "resp");
        module("messaging.tracking", ANY_CORE);
        module("messaging.monitor", "bytes", "machine", "resp");
        module(
                "consensus",
                "bytes",
                "machine",
                "machine.dialogue",
                "machine.trace",
                "capacity",
                "cluster.ring",
                "cluster.namespace",
                "cluster.bootstrap",
                "cluster.selfrepair",
                "resp",
                "engine");
        shard("shard.context");
        shard("shard.rows");
        shard("shard.peers", "shard.context");
        shard("shard.hosting", "shard.context", "shard.rows", "shard.peers");
        shard("shard.health", "shard.context", "shard.peers", "shard.hosting");
        shard("shard", "shard.context", "shard.rows", "shard.peers", "shard.hosting", "shard.health");
        groupProtocol("shard.raft");
        groupProtocol("shard.paxos");
        module("access.rules", "bytes", "machine", "resp");
        module("access.exchange", "access.rules", "bytes", "machine");
        module("access", "access.rules", "bytes", "machine", "resp");
        module(
                "server.redis",
                "transport.link",
                "messaging.pubsub",
                "messaging.monitor",
                "messaging.tracking",
                "resp",
                "engine",
                "script",
                "consensus",
                "shard",
                "shard.context",
                "access",
                ANY_CORE,
                "actor.coordinator",
                "transport.tls");
        module("server.http", "access", ANY_CORE, "consensus", "actor.coordinator", "transport.tls");
        // The metrics module reads the statistics of every module that it measures.
        module(
                "metrics",
                ANY_CORE,
                "transport.wire",
                "actor",
                "actor.background",
                "actor.coordinator",
                "storage",
                "shard",
                "consensus",
                "shard.hosting",
                "shard.raft",
                "shard.paxos",
                "messaging.tracking",
                "server.http",
                "server.redis");
        // Users get the client without the server.
        module("client");
        module("testkit", "client");
        module("examples", "client");
        module("lab.linear", "machine", "resp", "engine", "access");
        module("sim", ANY_CORE);

        // The parts of a running node, from the bottom up.
        module("config", ANYTHING);
        module("watch", ANYTHING, "config");
        module("membership", ANYTHING, "config", "watch");
        module("protection", ANYTHING, "config", "watch", "membership");
        module("messaging.hosting", ANYTHING);
        module("replication", ANYTHING, "config", "watch", "membership");
        module("report", ANYTHING, "config", "watch", "membership", "replication");
        module(
                "node",
                ANYTHING,
                "config",
                "watch",
                "membership",
                "protection",
                "messaging.hosting",
                "replication",
                "report");

        // These modules run in the process of a command, as clients of the nodes.
        module("tool", "transport.redis", "machine", "resp", "transport.tls", "server.http", "watch");
        module(
                "backup",
                "transport.redis",
                "tool",
                "capacity",
                "bytes",
                "machine",
                "machine.dialogue",
                "encoding",
                "resp",
                "engine",
                "script",
                "cluster.ring",
                "cluster.namespace",
                "consensus",
                "access",
                "storage",
                "transport.tls",
                "server.http",
                "server.redis");
        module(
                "lab",
                "transport.redis",
                "tool",
                "bytes",
                "machine",
                "machine.trace",
                "resp",
                "cluster.ring",
                "lab.linear",
                "transport.wire",
                "storage",
                "server.http",
                "config");
        module("cli", ANYTHING, "config", "watch", "membership", "protection", "node", "tool", "backup", "lab");
    }

    private final String root;

    Modules(String root) {
        this.root = root;
    }

    private static void module(String name, String... seen) {
        ALLOWED.put(name, Arrays.asList(seen));
    }

    /// Declares a pure protocol module. It may use the base modules in addition to `seen`.
    private static void protocol(String name, String... seen) {
        ALLOWED.put(
                name,
                Stream.concat(Stream.of("bytes", "machine", "machine.dialogue", "capacity"), Stream.of(seen))
                        .toList());
    }

    /// Declares a leaderless protocol module. It may also use the replica module and the modules that replicas are
    /// built from.
    private static void leaderless(String name, String... seen) {
        Stream<String> below = Stream.of(
                "encoding",
                "cluster.ring",
                "cluster.namespace",
                "cluster.features",
                "leaderless.version",
                "leaderless.merkle",
                "leaderless.value",
                "leaderless.rows",
                "leaderless.replica");
        protocol(name, Stream.concat(below, Stream.of(seen)).toArray(String[]::new));
    }

    /// Adds a part of the shard, which may also use the consensus protocols, the log and the storage.
    private static void shard(String name, String... seen) {
        Stream<String> below =
                Stream.of("cluster.ring", "cluster.namespace", "resp", "engine", "consensus", "storage.log", "storage");
        protocol(name, Stream.concat(below, Stream.of(seen)).toArray(String[]::new));
    }

    /// Adds a protocol that runs on the shard. It reaches the log only through its host.
    private static void groupProtocol(String name) {
        module(
                name,
                "shard.context",
                "shard.rows",
                "shard.hosting",
                "bytes",
                "machine",
                "capacity",
                "cluster.ring",
                "engine",
                "consensus",
                "storage");
    }

    boolean isOurs(JavaClass type) {
        return type.getPackageName().equals(root) || type.getPackageName().startsWith(root + ".");
    }

    /// Returns the module of a class, or null if the class belongs to no module.
    @Nullable
    String moduleOf(JavaClass type) {
        String name = type.getPackageName();
        while (name.startsWith(root + ".")) {
            String module = name.substring(root.length() + 1);
            if (ALLOWED.containsKey(module)) {
                boolean below = !name.equals(type.getPackageName());
                return below && hasModulesInside(module) && !UNDIVIDED.contains(module) ? null : module;
            }
            name = name.substring(0, name.lastIndexOf('.'));
        }
        return null;
    }

    /// Returns whether `type` belongs to one of `modules` or to one of their subpackages. Each entry is a module
    /// name or a prefix such as `cluster`.
    boolean isIn(JavaClass type, String... modules) {
        return Arrays.stream(modules).anyMatch(module -> isUnder(type.getPackageName(), root + "." + module));
    }

    /// Returns whether a class of module `from` may use `target`, a class of module `to`.
    boolean maySee(String from, String to, JavaClass target) {
        return from.equals(to)
                || ALLOWED.getOrDefault(from, List.of()).stream().anyMatch(seen -> matches(seen, to, target));
    }

    private static boolean matches(String seen, String to, JavaClass target) {
        return switch (seen) {
            case ANYTHING -> !TOP.contains(to);
            case ANY_CORE -> CORE.stream().anyMatch(part -> isUnder(to, part));
            case ANY_ACTOR -> to.equals("actor") || (to.startsWith("actor.") && isDialogue(target));
            default -> seen.equals(to);
        };
    }

    /// Returns whether `target` is a command or a reply of an actor. An actor may use no other types of another
    /// actor.
    private static boolean isDialogue(JavaClass target) {
        String name = target.getName();
        return name.contains("$Command") || name.contains("$Reply");
    }

    private static boolean hasModulesInside(String module) {
        return ALLOWED.keySet().stream().anyMatch(other -> other.startsWith(module + "."));
    }

    private static boolean isUnder(String packageName, String parent) {
        return packageName.equals(parent) || packageName.startsWith(parent + ".");
    }
}
