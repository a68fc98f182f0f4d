package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.encoding.rdb.Checksums;
import io.murmur.engine.keyspace.Client;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that rejected commands change nothing.
final class RefusalsTest {
    private final MemoryKeys keys = new MemoryKeys();

    private Reply run(String command) {
        return keys.run(command.split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"DEL a elsewhere", "MSET a 1 elsewhere 2", "SORT a BY else* STORE a", "SMOVE a elsewhere where"})
    void changesNothingWhenALaterKeyIsInAnotherPartition(String command) {
        run("SADD a where");
        assertEquals(
                "CROSSSLOT", assertInstanceOf(Reply.Failure.class, run(command)).code());
        assertEquals(0, keys.last().changedBytes());
    }

    @ParameterizedTest
    @CsvSource({
        "BY, w*, on ~a +@all, true",
        "GET, w*, on ~*a +@all, true",
        "GET, w*, on %W~* +@all, true",
        "BY, nosort, on ~a +@all, false",
        "GET, w*, on ~* +@all, false"
    })
    void sortsByPatternsOnlyForUsersWithAllKeys(String option, String pattern, String rules, boolean isDenied) {
        Reply denial = Reply.error(option + " option of SORT denied due to insufficient ACL permissions.");
        assertEquals(
                isDenied ? denial : Replies.EMPTY_ARRAY,
                keys.run(Request.of("SORT", "a", option, pattern), new Client(0, false, "ann", rules)));
    }

    /// The checksum is valid, so the damaged bytes reach the parsers.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "RPUSH k a 1 bb",
                "HSET k a 1 b 2",
                "SADD k a b 3",
                "ZADD k 1 a 2.5 b",
                "PFADD k a b c",
                "XADD k 1 a 1;XADD k 2 a 2;XADD k 300 b 1 c 2;XGROUP CREATE k g 0;XREADGROUP GROUP g c STREAMS k >"
            })
    void restoresDamagedPayloadCompletelyOrNotAtAll(String commands) {
        List.of(commands.split(";", -1)).forEach(this::run);
        byte[] intact = ((Reply.Bulk) run("DUMP k")).bytes();
        Random random = new Random(1);
        int restored = 0;
        for (int round = 0; round < 3_000; round++) {
            byte[] payload = intact.clone();
            for (int left = random.nextInt(3); left >= 0; left--) {
                payload[random.nextInt(payload.length)] = (byte) random.nextInt(random.nextBoolean() ? 22 : 256);
            }
            Checksums.sign(payload);
            if (keys.run(MemoryKeys.restoring("k", payload), Client.forDatabase(0)) instanceof Reply.Failure) {
                assertEquals(0, keys.last().changedBytes());
            } else {
                restored++;
                List.of("XINFO STREAM k FULL", "XAUTOCLAIM k g d 0 -", "XADD k * a 1", "PFADD k z", "PFCOUNT k")
                        .forEach(this::run);
                assertEquals(
                        Replies.OK,
                        keys.run(
                                MemoryKeys.restoring("k", ((Reply.Bulk) run("DUMP k")).bytes()),
                                Client.forDatabase(0)));
            }
        }
        assertTrue(restored > 100 && restored < 2_900, restored + " were restored");
    }
}
