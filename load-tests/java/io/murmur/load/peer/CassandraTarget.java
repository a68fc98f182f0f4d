package io.murmur.load.peer;

import io.murmur.load.codec.Codec;
import io.murmur.load.codec.CqlCodec;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.codec.LooseReads;
import io.murmur.load.peer.CqlClient.Consistency;
import io.murmur.load.scene.Commands;
import io.murmur.load.target.Ports;
import io.murmur.load.target.Readiness;
import io.murmur.load.target.ServerProcess;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Three Apache Cassandra nodes. They use the default settings, except that a write waits for the sync of the commit
/// log, as in Murmur. By default, the sync may follow up to ten seconds later.
public final class CassandraTarget implements Target {

    /// The command that prints Cassandra's version, or names a missing prerequisite.
    public static final List<String> VERSION_COMMAND = List.of("load-tests/benchmarks/cassandra.d/start", "--version");

    private static final int NODES = 3;
    private static final int READY_SECONDS = 180;
    private static final int TIMEOUT_MILLIS = 10_000;

    private final List<ServerProcess> processes = new ArrayList<>();
    /// The client ports of all nodes, followed by their internode ports.
    private final List<Integer> ports = Ports.free(2 * NODES);

    /// Downloads Cassandra if it is missing, and starts the nodes with their data under `folder`.
    public CassandraTarget(Path folder) throws IOException {
        Commands.succeed(VERSION_COMMAND);
        for (int node = 0; node < NODES; node++) {
            Path home = Files.createDirectories(folder.resolve("n" + node)).toAbsolutePath();
            Files.writeString(home.resolve("cassandra.yaml"), configuration(node));
            processes.add(ServerProcess.start(
                    List.of(VERSION_COMMAND.getFirst(), home.toString()),
                    Map.of(),
                    folder.resolve("n" + node + ".log")));
        }
        for (InetSocketAddress address : addresses()) {
            await(address, Consistency.ONE, "SELECT key FROM system.local");
        }
        InetSocketAddress first = addresses().getFirst();
        await(first, Consistency.ONE, """
            CREATE KEYSPACE IF NOT EXISTS load
            WITH replication = {'class': 'SimpleStrategy', 'replication_factor': %d}\
            """.formatted(NODES));
        await(first, Consistency.ONE, "CREATE TABLE IF NOT EXISTS " + CqlCodec.TABLE + " (k blob PRIMARY KEY, v blob)");
        for (InetSocketAddress address : addresses()) {
            await(address, Consistency.ALL, "SELECT v FROM " + CqlCodec.TABLE + " WHERE k = 0x00");
        }
    }

    private String configuration(int node) {
        return """
            cluster_name: load
            num_tokens: 1
            auto_bootstrap: false
            partitioner: org.apache.cassandra.dht.Murmur3Partitioner
            endpoint_snitch: SimpleSnitch
            commitlog_sync: batch
            read_request_timeout: 10s
            write_request_timeout: 10s
            listen_address: 127.0.0.1
            rpc_address: 127.0.0.1
            native_transport_port: %d
            storage_port: %d
            seed_provider:
              - class_name: org.apache.cassandra.locator.SimpleSeedProvider
                parameters:
                  - seeds: "127.0.0.1:%d"
            """.formatted(ports.get(node), ports.get(NODES + node), ports.get(NODES));
    }

    private void await(InetSocketAddress address, Consistency consistency, String statement) throws IOException {
        Readiness.await("cassandra", READY_SECONDS, processes, () -> {
            try (CqlClient client = new CqlClient(address, TIMEOUT_MILLIS)) {
                client.run(statement, consistency);
                return true;
            }
        });
    }

    @Override
    public String name() {
        return "cassandra";
    }

    @Override
    public String description() {
        return "three nodes with heaps of 1 GiB, three copies, reads and writes at QUORUM, commit "
                + "logs synced before a reply (batch), connections to all three";
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return ports.stream().limit(NODES).map(Ports::loopback).toList();
    }

    @Override
    public Codec codec(InetSocketAddress address, KeySpace space) {
        return new CqlCodec(space);
    }

    @Override
    public Codec looseCodec(InetSocketAddress address, KeySpace space) {
        return new LooseReads(codec(address, space));
    }

    @Override
    public List<Long> pids() {
        return processes.stream().map(ServerProcess::pid).toList();
    }

    @Override
    public void close() {
        processes.forEach(ServerProcess::close);
    }
}
