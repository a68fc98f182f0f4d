package io.murmur.rules.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.rules.tree.RecentFiles;
import io.murmur.rules.tree.SourceTree;
import io.murmur.rules.tree.SourceTrees;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks the [RecentFiles] and the descriptions of all packages. If a check fails, fix the file that it names.
///
/// The checks run one after the other: they share a compiler, which parses comments on demand and is not thread-safe.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TidyTest {

    /// The parsed sources. The field is not static, because the syntax trees would stay in the heap during all
    /// later tests.
    private final List<SourceTree> sources;

    TidyTest() throws IOException {
        sources = SourceTrees.ofRepository(RecentFiles.ofTier().or(file -> file.endsWith("package-info.java")));
    }

    static Stream<Check> checks() {
        return Stream.of(
                new NestingCheck(), new CommentCheck(), new CatchCheck(), new DeclarationCheck(), new TestNameCheck());
    }

    @ParameterizedTest
    @MethodSource("checks")
    void sourceFilesAreTidy(Check check) {
        List<Finding> findings = sources.stream()
                .flatMap(source -> check.findings(source).stream())
                .toList();
        assertEquals("", lines(findings));
    }

    @Test
    void packagesHaveDescriptions() {
        assertEquals("", lines(PackageCheck.withoutDescription(sources)));
    }

    @Test
    void findsSourceFiles() {
        assertFalse(sources.stream().allMatch(SourceTree::isTest));
    }

    private static String lines(List<Finding> findings) {
        return String.join("\n", findings.stream().map(Finding::toString).toList());
    }
}
