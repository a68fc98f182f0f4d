package io.murmur.server.redis.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.RealRedis;
import io.murmur.server.redis.fixture.RealRedis.Release;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Compares every command that a real Redis lists with a complete Murmur server that has one Raft group. Each
/// difference must be in [RedisDifferences], and in the full tier each of its rules must explain one.
///
/// The full tier runs every variant, but most of them in only one way. `-Dmurmur.compare=full` runs all ways.
/// `-Dmurmur.command='SET|XADD'` compares only the commands whose names match.
@Execution(ExecutionMode.CONCURRENT)
final class GeneratedComparisonTest {

    /// The commands that Redis refuses in the state in which the comparison sends them.
    private static final Pattern ALWAYS_REFUSED = Pattern.compile(
            "CLUSTER .*|ASKING|READONLY|READWRITE|EXEC|DISCARD|(SCRIPT|FUNCTION) KILL|CLIENT (CACHING|TRACKING)");

    private static final boolean SENDS_ALL_VARIANTS = Tier.isFull() || ServerComparison.IS_FULL;

    /// The default tier sends one in this many of the variants with several options or a wrong argument.
    private static final int SAMPLE_STEP = 7;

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
        try (RealRedis redis = new RealRedis(folder, Release.REDIS_8)) {
            compare(redis, Release.REDIS_8, Catalog.commandsOfOlderRedis(folder));
        }
    }

    @Test
    void manualShowsTheList() throws IOException {
        Path page = Path.of("src/docs/reference/redis-differences.md");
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
            Catalog catalog = Catalog.of(redis, compared);
            String served;
            int port;
            // These connections must not stay open, because CLIENT KILL and CLIENT LIST would find them.
            try (RawClient theirs = new RawClient(redis.port());
                    RawClient ours = murmur.connect()) {
                theirs.ask(Samples.CREATE_USER.toArray(String[]::new));
                assertEquals("OK", ours.ask(Samples.CREATE_USER.toArray(String[]::new)));
                served = ours.ask("COMMAND", "LIST");
                port = ours.socket().getPort();
            }
            ServerComparison comparison = new ServerComparison(redis.port(), port, release);
            for (Syntax command : catalog.selectedCommands()) {
                if (isServed(command, served)) {
                    compareVariants(command, catalog, comparison);
                } else if (catalog.isNew(command)) {
                    comparison.recordMissing(command);
                }
            }
            if (SENDS_ALL_VARIANTS) {
                comparison.checkRulesAreNeeded(false);
            }
            comparison.report("raft");
        }
    }

    private static void compareVariants(Syntax command, Catalog catalog, ServerComparison comparison)
            throws IOException {
        List<Variant> variants = catalog.variantsOf(command, false);
        if (catalog.isNew(command)
                && !catalog.isContainer(command)
                && !ALWAYS_REFUSED.matcher(command.name()).matches()) {
            comparison.checkAccepted(command, variants);
        }
        comparison.compare(
                variants.stream().filter(GeneratedComparisonTest::isInTier).toList(), Placement.RAFT);
    }

    private static boolean isInTier(Variant variant) {
        return SENDS_ALL_VARIANTS
                || variant.isBasic()
                || Math.floorMod(variant.words().hashCode(), SAMPLE_STEP) == 0;
    }

    /// `COMMAND LIST` does not name the subcommand `HELP`, which every container has.
    private static boolean isServed(Syntax command, String served) {
        String name = command.name().replaceAll(" HELP$", "").replace(' ', '|');
        return Pattern.compile(Pattern.quote('"' + name + '"'), Pattern.CASE_INSENSITIVE)
                .matcher(served)
                .find();
    }
}
