package io.murmur.rules.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.Location;
import io.murmur.rules.fixtures.storage.Sleeps;
import io.murmur.rules.tree.SourceTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks the compiled program against every [Rule], and every rule against the fixtures that break it.
@Execution(ExecutionMode.CONCURRENT)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ArchitectureTest {

    private static final String ROOT = "io.murmur";
    private static final String FIXTURES = "io.murmur.rules.fixtures";
    private static final Pattern COMPILED_WITH_TESTS = Pattern.compile("/target/test-classes/([^$.]+)");

    /// The classes of the program. The field is not static, because the imported classes would occupy much of the
    /// heap during all later tests.
    private final JavaClasses program = new ClassFileImporter()
            .withImportOption(ArchitectureTest::isProduct)
            .importPackages(ROOT);

    private final JavaClasses broken = new ClassFileImporter().importPackages(FIXTURES);

    @ParameterizedTest
    @MethodSource("io.murmur.rules.architecture.Rule#all")
    void programObeysRule(Rule rule) {
        rule.under(ROOT).check(program);
    }

    @ParameterizedTest
    @MethodSource("io.murmur.rules.architecture.Rule#all")
    void ruleCatchesItsFixtures(Rule rule) {
        List<String> faults =
                rule.under(FIXTURES).evaluate(broken).getFailureReport().getDetails();
        for (Class<?> fixture : rule.fixtures()) {
            assertTrue(faults.stream().anyMatch(fault -> fault.contains(fixture.getSimpleName())), fixture::getName);
        }
    }

    @Test
    void noTestSleeps() {
        JavaClasses tests = new ClassFileImporter()
                .withImportOption(ArchitectureTest::mentionsSleep)
                .importPath("target/test-classes");
        assertTrue(tests.contain(Sleeps.class), "the import must find a class that sleeps");
        CodeRules.noSleep(ROOT).check(tests.that(not(resideInAPackage(FIXTURES + ".."))));
    }

    /// Returns whether a class file contains the name "sleep", as every caller of such a method does. Importing all
    /// test classes would take many seconds.
    private static boolean mentionsSleep(Location location) {
        try {
            Path file = Path.of(location.asURI());
            return !Files.isRegularFile(file)
                    || Files.readString(file, StandardCharsets.ISO_8859_1).contains("sleep");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Test
    void findsClassesOfTheProgram() {
        assertTrue(program.stream().map(JavaClass::getPackageName).anyMatch(name -> name.equals(ROOT + ".machine")));
    }

    @Test
    void findsClassesOfTheClient() {
        assertTrue(program.stream().anyMatch(type -> type.getPackageName().startsWith(ROOT + ".client")));
    }

    /// Returns whether a class belongs to the product. The client and the examples are compiled with the tests, so
    /// only the location of the source file distinguishes them from tests.
    private static boolean isProduct(Location location) {
        Matcher compiled = COMPILED_WITH_TESTS.matcher(location.asURI().toString());
        return !compiled.find()
                || SourceTrees.PRODUCT.stream()
                        .anyMatch(root -> Files.exists(root.resolve(compiled.group(1) + ".java")));
    }
}
