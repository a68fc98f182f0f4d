package io.murmur.rules.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The modules of the program and their allowed dependencies: a row for each module, with the modules that it
/// may use.
///
/// Each new module needs a row. A module includes the packages below it, unless some of those are modules
/// themselves; then each of them needs a row. Rows hold names below the root package, so the same table serves
/// for the fixtures.
final class Modules {

    private static final String ANY_CORE = "core.*";
    private static final String ANY_ACTOR = "actor.*";
    private static final String ANYTHING = "*";

    private static final Map<String, List<String>> ALLOWED = new LinkedHashMap<>();

    static {
        module("bytes");
        module("core.machine", "bytes");
        module("core.ring", "bytes", "core.machine");
        module("core.version", "bytes", "core.machine");
        module("core.trace", "core.machine");
        module("core.dialogue", "core.machine");
        module("core.merkle", "bytes", "core.machine");
        module("core.features", "bytes", "core.machine");
        module("core.gossip", "bytes", "core.machine");
        module("core.transfer", "bytes", "core.machine", "core.dialogue");
        module("core.bootstrap", "bytes", "core.machine", "core.ring");
        module(
                "core.membership",
                "bytes",
                "core.machine",
                "core.dialogue",
                "core.ring",
                "core.version",
                "core.bootstrap");
        module("core.value", "bytes", "core.machine", "core.version");
        module("core.namespace", "bytes", "core.machine", "core.value");
        module(
                "core.replica",
                "core.namespace",
                "bytes",
                "core.machine",
                "core.ring",
                "core.version",
                "core.value",
                "core.merkle");
        module(
                "core.operation",
                "bytes",
                "core.machine",
                "core.dialogue",
                "core.ring",
                "core.version",
                "core.value",
                "core.merkle",
                "core.trace",
                "core.namespace",
                "core.replica");
        module(
                "core.sync",
                "bytes",
                "core.machine",
                "core.dialogue",
                "core.ring",
                "core.version",
                "core.value",
                "core.merkle",
                "core.namespace",
                "core.replica");
        module(
                "core.purge",
                "bytes",
                "core.machine",
                "core.dialogue",
                "core.ring",
                "core.version",
                "core.value",
                "core.merkle",
                "core.namespace",
                "core.replica",
                "core.sync");
        module(
                "core.handoff",
                "bytes",
                "core.machine",
                "core.dialogue",
                "core.ring",
                "core.version",
                "core.value",
                "core.merkle",
                "core.namespace",
                "core.replica",
                "core.sync");
        module(
                "core.repair",
                "bytes",
                "core.machine",
                "core.dialogue",
                "core.ring",
                "core.version",
                "core.value",
                "core.merkle",
                "core.namespace",
                "core.replica",
                "core.sync");
        module(
                "core.audit",
                "bytes",
                "core.machine",
                "core.dialogue",
                "core.ring",
                "core.version",
                "core.value",
                "core.merkle",
                "core.namespace",
                "core.replica",
                "core.sync");

        module("core.outage", "bytes", "core.machine", "core.version", "core.value", "core.replica");

        module("tls");
        module("storage", ANY_CORE, "engine", "consensus");
        module("log", "core.machine");
        module("wire", ANY_CORE);
        module("link", "wire", "tls");
        module("actor", ANY_CORE, "wire");
        module("actor.membership", ANY_CORE, "consensus", "wire", "storage", ANY_ACTOR);
        module("actor.transport", ANY_CORE, "wire", ANY_ACTOR);
        module("actor.access", ANY_CORE, "wire", ANY_ACTOR);
        module("actor.gossip", ANY_CORE, "wire", ANY_ACTOR);
        module("actor.background", ANY_CORE, "wire", ANY_ACTOR);
        module("actor.replica", ANY_CORE, "wire", "storage", ANY_ACTOR);
        module("actor.coordinator", ANY_CORE, "wire", ANY_ACTOR);
        module("actor.consensus", ANY_CORE, "wire", ANY_ACTOR);

        module("resp", "bytes");
        // Of core.value it uses the formats of Redis: DUMP and HyperLogLog.
        module("engine", "bytes", "core.machine", "core.value", "resp");
        // Apart from the engine, which uses the JDK only.
        module("script", "bytes", "core.machine", "core.access", "resp", "engine");
        module("pubsub", ANY_CORE, "resp");
        module("consensus", "bytes", "core.machine", "core.dialogue", "core.ring", "core.bootstrap", "resp", "engine");
        module("core.plan", "core.machine", "core.dialogue", "core.ring", "core.bootstrap");
        module(
                "shard",
                "bytes",
                "core.machine",
                "core.dialogue",
                "core.ring",
                "core.namespace",
                "resp",
                "engine",
                "consensus",
                "log",
                "storage");
        module("core.access", "bytes", "core.machine", "resp");
        module("access", "core.access", "bytes", "core.machine", "resp");
        module(
                "server.redis",
                "link",
                "pubsub",
                "resp",
                "engine",
                "consensus",
                "shard",
                "access",
                ANY_CORE,
                "actor.coordinator",
                "tls");
        module("server.http", "access", ANY_CORE, "consensus", "actor.coordinator", "tls");
        // Reads the statistics of everything that it measures.
        module(
                "metrics",
                ANY_CORE,
                "wire",
                "actor",
                "actor.background",
                "actor.coordinator",
                "storage",
                "shard",
                "server.redis");
        module("client", "resp", "bytes", "core.machine", "core.ring");
        module("sim", ANY_CORE);
        module("node", ANYTHING);
        module("cli", ANYTHING, "node");
    }

    private final String root;

    Modules(String root) {
        this.root = root;
    }

    private static void module(String name, String... seen) {
        ALLOWED.put(name, Arrays.asList(seen));
    }

    boolean isOurs(JavaClass type) {
        return type.getPackageName().equals(root) || type.getPackageName().startsWith(root + ".");
    }

    /// The module of a class, or null if it belongs to none.
    @Nullable
    String moduleOf(JavaClass type) {
        String name = type.getPackageName();
        while (name.startsWith(root + ".")) {
            String module = name.substring(root.length() + 1);
            if (ALLOWED.containsKey(module)) {
                boolean below = !name.equals(type.getPackageName());
                return below && hasModulesInside(module) ? null : module;
            }
            name = name.substring(0, name.lastIndexOf('.'));
        }
        return null;
    }

    /// Whether `type` belongs to one of `modules` or to a package below. Each is a name or a prefix such as
    /// `core`.
    boolean isIn(JavaClass type, String... modules) {
        return Arrays.stream(modules).anyMatch(module -> isUnder(type.getPackageName(), root + "." + module));
    }

    /// Whether a class of module `from` may use `target`, a class of module `to`.
    boolean maySee(String from, String to, JavaClass target) {
        return from.equals(to)
                || ALLOWED.getOrDefault(from, List.of()).stream().anyMatch(seen -> matches(seen, to, target));
    }

    private static boolean matches(String seen, String to, JavaClass target) {
        return switch (seen) {
            case ANYTHING -> !to.equals("node") && !to.equals("cli");
            case ANY_CORE -> to.startsWith("core.") || to.equals("bytes");
            case ANY_ACTOR -> to.equals("actor") || (to.startsWith("actor.") && isDialogue(target));
            default -> seen.equals(to);
        };
    }

    /// Actors may use only each other's commands and replies.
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
