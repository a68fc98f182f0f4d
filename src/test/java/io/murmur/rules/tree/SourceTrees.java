package io.murmur.rules.tree;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/// Finds and parses our sources. Types are not resolved, so sources that do not compile can also be read.
public final class SourceTrees {

    public static final Path SERVER = Path.of("src/main/java");
    public static final Path TESTS = Path.of("src/test/java");

    /// The source roots of the code that users get: the server, the client, the test kit and the examples.
    public static final List<Path> PRODUCT =
            List.of(SERVER, Path.of("src/client/java"), Path.of("src/testkit/java"), Path.of("src/examples/java"));

    public static final List<Path> ROOTS = Stream.concat(PRODUCT.stream(), Stream.of(TESTS, Path.of("load-tests/java")))
            .toList();

    private SourceTrees() {}

    /// Returns every Java file of the repository, sorted. Paths are relative to the working directory, which Maven
    /// sets to the repository root.
    public static List<Path> files() {
        List<Path> files = new ArrayList<>();
        for (Path root : ROOTS) {
            files.addAll(filesUnder(root));
        }
        return files;
    }

    /// Returns whether `file` belongs to the tests or to the load tests.
    public static boolean isTest(Path file) {
        return PRODUCT.stream().noneMatch(file::startsWith);
    }

    /// Parses the files of the repository that `isWanted` accepts.
    public static List<SourceTree> ofRepository(Predicate<Path> isWanted) {
        return parse(files().stream().filter(isWanted).map(SourceTrees::read).toList());
    }

    public static List<SourceTree> ofServer() {
        return ofRepository(file -> file.startsWith(SERVER));
    }

    /// Parses `text` as the file `path`.
    public static SourceTree of(String path, String text) {
        return parse(List.of(new Source(path, text))).getFirst();
    }

    private static List<Path> filesUnder(Path root) {
        if (!Files.isDirectory(root)) {
            return List.of();
        }
        try (Stream<Path> walk = Files.walk(root)) {
            return walk.filter(path -> path.toString().endsWith(".java"))
                    .sorted()
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static Source read(Path path) {
        try {
            return new Source(path.toString(), Files.readString(path));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static List<SourceTree> parse(List<Source> sources) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        List<String> options = List.of("-proc:none", "--class-path", "");
        JavacTask task = (JavacTask) compiler.getTask(null, null, diagnostics, options, null, sources);
        DocTrees docs = DocTrees.instance(task);
        List<SourceTree> trees = new ArrayList<>();
        try {
            for (CompilationUnitTree unit : task.parse()) {
                JavaFileObject file = unit.getSourceFile();
                Path path = Path.of(file.getName().substring(1));
                trees.add(new SourceTree(path, file.getCharContent(true).toString(), unit, docs));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return trees;
    }

    /// A source text in memory, known to the compiler by its path.
    private static final class Source extends SimpleJavaFileObject {

        private final String text;

        private Source(String path, String text) {
            super(URI.create("source:///" + path), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }

        @Override
        public boolean isNameCompatible(String simpleName, Kind kind) {
            return true;
        }
    }
}
