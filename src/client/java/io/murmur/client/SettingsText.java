package io.murmur.client;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import io.murmur.client.internal.routing.Address;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses settings from URLs and HOCON. Error messages never include the URL, because it may contain a password.
final class SettingsText {
    private static final int DEFAULT_PORT = 7378;
    private static final int PORT_MAX = 65_535;
    private static final Pattern URL =
            Pattern.compile("(?i:murmur|redis)(?<tls>[sS]?)://(?:(?<user>[^:@/?]*)(?::(?<password>[^/?]*))?@)?"
                    + "(?<hosts>[^@/?]+)(?:/(?<database>[0-9]{1,9})?)?(?:\\?(?<query>.*))?");
    private static final Pattern ADDRESS =
            Pattern.compile("(?:\\[(?<six>[0-9a-fA-F:.]+)]|(?<host>[\\w.-]+))(?::(?<port>[0-9]{1,5}))?");

    private interface Option {
        void apply(ClientSettings.Builder builder, Config config, String key);
    }

    private static final Map<String, Option> OPTIONS = Map.ofEntries(
            Map.entry("url", (target, source, key) -> target.url(source.getString(key))),
            Map.entry(
                    "seeds",
                    (target, source, key) -> target.seeds(
                            source.getValue(key).valueType() == ConfigValueType.LIST
                                    ? source.getStringList(key).toArray(String[]::new)
                                    : source.getString(key).split(",", -1))),
            Map.entry("user", (target, source, key) -> target.user(source.getString(key))),
            Map.entry("password", (target, source, key) -> target.password(source.getString(key))),
            Map.entry("database", (target, source, key) -> target.database(source.getInt(key))),
            Map.entry("name", (target, source, key) -> target.name(source.getString(key))),
            Map.entry("zone", (target, source, key) -> target.zone(source.getString(key))),
            Map.entry("timeout", (target, source, key) -> target.timeout(readDuration(source, key))),
            Map.entry("connect-timeout", (target, source, key) -> target.connectTimeout(readDuration(source, key))),
            Map.entry("seeds-only", (target, source, key) -> target.seedsOnly(source.getBoolean(key))),
            Map.entry("lazy-connect", (target, source, key) -> target.lazyConnect(source.getBoolean(key))),
            Map.entry("silence", (target, source, key) -> target.silence(readDuration(source, key))),
            Map.entry("hedge-after", (target, source, key) -> target.hedgeAfter(readDuration(source, key))),
            Map.entry("connections", (target, source, key) -> target.connections(source.getInt(key))),
            Map.entry("max-in-flight", (target, source, key) -> target.maxInFlight(source.getInt(key))),
            Map.entry("near-cache", (target, source, key) -> target.nearCache(source.getBytes(key))),
            Map.entry("near-cache-max-age", (target, source, key) -> target.nearCacheMaxAge(readDuration(source, key))),
            Map.entry("tls", (target, source, key) -> target.tls(source.getBoolean(key))),
            Map.entry("tls-ca", (target, source, key) -> target.tlsCa(Path.of(source.getString(key)))),
            Map.entry(
                    "tls-certificate", (target, source, key) -> target.tlsCertificate(Path.of(source.getString(key)))),
            Map.entry("tls-key", (target, source, key) -> target.tlsKey(Path.of(source.getString(key)))));

    private SettingsText() {}

    static void applyUrl(String text, ClientSettings.Builder builder) {
        Matcher url = URL.matcher(text.strip());
        if (!url.matches()) {
            throw new IllegalArgumentException(
                    "a URL must look like murmur://user:password@host:port,host:port/0?zone=a, or begin with"
                            + " murmurs:// for TLS. In a password, write / as %2F, ? as %3F and % as %25");
        }
        builder.seeds(url.group("hosts").split(",", -1));
        if (!url.group("tls").isEmpty()) {
            builder.tls(true);
        }
        if (url.group("user") != null && !url.group("user").isEmpty()) {
            builder.user(percentDecode(url.group("user")));
        }
        if (url.group("password") != null) {
            builder.password(percentDecode(url.group("password")));
        }
        if (url.group("database") != null) {
            builder.database(Integer.parseInt(url.group("database")));
        }
        for (String option : Objects.requireNonNullElse(url.group("query"), "").split("&", -1)) {
            String[] parts = option.split("=", 2);
            if (!option.isEmpty() && !OPTIONS.containsKey(parts[0])) {
                throw new IllegalArgumentException(
                        "the URL has an unknown setting. The settings are " + new TreeSet<>(OPTIONS.keySet()));
            } else if (!option.isEmpty()) {
                String value = parts.length == 2 ? percentDecode(parts[1]) : "";
                apply(
                        parts[0],
                        ConfigValueFactory.fromMap(Map.of(parts[0], value), "the URL")
                                .toConfig(),
                        builder);
            }
        }
    }

    private static String percentDecode(String text) {
        try {
            // URLDecoder would turn a plus sign into a space, which would corrupt passwords.
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException("in a URL, write % as %25");
        }
    }

    /// Applies all keys of `config`. The key `url` is applied first, so that the other keys override it.
    static void applyConfig(Config config, ClientSettings.Builder builder) {
        config.root().keySet().stream()
                .sorted(Comparator.comparing((String key) -> !key.equals("url"))
                        .thenComparing(Comparator.naturalOrder()))
                .forEach(key -> apply(key, config, builder));
    }

    private static void apply(String key, Config config, ClientSettings.Builder builder) {
        Option option = OPTIONS.get(key);
        if (option == null) {
            throw new IllegalArgumentException(
                    "the client has no setting \"" + key + "\". Its settings are " + new TreeSet<>(OPTIONS.keySet()));
        }
        try {
            option.apply(builder, config, key);
        } catch (ConfigException invalid) {
            throw new IllegalArgumentException(invalid.getMessage(), invalid);
        }
    }

    /// Reads a duration, and requires a unit. HOCON would read a bare number as milliseconds, but most people mean
    /// seconds.
    private static Duration readDuration(Config config, String key) {
        if (config.getString(key).strip().matches("[0-9.]*[1-9][0-9.]*")) {
            throw new IllegalArgumentException(key + " needs a unit, as in 5s or 200ms");
        }
        // HOCON lacks the unit "min", which the nodes accept.
        String text = config.getString(key).strip().replaceFirst("(?<=[\\d\\s])mins?$", "m");
        return config.withValue(
                        key,
                        ConfigValueFactory.fromAnyRef(
                                text, config.getValue(key).origin().description()))
                .getDuration(key);
    }

    static Address parseAddress(String text) {
        Matcher address = ADDRESS.matcher(text.strip());
        // Port 0 stands for a malformed address, which the next check rejects.
        int port = !address.matches()
                ? 0
                : address.group("port") == null ? DEFAULT_PORT : Integer.parseInt(address.group("port"));
        if (port < 1 || port > PORT_MAX) {
            throw new IllegalArgumentException("the address of a node must look like host, host:7378 or [::1]:7378."
                    + " In the password of a URL, write ? as %3F");
        }
        return new Address(Objects.requireNonNullElse(address.group("six"), address.group("host")), port);
    }
}
