package io.murmur.server.redis.comparison;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.node.OperatedNodes;
import io.murmur.server.redis.comparison.Variant.Kind;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.RealRedis;
import io.murmur.server.redis.fixture.RealRedis.Release;
import io.murmur.testing.Full;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Compares the data commands and scripts of a real Redis with those of complete nodes, on `active` and `passive` keys
/// with `conditions = best-effort`. It has the options of [GeneratedComparisonTest].
///
/// The default tier sends each command with each of its options. The full tier adds pairs of options, wrong arguments,
/// the additions of Redis 8, and a cluster of three nodes.
@Execution(ExecutionMode.CONCURRENT)
final class LeaderlessComparisonTest {

    private static final String NAMESPACES = """
        murmur.namespaces {
          default { protocol = active, conditions = best-effort, durability = os }
          passive { protocol = passive, conditions = best-effort, durability = os }
        }
        """;

    private static final Pattern DATA_GROUPS =
            Pattern.compile("generic|string|bitmap|hash|list|set|sorted-set|stream|geo|hyperloglog");

    /// The commands of those groups that are about servers.
    private static final Pattern NOT_ABOUT_DATA = Pattern.compile("MIGRATE|WAIT|WAITAOF|PFDEBUG|PFSELFTEST");

    private static final Pattern SCRIPTS = Pattern.compile("(EVAL|FCALL).*");

    /// The number of data commands in Redis 7.4. A command with subcommands counts once.
    private static final int DATA_COMMANDS = 182;

    /// The data commands, apart from those of [#needsLeader], of which at least one option is refused.
    private static final Set<String> NOT_FULLY_SERVED = Set.of("BZMPOP", "BZPOPMAX", "BZPOPMIN", "OBJECT");

    private static final int FULLY_SERVED = 156;

    @TempDir
    private Path folder;

    @Test
    void differsFromRedisOnlyAsListed() throws Exception {
        try (RealRedis redis = new RealRedis(folder);
                OperatedNodes nodes = start(1)) {
            Catalog catalog = catalogOf(redis, Map.of());
            var comparison = new ServerComparison(redis.port(), nodes.plainPort(1), Release.REDIS_7_4);
            compare(catalog, comparison, LeaderlessComparisonTest::isInTier);
            comparison.checkRulesAreNeeded(true);
            comparison.report("leaderless");
            if (Catalog.HAS_ALL_COMMANDS) {
                assertServedCommands(catalog, comparison.refusedCommands());
            }
        }
    }

    @Test
    @Full
    void differsFromRedis8OnlyAsListed() throws Exception {
        try (RealRedis redis = new RealRedis(folder, Release.REDIS_8);
                OperatedNodes nodes = start(1)) {
            var comparison = new ServerComparison(redis.port(), nodes.plainPort(1), Release.REDIS_8);
            Catalog catalog = catalogOf(redis, Catalog.commandsOfOlderRedis(folder));
            compare(catalog, comparison, LeaderlessComparisonTest::isInTier);
            comparison.report("leaderless");
        }
    }

    /// At least one of two nodes must forward commands to the first replica, which merges a quorum. `passive` is left
    /// out, because a new connection may not see the deletes of the previous trials.
    @Test
    @Full
    void differsOnlyAsListedWithThreeReplicas() throws Exception {
        try (RealRedis redis = new RealRedis(folder);
                OperatedNodes nodes = start(3)) {
            Catalog catalog = catalogOf(redis, Map.of());
            for (int node = 1; node <= 2; node++) {
                var comparison = new ServerComparison(redis.port(), nodes.plainPort(node), Release.REDIS_7_4);
                compare(
                        catalog,
                        comparison,
                        (variant, placement) -> placement == Placement.ACTIVE && variant.isBasic());
                comparison.report("leaderless-n" + node);
            }
        }
    }

    /// Leaderless HyperLogLogs are always dense. If those of Redis are too, their bytes can be compared.
    private static Catalog catalogOf(RealRedis redis, Map<String, Syntax> older) throws IOException {
        try (RawClient client = new RawClient(redis.port())) {
            assertEquals("OK", client.ask("CONFIG", "SET", "hll-sparse-max-bytes", "0"));
        }
        return Catalog.of(redis, older);
    }

    private OperatedNodes start(int count) throws Exception {
        OperatedNodes nodes = new OperatedNodes(folder, NAMESPACES).form(count, "");
        for (int node = 1; node <= count; node++) {
            int asked = node;
            await(
                    "the nodes know each other's version",
                    () -> nodes.ask(asked, "GETDEL", "missing").equals("nil"));
        }
        return nodes;
    }

    /// On one node, both protocols run almost the same code. So most variants are sent to only one of them.
    private static boolean isInTier(Variant variant, Placement placement) {
        if (variant.kind() == Kind.EXAMPLE || ServerComparison.IS_FULL || (Tier.isFull() && variant.isBasic())) {
            return true;
        }
        boolean isEven = Integer.bitCount(variant.words().hashCode()) % 2 == 0;
        return placement == Placement.SPREAD
                ? Tier.isFull()
                : isEven == (placement == Placement.ACTIVE) && (Tier.isFull() || variant.isBasic());
    }

    private static boolean isDataCommand(Syntax command) {
        return DATA_GROUPS.matcher(command.group()).matches()
                && !NOT_ABOUT_DATA.matcher(command.name()).matches();
    }

    private static boolean needsLeader(Syntax command) {
        return command.group().equals("stream") || command.name().matches("B[LR](M?POP|MOVE|POPLPUSH)|LSET|LINSERT");
    }

    private static void compare(Catalog catalog, ServerComparison comparison, BiPredicate<Variant, Placement> isWanted)
            throws IOException {
        for (Syntax command : catalog.selectedCommands()) {
            boolean isCompared = (isDataCommand(command) && !needsLeader(command))
                    || SCRIPTS.matcher(command.name()).matches();
            if (!isCompared || !Catalog.isServed(command)) {
                continue;
            }
            List<Variant> variants = catalog.variantsOf(command, true);
            for (Placement placement : List.of(Placement.ACTIVE, Placement.PASSIVE, Placement.SPREAD)) {
                comparison.compare(
                        variants.stream()
                                .filter(variant -> isWanted.test(variant, placement))
                                .toList(),
                        placement);
            }
        }
    }

    /// A command counts if Murmur has refused none of its variants that Redis accepts.
    private static void assertServedCommands(Catalog catalog, Set<String> refused) {
        Set<String> all = new TreeSet<>();
        Set<String> served = new TreeSet<>();
        Set<String> incomplete = new TreeSet<>();
        for (Syntax command : catalog.selectedCommands()) {
            String name = Variant.split(command.name()).getFirst();
            if (isDataCommand(command)) {
                all.add(name);
                boolean isServed = Catalog.isServed(command) && !refused.contains(command.name());
                if (!needsLeader(command)) {
                    (isServed ? served : incomplete).add(name);
                }
            }
        }
        served.removeAll(incomplete);
        assertEquals(DATA_COMMANDS, all.size());
        assertEquals(new TreeSet<>(NOT_FULLY_SERVED), incomplete);
        assertEquals(FULLY_SERVED, served.size());
    }
}
