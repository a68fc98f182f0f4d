package io.murmur.load.scene;

import io.murmur.load.target.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// A [Site] that can shift the wall clock of some nodes while they run, using libfaketime. Initially it applies to
/// the last node. The monotonic clock stays correct, as if an operator had set the time.
public final class ShiftedClock implements Site {

    private static final Path LIBRARY = Path.of("/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1");

    private final Site site;
    private final Path file;
    private final String preloaded;
    private Set<Integer> shifted;

    /// @param folder the directory for the file that contains the shift
    /// @param preloaded the libraries that the nodes' environment already preloads
    public ShiftedClock(Site site, Path folder, String preloaded) throws IOException {
        this.site = site;
        this.file = folder.resolve("clock").toAbsolutePath();
        this.preloaded = preloaded;
        this.shifted = Set.of(site.nodes() - 1);
        shift(0);
    }

    public static boolean isPossible() {
        return Files.exists(LIBRARY);
    }

    /// Returns the environment for a process whose wall clock starts at `time` and then runs normally.
    public static Map<String, String> startingAt(Instant time) {
        long seconds = Duration.between(Instant.now(), time).toSeconds();
        return Map.of(
                "LD_PRELOAD",
                LIBRARY.toString(),
                "FAKETIME",
                String.format(Locale.ROOT, "%+d", seconds),
                "FAKETIME_DONT_FAKE_MONOTONIC",
                "1",
                "FAKETIME_FORCE_MONOTONIC_FIX",
                "0");
    }

    /// Selects the nodes that get the shifted clock at their next start. libfaketime slows these nodes down.
    public void applyTo(Set<Integer> nodes) {
        shifted = nodes;
    }

    /// Sets the offset from the machine's clock.
    public void shift(int seconds) throws IOException {
        Path fresh = file.resolveSibling("clock.new");
        Files.writeString(fresh, String.format(Locale.ROOT, "%+ds%n", seconds));
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public int nodes() {
        return site.nodes();
    }

    @Override
    public String host(int node) {
        return site.host(node);
    }

    @Override
    public int port(int node, int server) {
        return site.port(node, server);
    }

    @Override
    public List<String> inside(int node) {
        if (!shifted.contains(node)) {
            return site.inside(node);
        }
        List<String> environment = List.of(
                "env",
                "LD_PRELOAD=" + preloaded + ":" + LIBRARY,
                "FAKETIME_TIMESTAMP_FILE=" + file,
                "FAKETIME_NO_CACHE=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                // libfaketime's workaround for a bug in old C libraries makes every timed wait of a JVM spin,
                // so it is disabled.
                "FAKETIME_FORCE_MONOTONIC_FIX=0");
        return Stream.concat(site.inside(node).stream(), environment.stream()).toList();
    }
}
