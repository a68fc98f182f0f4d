package io.murmur.server.redis.comparison;

import io.murmur.access.KnownCommands;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Request;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.command.CommandKeys;
import io.murmur.server.redis.fixture.ReplyReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One variant, sent in one way and one protocol. A trial creates the data that it needs, and afterwards reads and
/// deletes all data that the command can have changed. Its outcome therefore does not depend on other trials.
///
/// @param watched the key for [Way#WATCH]; empty for the other ways
record Trial(Variant variant, Placement placement, Way way, RespVersion protocol, String watched) {

    /// The replies are in their wire format.
    ///
    /// @param reply the reply to the command; or all replies, if the way has not led to exactly one
    /// @param watch `kept` or `broken`; empty if no key was watched
    /// @param data the replies that show the data after the command
    record Outcome(String reply, String watch, String data) {

        boolean isError() {
            return reply.startsWith("-") || reply.contains("\n-EXECABORT") || reply.startsWith("+QUEUED\r\n-");
        }
    }

    private static final String CREATE = withoutComments(Resources.read("create.lua"));
    private static final String INSPECT = withoutComments(Resources.read("inspect.lua"));
    private static final Pattern KEY =
            Pattern.compile("(string|number|numbers|list|hash|z?set|stream|hll|places)2?|wide|missing|target");

    /// The commands that choose elements or keys at random. They get only one to choose from.
    private static final Pattern RANDOM = Pattern.compile("SPOP|.?RAND.*");

    private static final Pattern USES_ALL_KEYS = Pattern.compile("KEYS|SCAN|DBSIZE|FLUSH.*|SWAPDB");

    private static String withoutComments(String script) {
        return script.replaceAll("(?m)^ *(--.*\n)?", "");
    }

    /// Returns the trials of a variant: each way in both protocols, and [Way#WATCH] for each key.
    static List<Trial> allOf(Variant variant, Placement placement) {
        List<String> keys = keysOf(variant);
        List<Trial> trials = new ArrayList<>();
        for (RespVersion protocol : RespVersion.values()) {
            for (Way way : Stream.of(Way.values()).filter(placement::allows).toList()) {
                List<String> watched = way == Way.WATCH ? keys : List.of("");
                watched.forEach(key -> trials.add(new Trial(variant, placement, way, protocol, key)));
            }
        }
        return trials;
    }

    static Trial aloneOf(Variant variant, Placement placement) {
        return new Trial(variant, placement, Way.ALONE, RespVersion.RESP2, "");
    }

    /// Returns false if the trial would only repeat one on keys of one slot.
    boolean isDistinct() {
        return placement != Placement.SPREAD
                || USES_ALL_KEYS.matcher(variant.command().name()).matches()
                || usedKeys().distinct().count() > 1;
    }

    private static List<String> keysOf(Variant variant) {
        if (USES_ALL_KEYS.matcher(variant.command().name()).matches()) {
            return List.of("string", "list2", "set", "missing");
        }
        List<String> named = variant.words().stream()
                .filter(KEY.asMatchPredicate())
                .distinct()
                .toList();
        return named.isEmpty() ? List.of("string") : named;
    }

    /// Returns whether the command may change its connection, or have other than one reply.
    boolean needsOwnConnection() {
        Syntax command = variant.command();
        return way.executes()
                && (List.of("connection", "pubsub", "transactions").contains(command.group())
                        || command.name().equals("MONITOR"));
    }

    /// Returns whether the command uses no other state than the keys that it names.
    boolean usesOnlyItsKeys() {
        Syntax command = variant.command();
        return way.executes()
                && !needsOwnConnection()
                && !List.of("server", "cluster", "scripting").contains(command.group())
                && !RANDOM.matcher(command.name()).matches()
                && !USES_ALL_KEYS.matcher(command.name()).matches();
    }

    /// Returns the requests that create the keys of several trials.
    static List<List<String>> creationOf(List<Trial> trials) {
        boolean isRandom =
                RANDOM.matcher(trials.getFirst().variant().command().name()).matches();
        return trials.getFirst()
                .scripts(CREATE, trials.stream().flatMap(Trial::dataKeys), isRandom ? "single" : "several");
    }

    /// Returns the requests that read and delete the keys of several trials.
    static List<List<String>> inspectionOf(List<Trial> trials) {
        Trial first = trials.getFirst();
        List<List<String>> requests = first.scripts(INSPECT, trials.stream().flatMap(Trial::usedKeys), "");
        if (!first.placement().isLeaderless()
                || !List.of("COPY", "MOVE").contains(first.variant().command().name())) {
            return requests;
        }
        // A script on leaderless keys cannot use those of another database.
        return Stream.of(requests, lines("SELECT 1"), requests, lines("SELECT 0"))
                .flatMap(List::stream)
                .toList();
    }

    /// Returns the requests that create the data.
    List<List<String>> preparation() {
        List<List<String>> requests = new ArrayList<>();
        String name = variant.command().name();
        if (!way.executes()) {
            return requests;
        } else if (!needsOwnConnection()) {
            requests.addAll(creationOf(List.of(this)));
        }
        if (name.matches("ACL .*|CLIENT KILL")) {
            requests.addAll(lines("ACL DELUSER ann x", "ACL SETUSER ann on nopass ~* &* +@all", "ACL LOG RESET"));
        } else if (name.matches("EVALSHA.*|SCRIPT .*")) {
            requests.addAll(lines("SCRIPT FLUSH", "SCRIPT LOAD `" + Samples.SCRIPT + "`"));
        } else if (name.matches("FCALL.*|FUNCTION .*")) {
            requests.addAll(lines("FUNCTION FLUSH", "FUNCTION LOAD `" + Samples.LIBRARY + "`"));
        }
        return requests;
    }

