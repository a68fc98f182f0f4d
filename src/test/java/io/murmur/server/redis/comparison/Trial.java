package io.murmur.server.redis.comparison;

import io.murmur.resp.RespVersion;
import io.murmur.server.redis.fixture.ReplyReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One variant, sent in one way and one protocol. A trial creates the data that it needs, and afterwards reads and
/// deletes all data that the command can have changed. Its outcome therefore does not depend on other trials.
///
/// @param watched the key for [Way#WATCH]; empty for the other ways
record Trial(Variant variant, Way way, RespVersion protocol, String watched) {

    /// The replies are in their wire format.
    ///
    /// @param reply the reply to the command; or all replies, if the way has not led to exactly one
    /// @param watch `kept` or `broken`; empty if no key was watched
    /// @param data the replies that show the data after the command
    record Outcome(String reply, String watch, String data) {

        boolean isError() {
            return reply.startsWith("-") || reply.contains("\n-EXECABORT");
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
    static List<Trial> allOf(Variant variant) {
        List<String> keys = keysOf(variant);
        List<Trial> trials = new ArrayList<>();
        for (RespVersion protocol : RespVersion.values()) {
            for (Way way : Way.values()) {
                List<String> watched = way == Way.WATCH ? keys : List.of("");
                watched.forEach(key -> trials.add(new Trial(variant, way, protocol, key)));
            }
        }
        return trials;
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

    /// Returns the request that creates the keys of several trials.
    static List<String> creationOf(List<Trial> trials) {
        boolean isRandom =
                RANDOM.matcher(trials.getFirst().variant().command().name()).matches();
        return script(CREATE, trials.stream().flatMap(Trial::dataKeys), isRandom ? "single" : "several");
    }

    /// Returns the request that reads and deletes the keys of several trials. A wrong argument can make any word a key.
    static List<String> inspectionOf(List<Trial> trials) {
        Stream<String> words = trials.stream()
                .flatMap(trial -> trial.variant().words().stream().skip(1));
        return script(INSPECT, Stream.concat(trials.stream().flatMap(Trial::dataKeys), words), "");
    }

    /// Returns the requests that create the data.
    List<List<String>> preparation() {
        List<List<String>> requests = new ArrayList<>();
        String name = variant.command().name();
        if (!way.executes()) {
            return requests;
        } else if (!needsOwnConnection()) {
            requests.add(creationOf(List.of(this)));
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
        List<String> words = variant.words();
        String setProtocol = "redis.setresp(" + protocol.number() + ") ";
        return switch (way) {
            case ALONE -> List.of(words);
            case MULTI -> List.of(List.of("MULTI"), words, List.of("EXEC"));
            case SCRIPT -> List.of(join(List.of("EVAL", setProtocol + "return redis.pcall(unpack(ARGV))", "0"), words));
            case WATCH -> List.of(List.of("WATCH", watched), words, List.of("MULTI"), List.of("EXEC"));
            case GETKEYS, GETKEYSANDFLAGS -> List.of(join(List.of("COMMAND", way.name()), words));
        };
    }

    /// Returns the requests that read the data and remove it.
    List<List<String>> inspection() {
        List<List<String>> requests = new ArrayList<>();
        if (!way.executes() || needsOwnConnection()) {
            return requests;
        }
        requests.add(inspectionOf(List.of(this)));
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

    private static List<String> script(String source, Stream<String> keys, String argument) {
        List<String> distinct = keys.distinct().toList();
        return join(join(List.of("EVAL", source, Integer.toString(distinct.size())), distinct), List.of(argument));
    }

    private static List<List<String>> lines(String... lines) {
        return Stream.of(lines).map(Variant::split).toList();
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
