package io.murmur.rules.architecture;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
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

    /// Not static, since the imported classes would occupy much of the heap during all later tests.
    private final JavaClasses program = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(ROOT);

    private final JavaClasses broken = new ClassFileImporter().importPackages(FIXTURES);

    @ParameterizedTest
    @MethodSource("io.murmur.rules.architecture.Rule#all")
    void programObeys(Rule rule) {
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
                .withImportOption(new ImportOption.OnlyIncludeTests())
                .withImportOption(location -> !location.contains("/rules/fixtures/"))
                .importPackages(ROOT);
        CodeRules.noSleep(ROOT).check(tests);
    }

    @Test
    void findsClassesOfTheProgram() {
        assertTrue(program.stream().map(JavaClass::getPackageName).anyMatch(name -> name.equals(ROOT + ".machine")));
    }
}
