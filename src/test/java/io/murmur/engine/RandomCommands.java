package io.murmur.engine;

import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.machine.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/// Generates random commands whose arguments are valid, at a limit, or invalid.
///
/// A template names the kind of each argument. A `|` is followed by a list of options, some of which are chosen at
/// random. These arguments are never generated:
///
/// - hexadecimal floats
/// - numbers far below the range of `BITFIELD`, which Redis saturates to the maximum
/// - lifetimes so short that a key would expire during the test
final class RandomCommands {

    private static final String[] TEMPLATES = {
        "GET key",
        "SET key value | NX; XX; GET; KEEPTTL; EX seconds; PX millis; EXAT at; PXAT atMillis; EX oddSeconds",
        "SETNX key value",
        "SETEX key seconds value",
        "PSETEX key millis value",
        "SETEX key oddSeconds value",
        "GETSET key value",
        "GETDEL key",
        "GETEX key | EX seconds; PX millis; EXAT at; PXAT atMillis; PERSIST",
        "MGET key key key",
        "MSET key value key value",
        "MSET key value key",
        "MSETNX key value key value",
        "APPEND key value",
        "STRLEN key",
        "GETRANGE key small small",
        "SUBSTR key small small",
        "SETRANGE key small value",
        "LCS key key | LEN; IDX; MINMATCHLEN small; WITHMATCHLEN",
        "INCR key",
        "DECR key",
        "INCRBY key number",
        "DECRBY key number",
        "INCRBYFLOAT key float",
        "SETBIT key place bit",
        "GETBIT key place",
        "BITCOUNT key",
        "APPEND bits value",
        "BITCOUNT bits small small",
        "BITCOUNT bits small small unit",
        "BITCOUNT key small small | unit",
        "BITCOUNT key small",
        "BITPOS key bit small | small; unit",
        "GETBIT key far",
        "BITFIELD_RO key GET type far",
        "BITPOS bits bit",
        "BITPOS bits bit small",
        "BITPOS bits bit small small",
        "BITPOS bits bit small small unit",
        "BITOP operation key key key",
        "BITOP operation key key",
        "BITOP NOT key key",
        "BITFIELD key | GET type offset; SET type offset amount; INCRBY type offset amount; OVERFLOW overflow",
        "BITFIELD_RO key | GET type offset; GET type offset; SET type offset amount",
        "DEL key key",
        "UNLINK key",
        "EXISTS key key key",
        "TOUCH key key",
        "TYPE key",
        "RENAME key key",
        "RENAMENX key key",
        "COPY key key | REPLACE; DB 0",
        "EXPIRE key seconds | NX; XX; GT; LT",
        "PEXPIRE key millis | NX; XX; GT; LT",
        "EXPIREAT key at | NX; XX; GT; LT",
        "PEXPIREAT key atMillis | NX; XX; GT; LT",
        "EXPIRE key oddSeconds",
        "PERSIST key",
        "TTL key",
        "PTTL key",
        "EXPIRETIME key",
        "PEXPIRETIME key",
    };

