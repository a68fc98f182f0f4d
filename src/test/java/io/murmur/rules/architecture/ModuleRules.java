package io.murmur.rules.architecture;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.murmur.rules.architecture.ViolationCondition.classesShould;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.stream.Stream;

/// Rules for modules, their allowed dependencies, and the modules that may use each third-party library.
final class ModuleRules {

    private static final List<String> FORBIDDEN = List.of(
            "org.apache.pekko.cluster.sharding",
            "org.apache.pekko.cluster.singleton",
            "org.apache.pekko.cluster.pubsub",
            "org.apache.pekko.cluster.ddata",
            "org.apache.pekko.cluster.sbr",
            "org.apache.pekko.cluster.typed.ClusterSingleton",
            "org.apache.pekko.actor.typed.receptionist");

    private ModuleRules() {}

    static ArchRule everyClassHasAModule(String root) {
        Modules modules = new Modules(root);
        return classesShould(
                "live in a room that has a row in io.murmur.rules.architecture.Modules",
                type -> modules.moduleOf(type) != null || isPackageDescription(type)
                        ? Stream.of()
                        : Stream.of(type.getName() + " lives in no room"));
    }

    static ArchRule modulesUseOnlyAllowedModules(String root) {
        Modules modules = new Modules(root);
        return classesShould(
                "see only what their row in io.murmur.rules.architecture.Modules names",
                type -> type.getDirectDependenciesFromSelf().stream()
                        .filter(dependency -> !isAllowed(modules, type, dependency.getTargetClass()))
                        .map(Dependency::getDescription));
    }

    static ArchRule modulesFormNoCycle(String root) {
        return slices().matching(root + ".(**)").should().beFreeOfCycles().allowEmptyShould(true);
    }

    static ArchRule rocksDbStaysInStorage(String root) {
        return libraryStaysIn(root, "org.rocksdb", "storage");
    }

    static ArchRule nettyStaysInConnectionModules(String root) {
        return libraryStaysIn(root, "io.netty", "server.redis", "transport.link", "client");
    }

    static ArchRule pekkoHttpStaysInItsServer(String root) {
        return libraryStaysIn(root, "org.apache.pekko.http", "server.http");
    }

    static ArchRule micrometerStaysInMetrics(String root) {
        return libraryStaysIn(root, "io.micrometer", "metrics", "client");
    }

    static ArchRule picocliStaysInTheCommandLine(String root) {
        return libraryStaysIn(root, "picocli", "cli");
    }

    static ArchRule clientDoesNotUsePekko(String root) {
        Modules modules = new Modules(root);
        return classesShould(
                "not see Pekko from the client",
                type -> modules.isIn(type, "client") ? seen(type, "org.apache.pekko") : Stream.of());
    }

    static ArchRule noToolsThatNeedClusterConvergence(String root) {
        Modules modules = new Modules(root);
        return classesShould(
                "not use what needs convergence or downing of the Pekko cluster",
                type -> modules.isOurs(type)
                        ? FORBIDDEN.stream().flatMap(library -> seen(type, library))
                        : Stream.of());
    }

    private static ArchRule libraryStaysIn(String root, String library, String... homes) {
        Modules modules = new Modules(root);
        return classesShould(
                "see " + library + " only in " + String.join(", ", homes),
                type -> modules.isIn(type, homes) ? Stream.of() : seen(type, library));
    }

    private static Stream<String> seen(JavaClass type, String library) {
        return type.getDirectDependenciesFromSelf().stream()
                .filter(dependency -> dependency
                        .getTargetClass()
                        .getBaseComponentType()
                        .getName()
                        .startsWith(library))
                .map(Dependency::getDescription);
    }

    private static boolean isAllowed(Modules modules, JavaClass from, JavaClass to) {
        String fromModule = modules.moduleOf(from);
        String toModule = modules.moduleOf(to.getBaseComponentType());
        return fromModule == null
                || toModule == null
                || modules.maySee(fromModule, toModule, to.getBaseComponentType());
    }

    /// Returns whether a class is a `package-info`. A package that only contains other packages, such as the root or
    /// `server`, has this class without being a module.
    private static boolean isPackageDescription(JavaClass type) {
        return type.getName().endsWith(".package-info");
    }
}
