package io.murmur.rules.architecture;

import static io.murmur.rules.architecture.ViolationCondition.classesShould;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Rules that forbid certain language features and calls. Some of the rules also apply to tests.
final class CodeRules {

    private static final List<String> STREAMS = List.of("out", "err");

    private CodeRules() {}

    static ArchRule optionalIsOnlyReturned(String root) {
        return classesShould(
                "have no Optional as field or parameter",
                type -> Stream.concat(
                        type.getFields().stream()
                                .filter(field -> field.getRawType().isEquivalentTo(Optional.class))
                                .map(JavaField::getDescription),
                        type.getCodeUnits().stream()
                                .filter(unit -> !unit.getName().startsWith("lambda$"))
                                .filter(unit -> unit.getRawParameterTypes().stream()
                                        .anyMatch(parameter -> parameter.isEquivalentTo(Optional.class)))
                                .map(JavaCodeUnit::getDescription)));
    }

    static ArchRule staticFieldsAreFinal(String root) {
        return classesShould(
                "have no static field that is not final",
                type -> type.getFields().stream()
                        .filter(field -> field.getModifiers().contains(JavaModifier.STATIC))
                        .filter(field -> !field.getModifiers().contains(JavaModifier.FINAL))
                        .map(JavaField::getDescription));
    }

    static ArchRule noInheritanceBetweenOurClasses(String root) {
        Modules modules = new Modules(root);
        return classesShould(
                "not extend a class of ours",
                type -> type.getRawSuperclass().stream()
                        .filter(modules::isOurs)
                        .filter(parent -> !type.isEnum() && !parent.isEnum())
                        // Users of the client must be able to catch all its exceptions at once.
                        .filter(parent -> !(modules.isIn(type, "client") && type.isAssignableTo(Throwable.class)))
                        .map(parent -> type.getDescription() + " extends " + parent.getName()));
    }

    static ArchRule noReflection(String root) {
        return classesShould(
                "not use reflection",
                type -> Stream.concat(
                        type.getDirectDependenciesFromSelf().stream()
                                .filter(dependency -> isReflection(dependency.getTargetClass()))
                                .map(Dependency::getDescription),
                        type.getMethodCallsFromSelf().stream()
                                .filter(call -> isReflection(call.getTarget().getRawReturnType()))
                                .map(call -> call.getDescription())));
    }

    private static boolean isReflection(JavaClass type) {
        return type.getBaseComponentType().getPackageName().equals("java.lang.reflect");
    }

    static ArchRule onlyTheCommandLinePrints(String root) {
        Modules modules = new Modules(root);
        return classesShould(
                "print only in the command line and the examples",
                type -> modules.isIn(type, "cli", "examples")
                        ? Stream.of()
                        : type.getFieldAccessesFromSelf().stream()
                                .filter(access -> access.getTargetOwner().isEquivalentTo(System.class))
                                .filter(access ->
                                        STREAMS.contains(access.getTarget().getName()))
                                .map(access -> access.getDescription()));
    }

    static ArchRule noPrintedStackTraces(String root) {
        return classesShould("not print stack traces", type -> calls(type, Throwable.class, "printStackTrace"));
    }

    /// Forbids sleeping. This rule also applies to tests, which must wait for a condition with a timeout or use
    /// virtual time.
    static ArchRule noSleep(String root) {
        return classesShould(
                "not sleep: wait for a condition, or move virtual time", type -> calls(type, Thread.class, "sleep"));
    }

    static ArchRule onlyTheSimulatorSwitchesSafeguardsOff(String root) {
        Modules modules = new Modules(root);
        String safeguards = root + ".machine.Safeguards";
        return classesShould(
                "keep every safeguard on",
                type -> modules.isIn(type, "sim")
                        ? Stream.of()
                        : type.getCodeUnitAccessesFromSelf().stream()
                                .filter(access ->
                                        access.getTargetOwner().getName().equals(safeguards)
                                                && access.getName().equals("without"))
                                .map(access -> access.getDescription()));
    }

    private static Stream<String> calls(JavaClass type, Class<?> owner, String name) {
        return type.getCodeUnitAccessesFromSelf().stream()
                .filter(access ->
                        access.getName().equals(name) && access.getTargetOwner().isAssignableTo(owner))
                .map(access -> access.getDescription());
    }
}