    /// The templates for collections. In the sorted set `lex` all members have the same score, and in `rising` the
    /// scores increase with the names. Otherwise their order by name would be undefined.
    private static final String[] OF_COLLECTIONS = """
        LPUSH list members
        RPUSH list members
        LPUSHX list member
        RPUSHX list member member
        LPOP list | small
        RPOP list | small
        BLPOP list list timeout
        BRPOP list timeout
        LMPOP two list list side | COUNT small
        BLMPOP timeout two list list side | COUNT small
        RPOPLPUSH list list
        BRPOPLPUSH list list timeout
        LMOVE list list side side
        BLMOVE list list side side timeout
        LLEN list
        DUMP list
        DUMP hash
        DUMP set
        DUMP zset
        LINDEX list rank
        LSET list rank member
        LRANGE list rank rank
        LTRIM list rank rank
        LINSERT list beside member member
        LREM list small member
        LPOS list member | RANK rank; COUNT small; MAXLEN small
        COPY list list | REPLACE
        HSET hash members
        HMSET hash member value | member value
        HSETNX hash member value
        HGET hash member
        HMGET hash members
        HEXISTS hash member
        HSTRLEN hash member
        HDEL hash members
        HLEN hash
        HGETALL hash
        HKEYS hash
        HVALS hash
        HINCRBY hash member number
        HINCRBYFLOAT hash member float
        HRANDFIELD hash all | WITHVALUES
        HSCAN hash cursor COUNT 100000 | MATCH m1*; COUNT 0; NOVALUES
        RENAME hash hash
        SADD set members
        SREM set members
        SCARD set
        SISMEMBER set member
        SMISMEMBER set members
        SMEMBERS set
        SMOVE set set member
        SPOP set all
        SRANDMEMBER set all
        SSCAN set cursor COUNT 100000 | MATCH *2; MATCH; NOVALUES
        SUNION set | set
        SINTER set | set
        SDIFF set | set
        SUNIONSTORE set set | set
        SINTERSTORE set set | set
        SDIFFSTORE set set | set
        SINTERCARD two set set | LIMIT small
        ZADD zset scored
        ZADD zset flag score member | score member
        ZADD zset flag flag score member
        ZINCRBY zset score member
        ZREM zset members
        ZCARD zset
        ZSCORE zset member
        ZMSCORE zset members
        ZRANK zset member | WITHSCORE
        ZREVRANK zset member | WITHSCORE; WITHSCORES
        ZPOPMIN zset | small
        ZPOPMAX zset | small
        BZPOPMIN zset zset timeout
        BZPOPMAX zset timeout
        ZMPOP two zset zset end | COUNT small
        BZMPOP timeout two zset zset end | COUNT small
        ZRANDMEMBER zset all | WITHSCORES
        ZSCAN zset cursor COUNT 100000 | MATCH m?
        ZRANGE zset rank rank | REV; WITHSCORES; BYSCORE; LIMIT small small
        ZRANGE zset bound bound BYSCORE | REV; WITHSCORES; LIMIT small small
        ZRANGESTORE zset zset rank rank | REV; WITHSCORES; BYSCORE; LIMIT small small
        ZREVRANGE zset rank rank | WITHSCORES; REV
        ZRANGEBYSCORE zset bound bound | WITHSCORES; LIMIT small small
        ZREVRANGEBYSCORE zset bound bound | WITHSCORES; LIMIT small small
        ZCOUNT zset bound bound
        ZREMRANGEBYRANK zset rank rank
        ZREMRANGEBYSCORE zset bound bound
        ZADD lex 0 member 0 member 0 member
        ZRANGE lex name name BYLEX | REV; WITHSCORES; LIMIT small small
        ZRANGEBYLEX lex name name | LIMIT small small
        ZREVRANGEBYLEX lex name name | LIMIT small small
        ZADD rising 1 m1 2 m2 2 m20 3 m3 4 m4 5 m5
        ZRANGEBYLEX rising name name | LIMIT small small
        ZREVRANGEBYLEX rising name name
        ZREMRANGEBYLEX rising name name
        ZLEXCOUNT lex name name
        ZREMRANGEBYLEX lex name name
        ZUNION two zset set | WEIGHTS score score; AGGREGATE aggregate; WITHSCORES
        ZINTER two zset zset | WEIGHTS score score; AGGREGATE aggregate; WITHSCORES
        ZDIFF two zset zset | WITHSCORES; AGGREGATE SUM
        ZUNIONSTORE zset two zset zset | WEIGHTS score score; AGGREGATE aggregate
        ZINTERSTORE zset two zset set | WEIGHTS score score; WITHSCORES
        ZDIFFSTORE zset two zset set
        ZINTERCARD two zset zset | LIMIT small
        """.lines().toArray(String[]::new);

