package io.murmur.server.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import io.murmur.server.redis.sentinel.SentinelSettings;
import io.murmur.testing.Full;
import io.murmur.testing.InstalledTool;
import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.ServerTls;
import io.murmur.transport.tls.TestCertificates;
import io.murmur.transport.tls.TlsFiles;
import io.murmur.transport.tls.TlsMode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisCluster;

/// Runs real clients with certificates against three servers that accept only encrypted connections.
final class EncryptedClientLibrariesTest {

    private static final int KEYS = 100;

    @TempDir
    private Path folder = Path.of("");

    private TlsFiles alice = TlsFiles.NONE;
    private Path certificate = Path.of("");
    private Path key = Path.of("");
    private Path authorities = Path.of("");

    private ServerFixture servers() throws IOException {
        TestCertificates files = new TestCertificates(folder);
        alice = files.issue("alice");
        certificate = Objects.requireNonNull(alice.certificate());
        key = Objects.requireNonNull(alice.key());
        authorities = files.authorities();
        Certificates own = Certificates.read(files.issue("server", "127.0.0.1"));
        ServerTls tls = new ServerTls(TlsMode.REQUIRED, TlsMode.REQUIRED, own);
        return new ServerFixture(
                RedisServerSettings.loopback().withSentinel(new SentinelSettings(0, List.of(), false)),
                ServerFixture.memory(),
                3,
                tls);
    }

    @Test
    @Full
    void sentinelPortRequiresTlsLikeTheOthers() throws IOException {
        try (ServerFixture fixture = servers();
                RedisClient client = RedisClient.create(RedisURI.builder()
                        .withSentinel("127.0.0.1", fixture.server(1).sentinelPort())
                        .withSentinelMasterId("mymaster")
                        .withSsl(true)
                        .build())) {
            SslOptions options = SslOptions.builder()
                    .keyManager(certificate.toFile(), key.toFile(), new char[0])
                    .trustManager(authorities.toFile())
                    .build();
            client.setOptions(ClientOptions.builder().sslOptions(options).build());
            assertEquals("OK", client.connect().sync().set("key", "value"));
            try (RawClient unencrypted = new RawClient(fixture.server(1).sentinelPort())) {
                unencrypted.send("PING\r\n");
                assertTrue(unencrypted.isClosedByTheServer());
            }
        }
    }

    @Test
    void lettuceReadsAndWrites() throws IOException {
        try (ServerFixture fixture = servers();
                RedisClusterClient client = RedisClusterClient.create(RedisURI.builder()
                        .withHost("127.0.0.1")
                        .withPort(fixture.port())
                        .withSsl(true)
                        .build())) {
            SslOptions options = SslOptions.builder()
                    .keyManager(certificate.toFile(), key.toFile(), new char[0])
                    .trustManager(authorities.toFile())
                    .build();
            client.setOptions(ClusterClientOptions.builder().sslOptions(options).build());
            try (var connection = client.connect()) {
                for (int i = 0; i < KEYS; i++) {
                    assertEquals("OK", connection.sync().set("key:" + i, "value " + i));
                    assertEquals("value " + i, connection.sync().get("key:" + i));
                }
            }
        }
    }

    @Test
    @SuppressWarnings("deprecation") // The name most programs still use; its successor wraps the same machinery.
    @Full
    void jedisReadsAndWrites() throws IOException {
        try (ServerFixture fixture = servers();
                JedisCluster jedis = new JedisCluster(
                        Set.of(new HostAndPort("127.0.0.1", fixture.port())),
                        DefaultJedisClientConfig.builder()
                                .ssl(true)
                                .sslSocketFactory(
                                        Certificates.read(alice).context().getSocketFactory())
                                .build())) {
            for (int i = 0; i < KEYS; i++) {
                assertEquals("OK", jedis.set("key:" + i, "value " + i));
                assertEquals("value " + i, jedis.get("key:" + i));
            }
        }
    }

    @Test
    @Full
    void redisCliReadsAndWrites() throws Exception {
        InstalledTool cli = InstalledTool.find("redis-cli");
        assumeTrue(cli.run("--help").contains("--tls"), "redis-cli is built without TLS");
        try (ServerFixture fixture = servers()) {
            String port = Integer.toString(fixture.port());
            String[] set = {
                "-c",
                "-p",
                port,
                "--tls",
                "--cacert",
                authorities.toString(),
                "--cert",
                certificate.toString(),
                "--key",
                key.toString(),
                "SET",
                "k",
                "v"
            };
            assertEquals("OK", cli.run(set).strip());
        }
    }
}
