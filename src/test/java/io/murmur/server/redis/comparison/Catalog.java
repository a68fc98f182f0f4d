package io.murmur.server.redis.comparison;

import io.murmur.access.KnownCommands;
import io.murmur.resp.CommandFacts;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.RealRedis;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The commands of one version of Redis, and the variants that are compared.
///
/// @param older the commands that the comparison with an older version covers, by name. Only their new options are left
record Catalog(List<Syntax> commands, Samples samples, Map<String, Syntax> older) {

    private static final String ALL = ".*";
    private static final String SELECTED = System.getProperty("murmur.command", ALL);

    static final boolean HAS_ALL_COMMANDS = SELECTED.equals(ALL);

    /// The commands of Redis 7.4 whose errors Murmur words as Redis 8 does.
    private static final Pattern FOLLOWS_REDIS_8 = Pattern.compile("HP?(EXPIRE.*|TTL)|HPERSIST");

    /// The connection does not stay open, because `CLIENT KILL` and `CLIENT LIST` would find it.
    static Catalog of(RealRedis redis, Map<String, Syntax> older) throws IOException {
        try (RawClient client = new RawClient(redis.port())) {
            // Redis then ends blocked commands sooner after their timeout.
            client.ask("CONFIG", "SET", "hz", "500");
            return new Catalog(Syntax.readAll(client), new Samples(client), older);
        }
    }

    static Map<String, Syntax> commandsOfOlderRedis(Path folder) throws IOException {
        try (RealRedis redis = new RealRedis(folder);
                RawClient client = new RawClient(redis.port())) {
            return Syntax.readAll(client).stream()
                    .filter(command -> !FOLLOWS_REDIS_8.matcher(command.name()).matches())
                    .collect(Collectors.toMap(Syntax::name, Function.identity()));
        }
    }

    /// Returns whether any kind of namespace serves a command. Every container has the subcommand `HELP`.
    static boolean isServed(Syntax command) {
        CommandFacts facts = KnownCommands.TABLE.find(command.name().replaceAll(" HELP$", ""));
        return facts != null && facts.isServed();
    }

    List<Syntax> selectedCommands() {
        return commands.stream().filter(one -> one.name().matches(SELECTED)).toList();
    }

    boolean isNew(Syntax command) {
        return !older.containsKey(command.name());
    }

    boolean isContainer(Syntax command) {
        return commands.stream().anyMatch(other -> other.name().startsWith(command.name() + " "));
    }

    /// Returns the generated variants of a command, and its examples from the list of differences.
    List<Variant> variantsOf(Syntax command, boolean isLeaderless) {
        Syntax before = older.get(command.name());
        if (before == null) {
            return Stream.concat(Variants.of(command, samples).stream(), examplesOf(command, isLeaderless))
                    .toList();
        }
        Set<String> added = new TreeSet<>(command.tokens());
        added.removeAll(before.tokens());
        return added.isEmpty()
                ? List.of()
                : Variants.of(command, samples).stream()
                        .filter(variant -> !Collections.disjoint(variant.words(), added))
                        .toList();
    }

    private static Stream<Variant> examplesOf(Syntax command, boolean isLeaderless) {
        return RedisDifferences.ENTRIES.stream()
                .filter(entry -> entry.isLeaderless() == isLeaderless)
                .flatMap(entry -> entry.examples().stream())
                .filter(example -> (example + " ").startsWith(command.name() + " "))
                .map(example -> new Variant(command, Variant.split(example), Variant.Kind.EXAMPLE));
    }
}
