package io.murmur.load.target;

import io.murmur.load.codec.Codec;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.codec.RespCodec;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// An Apache Kvrocks primary with two replicas. All three sync their write-ahead log, and their caches are about as
/// large as Murmur's default caches.
public final class KvrocksTarget implements Target {

    private static final int NODES = 3;
    private static final int READY_SECONDS = 60;
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final String SETTINGS = """
        bind 127.0.0.1
        rocksdb.write_options.sync yes
        replication-group-sync yes
        rocksdb.block_cache_size 64
        rocksdb.write_buffer_size 16
        rocksdb.max_write_buffer_number 2
        rocksdb.compression lz4
        """;

    private final List<ServerProcess> processes = new ArrayList<>();
    private final List<Integer> ports = Ports.free(NODES);

    /// Starts the nodes with their data under `folder`.
    public KvrocksTarget(String program, Path folder) throws IOException {
        for (int node = 0; node < NODES; node++) {
            Path data = Files.createDirectories(folder.resolve("n" + node));
            Path file = Files.writeString(
                    folder.resolve("n" + node + ".conf"),
                    SETTINGS + "port " + ports.get(node) + "\ndir " + data + "\n"
                            + (node == 0 ? "" : "slaveof 127.0.0.1 " + ports.getFirst() + "\n"));
            processes.add(ServerProcess.start(
                    List.of(program, "-c", file.toString()), Map.of(), folder.resolve("n" + node + ".log")));
        }
        Readiness.await("kvrocks", READY_SECONDS, processes, this::hasReplicas);
    }

    private boolean hasReplicas() throws IOException {
        try (RespClient client = new RespClient(primary(), TIMEOUT_MILLIS)) {
            return String.valueOf(client.call("INFO", "replication")).contains("connected_slaves:" + (NODES - 1));
        }
    }

    @Override
    public String name() {
        return "kvrocks";
    }

    @Override
    public String description() {
        return "primary and two replicas, synced write-ahead log, 64 MiB of block cache, two memtables of 16 MiB, LZ4";
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return List.of(Ports.loopback(ports.getFirst()));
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
        processes.parallelStream().forEach(ServerProcess::close);
    }
}
