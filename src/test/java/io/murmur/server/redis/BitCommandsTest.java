package io.murmur.server.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.server.redis.fixture.ServerFixture;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/// Tests that bit commands reply as Redis 7.0 does. The expected replies in the tables come from Redis.
@Execution(ExecutionMode.CONCURRENT)
class BitCommandsTest {

    private static String answer(String command) throws Exception {
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory());
                Jedis jedis = new Jedis("127.0.0.1", fixture.port())) {
            jedis.set(SafeEncoder.encode("f"), new byte[] {0, 0x0F, -1});
            jedis.set(SafeEncoder.encode("z"), new byte[] {-1, -1});
            jedis.set(SafeEncoder.encode("b"), "foo\u00FFbar".getBytes(StandardCharsets.ISO_8859_1));
            jedis.set("e", "");
            jedis.sadd("s", "member");
            jedis.pfadd("h", "member");
            String[] words = command.split(" ", -1);
            byte[][] arguments = new byte[words.length - 1][];
            for (int i = 1; i < words.length; i++) {
                arguments[i - 1] = SafeEncoder.encode(words[i]);
            }
            return String.valueOf(jedis.sendCommand(Protocol.Command.valueOf(words[0]), arguments));
        } catch (JedisDataException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GETBIT f 11, 0",
        "GETBIT f 12, 1",
        "GETBIT f 4294967295, 0",
        "GETBIT none 0, 0",
        "BITCOUNT b, 34",
        "BITCOUNT b 0 -1, 34",
        "BITCOUNT b 1 -1, 30",
        "BITCOUNT b 0 0 byte, 4",
        "BITCOUNT b 5 30 bit, 21",
        "BITCOUNT b -2 -1, 7",
        "BITCOUNT b -1 -2, 0",
        "BITCOUNT b -16 -9 bit, 3",
        "BITCOUNT b -100 -50, 4",
        "BITCOUNT b 1 100, 30",
        "BITCOUNT b 3 3 bit, 0",
        "BITCOUNT e, 0",
        "BITCOUNT none, 0",
        "BITPOS f 1, 12",
        "BITPOS f 1 0 0, -1",
        "BITPOS f 0 1, 8",
        "BITPOS f 0 2, 24",
        "BITPOS f 0 2 2, -1",
        "BITPOS f 1 2 3 byte, 16",
        "BITPOS f 1 13 100 bit, 13",
        "BITPOS f 0 12 100 bit, -1",
        "BITPOS f 1 -100 -1, 12",
        "BITPOS z 0, 16",
        "BITPOS z 0 0 -1, -1",
        "BITPOS z 0 1, 16",
        "BITPOS z 0 2, -1",
        "BITPOS z 1 -1 -5, -1",
        "BITPOS z 1 -4 -5, 0",
        "BITPOS e 0, -1",
        "BITPOS e 1, -1",
        "BITPOS none 0, 0",
        "BITPOS none 1, -1",
    })
    void repliesMatchRedis(String command, String answer) throws Exception {
        assertEquals(answer, answer(command));
    }

    @ParameterizedTest
    @CsvSource({
        "GETBIT f 4294967296, ERR bit offset is not an integer or out of range",
        "GETBIT f -1, ERR bit offset is not an integer or out of range",
        "GETBIT f x, ERR bit offset is not an integer or out of range",
        "BITCOUNT f 1, ERR syntax error",
        "BITCOUNT f 0 1 x, ERR syntax error",
        "BITPOS f 2, ERR The bit argument must be 1 or 0.",
        "BITPOS f 0 0 1 BIT x, ERR syntax error",
        "BITCOUNT s, WRONGTYPE Operation against a key holding the wrong kind of value",
    })
    void errorsMatchRedis(String command, String complaint) throws Exception {
        assertEquals(complaint, answer(command));
    }

    /// A HyperLogLog has the same bytes as in Redis: `HYLL`, followed by the registers.
    @Test
    void readsTheBitsOfAHyperLogLog() throws Exception {
        assertEquals("1", answer("GETBIT h 1"));
    }
}
