package io.murmur.load.programs;

import io.murmur.load.target.Fleet;
import io.murmur.load.target.Ports;
import io.murmur.load.target.ServerProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A single `redis-server` that syncs every write. It shows how the libraries behave with the server that they were
/// written for.
final class SingleRedis implements Fleet {
    private final int port = Ports.free(1).getFirst();
    private final Path folder;
    private @Nullable ServerProcess process;

    SingleRedis(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
    }

    @Override
    public int size() {
        return 1;
    }

    @Override
    public InetSocketAddress address(int node) {
        return Ports.loopback(port);
    }

    @Override
    public void start(int node) throws IOException {
        // After a restart, Redis would forget which keyspace events Spring Session has enabled.
        Path settings = Files.writeString(folder.resolve("redis.conf"), """
            bind 127.0.0.1
            port %d
            dir "%s"
            appendonly yes
            appendfsync always
            notify-keyspace-events Egx
            """.formatted(port, folder.toAbsolutePath()));
        process = ServerProcess.start(
                List.of("redis-server", settings.toString()), Map.of(), folder.resolve("redis.log"));
    }

    @Override
    public void kill(int node) {
        close();
    }

    @Override
    public String logTail(int node) throws IOException {
        return process == null ? "never started" : process.logTail();
    }

    @Override
    public void close() {
        if (process != null) {
            process.kill();
        }
    }
}
