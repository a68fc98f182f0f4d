package io.murmur.engine;

import io.murmur.load.target.Ports;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyEncoder;
import io.murmur.resp.Request;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.fixture.RawClient;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/// A `redis-server` of its own for a test, with its answers as bytes and its keyspace events.
final class RealRedis implements AutoCloseable {
    static final Path PROGRAM = Path.of("/usr/bin/redis-server");

    private static final String EVENTS = "__:";
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Process server;
    private final RawClient commands;
    private final RawClient events;
    private final InputStream answers;

    RealRedis(Path folder) throws IOException {
        int port = Ports.free(1).getFirst();
        ProcessBuilder builder = new ProcessBuilder(
                PROGRAM.toString(), "--port", Integer.toString(port), "--bind", "127.0.0.1", "--save", "");
        // SORT compares by the locale.
        builder.environment().put("LC_ALL", "C");
        server = builder.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("redis.log").toFile())
                .start();
        try {
            commands = connect(port);
            events = connect(port);
            answers = new BufferedInputStream(commands.socket().getInputStream());
            events.ask("CONFIG", "SET", "notify-keyspace-events", "EAn", "sanitize-dump-payload", "yes");
            events.ask("PSUBSCRIBE", "*");
        } catch (IOException failure) {
            server.destroyForcibly().onExit().join();
            throw failure;
        }
    }

    private static RawClient connect(int port) throws IOException {
        long until = System.nanoTime() + PATIENCE_NANOS;
        while (true) {
            try {
                return new RawClient(port);
            } catch (ConnectException early) {
                if (System.nanoTime() > until) {
                    throw early;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            }
        }
    }

    byte[] ask(String... words) throws IOException {
        return ask(Request.of(words));
    }

    byte[] ask(Request request) throws IOException {
        List<Reply> words = IntStream.range(0, request.size())
                .mapToObj(i -> Reply.bulk(request.at(i)))
                .toList();
        commands.socket().getOutputStream().write(ReplyEncoder.encode(new Reply.Listing(words), RespVersion.RESP2));
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        for (int missing = 1; missing > 0; missing--) {
            StringBuilder line = new StringBuilder();
            while (line.isEmpty() || line.charAt(line.length() - 1) != '\n') {
                line.appendCodePoint(answers.read());
            }
            answer.writeBytes(line.toString().getBytes(StandardCharsets.ISO_8859_1));
            char marker = line.charAt(0);
            int count = "$*~%".indexOf(marker) < 0
                    ? -1
                    : Integer.parseInt(line.substring(1).strip());
            if (count >= 0 && marker == '$') {
                answer.writeBytes(answers.readNBytes(count + 2));
            } else if (count > 0) {
                missing += marker == '%' ? 2 * count : count;
            }
        }
        return answer.toByteArray();
    }

    /// A blocking command answers at once in a transaction.
    byte[] askWithoutWaiting(Request request) throws IOException {
        ask("MULTI");
        ask(request);
        return behindFirstLine(ask("EXEC"), 0);
    }

    /// The payload of a key that exists.
    byte[] dump(String key) throws IOException {
        return behindFirstLine(ask("DUMP", key), 2);
    }

    private static byte[] behindFirstLine(byte[] answer, int droppedAtEnd) {
        return Arrays.copyOfRange(
                answer,
                new String(answer, StandardCharsets.ISO_8859_1).indexOf('\n') + 1,
                answer.length - droppedAtEnd);
    }

    /// The events since the last call. When `expired` comes depends on the moment.
    List<String> takeEvents() throws IOException {
        List<String> found = new ArrayList<>();
        for (String one = events.ask("PING"); one.contains(EVENTS); one = events.read()) {
            found.add(one.substring(one.indexOf(EVENTS) + EVENTS.length()).replaceAll("[\",\\]]", ""));
        }
        found.removeIf(one -> one.startsWith("expired"));
        return found;
    }

    @Override
    public void close() throws IOException {
        try (commands;
                events) {
            server.destroyForcibly().onExit().join();
        }
    }
}
