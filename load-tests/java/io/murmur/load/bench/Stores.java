package io.murmur.load.bench;

import io.murmur.load.peer.CassandraTarget;
import io.murmur.load.scene.Commands;
import io.murmur.load.target.EtcdTarget;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.MurmurTarget;
import io.murmur.load.target.RedisTarget;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// Starts and stops three nodes of Murmur, and three nodes of each other store that is installed.
public final class Stores implements AutoCloseable {

    private final List<String> chosen;
    private final List<Target> targets = new ArrayList<>();
    private final List<String> descriptions = new ArrayList<>();

    private interface Start {
        Target target() throws IOException;
    }

    /// Starts the stores.
    ///
    /// @param chosen the names of the stores to start
    /// @param murmur Murmur's start script
    /// @param folder the directory for the data of all stores
    public Stores(List<String> chosen, Path murmur, Path folder) throws IOException {
        this.chosen = List.copyOf(chosen);
        MurmurFleet fleet = new MurmurFleet(murmur.toAbsolutePath(), folder.resolve("murmur"), Map.of());
        try {
            start("murmur", List.of(murmur.toString(), "--version"), () -> new MurmurTarget(fleet));
            start("etcd", List.of("etcd", "--version"), () -> new EtcdTarget(folder.resolve("etcd")));
            start("redis", List.of("redis-server", "--version"), () -> new RedisTarget(folder.resolve("redis")));
            start("cassandra", CassandraTarget.VERSION_COMMAND, () -> new CassandraTarget(folder.resolve("cassandra")));
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private void start(String name, List<String> question, Start start) throws IOException {
        if (!chosen.contains(name)) {
            return;
        }
        Commands.Ended answer;
        try {
            answer = Commands.run(question);
        } catch (IOException e) {
            descriptions.add(name + " is not installed, and is skipped");
            return;
        }
        if (answer.exit() != 0) {
            descriptions.add(name + " is left out: it " + answer.output());
            return;
        }
        Target target = start.target();
        targets.add(target);
        descriptions.add(target.name() + " (" + version(name, answer.output()) + "): " + target.description());
    }

    /// Returns the first three words of the line that begins with `name`. The other lines describe builds and
    /// libraries.
    static String version(String name, String output) {
        return output.lines()
                .filter(line -> line.toLowerCase(Locale.ROOT).startsWith(name))
                .map(line -> Arrays.stream(line.split(" ", -1)).limit(3).collect(Collectors.joining(" ")))
                .findFirst()
                .orElse("version unknown");
    }

    public List<Target> targets() {
        return targets;
    }

    /// Returns one line for each store, with its version or a note that it is not installed.
    public List<String> descriptions() {
        return descriptions;
    }

    @Override
    public void close() throws IOException {
        for (Target target : targets) {
            target.close();
        }
    }
}
