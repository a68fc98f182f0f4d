package io.murmur.load.large;

import io.murmur.load.codec.Codec;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.codec.RespCodec;
import io.murmur.load.drill.Folders;
import io.murmur.load.target.Ports;
import io.murmur.load.target.Readiness;
import io.murmur.load.target.RespClient;
import io.murmur.load.target.ServerProcess;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One Murmur node or one Kvrocks server within 1 GiB of memory. Closing it removes its data.
final class LimitedServer implements Target {

    static final long MEMORY_BYTES = 1L << 30;

    private static final int READY_SECONDS = 600;

    private final String name;
    private final Path folder;
    private final List<Integer> ports = Ports.free(3);
    private final MemoryLimit limit = MemoryLimit.of(MEMORY_BYTES);
    private List<String> command = List.of();
    private @Nullable ServerProcess process;

    LimitedServer(String name, Path folder) throws IOException {
        this.name = name;
        this.folder = Files.createDirectories(folder.resolve(name));
    }

    /// Configures a node that founds a cluster, or joins that of `founder`.
    void asMurmur(Path program, String protocol, LimitedServer founder) throws IOException {
        Path file = Files.writeString(folder.resolve("murmur.conf"), """
            murmur {
              node { name = %s, host = "127.0.0.1", data = "%s", memory = 1 GiB }
              ports { redis = 0, single = %d, http = %d, internal = %d }
              cluster { nodes = ["%s=127.0.0.1:%d"], replicas = 1, join-token = large }
              formation.founder-wait = 0 s
              namespaces.default.protocol = %s
            }
            """.formatted(
                name, data(), ports.get(0), ports.get(1), ports.get(2), founder.name, founder.ports.get(2), protocol));
        command = List.of(program.toString(), "node", "--config", file.toString());
    }

    void asKvrocks(String program) throws IOException {
        Path file = Files.writeString(
                folder.resolve("kvrocks.conf"), """
                    bind 127.0.0.1
                    port %d
                    dir %s
                    rocksdb.write_options.sync yes
                    rocksdb.block_cache_size 384
                    rocksdb.write_buffer_size 64
                    rocksdb.max_write_buffer_number 3
                    rocksdb.compression lz4
                    """.formatted(ports.getFirst(), Files.createDirectories(data())));
        command = List.of(program, "-c", file.toString());
    }

    Path data() {
        return folder.resolve("data");
    }

    String httpAddress() {
        return "127.0.0.1:" + ports.get(1);
    }

    /// Starts the server, after killing it if it runs. Returns when it serves a read.
    void restart() throws IOException {
        kill();
        process = ServerProcess.start(limit.around(command), Map.of(), folder.resolve("log"));
        Readiness.await(name, READY_SECONDS, List.of(process), () -> {
            try (RespClient client = new RespClient(primary(), READY_SECONDS * 1_000)) {
                return client.call("GET", "absent") == null;
            }
        });
    }

    private void kill() {
        if (process != null) {
            process.kill();
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String description() {
        return "one server that syncs each write, within 1 GiB";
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
        return List.of(Objects.requireNonNull(process).pid());
    }

    @Override
    public void close() throws IOException {
        kill();
        Folders.remove(data());
        limit.close();
    }
}
