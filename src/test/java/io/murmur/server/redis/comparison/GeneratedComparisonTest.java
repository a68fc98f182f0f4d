package io.murmur.server.redis.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.RealRedis;
import io.murmur.server.redis.fixture.RealRedis.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Compares every command that a real Redis lists with a complete Murmur server that has one Raft group. Each
/// difference must be in [RedisDifferences], and each rule of that list must explain a difference.
///
/// The build runs every variant, but most of them in only one way. `-Dmurmur.compare=full` runs all ways.
/// `-Dmurmur.command='SET|XADD'` compares only the commands whose names match.
@Execution(ExecutionMode.CONCURRENT)
final class GeneratedComparisonTest {

    private static final boolean IS_FULL = "full".equals(System.getProperty("murmur.compare"));
    private static final String ALL = ".*";
    private static final String SELECTED = System.getProperty("murmur.command", ALL);
    private static final int PROBLEMS_SHOWN = 20;

    /// The commands that Redis refuses in the state in which the comparison sends them.
    private static final Pattern ALWAYS_REFUSED = Pattern.compile(
            "CLUSTER .*|ASKING|READONLY|READWRITE|EXEC|DISCARD|(SCRIPT|FUNCTION) KILL|CLIENT (CACHING|TRACKING)");

    /// The commands of Redis 7.4 whose errors Murmur words as Redis 8 does.
    private static final Pattern FOLLOWS_REDIS_8 = Pattern.compile("HP?(EXPIRE.*|TTL)|HPERSIST");

    @TempDir
    private Path folder;

    @Test
    void differsFromRedisOnlyAsListed() throws IOException {
        try (RealRedis redis = new RealRedis(folder)) {
            compare(redis, Release.REDIS_7_4, Map.of());
        }
    }

    /// Compares the commands and options that Redis 8 has added.
    @Test
    void differsFromRedis8OnlyAsListed() throws IOException {
        try (RealRedis redis = new RealRedis(folder, Release.REDIS_8);
                RealRedis older = new RealRedis(folder);
                RawClient client = new RawClient(older.port())) {
            compare(
                    redis,
                    Release.REDIS_8,
                    Syntax.readAll(client).stream()
                            .filter(command ->
                                    !FOLLOWS_REDIS_8.matcher(command.name()).matches())
                            .collect(Collectors.toMap(Syntax::name, Function.identity())));
        }
    }

    @Test
    void manualShowsTheList() throws IOException {
        Path page = Path.of("src/docs/redis-differences.md");
        String expected = DifferencesPage.of(RedisDifferences.ENTRIES);
        if (Boolean.getBoolean("murmur.docs.write")) {
            Files.writeString(page, expected);
        }
        assertEquals(expected, Files.readString(page), "run this test with -Dmurmur.docs.write=true");
    }

    /// @param compared the commands that the other test compares, by name. Only their new options are left.
    private void compare(RealRedis redis, Release release, Map<String, Syntax> compared) throws IOException {
        try (RaftServer murmur =
                new RaftServer(folder.resolve("node"), new Namespaces(Namespace.raft("default", 1, true), List.of()))) {
            List<Syntax> commands;
            Samples samples;
            String served;
            int port;
            // These connections must not stay open, because CLIENT KILL and CLIENT LIST would find them.
            try (RawClient theirs = new RawClient(redis.port());
                    RawClient ours = murmur.connect()) {
                // Redis then ends blocked commands sooner after their timeout.
                theirs.ask("CONFIG", "SET", "hz", "500");
                commands = Syntax.readAll(theirs);
                samples = new Samples(theirs);
                theirs.ask(Samples.CREATE_USER.toArray(String[]::new));
                assertEquals("OK", ours.ask(Samples.CREATE_USER.toArray(String[]::new)));
                served = ours.ask("COMMAND", "LIST");
                port = ours.socket().getPort();
            }
            ServerComparison comparison = new ServerComparison(redis.port(), port, release == Release.REDIS_8, IS_FULL);
            List<Syntax> selected = commands.stream()
                    .filter(one -> one.name().matches(SELECTED))
                    .toList();
            for (Syntax command : selected) {
                Syntax older = compared.get(command.name());
                boolean isServed = isServed(command, served);
                if (isServed && older == null) {
                    compareAllVariants(command, isContainer(command, commands), samples, comparison);
                } else if (isServed) {
                    comparison.compare(variantsWithNewOptions(command, older, samples));
                } else if (older == null) {
                    comparison.recordMissing(command);
                }
            }
            report(comparison, release);
        }
    }

    private static void compareAllVariants(
            Syntax command, boolean isContainer, Samples samples, ServerComparison comparison) throws IOException {
        List<Variant> variants = Variants.of(command, samples);
        if (!isContainer && !ALWAYS_REFUSED.matcher(command.name()).matches()) {
            comparison.checkAccepted(command, variants);
        }
        comparison.compare(variants);
        comparison.compare(examplesOf(command));
    }

    /// `COMMAND LIST` does not name the subcommand `HELP`, which every container has.
    private static boolean isServed(Syntax command, String served) {
        String name = command.name().replaceAll(" HELP$", "").replace(' ', '|');
        return Pattern.compile(Pattern.quote('"' + name + '"'), Pattern.CASE_INSENSITIVE)
                .matcher(served)
                .find();
    }

    private static boolean isContainer(Syntax command, List<Syntax> commands) {
        return commands.stream().anyMatch(other -> other.name().startsWith(command.name() + " "));
    }

    private static List<Variant> variantsWithNewOptions(Syntax command, Syntax older, Samples samples) {
        Set<String> added = new TreeSet<>(command.tokens());
        added.removeAll(older.tokens());
        return added.isEmpty()
                ? List.of()
                : Variants.of(command, samples).stream()
                        .filter(variant -> !Collections.disjoint(variant.words(), added))
                        .toList();
    }

    private static List<Variant> examplesOf(Syntax command) {
        return RedisDifferences.ENTRIES.stream()
                .flatMap(entry -> entry.examples().stream())
                .filter(example -> (example + " ").startsWith(command.name() + " "))
                .map(example -> new Variant(command, Variant.split(example), Variant.Kind.EXAMPLE))
                .toList();
    }

    private static void report(ServerComparison comparison, Release release) throws IOException {
        if (SELECTED.equals(ALL)) {
            comparison.checkRulesAreNeeded();
        }
        System.out.println("Compared with " + release + ": " + comparison.figures());
        List<String> problems = comparison.problems();
        Path file = Files.write(Path.of("target", "differences-" + release + ".txt"), problems);
        assertTrue(
                problems.isEmpty(),
                () -> problems.size() + " problems, which are all in " + file + ":\n"
                        + problems.stream().limit(PROBLEMS_SHOWN).collect(Collectors.joining("\n")));
    }
}
