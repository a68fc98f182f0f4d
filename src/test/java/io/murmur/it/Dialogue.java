package io.murmur.it;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.resp.Reply;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.RedisLogin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/// Replays the commands that the script `golden/volume/make` has recorded, and compares the replies. The recording has
/// the format of `redis-cli`, but the replay does not need that program.
final class Dialogue {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int RETRIES_MAX = 20;

    /// A longer reply is recorded as its hash.
    private static final int LINES_MAX = 1_000;

    private Dialogue() {}

    /// Sends the commands to each of `ports` in turn.
    static void assertMatches(Path recording, List<Integer> ports) throws IOException, NoSuchAlgorithmException {
        String[] exchanges = Pattern.compile("(?md)^> ").split(Files.readString(recording, ISO_8859_1), -1);
        assertEquals("", exchanges[0], "a recording begins with a command");
        for (int index = 1; index < exchanges.length; index++) {
            String command = exchanges[index].substring(0, exchanges[index].indexOf('\n'));
            int port = ports.get((index - 1) % ports.size());
            String reply = ask(port, command);
            // A transaction that was open at the kill keeps its keys locked until it has been recovered.
            for (int retry = 0;
                    retry < RETRIES_MAX && command.startsWith("EVAL ") && reply.startsWith("TRYAGAIN");
                    retry++) {
                reply = ask(port, command);
            }
            assertEquals(exchanges[index], command + "\n" + abridged(reply));
        }
    }

    /// Sends a command over a new connection, and returns what `redis-cli` would print. The command may begin with
    /// `-n DATABASE`.
    static String ask(int port, String command) throws IOException {
        List<String> words = List.of(command.split(" ", -1));
        try (RedisConnection connection = connect(port)) {
            String refusal = "";
            if (words.getFirst().equals("-n")) {
                if (connection.call("SELECT", words.get(1)) instanceof Reply.Failure failure) {
                    refusal = textOf(failure);
                }
                words = words.subList(2, words.size());
            }
            return refusal + ask(connection, String.join(" ", words));
        }
    }

    static String ask(RedisConnection connection, String command) throws IOException {
        return textOf(connection.call(command.split(" ", -1))) + "\n";
    }

    static RedisConnection connect(int port) throws IOException {
        return new RedisConnection("127.0.0.1", port, RedisLogin.NONE, TIMEOUT);
    }

    static String textOf(Reply reply) {
        return switch (reply) {
            case Reply.Simple(String text) -> text;
            case Reply.Int(long value) -> Long.toString(value);
            case Reply.Bulk bulk -> new String(bulk.bytes(), ISO_8859_1);
            case Reply.Failure failure -> failure.text() + "\n";
            case Reply.Null(), Reply.NullArray() -> "";
            case Reply.Array(List<Reply> elements) ->
                elements.stream().map(Dialogue::textOf).collect(joining("\n"));
            default -> throw new AssertionError("not a RESP2 reply: " + reply);
        };
    }

    private static String abridged(String reply) throws NoSuchAlgorithmException {
        long lines = reply.lines().count();
        if (lines <= LINES_MAX) {
            return reply;
        }
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(reply.getBytes(ISO_8859_1));
        return lines + " lines with SHA-256 " + HexFormat.of().formatHex(hash) + "\n";
    }
}
