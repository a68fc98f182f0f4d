package io.murmur.rules.architecture;

import static io.murmur.rules.architecture.ViolationCondition.classesShould;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// Rules that keep the functional core deterministic. The core must depend only on its inputs, so that a seed gives
/// the same run on every JVM.
final class CoreRules {

    private static final String[] PURE_MODULES = {
        "bytes",
        "machine",
        "encoding",
        "capacity",
        "resp",
        "cluster",
        "leaderless",
        "consensus",
        "engine",
        "access.rules",
        "access.exchange"
    };

    private static final List<String> PURE_PACKAGES = List.of(
            "java.lang",
            "java.lang.annotation",
            "java.lang.invoke",
            "java.lang.runtime",
            "java.math",
            "java.nio",
            "java.nio.charset",
            "java.time",
            "java.util",
            "java.util.function",
            "java.util.random",
            "java.util.stream",
            "java.util.zip",
            "org.jspecify.annotations");

    /// A message digest is a pure function, unlike most of its package.
    private static final List<String> DIGEST_TYPES =
            List.of("java.security.MessageDigest", "java.security.NoSuchAlgorithmException");

    /// Impure types in otherwise pure packages. They start threads, query the machine, or have an unstable
    /// iteration order.
    private static final List<String> IMPURE_TYPES = List.of(
            "java.lang.Process",
            "java.lang.ProcessBuilder",
            "java.lang.Runtime",
            "java.lang.Thread",
            "java.lang.ThreadGroup",
            "java.lang.ThreadLocal",
            "java.lang.System$Logger",
            "java.time.Clock",
            "java.util.HashSet",
            "java.util.Hashtable",
            "java.util.IdentityHashMap",
            "java.util.Random",
            "java.util.ServiceLoader",
            "java.util.SplittableRandom",
            "java.util.Timer",
            "java.util.WeakHashMap");

    /// Calls that read a clock, draw a random number, start a thread, or create a collection whose order differs
    /// between runs.
    private static final List<String> IMPURE_CALLS = List.of(
            "java.lang.Math.random",
            "java.lang.Object.notify",
            "java.lang.Object.notifyAll",
            "java.lang.Object.wait",
            "java.time.Instant.now",
            "java.time.LocalDate.now",
            "java.time.LocalDateTime.now",
            "java.time.LocalTime.now",
            "java.time.OffsetDateTime.now",
            "java.time.ZonedDateTime.now",
            "java.util.Collection.parallelStream",
            "java.util.List.parallelStream",
            "java.util.Map.copyOf",
            "java.util.Map.of",
            "java.util.Map.ofEntries",
            "java.util.Set.copyOf",
            "java.util.Set.of",
            "java.util.UUID.randomUUID",
            "java.util.random.RandomGenerator.getDefault",
            "java.util.random.RandomGenerator.of",
            "java.util.stream.Collectors.groupingByConcurrent",
            "java.util.stream.Collectors.toConcurrentMap",
            "java.util.stream.Collectors.toSet",
            "java.util.stream.Collectors.toUnmodifiableMap",
            "java.util.stream.Collectors.toUnmodifiableSet",
            "java.util.stream.Stream.parallel");

    /// Collectors that create a `HashMap` unless they are given a map factory. Each is listed with the number of
    /// parameters of the overload that takes a factory.
    private static final String TO_MAP = "java.util.stream.Collectors.toMap";
    private static final int TO_MAP_WITH_FACTORY = 4;
    private static final String GROUPING_BY = "java.util.stream.Collectors.groupingBy";
    private static final int GROUPING_BY_WITH_FACTORY = 3;

    private CoreRules() {}

    static ArchRule coreUsesOnlyPureJdkTypes(String root) {
        Modules modules = new Modules(root);
        return inCore(
                root,
                "know the pure parts of the JDK only",
                type -> type.getDirectDependenciesFromSelf().stream()
                        .filter(dependency ->
                                !isPure(modules, dependency.getTargetClass().getBaseComponentType()))
                        .map(Dependency::getDescription));
    }

    static ArchRule coreUsesNoClockAndNoRandomness(String root) {
        return inCore(
                root,
                "ask no clock, draw no number, make no collection of random order",
                type -> type.getCodeUnitAccessesFromSelf().stream()
                        .filter(CoreRules::isImpure)
                        .map(JavaCodeUnitAccess::getDescription));
    }

    static ArchRule coreUsesSystemOnlyForArraycopy(String root) {
        return inCore(
                root,
                "use of System only arraycopy",
                type -> type.getAccessesFromSelf().stream()
                        .filter(access -> access.getTargetOwner().getName().equals("java.lang.System"))
                        .filter(access -> !access.getTarget().getName().equals("arraycopy"))
                        .map(access -> access.getDescription()));
    }

    static ArchRule coreUsesHashMapOnlyInLookupTable(String root) {
        return inCore(
                root,
                "use HashMap only inside LookupTable",
                type -> type.getSimpleName().equals("LookupTable")
                        ? Stream.of()
                        : type.getDirectDependenciesFromSelf().stream()
                                .filter(dependency ->
                                        dependency.getTargetClass().getName().equals("java.util.HashMap"))
                                .map(Dependency::getDescription));
    }

    static ArchRule coreDeclaresNoCheckedExceptions(String root) {
        return inCore(
                root,
                "declare no checked exceptions",
                type -> type.getCodeUnits().stream()
                        .filter(unit -> unit.getExceptionTypes().stream().anyMatch(CoreRules::isChecked))
                        .map(JavaCodeUnit::getDescription));
    }

    static ArchRule coreHasNoSynchronizedMethods(String root) {
        return inCore(
                root,
                "have no synchronized methods",
                type -> type.getMethods().stream()
                        .filter(method -> method.getModifiers().contains(JavaModifier.SYNCHRONIZED))
                        .map(JavaCodeUnit::getDescription));
    }

    private static ArchRule inCore(String root, String description, Function<JavaClass, Stream<String>> faults) {
        Modules modules = new Modules(root);
        return classesShould(
                "in pure packages " + description,
                type -> modules.isIn(type, PURE_MODULES) ? faults.apply(type) : Stream.of());
    }

    private static boolean isPure(Modules modules, JavaClass type) {
        if (type.isPrimitive() || modules.isOurs(type) || DIGEST_TYPES.contains(type.getName())) {
            return true;
        }
        return PURE_PACKAGES.contains(type.getPackageName())
                && IMPURE_TYPES.stream().noneMatch(impure -> (type.getName() + "$").startsWith(impure + "$"));
    }

    private static boolean isImpure(JavaCodeUnitAccess<?> access) {
        String called = access.getTargetOwner().getName() + "." + access.getName();
        int parameters = access.getTarget().getRawParameterTypes().size();
        return IMPURE_CALLS.contains(called)
                || (called.equals(TO_MAP) && parameters < TO_MAP_WITH_FACTORY)
                || (called.equals(GROUPING_BY) && parameters < GROUPING_BY_WITH_FACTORY);
    }

    private static boolean isChecked(JavaClass thrown) {
        return !thrown.isAssignableTo(RuntimeException.class) && !thrown.isAssignableTo(Error.class);
    }
}
