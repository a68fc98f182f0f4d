package io.murmur.server.redis.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.KnownCommands;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.Retention;
import io.murmur.engine.Engine;
import io.murmur.engine.stream.Effect;
import io.murmur.engine.stream.FeedEntry;
import io.murmur.machine.Value;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.RealRedis;
import io.murmur.server.redis.fixture.RealRedis.Release;
import io.murmur.testing.Tier;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Runs the generated variants of all writes, replays their change feed into a real Redis, and compares the keys.
/// The variants include those of Redis 8, but their effects must run on Redis 7.4.
@Execution(ExecutionMode.CONCURRENT)
final class FeedComparisonTest {

    /// Effects that depend on earlier commands, which a single variant does not have.
    private static final String WORKERS = """
        XADD jobs 1 f v
        XADD jobs 2 f v
        XADD jobs 3 f v
        XGROUP CREATE jobs workers 0
        XREADGROUP GROUP workers ann STREAMS jobs >
        XACK jobs workers 2 3
        XTRIM jobs MAXLEN 0 ACKED
        XSETID jobs 2
        XCLAIM jobs workers ann 3600000 1
        """;

    @TempDir
    private Path folder;

    private String position = "0";

    @Test
    void replayIntoRedisGivesTheSameKeys() throws IOException {
        var namespace = Namespace.raft("default", 1, true).withChanges(new Retention(600_000, 16 << 20));
        List<String> problems = new ArrayList<>();
        int count = 0;
        try (RealRedis redis = new RealRedis(folder);
                RealRedis newest = new RealRedis(Files.createDirectory(folder.resolve("newest")), Release.REDIS_8);
                RaftServer server = new RaftServer(folder.resolve("node"), new Namespaces(namespace, List.of()));
                RawClient ours = server.connect();
                RawClient theirs = new RawClient(redis.port());
                RedisConnection feed = new RedisConnection(ours.socket().getPort());
                RedisConnection copy = new RedisConnection(redis.port())) {
            Catalog catalog = Catalog.of(newest, Map.of());
            for (Syntax command : catalog.selectedCommands()) {
                for (Trial trial : trialsOf(command, catalog)) {
                    var _ = exchange(
                            ours,
                            Stream.concat(trial.preparation().stream(), trial.requests().stream())
                                    .toList());
                    String line = Variant.lineOf(trial.variant().words());
                    replay(feed, copy, failure -> problems.add(line + ": " + failure));
                    List<List<String>> inspection = Trial.inspectionOf(List.of(trial));
                    String data = exchange(ours, inspection);
                    var finding = RedisDifferences.findingIn("data", line, exchange(theirs, inspection), data);
                    Optional.ofNullable(finding).map(Object::toString).ifPresent(problems::add);
                    count += data.length() > "*0\r\n".length() ? 1 : 0;
                }
            }
            for (String line : WORKERS.lines().toList()) {
                List<String> request = List.of(line.split(" ", -1));
                var _ = exchange(ours, List.of(request));
                replay(feed, copy, failure -> problems.add(request + ": " + failure));
                List<List<String>> inspection = List.of(List.of("XINFO", "STREAM", "jobs", "FULL"));
                var finding = RedisDifferences.findingIn(
                        "data", line, exchange(theirs, inspection), exchange(ours, inspection));
                Optional.ofNullable(finding).map(Object::toString).ifPresent(problems::add);
            }
        }
        assertEquals(
                "",
                String.join("\n", problems.subList(0, Math.min(20, problems.size()))),
                problems.size() + " of " + count + " differ");
        assertTrue(count > 200, count + " variants");
    }

    /// The default tier takes the first variants of each command, and a sample of the others.
    private static List<Trial> trialsOf(Syntax command, Catalog catalog) throws IOException {
        CommandFacts facts = KnownCommands.TABLE.find(command.name());
        if (facts == null
                || !facts.flags().contains("write")
                || !new Engine(1)
                        .hasCommand(Value.of(command.name().split(" ", -1)[0]).bytes())) {
            return List.of();
        }
        List<Trial> trials = catalog.variantsOf(command, false).stream()
                .filter(variant -> variant.kind() != Variant.Kind.ALTERED)
                .map(variant -> Trial.aloneOf(variant, Placement.RAFT))
                .filter(trial -> !trial.needsOwnConnection())
                .toList();
        int step = Tier.choose(7, 1);
        return IntStream.range(0, trials.size())
                .filter(index -> index < 2 || index % step == 0)
                .mapToObj(trials::get)
                .toList();
    }

    private static String exchange(RawClient client, List<List<String>> requests) throws IOException {
        client.send(requests.stream().map(RawClient::command).collect(Collectors.joining()));
        StringBuilder replies = new StringBuilder();
        for (int i = 0; i < requests.size(); i++) {
            replies.append(client.readExact());
        }
        return replies.toString();
    }

    private static Reply call(RedisConnection connection, Request command) throws IOException {
        connection.write(List.of(command));
        return connection.receive();
    }

    private void replay(RedisConnection feed, RedisConnection copy, Consumer<String> failures) throws IOException {
        Reply streams = feed.call("XREAD", "STREAMS", "__changes__", position);
        assertFalse(streams instanceof Reply.Failure, streams::toString);
        for (Reply stream : Resp.elements(streams)) {
            for (Reply raw : Resp.elements(Resp.elements(stream).getLast())) {
                position = Resp.text(Resp.elements(raw).getFirst());
                Effect effect = FeedEntry.of(Resp.elements(Resp.elements(raw).getLast()).stream()
                                .map(field -> ((Reply.Bulk) field).bytes())
                                .toList())
                        .effect();
                var _ = copy.call("SELECT", Integer.toString(effect.key().database()));
                if (call(copy, effect.command()) instanceof Reply.Failure failure) {
                    failures.accept(effect.command().text(0) + " fails with " + failure.text());
                }
            }
        }
    }
}
