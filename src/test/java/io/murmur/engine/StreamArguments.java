package io.murmur.engine;

import java.util.Random;

/// Generates random arguments for stream commands. Ids grow slowly, so that most additions succeed and most other
/// commands find an entry.
final class StreamArguments {
    /// The command templates. The entries of `capped` are short and are trimmed only with `~`, so each stream node
    /// in Redis has 100 of them. The ids in `future` are ahead of the clock. Idle times are 0 or hours, so that no
    /// claim depends on timing.
    static final String TEMPLATES = """
        XADD stream newId member value
        XADD stream newId member value member member
        XADD stream newId f number
        XADD stream NOMKSTREAM newId f v | f
        XADD stream MAXLEN small newId f v
        XADD stream MINID = id newId f v
        XADD stream LIMIT small MAXLEN small | 1 f v
        XADD capped MAXLEN ~ rank 1-* f v
        XADD future * f v
        XTRIM capped MAXLEN ~ small | LIMIT small
        XTRIM stream MAXLEN small | LIMIT small; MINID id; x
        XTRIM stream MINID id
        XDEL stream id | id
        XLEN stream
        DUMP stream
        XRANGE stream edge edge | COUNT small
        XREVRANGE stream edge edge | COUNT small; COUNT
        XSETID stream id | ENTRIESADDED rank; MAXDELETEDID id
        XREAD COUNT small STREAMS stream stream from from
        XREAD BLOCK idle STREAMS stream from | from
        XREAD NOACK STREAMS stream from
        XREADGROUP GROUP group consumer COUNT small STREAMS stream >
        XREADGROUP GROUP group consumer COUNT 1 STREAMS stream stream from >
        XREADGROUP GROUP group consumer BLOCK 0 STREAMS stream from
        XREADGROUP GROUP group consumer NOACK STREAMS stream from | from
        XGROUP CREATE stream group 0 MKSTREAM
        XGROUP CREATE stream group from | MKSTREAM; ENTRIESREAD small
        XGROUP SETID stream group from | ENTRIESREAD small
        XGROUP DESTROY stream g1
        XGROUP CREATECONSUMER stream group consumer
        XGROUP DELCONSUMER stream group consumer
        XACK stream group id | id
        XPENDING stream group
        XPENDING stream group edge edge small | consumer
        XPENDING stream group IDLE idle - + small | consumer
        XCLAIM stream group consumer idle id id | FORCE; JUSTID; IDLE 9000000; TIME small; RETRYCOUNT small; LASTID id
        XAUTOCLAIM stream group consumer idle edge | COUNT small; JUSTID
        XINFO STREAM stream | FULL; COUNT small
        XINFO STREAM stream FULL
        XINFO GROUPS stream
        XINFO CONSUMERS stream group
        COPY stream key | REPLACE
        """;

    private static final String GREATEST = "18446744073709551615";

    private final Random random;
    private int added;

    StreamArguments(Random random) {
        this.random = random;
    }

    /// Returns a random argument of the given kind. A word that is not a kind is returned unchanged.
    String draw(String kind) {
        return switch (kind) {
            case "newId" ->
                random.nextInt(10) == 0 ? one("0", "0-*", "x", "-", "1-*-*") : ++added / 2 + one("-*", "-*", "-1", "");
            case "id" ->
                random.nextInt(30) == 0
                        ? one("0", "x", "+", "1-", "007", "1-*", "2-" + GREATEST)
                        : Math.max(0, added / 2 - random.nextInt(6)) + one("", "-0", "-1");
            case "edge" ->
                one("-", "+", "-", "+", draw("id"), "(" + draw("id"), one("(0-0", "(" + GREATEST + "-" + GREATEST));
            case "from" -> one("$", ">", "0", "+", draw("id"));
            case "group" -> one("g0", "g0", "g0", "g1");
            case "consumer" -> "c" + random.nextInt(3);
            case "idle" -> one("0", "0", "0", "-1", "3600000", "x");
            default -> kind;
        };
    }

    private String one(String... of) {
        return of[random.nextInt(of.length)];
    }
}
