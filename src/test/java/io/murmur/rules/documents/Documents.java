package io.murmur.rules.documents;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.murmur.rules.tree.SourceTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/// Finds broken references in the documents of a repository, and in the comments, scripts and settings that refer to
/// them.
final class Documents {

    /// The paths to scan. `target` is excluded, because other tests write to it at the same time.
    private static final List<String> READ = List.of(
            "README.md", "pom.xml", "Dockerfile", ".ci", ".github", "bin", "config", "k8s", "load-tests", "src");
    /// The directories to skip: reports, binary files, and the examples in this package.
    private static final Set<String> SKIPPED = Set.of("results", "golden", "documents");
    private static final Pattern TEXT = Pattern.compile("[^.]+|.*\\.(?:md|java|conf|txt|yaml|xml)");
    private static final Path ROOT_PACKAGE = Path.of("io/murmur");
    private static final Path CHART_VALUES = Path.of("k8s/chart/values.yaml");

    private static final Pattern FENCED = Pattern.compile("(?ms)^ *```.*?^ *```$");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)#\\s]*)#?([^)\\s]*)\\)");
    private static final Pattern SETTING = Pattern.compile("`(murmur(?:\\.[a-z0-9-]+)+)(?<!\\.conf)[` ]");
    private static final Pattern EXAMPLE = Pattern.compile("(?ms)^```\\n(murmur[ .].*?)^```$");
    private static final Pattern COMMAND = Pattern.compile("bin/murmur (?!help)([a-z]+)");
    private static final Pattern LOAD_TEST = Pattern.compile("load-tests/run\\s([a-z][a-z0-9-]*)");
    private static final Pattern TEST = Pattern.compile("`([A-Z]\\w+[a-z](?:Test|IT))`");
    /// Matches a package below the root package, or a class in such a package, written with dots or slashes:
    /// `cluster.ring.Placement`.
    private static final Pattern CODE = Pattern.compile("`([a-z]+(?:\\.\\w+)*|[a-z]+(?:/\\w+)*)`");
    private static final Pattern COMMENT_BREAK = Pattern.compile("\\n\\s*(?:///?|#)\\s*");
    /// Matches the path of a page from the root, optionally followed by one of its headings: `src/docs/page.md`,
    /// "Heading".
    private static final Pattern MENTION =
            Pattern.compile("(?<![\\w(/.-])((?:[\\w.-]+/)*[\\w-]+\\.md)\\b(?:`?, \"([^\"]+)\")?");

    private final Path root;
    private final Map<Path, String> texts = new TreeMap<>();
    private final Set<String> classes = new TreeSet<>();
    private final Set<String> findings = new TreeSet<>();

    private Documents(Path root) throws IOException {
        this.root = root;
        for (Path place : READ.stream().map(root::resolve).filter(Files::exists).toList()) {
            try (Stream<Path> walk = Files.walk(place)) {
                for (Path file : walk.filter(this::isRead).toList()) {
                    texts.put(root.relativize(file), new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
                    classes.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }
    }

    private boolean isRead(Path file) {
        return Files.isRegularFile(file)
                && TEXT.matcher(file.getFileName().toString()).matches()
                && Stream.of(root.relativize(file).toString().split("/", -1)).noneMatch(SKIPPED::contains);
    }

    /// Returns the references in the repository at `root` to pages, headings, settings, packages and classes that
    /// do not exist.
    static List<String> brokenReferences(Path root) throws IOException {
        Documents documents = new Documents(root);
        Config settings = ConfigFactory.parseFile(
                root.resolve("src/main/resources/reference.conf").toFile());
        documents.texts.forEach((file, text) -> {
            documents.judgeLoadTests(file, text);
            if (isPage(file)) {
                documents.judgePage(file, text, settings);
            } else {
                documents.judgeMentions(file, text);
            }
        });
        return List.copyOf(documents.findings);
    }

    /// Returns the links whose page or heading does not exist. Each is a path from `root`, with an optional anchor.
    static List<String> deadLinks(Path root, List<String> links) throws IOException {
        Documents documents = new Documents(root);
        return links.stream().filter(link -> !documents.resolves(link)).toList();
    }

    private boolean resolves(String link) {
        String[] parts = link.split("#", 2);
        Path page = Path.of(parts[0]);
        return texts.containsKey(page) && (parts.length == 1 || anchors(page).contains(parts[1]));
    }

    private static boolean isPage(Path file) {
        return file.toString().endsWith(".md");
    }

    private void judgePage(Path file, String text, Config settings) {
        each(LINK, text, link -> {
            Path folder = file.resolveSibling("");
            Path target = link.group(1).isEmpty()
                    ? file
                    : folder.resolve(link.group(1)).normalize();
            boolean leads = Files.exists(root.resolve(target));
            judge(leads && (link.group(2).isEmpty() || anchors(target).contains(link.group(2))), file, link);
        });
        each(SETTING, text, setting -> judge(isSetting(settings, setting.group(1)), file, setting));
        each(EXAMPLE, text, example -> {
            Config config = ConfigFactory.parseString(example.group(1));
            judge(config.entrySet().stream().allMatch(entry -> isSetting(settings, entry.getKey())), file, example);
        });
        // Each command has a package with the same name. The exception is `import`, which is a Java keyword.
        each(
                COMMAND,
                text,
                command -> judge(isCode(Path.of("cli", command.group(1).replace("import", "migrate"))), file, command));
        each(TEST, text, test -> judge(classes.contains(test.group(1)), file, test));
        each(CODE, text, code -> {
            Path path = Path.of(code.group(1).replace('.', '/'));
            judge(!isCode(path.getName(0)) || isCode(path) || isChartValue(path), file, code);
        });
    }

    /// Returns whether the Helm chart has this value. Some values start with the name of a package.
    private boolean isChartValue(Path path) {
        Map<String, Object> values = new Yaml().load(texts.getOrDefault(CHART_VALUES, "{}"));
        return ConfigValueFactory.fromMap(values)
                .toConfig()
                .hasPath(path.toString().replace('/', '.'));
    }

    /// Returns whether the setting exists. Namespaces and users may have any name, and databases any number.
    private static boolean isSetting(Config settings, String path) {
        return settings.hasPathOrNull(
                path.replaceFirst("^murmur\\.(namespaces|access\\.users)\\.[a-z-]+", "murmur.$1.default")
                        .replaceFirst("^murmur\\.databases\\.\\d+", "murmur.databases.0"));
    }

    private void judgeLoadTests(Path file, String text) {
        each(LOAD_TEST, COMMENT_BREAK.matcher(text).replaceAll(" "), command -> {
            boolean exists = Stream.of("benchmarks", "drills", "checks")
                    .anyMatch(kind -> texts.containsKey(Path.of("load-tests", kind, command.group(1))));
            judge(exists, file, command);
        });
    }

    private void judgeMentions(Path file, String text) {
        each(MENTION, COMMENT_BREAK.matcher(text).replaceAll(" "), mention -> {
            Path page = Path.of(mention.group(1));
            String heading = mention.group(2);
            judge(texts.containsKey(page) && (heading == null || headings(page).contains(heading)), file, mention);
        });
    }

    private boolean isCode(Path path) {
        return SourceTrees.ROOTS.stream()
                .map(source -> root.resolve(source).resolve(ROOT_PACKAGE).resolve(path))
                .anyMatch(place -> Files.exists(place) || Files.exists(Path.of(place + ".java")));
    }

    private List<String> headings(Path page) {
        String prose = FENCED.matcher(texts.getOrDefault(page, "")).replaceAll("");
        return HEADING.matcher(prose).results().map(heading -> heading.group(1)).toList();
    }

    /// Returns the anchors that GitHub derives from the headings of a page.
    private List<String> anchors(Path page) {
        return headings(page).stream()
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w\\- ]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private static void each(Pattern pattern, String text, Consumer<MatchResult> judge) {
        pattern.matcher(text).results().forEach(judge);
    }

    private void judge(boolean isThere, Path file, MatchResult what) {
        if (!isThere) {
            findings.add(file + ": " + what.group());
        }
    }
}
