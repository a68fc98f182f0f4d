package io.murmur.client;

import com.typesafe.config.Config;
import io.micrometer.core.instrument.MeterRegistry;
import io.murmur.client.internal.net.ConnectionSettings;
import io.murmur.client.internal.routing.Address;
import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.RoutingSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// The settings of a [MurmurClient]. Immutable.
///
/// ```java
/// ClientSettings.builder().url("murmurs://app@db1,db2,db3").password(secret).nearCache(64 << 20).build()
/// ```
public final class ClientSettings {
    private static final int CONNECTIONS_MAX = 256;
    private static final int CACHE_BYTES_MIN = 4_096;
    private static final Duration TIMEOUT_MAX = Duration.ofMinutes(10);
    private static final Duration TIME_MIN = Duration.ofMillis(1);
    private static final Duration TIME_MAX = Duration.ofDays(365);

    final List<Address> seeds;
    final String name;
    final int database;
    final Duration timeout;
    final Duration connectTimeout;
    final boolean connectsLazily;
    final int maxInFlight;
    final long cacheBytes;
    final Duration cacheAge;
    /// The Micrometer `MeterRegistry`. Its type is `Object` because Micrometer may not be on the class path.
    final @Nullable Object registry;

    private final RoutingSettings routing;
    private final ConnectionSettings connections;

    private ClientSettings(Builder source) {
        seeds = source.seeds;
        name = source.name;
        database = source.database;
        timeout = source.timeout;
        connectTimeout = source.connectTimeout;
        connectsLazily = source.connectsLazily;
        maxInFlight = source.maxInFlight;
        cacheBytes = source.cacheBytes;
        cacheAge = source.cacheAge;
        registry = source.registry;
        routing = new RoutingSettings(
                seeds,
                source.usesOnlySeeds,
                source.zone,
                source.connections,
                source.silence.toNanos(),
                connectTimeout.toNanos(),
                source.hedgeAfter.toNanos());
        // The handshake selects RESP3 and, if there is a password, logs in.
        Command hello = source.password == null
                ? Command.of("HELLO", 3, "SETNAME", name)
                : Command.of("HELLO", 3, "AUTH", source.user, source.password, "SETNAME", name);
        connections = new ConnectionSettings(
                source.database == 0 ? List.of(hello) : List.of(hello, Command.of("SELECT", source.database)),
                cacheBytes > 0,
                !source.usesTls
                        ? null
                        : source.sslContext != null
                                ? Tls.engineFactory(source.sslContext)
                                : Tls.engineFactory(source.ca, source.certificate, source.key),
                (int) Math.min(connectTimeout.toMillis(), Integer.MAX_VALUE));
    }

    /// Returns a builder with the default settings.
    public static Builder builder() {
        return new Builder();
    }

    RoutingSettings routing() {
        return routing;
    }

    ConnectionSettings connections() {
        return connections;
    }

    /// Validates a timeout. It has an upper limit because a call must not retry for longer than nodes keep its
    /// operation id.
    static Duration validateTimeout(Duration time) {
        if (time.compareTo(TIME_MIN) < 0 || time.compareTo(TIMEOUT_MAX) > 0) {
            throw new IllegalArgumentException("timeout must be between 1 ms and 10 minutes, not " + time);
        }
        return time;
    }

    private static Duration validateDuration(String name, Duration time) {
        if (time.compareTo(TIME_MIN) < 0 || time.compareTo(TIME_MAX) > 0) {
            throw new IllegalArgumentException(name + " must be between 1 ms and 365 days, not " + time);
        }
        return time;
    }

    private static int validateRange(String name, int number, int min, int max) {
        if (number < min || number > max) {
            throw new IllegalArgumentException(
                    name + " must be " + (number < min ? "at least " + min : "at most " + max) + ", not " + number);
        }
        return number;
    }

    /// Collects settings. A later call overrides an earlier one. An invalid value causes an
    /// [IllegalArgumentException].
    public static final class Builder {
        private List<Address> seeds = List.of();
        private String user = "default";
        private @Nullable String password;
        private int database;
        private String name = "murmur-client";
        private String zone = "";
        private Duration timeout = Duration.ofSeconds(15);
        private Duration connectTimeout = Duration.ofSeconds(5);
        private boolean connectsLazily;
        private boolean usesOnlySeeds;
        private Duration silence = Duration.ofSeconds(1);
        private Duration hedgeAfter = Duration.ofMillis(20);
        private int connections = 8;
        private int maxInFlight = 4_096;
        private long cacheBytes;
        private Duration cacheAge = Duration.ofMinutes(5);
        private boolean usesTls;
        private @Nullable Path ca;
        private @Nullable Path certificate;
        private @Nullable Path key;
        private @Nullable SSLContext sslContext;
        private @Nullable Object registry;

        private Builder() {}

        /// Applies the settings in a URL of the form
        /// `murmur[s]://[user[:password]@]host[:port][,host[:port]...][/database][?name=value&...]`.
        ///
        /// The scheme `murmurs` turns TLS on. The query parameters have the same names as the keys of
        /// [#config].
        public Builder url(String url) {
            SettingsText.applyUrl(url, this);
            return this;
        }

        /// Applies the keys of a HOCON object, such as `config.getConfig("db")`. An unknown key is an error.
        ///
        /// The keys are `url`, and the names of the other methods with hyphens, such as `connect-timeout`.
        public Builder config(Config config) {
            SettingsText.applyConfig(config, this);
            return this;
        }

