package io.murmur.rules.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.rules.tree.SourceTree;
import io.murmur.rules.tree.SourceTrees;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests each check with a text that it must reject and a similar text that it must accept.
@Execution(ExecutionMode.CONCURRENT)
final class ChecksTest {

    private static final String MAIN = "src/main/java/io/murmur/cluster/ring/Fixture.java";
    private static final String TEST = "src/test/java/io/murmur/cluster/ring/Fixture.java";
    private static final String SERVER = "src/main/java/io/murmur/server/redis/Fixture.java";

    @Test
    void refusesTheFourthLevelOfNesting() {
        assertFindings(0, new NestingCheck(), MAIN, method("if (a) { for (;;) { while (b) { c(); } } }"));
        assertFindings(1, new NestingCheck(), MAIN, method("if (a) { for (;;) { while (b) { if (c) c(); } } }"));
        assertFindings(
                1,
                new NestingCheck(),
                MAIN,
                method("do { try { synchronized (a) { switch (b) {} } } finally {} } " + "while (c);"));
    }

    @Test
    void countsAnElseIfOnce() {
        assertFindings(0, new NestingCheck(), MAIN, method("if (a) {} else if (b) {} else if (c) {} else if (d) {}"));
    }

    @Test
    void refusesTodoNotesAndAuthorTags() {
        assertFindings(1, new CommentCheck(), MAIN, "// " + "TO" + "DO: later\nclass A {}");
        assertFindings(1, new CommentCheck(), MAIN, "class A { /* FIX" + "ME */ int a; }");
        assertFindings(1, new CommentCheck(), MAIN, "/// Text.\n/// @auth" + "or me\nclass A {}");
    }

    @Test
    void refusesOldJavadocComments() {
        assertFindings(1, new CommentCheck(), MAIN, "/** Text. */\nclass A {}");
    }

    @Test
    void ignoresWordsOutsideComments() {
        String text = """
            class A { String a = "// TO%s"; char b = '"'; String c = \"""
                // TO%s "quoted"
                \"""; String d = "\\"// TO%s"; }
            """.replace("%s", "DO");
        assertFindings(0, new CommentCheck(), MAIN, text);
    }

    @Test
    void refusesCatchingAllExceptions() {
        String body =
                method("try { a(); } catch (Exception e) {} try { a(); } catch (Error | java.lang.Throwable e) {}");
        assertFindings(3, new CatchCheck(), MAIN, "package io.murmur.cluster.ring; " + body);
        assertFindings(0, new CatchCheck(), SERVER, "package io.murmur.server.redis; " + body);
        assertFindings(3, new CatchCheck(), MAIN, "package io.murmur.serverless; " + body);
    }

    @Test
    void allowsCatchingSpecificExceptions() {
        assertFindings(0, new CatchCheck(), MAIN, method("try { a(); } catch (IllegalStateException e) {}"));
    }

    @Test
    void refusesAPublicTypeWithoutAComment() {
        assertFindings(0, new DeclarationCheck(), MAIN, "/// Text.\npublic class A {}");
        assertFindings(0, new DeclarationCheck(), MAIN, "class A {}");
        assertFindings(1, new DeclarationCheck(), MAIN, "// Text.\npublic class A {}");
        assertFindings(1, new DeclarationCheck(), MAIN, "public sealed interface A {}");
    }

    @Test
    void refusesAnArrayInARecord() {
        assertFindings(0, new DeclarationCheck(), MAIN, "record A(int a) { static final int[] B = {}; }");
        assertFindings(1, new DeclarationCheck(), MAIN, "record A(byte[] a) {}");
    }

    @Test
    void refusesTestThatTheBuildDoesNotRun() {
        assertFindings(1, new TestNameCheck(), TEST, "class A { @Test void a() {} }");
        assertFindings(1, new TestNameCheck(), TEST, "class A { class B { @Property(tries = 3) void a() {} } }");
        assertFindings(0, new TestNameCheck(), TEST.replace("Fixture", "FixtureTest"), "class A { @Test void a() {} }");
        assertFindings(0, new TestNameCheck(), TEST, "class A { void a() {} }");
    }

    @Test
    void refusesAPackageWithoutADescription() {
        assertEquals(1, packageFindings("package io.murmur;"));
        assertEquals(1, packageFindings("@NullMarked package io.murmur;"));
        assertEquals(1, packageFindings("/// Text.\npackage io.murmur;"));
        assertEquals(0, packageFindings("/// Text.\n@NullMarked package io.murmur;"));
    }

    private static void assertFindings(int expected, Check check, String path, String text) {
        List<Finding> findings = check.findings(SourceTrees.of(path, text));
        assertEquals(expected, findings.size(), findings::toString);
    }

    private static String method(String body) {
        return "class A { void a() { " + body + " } }";
    }

    private static SourceTree packageInfo(String text) {
        return SourceTrees.of(MAIN.replace("Fixture", "package-info"), text);
    }

    private static int packageFindings(String packageInfo) {
        return PackageCheck.withoutDescription(List.of(packageInfo(packageInfo), SourceTrees.of(MAIN, "class A {}")))
                .size();
    }
}
