package io.murmur.cli.probe;

import io.murmur.cli.command.AddressConverter;
import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.cli.command.WaitConverter;
import io.murmur.resp.Reply;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeClient;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.RedisLogin;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Implements `murmur probe`, which uses a cluster as an ordinary Redis client does.
@Command(
        name = "probe",
        mixinStandardHelpOptions = true,
        description = {
            "Writes, reads and deletes a key, as a Redis client does.",
            "The key has a random name, and expires after a minute. The exit code is 0 only if all replies are right."
        })
public final class ProbeCommand implements Callable<Integer> {

    private static final long RETRY_MILLIS = 1_000;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--redis",
            paramLabel = "HOST:PORT",
            converter = AddressConverter.class,
            description = "A plain Redis port, or a service in front of such ports. Default: that of the node at"
                    + " --address.")
    private @Nullable Address redis;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "The beginning of the key, such as orders: for that namespace. Default: none.")
    private String prefix = "";

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = WaitConverter.class,
            description = "Retry for at most this time, such as 60s. Default: try once.")
    private Duration wait = Duration.ZERO;

    @Mixin
    private final NodeAddressOptions nodeOptions;

    /// @param environment the environment variables
    public ProbeCommand(Map<String, String> environment) {
        this.nodeOptions = new NodeAddressOptions(environment);
    }

    @Override
    public Integer call() throws CommandFailed, InterruptedException {
        RedisLogin login = nodeOptions.target().http().redisLogin();
        long startNanos = System.nanoTime();
        while (true) {
            try {
                probe(redis == null ? plainPortOfNode() : redis, login);
                return ExitCode.OK;
            } catch (CommandFailed failed) {
                if (Duration.ofNanos(System.nanoTime() - startNanos).compareTo(wait) >= 0) {
                    throw failed;
                }
                Pause.millis(RETRY_MILLIS);
            }
        }
    }

    private Address plainPortOfNode() throws CommandFailed, InterruptedException {
        try (NodeClient node = nodeOptions.connect()) {
            Integer port = node.status().node().singlePort();
            if (port == null) {
                throw probeFailed(node.address(), "the node has no open plain port; murmur status shows its state");
            }
            return new Address(node.address().host(), port);
        }
    }

    private void probe(Address address, RedisLogin login) throws CommandFailed {
        String value = UUID.randomUUID().toString();
        String key = prefix + "murmur-probe-" + value;
        try (var connection = new RedisConnection(address.host(), address.port(), login, nodeOptions.timeout())) {
            expect(connection, "OK", "SET", key, value, "EX", "60");
            expect(connection, value, "GET", key);
            expect(connection, "1", "DEL", key);
            expect(connection, "(nil)", "GET", key);
        } catch (IOException failed) {
            throw probeFailed(address, Objects.requireNonNullElse(failed.getMessage(), failed.toString()));
        }
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        out.println("Wrote, read and deleted a key at " + address + (login.tls() == null ? ", without" : ", with")
                + " TLS and " + (login.password() == null ? "without" : "with") + " a password.");
        out.flush();
    }

    private static void expect(RedisConnection connection, String expected, String... command) throws IOException {
        Reply reply = connection.call(command);
        String text = reply instanceof Reply.Null ? "(nil)" : Resp.text(reply);
        if (!text.equals(expected)) {
            throw new IOException(command[0] + " returned " + text + " instead of " + expected);
        }
    }

    private static CommandFailed probeFailed(Address address, String reason) {
        return new CommandFailed(ExitCode.FAILURE, "the probe of " + address + " failed: " + reason);
    }
}