    /// Returns the requests that send the variant in this way.
    List<List<String>> requests() {
        List<String> words = placedWords();
        String script = "redis.setresp(" + protocol.number() + ") return redis.pcall(unpack(ARGV))";
        return switch (way) {
            case ALONE -> List.of(words);
            case MULTI -> List.of(List.of("MULTI"), words, List.of("EXEC"));
            case SCRIPT -> List.of(script(script, placement.isLeaderless() ? usedKeys() : Stream.empty(), words));
            case WATCH ->
                List.of(List.of("WATCH", placement.nameOf(watched)), words, List.of("MULTI"), List.of("EXEC"));
            case GETKEYS, GETKEYSANDFLAGS -> List.of(join(List.of("COMMAND", way.name()), words));
        };
    }

    /// Returns the requests that read the data and remove it.
    List<List<String>> inspection() {
        List<List<String>> requests = new ArrayList<>();
        if (!way.executes() || needsOwnConnection()) {
            return requests;
        }
        requests.addAll(inspectionOf(List.of(this)));
        String name = variant.command().name();
        if (name.matches("ACL (SET|DEL)USER")) {
            requests.addAll(lines("ACL USERS", "ACL GETUSER ann", "ACL DELUSER x"));
        } else if (name.equals("CONFIG SET")) {
            requests.addAll(lines("CONFIG GET notify-keyspace-events", "CONFIG SET notify-keyspace-events ``"));
        } else if (name.startsWith("SCRIPT ")) {
            requests.addAll(lines("SCRIPT EXISTS " + Samples.SCRIPT_DIGEST));
        } else if (name.startsWith("FUNCTION ")) {
            requests.addAll(lines(
                    "FUNCTION LIST LIBRARYNAME library WITHCODE",
                    "FUNCTION LIST LIBRARYNAME other WITHCODE",
                    "FUNCTION LIST LIBRARYNAME restored WITHCODE"));
        }
        return requests;
    }

    /// @param replies the replies to [#requests]
    /// @param data the replies to [#inspection]
    Outcome outcomeOf(List<String> replies, List<String> data) throws IOException {
        String reply = String.join("", replies);
        String watch = "";
        if (way == Way.MULTI && reply.startsWith("+OK\r\n+QUEUED\r\n*1\r\n") && replies.size() == 3) {
            reply = ReplyReader.elementsOf(replies.getLast()).getFirst();
        } else if (way == Way.MULTI && reply.startsWith("+OK\r\n")) {
            reply = reply.substring("+OK\r\n".length());
        } else if (way == Way.WATCH && replies.size() == 4 && replies.get(2).equals("+OK\r\n")) {
            reply = replies.get(1);
            String exec = replies.getLast();
            String aborted = protocol == RespVersion.RESP2 ? "*-1\r\n" : "_\r\n";
            watch = exec.equals(aborted) ? "broken" : exec.replace("*0\r\n", "kept");
        }
        return new Outcome(reply, watch, String.join("", data));
    }

    private Stream<String> dataKeys() {
        boolean usesWeights = variant.words().contains("weight*");
        return join(keysOf(variant), usesWeights ? List.of("weight1", "weight2", "weight3") : List.of()).stream();
    }

    /// Returns the keys that the command may use. A wrong argument can make any word a key. For leaderless keys, each
    /// key is a read of its own, so only the words that Murmur takes as keys count.
    private Stream<String> usedKeys() {
        List<String> words = variant.words();
        return Stream.concat(
                dataKeys(),
                placement.isLeaderless()
                        ? keyPositions().stream().map(words::get)
                        : words.stream().skip(1));
    }

    private List<Integer> keyPositions() {
        CommandFacts facts = KnownCommands.TABLE.find(variant.command().name());
        Request request = Request.of(variant.words().toArray(String[]::new));
        return facts != null && facts.acceptsArgumentCount(request.size())
                ? CommandKeys.positionsOf(facts, request)
                : List.of();
    }

    /// Returns the words of the variant, with the names that its keys and patterns have in this placement.
    private List<String> placedWords() {
        List<String> words = variant.words();
        if (!placement.isLeaderless()
                || USES_ALL_KEYS.matcher(variant.command().name()).matches()) {
            return words;
        }
        List<Integer> positions = keyPositions();
        return IntStream.range(0, words.size())
                .mapToObj(i -> positions.contains(i)
                                || KEY.matcher(words.get(i)).matches()
                                || words.get(i).startsWith("weight*")
                        ? placement.nameOf(words.get(i))
                        : words.get(i))
                .toList();
    }

    /// Returns the requests that run a script on these keys: one for all keys, or one for each if their slots differ.
    private List<List<String>> scripts(String source, Stream<String> keys, String argument) {
        List<String> arguments = List.of(argument, placement.isLeaderless() ? "leaderless" : "raft");
        return placement == Placement.SPREAD
                ? keys.distinct()
                        .map(key -> script(source, Stream.of(key), arguments))
                        .toList()
                : List.of(script(source, keys, arguments));
    }

    private List<String> script(String source, Stream<String> keys, List<String> arguments) {
        List<String> names = keys.distinct().map(placement::nameOf).toList();
        return join(join(List.of("EVAL", source, Integer.toString(names.size())), names), arguments);
    }

    private static List<List<String>> lines(String... lines) {
        return Stream.of(lines).map(Variant::split).toList();
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
