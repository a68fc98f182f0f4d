package io.murmur.load.peer;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.murmur.load.fake.FakeNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.LWWRegister;
import org.apache.pekko.cluster.ddata.LWWRegisterKey;
import org.apache.pekko.cluster.ddata.ORSet;
import org.apache.pekko.cluster.ddata.ORSetKey;
import org.apache.pekko.cluster.ddata.PNCounter;
import org.apache.pekko.cluster.ddata.PNCounterKey;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.pattern.Patterns;

/// One node of Apache Pekko's Distributed Data, behind a Redis server with the commands SET, GET, INCR and SADD.
///
/// Each key has its own `LWWRegister`, `PNCounter` or `ORSet`. The durable store, LMDB, commits and syncs each write
/// separately before a replica replies. With `write-behind-interval`, the replica would reply before the sync. All
/// writes reply `OK`, because the replicator returns no result.
final class PekkoDataNode {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Replicator.WriteConsistency WRITE = new Replicator.WriteMajority(LIMIT);
    private static final Replicator.ReadConsistency READ = new Replicator.ReadMajority(LIMIT);

    private final ActorRef replicator;
    private final SelfUniqueAddress self;

    private PekkoDataNode(ActorSystem system) {
        DistributedData data = DistributedData.get(system);
        replicator = data.replicator();
        self = data.selfUniqueAddress();
    }

    /// Starts the node, and opens the Redis server when all nodes have joined.
    ///
    /// @param arguments the number of nodes, the Redis port, this node's cluster port, the first node's cluster
    ///     port, and the data directory
    public static void main(String[] arguments) {
        int server = Integer.parseInt(arguments[1]);
        ActorSystem system = ActorSystem.create("load", configuration(arguments).withFallback(ConfigFactory.load()));
        PekkoDataNode node = new PekkoDataNode(system);
        Cluster.get(system).registerOnMemberUp(() -> node.open(server));
    }

    private static Config configuration(String... arguments) {
        return ConfigFactory.parseString("""
            pekko {
              loglevel = WARNING
              actor.provider = cluster
              remote.artery.canonical { hostname = "127.0.0.1", port = %s }
              cluster {
                seed-nodes = ["pekko://load@127.0.0.1:%s"]
                min-nr-of-members = %s
                distributed-data.durable {
                  keys = ["*"]
                  lmdb { dir = "%s", map-size = 8 GiB }
                }
              }
            }\
            """.formatted(arguments[2], arguments[3], arguments[0], arguments[4]));
    }

    private void open(int port) {
        try {
            FakeNode server = new FakeNode(port, this::answer);
            System.out.println("serves at " + server.address());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open the server", e);
        }
    }

    private String answer(List<String> words) {
        return switch (words.getFirst()) {
            case "SET" -> set(words.get(1), words.get(2).getBytes(StandardCharsets.ISO_8859_1));
            case "GET" -> get(words.get(1));
            case "INCR" ->
                update(new Replicator.Update<>(
                        PNCounterKey.create(words.get(1)),
                        PNCounter.create(),
                        WRITE,
                        counter -> counter.increment(self, 1)));
            case "SADD" -> words.size() == 3 ? add(words.get(1), words.get(2)) : "-ERR SADD takes one member\r\n";
            case "PING" -> "+PONG\r\n";
            default -> "-ERR knows only SET, GET, INCR, SADD and PING\r\n";
        };
    }

    private String set(String name, byte[] value) {
        return update(new Replicator.Update<>(
                key(name), LWWRegister.create(self, value), WRITE, register -> register.withValue(self, value)));
    }

    private String add(String name, String member) {
        return update(new Replicator.Update<>(
                ORSetKey.<String>create(name), ORSet.<String>create(), WRITE, set -> set.add(self, member)));
    }

    private String update(Replicator.Update<?> update) {
        Object reply = ask(update);
        return reply instanceof Replicator.UpdateSuccess<?> ? "+OK\r\n" : refusal(reply);
    }

    private String get(String name) {
        Object reply = ask(new Replicator.Get<>(key(name), READ));
        if (reply instanceof Replicator.GetSuccess<?> found) {
            String value = new String(found.get(key(name)).value(), StandardCharsets.ISO_8859_1);
            return "$" + value.length() + "\r\n" + value + "\r\n";
        }
        return reply instanceof Replicator.NotFound<?> ? "$-1\r\n" : refusal(reply);
    }

    /// Sends a request to the replicator. The replicator's own timeout is shorter, so it always replies in time.
    private Object ask(Object request) {
        return Patterns.ask(replicator, request, LIMIT.multipliedBy(2))
                .toCompletableFuture()
                .join();
    }

    private static Key<LWWRegister<byte[]>> key(String name) {
        return LWWRegisterKey.create(name);
    }

    private static String refusal(Object reply) {
        return "-ERR " + reply.getClass().getSimpleName() + "\r\n";
    }
}