    /// The templates for sorting and HyperLogLogs. They leave out `BY` with `ALPHA`, and a set that is not sorted,
    /// because Redis does not define the order in these cases.
    private static final String OF_SORTING_AND_SKETCHES = """
        RPUSH list rank rank bit
        SADD set rank bit
        ZADD zset score rank score bit
        MSET w0 rank w1 float w2 value w-1 rank
        HSET h1 f rank
        SORT list | order; ALPHA; LIMIT rank rank; GET pattern; STORE list; LIMIT
        SORT set | order; ALPHA; LIMIT rank rank; GET pattern; STORE key
        SORT_RO zset | order; ALPHA; LIMIT rank rank; GET pattern; STORE key
        SORT list0 BY pattern | order; LIMIT rank rank; GET pattern
        SORT zset0 BY pattern | order; LIMIT rank rank; GET pattern
        SORT set BY pattern STORE list | order; LIMIT rank rank; GET pattern
        PFADD sketch | visitors; member
        PFCOUNT sketch | sketch; bits
        PFMERGE sketch | sketch
        PFCOUNT key
        DUMP sketch
        DUMP key
        RESTORE key ttl payload | REPLACE; IDLETIME small; x
        RESTORE-ASKING key atMillis payload ABSTTL | REPLACE; FREQ number
        RESTORE key 0 payload FREQ 1 IDLETIME 1
        OBJECT ENCODING key
        OBJECT REFCOUNT list
        OBJECT IDLETIME never-written
        MEMORY USAGE zset | SAMPLES small; x
        MOVE key database
        """;

    /// The templates for strings that are large enough to be split into chunks.
    private static final String OF_LARGE_STRINGS = """
        SET wide long | NX; XX; GET; KEEPTTL; EX seconds; EXAT at
        APPEND wide value
        APPEND wide long
        SETRANGE wide edge value
        SETRANGE wide edge long
        SETBIT wide edgeBit bit
        GETBIT wide edgeBit
        GETRANGE wide edge edge
        STRLEN wide
        BITCOUNT wide
        BITCOUNT wide edgeBit edgeBit unit
        BITPOS wide bit | edge
        BITPOS wide bit edgeBit edgeBit unit
        BITFIELD wide | GET type edgeBit; SET type edgeBit amount; INCRBY type edgeBit amount; OVERFLOW overflow
        BITOP operation wide wide wide
        BITOP NOT wide wide
        MGET wide key
        GETEX wide | EX seconds; PERSIST
        GETDEL wide
        EXPIRE wide seconds
        TTL wide
        RENAME wide wide
        COPY wide wide | REPLACE
        DUMP wide
        TYPE wide
        INCR wide
        PFCOUNT wide
        SORT wide
        LPUSH wide value
        """;

    /// A `DUMP` payload whose checksum happens to be valid text. All arguments here must be text.
    private static final String PAYLOAD = IntStream.range(0, 100_000)
            .mapToObj(i -> DumpWriter.write(new Content.Text(Value.of("v" + i))))
            .map(bytes -> new String(bytes, StandardCharsets.ISO_8859_1))
            .filter(text -> text.chars().allMatch(letter -> letter < 128))
            .findFirst()
            .orElseThrow();

    private static final String[] VALUES = {
        "",
        "0",
        "1",
        "-1",
        "41",
        "007",
        " 5",
        "5 ",
        "+5",
        "9223372036854775807",
        "-9223372036854775808",
        "3.25",
        "1e3",
        "abc",
        "ohmytext",
        "mynewtext",
        "aaaaaaaaaaaaaaaaaaaa",
        "nan",
        "inf",
        "10.5",
        "0.1",
        "1234567.1",
    };
    private static final String[] NUMBERS = {
        "0",
        "1",
        "-1",
        "7",
        "255",
        "-129",
        "100000",
        "9223372036854775807",
        "-9223372036854775808",
        "9223372036854775808",
        "x",
        "1.5",
        "",
        "-0",
        "03",
    };
    private static final String[] FLOATS = {
        "0",
        "0.1",
        "0.2",
        "-0.1",
        "1e2",
        "5.0e3",
        "-1e-5",
        "3.14159",
        "1e17",
        "123456789.123456789",
        "inf",
        "-inf",
        "nan",
        "x",
        "",
        " 1",
        "1.",
        ".5",
        "1e-30",
        "-1e-18",
        "1e18",
    };
    private static final String[] TYPES = {
        "u1", "u2", "u8", "i8", "u16", "i5", "i64", "u63", "i63", "u64", "i65", "u0", "x8", "i", "i1",
    };

