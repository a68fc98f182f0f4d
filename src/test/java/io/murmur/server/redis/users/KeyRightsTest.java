package io.murmur.server.redis.users;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.KnownCommands;
import io.murmur.resp.CommandFacts;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.RealRedis;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares the permissions that each supported command needs with those that it needs in a real Redis.
///
/// Each argument in turn gets a name that the user may only read, may only write, may read and write through two
/// separate rules, or may not use at all. The test therefore also finds arguments that Murmur fails to treat as keys.
final class KeyRightsTest {

    private static final String USER = "ACL SETUSER u on +@all &* ~k* %R~r* %W~w* %R~s* %W~s?*";
    private static final List<String> PREFIXES = List.of("r", "w", "s", "n");

    /// Commands whose keys or permissions depend on other arguments. The test varies each `k`.
    private static final List<String> WITH_OPTIONS = List.of("""
        SET k k, SET k GET, SET k k GET, SET k k nx get, SET k k GET EX 1, SET k k XX, SET k k KEEPTTL,
        BITFIELD k, BITFIELD k GET u8 0, BITFIELD k get u8 0 overflow sat GET u8 8, BITFIELD k SET u8 0 1,
        BITFIELD k GET u8 0 INCRBY u8 0 1, BITFIELD k OVERFLOW SAT SET u8 0 1, BITFIELD k GET u8, BITFIELD k k,
        MSETEX 2 k k k k, MSETEX 1 k k NX, DELEX k, DELEX k IFEQ k, DELEX k IFDNE k, SET k k IFEQ k,
        GETEX k, GETEX k PERSIST, ZADD k 1 k, ZADD k INCR 1 k, COPY k k, COPY k k DB 1 REPLACE,
        SORT k, SORT k LIMIT 0 1 STORE k, SORT k BY STORE ALPHA, SORT k GET STORE STORE k,
        GEORADIUS k 0 0 1 m, GEORADIUS k 0 0 1 m STORE k, GEORADIUS k 0 0 1 m COUNT 1 STOREDIST k,
        GEORADIUS k 0 0 1 m STORE k STOREDIST k, GEORADIUSBYMEMBER k STORE 1 m,
        GEORADIUSBYMEMBER k k 1 m STORE k, GEORADIUSBYMEMBER k k 1 m STOREDIST k,
        XREAD STREAMS k k 0 0, XREAD COUNT 1 BLOCK 1 STREAMS k 0, XREADGROUP GROUP k k STREAMS k k > >,
        XREADGROUP GROUP STREAMS k NOACK STREAMS k >,
        SINTERCARD 2 k k k, ZINTERCARD 2 k k k, ZDIFF 2 k k k, ZINTER 2 k k k, ZUNION 2 k k k,
        ZDIFFSTORE k 2 k k k, ZINTERSTORE k 2 k k k, ZUNIONSTORE k 2 k k k,
        ZMPOP 2 k k k, LMPOP 2 k k k, BZMPOP 1 2 k k k, BLMPOP 1 2 k k k,
        EVAL k 0 k, EVAL k 2 k k k, EVALSHA k 2 k k k, EVAL_RO k 2 k k k, EVALSHA_RO k 2 k k k,
        FCALL k 0 k, FCALL k 2 k k k, FCALL_RO k 2 k k k\
        """.split(",\\s", -1));

    private static final List<String> OF_REDIS_8 = List.of("DELEX", "DIGEST", "MSETEX", "XDELEX", "XACKDEL");

    @Test
    void everyCommandNeedsSamePermissionsAsInRedis(@TempDir Path directory) throws IOException {
        compareAll(directory, RealRedis.Release.REDIS_7_4, name -> !OF_REDIS_8.contains(name));
    }

    @Test
    void laterCommandsNeedSamePermissionsAsInRedis8(@TempDir Path directory) throws IOException {
        compareAll(directory, RealRedis.Release.REDIS_8, name -> OF_REDIS_8.contains(name) || name.equals("SET"));
    }

    private static void compareAll(Path directory, RealRedis.Release release, Predicate<String> names)
            throws IOException {
        try (RealRedis real = new RealRedis(directory, release);
                RaftServer server = new RaftServer(directory.resolve("node"));
                RawClient redis = new RawClient(real.port());
                RawClient murmur = server.connect()) {
            assertEquals("OK", ask(redis, USER));
            assertEquals("OK", ask(murmur, USER));
            List<String> differences = new ArrayList<>();
            for (CommandFacts facts : KnownCommands.TABLE.all()) {
                if (facts.isServed() && !KnownCommands.TABLE.isContainer(facts) && names.test(facts.name())) {
                    compare(facts, redis, murmur, differences);
                }
            }
            assertEquals(List.of(), differences);
        }
    }

    private static void compare(CommandFacts facts, RawClient redis, RawClient murmur, List<String> differences)
            throws IOException {
        boolean isKnown = ask(redis, "COMMAND INFO " + facts.displayName()).contains(facts.displayName());
        if (!isKnown && !facts.keys().hasKeys()) {
            return;
        }
        for (String line : linesOf(facts)) {
            boolean expected = allows(redis, isKnown ? line : equivalentOf(line));
            if (allows(murmur, line) != expected) {
                differences.add((expected ? "Redis allows " : "Redis refuses ") + line);
            }
        }
    }

    /// Returns a Redis 7.4 command that needs the same permissions as `line`. This is needed for Murmur's own
    /// commands and for commands of later Redis versions.
    private static String equivalentOf(String line) {
        String[] words = line.split(" ", -1);
        String name = switch (words[0]) {
            case "KV.GET" -> "GET";
            case "KV.SET", "KV.DEL", "HSETEX", "DELIFEQ" -> "DEL";
            case "KV.LOCK", "KV.RENEW", "KV.UNLOCK", "KV.UNFENCE", "HGETEX", "HGETDEL" -> "GETDEL";
            default -> throw new AssertionError("name an equivalent of " + words[0]);
        };
        return name + " " + words[1];
    }

    private static List<String> linesOf(CommandFacts facts) {
        List<String> forms = WITH_OPTIONS.stream()
                .filter(form -> form.startsWith(facts.name() + " "))
                .toList();
        if (forms.isEmpty()) {
            assertFalse(facts.keys().areMovable(), facts.name() + " needs an entry in WITH_OPTIONS");
            int size = facts.arity() > 0 ? facts.arity() : 2 - facts.arity();
            forms = List.of(facts.name() + " k".repeat(size - (facts.isSubcommand() ? 2 : 1)));
        }
        return forms.stream().flatMap(KeyRightsTest::variantsOf).toList();
    }

    private static Stream<String> variantsOf(String form) {
        String[] words = form.split(" ", -1);
        return IntStream.range(0, words.length)
                .filter(varied -> words[varied].equals("k"))
                .boxed()
                .flatMap(varied -> PREFIXES.stream()
                        .map(prefix -> IntStream.range(0, words.length)
                                .mapToObj(at -> at == varied ? prefix + at : words[at])
                                .collect(Collectors.joining(" "))));
    }

    private static boolean allows(RawClient server, String line) throws IOException {
        String reply = ask(server, "ACL DRYRUN u " + line);
        assertTrue(reply.equals("OK") || reply.contains("permissions to access"), line + ": " + reply);
        return reply.equals("OK");
    }

    private static String ask(RawClient server, String line) throws IOException {
        return server.ask(line.split(" ", -1));
    }
}
