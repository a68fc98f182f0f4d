package io.murmur.client;

import io.murmur.client.internal.routing.Command;
import io.murmur.client.reply.Reply;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Sends commands to the first of several linked regions that is up. Thread-safe.
///
/// ```java
/// try (RegionalClient db = RegionalClient.connect("murmur://east1,east2", "murmur://west1,west2")) {
///     db.sadd("cart:ann", "tea");
/// }
/// ```
///
/// Only commands on keys of `active` and `passive` namespaces fail over, because links carry nothing else. All other
/// commands go to the first region. Commands return there as soon as it is up again.
///
/// A write that may have reached a region is never sent to another one, where it could take effect a second time. It
/// throws an [OutcomeUnknownException]. After a failover, a read can miss recent writes, unless it is in a [#session].
public final class RegionalClient implements Commands, AutoCloseable {

    /// The codes with which a region reports that it cannot serve. The empty code means that no node has replied.
    private static final Set<String> UNAVAILABLE = Set.of("", "TRYAGAIN", "CLUSTERDOWN");

    private static final long CONNECTING_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final List<MurmurClient> regions;
    private final long startNanos = System.nanoTime();

    private RegionalClient(List<MurmurClient> regions) {
        this.regions = regions;
    }

    /// Connects with one [URL][ClientSettings.Builder#url] for each region, in the order of preference. It returns at
    /// once, so that a program can start while a region is down.
    public static RegionalClient connect(String... urls) {
        return connect(
                Stream.of(urls).map(url -> ClientSettings.builder().url(url)).toArray(ClientSettings.Builder[]::new));
    }

    /// Connects like [#connect(String...)]. It turns [lazy-connect][ClientSettings.Builder#lazyConnect] on.
    public static RegionalClient connect(ClientSettings.Builder... regions) {
        if (regions.length < 2) {
            throw new IllegalArgumentException("a failover needs the addresses of at least two regions");
        }
        // All settings are validated before the first thread starts.
        List<ClientSettings> settings = Stream.of(regions)
                .map(region -> region.lazyConnect(true).build())
                .toList();
        return new RegionalClient(settings.stream().map(MurmurClient::connect).toList());
    }

    /// Returns the client of one region, counted from 0. Its commands never fail over.
    public MurmurClient region(int index) {
        return regions.get(index);
    }

    @Override
    public Reply call(Object... words) {
        return route(words, region -> region.call(words));
    }

    /// Starts a session that follows a failover. Its first command in another region waits until that region has
    /// all that the session has seen. If those writes were lost with their region, it throws a
    /// [NotExecutedException], and the program must start a new session.
    public Commands session() {
        return new MovingSession();
    }

    private Reply route(Object[] words, Function<MurmurClient, Reply> send) {
        Command command = Command.of(words);
        Set<MurmurClient> tried = new HashSet<>();
        MurmurClient region = Objects.requireNonNullElse(nextRegion(command, tried), regions.get(0));
        while (true) {
            tried.add(region);
            try {
                return send.apply(region);
            } catch (NotExecutedException refused) {
                MurmurClient next = UNAVAILABLE.contains(refused.errorCode())
                                && !Thread.currentThread().isInterrupted()
                        ? nextRegion(command, tried)
                        : null;
                if (next == null) {
                    throw refused;
                }
                region = next;
            }
        }
    }

    /// Returns the first untried region that is up and may execute the command, or null if there is none. Shortly
    /// after the start, the preferred region counts as up while it is still connecting. Otherwise a program could
    /// send its first commands to a distant region.
    private @Nullable MurmurClient nextRegion(Command command, Set<MurmurClient> tried) {
        for (MurmurClient region : regions) {
            boolean mayServe = region.equals(regions.get(0)) || Boolean.TRUE.equals(region.isLeaderless(command));
            if (!tried.contains(region) && mayServe && (region.health().isUp() || isConnecting(region, command))) {
                return region;
            }
        }
        return null;
    }

    private boolean isConnecting(MurmurClient region, Command command) {
        return region.isLeaderless(command) == null && System.nanoTime() - startNanos < CONNECTING_NANOS;
    }

    private final class MovingSession implements Commands {
        private @Nullable MurmurClient current;
        private @Nullable Session session;

        @Override
        public synchronized Reply call(Object... words) {
            return route(words, region -> sessionIn(region).call(words));
        }

        private Session sessionIn(MurmurClient region) {
            if (session == null || !region.equals(current)) {
                session = region.session(session == null ? "" : session.token());
                current = region;
            }
            return session;
        }
    }

    @Override
    public void close() {
        regions.forEach(MurmurClient::close);
    }
}