    /// The templates, grouped by family of commands.
    static final List<List<String>> FAMILIES = List.of(
            List.of(TEMPLATES),
            List.of(OF_COLLECTIONS),
            OF_SORTING_AND_SKETCHES.lines().toList(),
            OF_LARGE_STRINGS.lines().toList(),
            GeoArguments.TEMPLATES.lines().toList(),
            StreamArguments.TEMPLATES.lines().toList());

    /// The templates that only Redis 8 understands.
    static final List<List<String>> FAMILIES_OF_REDIS_8 = List.of(
            ConditionalArguments.OF_STRINGS.lines().toList(),
            ConditionalArguments.OF_STREAMS.lines().toList());

    private final Random random;
    private final List<List<String>> families;
    private final ConditionalArguments conditions;
    private final Set<Long> spans = new HashSet<>();
    private final StreamArguments streams;
    private final GeoArguments places;
    private final List<String> favourite;
    private final Deque<String> opening =
            new ArrayDeque<>(List.of("SET bits begin", "XADD future 99999999999999-18446744073709551613 f v"));

    RandomCommands(Random random) {
        this(random, FAMILIES);
    }

    RandomCommands(Random random, List<List<String>> families) {
        this.random = random;
        this.families = families;
        this.conditions = new ConditionalArguments(random);
        this.places = new GeoArguments(random);
        this.streams = new StreamArguments(random);
        // Most commands of a sequence come from one family, so that they build on each other.
        // As the first draw, `nextInt(2)` would return 1 for every small seed.
        this.favourite = families.get((random.nextInt() >>> 1) % families.size());
    }

    List<String> next() {
        List<String> family = random.nextInt(4) == 0 ? families.get(random.nextInt(families.size())) : favourite;
        String template = opening.isEmpty() ? family.get(random.nextInt(family.size())) : opening.remove();
        String[] parts = template.split(" \\| ", -1);
        List<String> command = new ArrayList<>();
        draw(parts[0], command);
        for (int options = parts.length == 1 ? 0 : random.nextInt(4); options > 0; options--) {
            draw(one(parts[1].split("; ", -1)), command);
        }
        return command;
    }

    private void draw(String kinds, List<String> into) {
        for (String kind : kinds.split(" ", -1)) {
            switch (kind) {
                case "members" -> drawSeveral("member", into);
                case "visitors" -> drawSeveral("visitor visitor visitor", into);
                case "scored" -> drawSeveral("rank member", into);
                default -> into.add(argument(kind));
            }
        }
    }

    /// Draws several arguments. Occasionally there are so many that a collection needs several pages.
    private void drawSeveral(String kinds, List<String> into) {
        for (int left = 1 + random.nextInt(random.nextInt(3) == 0 ? 400 : 6); left > 0; left--) {
            draw(kinds, into);
        }
    }

