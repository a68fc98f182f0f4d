package io.murmur.script;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Generates random scripts. The scripts pass valid and damaged input to the parsers and formatters of the Lua
/// libraries, and random expressions to the compiler.
final class RandomScripts {
    /// A Lua function that converts any value to text that does not depend on the order of a table.
    private static final String SHOW = """
        local function show(v)
          if type(v) == 'number' then return string.format('%.17g', v) end
          if type(v) == 'string' then return (v:gsub('[^ -~]', function(c) return '<' .. c:byte() .. '>' end)) end
          if type(v) ~= 'table' then return tostring(v) end
          local parts = {}
          for k, e in pairs(v) do parts[#parts + 1] = show(k) .. '=' .. show(e) end
          table.sort(parts)
          return '{' .. table.concat(parts, ',') .. '}'
        end
        local a, b, c, s = 3, -2.5, nil, '12'
        """;

    private final Random random;

    RandomScripts(Random random) {
        this.random = random;
    }

    String next() {
        String call = switch (random.nextInt(15)) {
            case 0, 1 -> "cjson.decode(" + quoted(damaged(json(3))) + ")";
            case 2 -> pick("cjson.encode cmsgpack.pack") + "(" + value(3) + ")";
            case 3 -> "cmsgpack.unpack(" + quoted(bytes(random.nextInt(8))) + ")";
            case 4 -> "cmsgpack.unpack(cmsgpack.pack(" + value(3) + "):sub(" + pick("1 1 2 3 1,-2") + "))";
            case 5 -> "struct.unpack('" + layout() + "', " + quoted(bytes(random.nextInt(30))) + ")";
            case 6 -> "struct.pack('" + layout() + "', 7, -300, 70000.5, 2^40, 1)";
            case 7 ->
                "string.format('%" + some("- + 0", 2) + some("1 7", 1) + some(".0 .3 .17", 1) + pick("e f g G s")
                        + "', " + number() + ")";
            case 8 -> "string." + pick("find match") + "(" + search() + ", " + (random.nextInt(8) - 3) + ")";
            case 9 -> "string.gsub(" + search() + ", " + pick("'<%0>' '%1%%' '%2' {a=1} string.len") + ")";
            case 10 -> "redis.call('echo', " + number() + ")";
            case 11 ->
                "tonumber('" + some("+ - 0x 0 1 7 f z . e \\032 \\009 \\028 \\000", 5) + "', " + pick("2 10 10 16 36")
                        + ")";
            case 12 -> pick("1 (-1) 0 2 0.5 math.huge") + " ^ " + pick("0 -1 0.5 math.huge -math.huge (0/0)");
            default -> expression(4);
        };
        return SHOW + "return show({" + call + "})";
    }

    private String pick(String words) {
        String[] choices = words.split(" ", -1);
        return choices[random.nextInt(choices.length)];
    }

    private String some(String words, int countMax) {
        return joined(() -> pick(words), countMax, "");
    }

    private String joined(Supplier<String> part, int countMax, String separator) {
        return Stream.generate(part).limit(random.nextInt(countMax + 1)).collect(Collectors.joining(separator));
    }

    private String layout() {
        return some("< > ! !2 !3 b B h H l L T i I i3 I7 i40 f d x s c c3 c0 ?", 5);
    }

    private String search() {
        return "'" + some("a a b B 1 ( ) - _", 9) + "', '"
                + some("a b . . %a %d %W %p [ab] [^a] [a-c%d] * + - ? ^ $ ( ) (.) (a*) () %1 %b() %f[%l] [ ] %", 5)
                + "'";
    }

    private String number() {
        return switch (random.nextInt(3)) {
            case 0 -> Long.toString(random.nextLong() >> random.nextInt(64));
            case 1 -> Double.toString(random.nextInt(4_000) / 8.0);
            default -> Double.toString(random.nextGaussian() * Math.pow(10, random.nextInt(50) - 25));
        };
    }

    private String expression(int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(7)) {
            case 0 -> pick("a a a b b c s 1 2 7 0.5");
            case 1 -> "(not " + expression(depth - 1) + " and 4 or b)";
            case 2 -> "(" + expression(depth - 1) + pick("< <= > >= == ~=") + expression(depth - 1) + ")";
            case 3 -> "(function(...) local x, y = ... return y or x, a end)(" + expression(depth - 1) + ")";
            case 4 -> "((tonumber((" + expression(depth - 1) + ")) or 5) " + pick("+ - * / % ..") + " b)";
            default -> "(" + expression(depth - 1) + " " + pick("and or") + " " + expression(depth - 1) + ")";
        };
    }

    private String value(int depth) {
        return switch (random.nextInt(depth == 0 ? 3 : 6)) {
            case 0 -> number();
            case 1 -> quoted(bytes(random.nextInt(40)));
            case 2 -> pick("true false nil cjson.null");
            case 3 -> "{[" + pick("'k' 2 20 1.5 true") + "]=" + value(depth - 1) + "}";
            default -> "{" + joined(() -> value(depth - 1), 4, ",") + "}";
        };
    }

    private String json(int depth) {
        return switch (random.nextInt(depth == 0 ? 3 : 6)) {
            case 0 -> number();
            case 1 -> '"' + some("a é \\n \\/ \\\" \\u0000 \\u20ac \\ud83d\\ude00", 4) + '"';
            case 2 -> pick("true false null 0x1f -Infinity +1 01");
            case 3 -> "{" + joined(() -> '"' + pick("a b c") + "\": " + json(depth - 1), 3, ",") + "}";
            default -> "[" + joined(() -> json(depth - 1), 4, ", ") + "]";
        };
    }

    private String damaged(String text) {
        int at = random.nextInt(text.length());
        return random.nextInt(8) == 0
                ? text.substring(0, at)
                : text.substring(0, at)
                        + some("\" \\ , : [ ] { } - . e 0 \0", 1)
                        + text.substring(at + random.nextInt(2));
    }

    private String bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static String quoted(String text) {
        return text.chars().mapToObj(letter -> "\\" + letter).collect(Collectors.joining("", "'", "'"));
    }
}