        /// Sets the nodes that the client contacts first to discover the cluster, each as `host` or
        /// `host:port`. The default port is 7378.
        public Builder seeds(String... addresses) {
            seeds = Stream.of(addresses).map(SettingsText::parseAddress).toList();
            return this;
        }

        /// Sets the user. The default is `default`.
        public Builder user(String name) {
            user = name;
            return this;
        }

        /// Sets the password. By default, the client does not log in.
        public Builder password(String secret) {
            password = secret;
            return this;
        }

        /// Selects a database other than 0.
        public Builder database(int number) {
            database = validateRange("database", number, 0, Integer.MAX_VALUE);
            return this;
        }

        /// Sets the name of the client in `CLIENT LIST` and in its metrics.
        public Builder name(String text) {
            if (!text.matches("[!-~]+")) {
                throw new IllegalArgumentException("the name of a client must be printable ASCII without spaces");
            }
            name = text;
            return this;
        }

        /// Sets the zone of the client. The client prefers replicas in the same zone.
        public Builder zone(String name) {
            zone = name;
            return this;
        }

        /// Sets how long a call may take, with all its retries. The default is 15 s.
        public Builder timeout(Duration time) {
            timeout = validateTimeout(time);
            return this;
        }

        /// Sets how long connecting to a node may take. The default is 5 s.
        public Builder connectTimeout(Duration time) {
            connectTimeout = validateDuration("connect-timeout", time);
            return this;
        }

        /// Lets [MurmurClient#connect(ClientSettings)] return at once and connect in the background, so that a program
        /// can start before its cluster. Calls wait for the cluster until their timeout. The default is off.
        public Builder lazyConnect(boolean isOn) {
            connectsLazily = isOn;
            return this;
        }

        /// Makes the client send all commands to the seeds, and ignore the other nodes. The default is off.
        public Builder seedsOnly(boolean isOn) {
            usesOnlySeeds = isOn;
            return this;
        }

        /// Sets how long a node may be silent before the client considers it down. The default is 1 s. Keep it
        /// well above the round-trip time.
        public Builder silence(Duration time) {
            silence = validateDuration("silence", time);
            return this;
        }

        /// Sets the minimum time after which a slow read is also sent to a second node. Zero turns this off.
        /// The default is 20 ms.
        public Builder hedgeAfter(Duration time) {
            hedgeAfter = time.isZero() ? time : validateDuration("hedge-after", time);
            return this;
        }

        /// Sets the maximum number of shared connections to each node for `raft` and `paxos` keys. The default
        /// is 8.
        public Builder connections(int count) {
            connections = validateRange("connections", count, 1, CONNECTIONS_MAX);
            return this;
        }

        /// Sets the maximum number of calls in flight. Further calls wait. The default is 4,096.
        public Builder maxInFlight(int count) {
            maxInFlight = validateRange("max-in-flight", count, 1, Integer.MAX_VALUE);
            return this;
        }

        /// Turns the near cache on, and limits it to about this number of bytes of heap. The default is 0,
        /// which turns it off.
        public Builder nearCache(long bytes) {
            if (bytes != 0 && bytes < CACHE_BYTES_MIN) {
                throw new IllegalArgumentException(
                        "near-cache must be 0 or at least 4096 bytes, as in 64MiB, not " + bytes);
            }
            cacheBytes = bytes;
            return this;
        }

        /// Sets the maximum time for which the near cache keeps a reply. The default is 5 minutes.
        public Builder nearCacheMaxAge(Duration time) {
            cacheAge = validateDuration("near-cache-max-age", time);
            return this;
        }

        /// Turns TLS on or off. A node's certificate must name the host that the client connects to.
        public Builder tls(boolean isOn) {
            usesTls = isOn;
            return this;
        }

        /// Turns TLS on, and trusts the authorities in a PEM file instead of those of the JVM.
        public Builder tlsCa(Path file) {
            usesTls = true;
            ca = file;
            return this;
        }

        /// Turns TLS on, and presents the client certificate in a PEM file. Requires [#tlsKey].
        public Builder tlsCertificate(Path file) {
            usesTls = true;
            certificate = file;
            return this;
        }

        /// Sets the PEM file with the private key of the certificate, in PKCS #8 without encryption.
        public Builder tlsKey(Path file) {
            usesTls = true;
            key = file;
            return this;
        }

        /// Turns TLS on with your own context, instead of files.
        public Builder sslContext(SSLContext context) {
            usesTls = true;
            sslContext = context;
            return this;
        }

        /// Sends the metrics to this registry, instead of the global one of Micrometer.
        public Builder meterRegistry(MeterRegistry meters) {
            registry = meters;
            return this;
        }

        /// Validates the settings, reads the TLS files, and returns the result.
        public ClientSettings build() {
            if (seeds.isEmpty()) {
                throw new IllegalArgumentException("the client needs the address of a node; set url or seeds");
            } else if (password == null && !user.equals("default")) {
                throw new IllegalArgumentException("the user " + user + " needs a password; it may be empty");
            } else if ((certificate == null) != (key == null)) {
                throw new IllegalArgumentException("tls-certificate and tls-key must be set together");
            }
            return new ClientSettings(this);
        }
    }
}
