package io.murmur.engine;

import io.murmur.engine.text.ValueCondition;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;

/// Generates random arguments for the commands and options that only Redis 8 has. There are few different values, so
/// that conditions often hold.
final class ConditionalArguments {
    /// The templates for strings. A digest of the wrong length never comes with `GET`, because Redis 8.8 then sends two
    /// replies. `SET` has no expiry time in the past, whose events differ between Redis 7.4 and 8.8.
    static final String OF_STRINGS = """
        SET key word
        SET key word comparison word | NX; XX; GET; KEEPTTL; EX seconds; PX millis; comparison word; EX 0
        SET key word digestComparison digest | GET; KEEPTTL; EX seconds; IFEQ
        SET key word | NX; XX; GET; comparison word; digestComparison digest
        SET key word digestComparison word
        DELEX key | comparison word; digestComparison digest
        DELEX key comparison word
        DELEX key digestComparison digest
        DELEX key word word | word
        DELEX key digestComparison word
        DIGEST key
        SET key noise
        SET wide0 large
        SET wide0 large comparison large
        SET wide0 large digestComparison largeDigest
        DELEX wide0 comparison large
        SETRANGE wide0 edge word
        SET wide0 noise
        APPEND wide0 noise
        DIGEST wide0
        MSETEX two key word key word | NX; XX; KEEPTTL; EX seconds; PX millis; EXAT at; PXAT atMillis; EX 0
        MSETEX 1 key word | NX; XX; KEEPTTL; GET; IFEQ word; PERSIST; EX
        MSETEX number key word key
        MSETEX 2 wide0 large key word | XX; KEEPTTL
        RPUSH key word
        MGET key key
        TTL key
        """;

    /// The templates for streams. `~` has no `LIMIT`, which Redis rounds to its nodes.
    static final String OF_STREAMS = """
        XADD stream0 newId f v
        XADD stream0 newId f member
        XADD stream newId f v
        XADD stream0 rule newId f v
        XADD stream0 MAXLEN length rule newId f v
        XADD stream rule NOMKSTREAM MINID id newId f v
        XADD stream rule rule newId f v
        XTRIM stream0 MAXLEN length rule | rule
        XTRIM stream rule MINID id
        XTRIM stream0 MAXLEN ~ length ACKED
        XTRIM stream0 MINID ~ id DELREF
        XTRIM stream rule rule | MAXLEN
        XDELEX stream0 rule IDS 3 id id id
        XDELEX stream IDS two id id | rule; IDS 1 id; IDS
        XACKDEL stream0 group rule IDS 3 id id id
        XACKDEL stream0 group ACKED IDS 4 id id id id
        XACKDEL stream group IDS two id id | rule; x
        XGROUP CREATE stream0 group 0 MKSTREAM
        XGROUP SETID stream0 group id
        XREADGROUP GROUP g0 consumer STREAMS stream0 >
        XREADGROUP GROUP group consumer COUNT 3 STREAMS stream0 >
        XREADGROUP GROUP g1 consumer NOACK COUNT 2 STREAMS stream0 >
        XACK stream0 group id id id
        XDEL stream0 id
        XPENDING stream0 group
        XRANGE stream0 - +
        SET key word
        """;

    private final Random random;

    ConditionalArguments(Random random) {
        this.random = random;
    }

    /// Returns a random argument of the given kind. A word that is not a kind is returned unchanged.
    String draw(String kind) {
        return switch (kind) {
            case "word" -> one("a", "A", "12", "");
            case "large" -> "abc".repeat(50_000) + one("a", "b");
            case "comparison" -> one("IFEQ", "ifeq", "IFNE");
            case "digestComparison" -> one("IFDEQ", "ifdeq", "IFDNE");
            case "digest" -> one(digestOf(draw("word")), digestOf("a").toUpperCase(Locale.ROOT), "z".repeat(16));
            case "largeDigest" -> digestOf(draw("large"));
            // XXH3 has different steps for seven ranges of lengths.
            case "noise" ->
                random.ints(random.nextInt(2 << random.nextInt(12)), ' ', 0x100)
                        .mapToObj(Character::toString)
                        .collect(Collectors.joining());
            case "rule" -> one("KEEPREF", "DELREF", "ACKED", "acked");
            case "length" -> Integer.toString(random.nextInt(20));
            default -> kind;
        };
    }

    private static String digestOf(String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        return ValueCondition.digestOf(bytes.length, (from, to) -> Arrays.copyOfRange(bytes, from, to));
    }

    private String one(String... of) {
        return of[random.nextInt(of.length)];
    }
}
