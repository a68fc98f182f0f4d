package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.engine.feed.FeedRecorder;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.stream.Effect;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Runs random sequences of commands while time passes, and replays their effects in a second engine, each at its own
/// time, as a restore does. After each command, the keys that either side has changed must have the same `DUMP` and
/// expiry time. `FeedComparisonTest` checks that Redis accepts the effects.
///
/// Use `-Dmurmur.commands=100000` to send more commands.
@Execution(ExecutionMode.CONCURRENT)
final class EffectReplayTest {

    private static final int COMMANDS = Integer.getInteger("murmur.commands", Tier.choose(8_000, 100_000));
    private static final int COMMANDS_PER_SEED = 400;

    /// Keys and fields that expire during the test.
    private static final String OF_EXPIRY = """
        HSET hash0 f1 value f2 value f3 value
        HSET hash member value
        HPEXPIRE hash0 small FIELDS 2 f1 f2
        HPEXPIRE hash0 place GT FIELDS 1 f3
        HPERSIST hash0 FIELDS 1 f1
        HGETEX hash0 PX place FIELDS 2 f2 f3
        HGETEX hash0 PERSIST FIELDS 1 f2
        HSETEX hash0 PX place FIELDS 2 f1 value f4 value
        HSETEX hash0 KEEPTTL FIELDS 2 f1 number f2 number
        HSETEX hash0 FXX FIELDS 1 f3 value
        HGETDEL hash0 FIELDS 2 f1 f4
        HINCRBY hash0 f1 number
        HINCRBYFLOAT hash0 f2 float
        HSETNX hash0 f3 value
        HDEL hash0 f2
        HGETALL hash
        PEXPIRE hash place
        PERSIST hash
        RENAME hash hash
        COPY hash hash REPLACE
        SET key value PX place
        APPEND key value
        INCR key
        RPUSH list member
        PEXPIRE list place
        LMOVE list list side side
        PFADD sketch members members members members members members members members
        """;

    /// Most of these commands succeed, so that trimming often finds acknowledged entries behind pending ones.
    private static final String OF_WORKERS = """
        XADD stream0 newId f v
        XADD stream0 newId f v
        XADD stream0 MAXLEN 3 ACKED newId f v
        XGROUP CREATE stream0 g0 0 MKSTREAM
        XREADGROUP GROUP g0 consumer STREAMS stream0 >
        XREADGROUP GROUP g0 consumer STREAMS stream0 0
        XACK stream0 g0 id id id
        XAUTOCLAIM stream0 g0 consumer idle -
        XTRIM stream0 MAXLEN 0 ACKED
        XSETID stream0 id
        """;

    private static final List<List<String>> FAMILIES = Stream.of(
                    RandomCommands.FAMILIES,
                    RandomCommands.FAMILIES_OF_REDIS_8,
                    List.of(OF_EXPIRY.lines().toList(), OF_WORKERS.lines().toList()))
            .flatMap(List::stream)
            .toList();

    private final MemoryKeys source = new MemoryKeys().recordingEffects();
    private final MemoryKeys copy = new MemoryKeys();

    @Test
    void effectsRepeatEveryChange() {
        List<String> failures = new ArrayList<>();
        int effects = 0;
        for (int seed = 0; seed < COMMANDS / COMMANDS_PER_SEED; seed++) {
            try {
                effects += new EffectReplayTest().runSequence(seed);
            } catch (AssertionError failure) {
                failures.add("seed " + seed + ": " + failure.getMessage());
            }
        }
        assertEquals(List.of(), failures);
        assertTrue(effects > COMMANDS / 5, effects + " effects");
    }

    @Test
    void describesAWidePfaddByItsResult() {
        Stream<String> visitors = IntStream.range(0, 50_000).mapToObj(Integer::toString);

        List<Effect> effects = runAndReplay(
                Stream.concat(Stream.of("PFADD", "sketch"), visitors).toList());

        assertEquals(
                List.of("SET"),
                effects.stream().map(effect -> effect.command().text(0)).toList());
    }

    /// Returns the number of effects.
    private int runSequence(int seed) {
        Random random = new Random(seed);
        // Three of four commands come from one family.
        RandomCommands own = new RandomCommands(random, List.of(FAMILIES.get(seed % FAMILIES.size())));
        RandomCommands any = new RandomCommands(random, FAMILIES);
        long millis = System.currentTimeMillis();
        int effects = 0;
        for (int i = 0; i < COMMANDS_PER_SEED; i++) {
            millis += random.nextInt(50) == 0 ? 2_000 : random.nextInt(5);
            source.setTime(millis);
            copy.setTime(millis);
            effects += runAndReplay((random.nextInt(4) == 0 ? any : own).next()).size();
        }
        return effects;
    }

    private List<Effect> runAndReplay(List<String> command) {
        try {
            source.run(command.toArray(String[]::new));
        } catch (Aborted _) {
            return List.of();
        }
        List<Effect> effects =
                Objects.requireNonNull(FeedRecorder.of(source.last())).effects();
        String line = String.join(" ", command);
        String shown = line.substring(0, Math.min(line.length(), 200));
        Set<Key> changed = new TreeSet<>(source.last().changes().keySet());
        for (Effect effect : effects) {
            Reply reply =
                    copy.run(effect.command(), Client.forDatabase(effect.key().database()));
            assertFalse(reply instanceof Reply.Failure, () -> "an effect of " + shown + " fails with " + reply);
            changed.addAll(copy.last().changes().keySet());
        }
        changed.removeIf(HiddenKeys::isHidden);
        for (Key key : changed) {
            assertTrue(describe(source, key).equals(describe(copy, key)), key + " differs after " + shown);
        }
        return effects;
    }

    /// Changes nothing. The source must not remove expired keys or fields without a replay.
    private static List<Reply> describe(MemoryKeys keys, Key key) {
        return Stream.of("DUMP", "PEXPIRETIME")
                .map(name -> keys.peek(Request.ofWords(name, key.name()), Client.forDatabase(key.database())))
                .toList();
    }
}
