package io.murmur.load.peer;

import io.murmur.load.codec.Codec;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.codec.RespCodec;
import io.murmur.load.target.Ports;
import io.murmur.load.target.Readiness;
import io.murmur.load.target.RespClient;
import io.murmur.load.target.ServerProcess;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Three nodes of Apache Pekko's Distributed Data, each a [PekkoDataNode].
public final class PekkoDataTarget implements Target {

    private static final int NODES = 3;
    private static final int READY_SECONDS = 90;
    private static final int TIMEOUT_MILLIS = 10_000;

    private final List<ServerProcess> processes = new ArrayList<>();
    /// The client ports of all nodes, followed by their cluster ports.
    private final List<Integer> ports = Ports.free(2 * NODES);

    /// Starts the nodes with their data under `folder`.
    public PekkoDataTarget(Path folder) throws IOException {
        for (int node = 0; node < NODES; node++) {
            processes.add(ServerProcess.start(command(node, folder), Map.of(), folder.resolve("n" + node + ".log")));
        }
        for (InetSocketAddress address : addresses()) {
            Readiness.await("pekko-data", READY_SECONDS, processes, () -> {
                try (RespClient client = new RespClient(address, TIMEOUT_MILLIS)) {
                    return "OK".equals(client.call("SET", "ready", "yes"));
                }
            });
        }
    }

    /// Returns the command that starts a node. It needs extra options, because LMDB's Java library accesses
    /// internal fields of the JDK's buffers.
    private List<String> command(int node, Path folder) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "-XX:+UseSerialGC",
                "-Xms1g",
                "-Xmx1g",
                "-cp",
                System.getProperty("java.class.path"),
                PekkoDataNode.class.getName(),
                Integer.toString(NODES),
                ports.get(node).toString(),
                ports.get(NODES + node).toString(),
                ports.get(NODES).toString(),
                folder.resolve("n" + node).toString());
    }

    @Override
    public String name() {
        return "pekko-data";
    }

    @Override
    public String description() {
        return "three nodes with heaps of 1 GiB, a LWWRegister, PNCounter or ORSet for each key, WriteMajority and"
                + " ReadMajority, each write a synced commit of the whole value in LMDB, clients at all three. They"
                + " use a small Redis server, whose cost an application inside the node would not pay. All data is"
                + " also in memory, and INCR and SADD return no result";
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return ports.stream().limit(NODES).map(Ports::loopback).toList();
    }

    @Override
    public Codec codec(InetSocketAddress address, KeySpace space) {
        return new RespCodec(space, 0, 0);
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