    private String argument(String kind) {
        long nowSeconds = System.currentTimeMillis() / 1000;
        return switch (kind) {
            case "key" -> "k" + random.nextInt(4);
            case "list", "hash", "set", "zset", "stream" ->
                random.nextInt(10) == 0 ? argument("key") : kind + random.nextInt(2);
            case "member" ->
                random.nextInt(30) == 0
                        ? one("", "7", "-3", "long".repeat(400))
                        : "m" + random.nextInt(random.nextBoolean() ? 6 : 300);
            case "rank" -> Integer.toString(random.nextBoolean() ? random.nextInt(-4, 5) : random.nextInt(-200, 200));
            case "score" -> random.nextBoolean() ? one(FLOATS) : argument("rank");
            case "bound" ->
                one("", "(") + (random.nextInt(4) == 0 ? one("-inf", "+inf", "0.1", "x", "") : argument("rank"));
            case "name" -> random.nextInt(3) == 0 ? one("-", "+", "-", "+", "m") : one("[", "(") + argument("member");
            case "two" -> random.nextInt(8) == 0 ? one("0", "1", "3", "9", "x") : "2";
            case "all" -> one("100000", "100000", "0", "x");
            case "cursor" -> one("0", "0", "0", "x");
            case "timeout" -> one("0", "1", "0.5", "2", "-1", "x");
            case "side" -> one("LEFT", "RIGHT", "left", "right", "UP");
            case "beside" -> one("BEFORE", "AFTER", "after", "NEAR");
            case "end" -> one("MIN", "MAX", "min", "max", "MID");
            case "flag" -> one("NX", "XX", "GT", "LT", "CH", "INCR");
            case "aggregate" -> one("SUM", "MIN", "max", "AVG");
            case "value" -> one(VALUES);
            case "number" -> one(NUMBERS);
            // A small positive number would make the key expire during the test.
            case "oddSeconds" -> one(NUMBERS).replaceFirst("^[1-9]\\d{0,2}$", "100000");
            case "amount" -> one("0", "1", "-1", "7", "255", "-129", "100000", "x");
            case "float" -> one(FLOATS);
            case "small" -> random.nextInt(20) == 0 ? one(NUMBERS) : Integer.toString(random.nextInt(40) - 20);
            case "place" -> random.nextInt(20) == 0 ? "-1" : Integer.toString(random.nextInt(200));
            case "far" -> one("4294967295", "4294967296", "#536870911", "#4294967295", "134217728");
            case "wide" -> kind + random.nextInt(2);
            case "long" -> one("abc", "\0\0x", "\0\0\0").repeat(random.nextInt(60_000));
            case "edge" -> Integer.toString(4_096 * random.nextInt(24) + random.nextInt(-3, 4));
            case "edgeBit" -> Integer.toString(8 * 4_096 * random.nextInt(24) + random.nextInt(-20, 20));
            case "offset" -> (random.nextBoolean() ? "#" : "") + random.nextInt(20);
            case "bit" -> random.nextInt(20) == 0 ? "2" : Integer.toString(random.nextInt(2));
            case "unit" -> one("BYTE", "BIT", "bit");
            case "operation" -> one("AND", "OR", "XOR", "xor", "NAND");
            case "overflow" -> one("WRAP", "SAT", "FAIL", "fail", "NONE");
            case "type" -> one(TYPES);
            case "seconds" -> Long.toString(span());
            case "millis" -> Long.toString(1_000 * span());
            case "at" -> Long.toString(random.nextInt(5) == 0 ? 1 : nowSeconds + span());
            case "atMillis" -> Long.toString(random.nextInt(5) == 0 ? 1 : (nowSeconds + span()) * 1_000);
            case "sketch" -> kind + random.nextInt(3);
            case "visitor" -> "v" + random.nextInt(100_000);
            case "pattern" -> one("#", "w*", "h*->f", "h*", "w*->", "nosort");
            case "ttl" -> one("0", "0", "-1", "x", argument("millis"));
            case "payload" -> one(PAYLOAD, PAYLOAD, PAYLOAD, "", "x" + PAYLOAD);
            case "database" -> one("0", "1", "2", "-1", "x");
            default -> places.draw(streams.draw(conditions.draw(kind)));
        };
    }

    /// Returns a number of seconds that is far from all earlier results. The order of two expiry times must not
    /// depend on when the commands run.
    private long span() {
        long span;
        do {
            span = 100L * (10 + random.nextInt(10_000));
        } while (!spans.add(span));
        return span;
    }

    private String one(String... of) {
        return of[random.nextInt(of.length)];
    }
}
