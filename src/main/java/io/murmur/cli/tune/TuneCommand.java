package io.murmur.cli.tune;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.cluster.load.TunedSetting;
import io.murmur.resp.Reply;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.TuneTexts;
import io.murmur.server.redis.admin.LiveSettings;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeClient;
import io.murmur.tool.TextTable;
import io.murmur.transport.redis.RedisConnection;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongBiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Implements `murmur tune`, which sends `CONFIG SET` and `CONFIG GET` for the [LiveSettings] to each node.
@Command(
        name = "tune",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Shows or changes the rate of repair, the log level and the threshold for slow commands.",
            "A node keeps a change until it restarts. The exit code is 1 if a node could not be asked."
        })
public final class TuneCommand implements Callable<Integer> {

    private static final Duration TIMEOUT_MAX = Duration.ofSeconds(10);

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--repair-rate",
            paramLabel = "SIZE",
            description = "The bytes that a node fetches per second to repair or move replicas, such as 64MiB.")
    private @Nullable String repairRate;

    @Option(names = "--log-level", paramLabel = "LEVEL", description = "error, warn, info, debug or trace.")
    private @Nullable String logLevel;

    @Option(
            names = "--slow-threshold",
            paramLabel = "TIME",
            description = "The duration from which a command counts as slow, such as 20ms.")
    private @Nullable String slowThreshold;

    @Option(names = "--reset", description = "Restore the configured value of each setting that no option names.")
    private boolean resets;

    @Option(names = "--node", paramLabel = "NAME", split = ",", description = "Only these nodes. Default: all.")
    private List<String> names = List.of();

    @Mixin
    private final NodeAddressOptions nodeOptions;

    /// @param environment the environment variables
    public TuneCommand(Map<String, String> environment) {
        this.nodeOptions = new NodeAddressOptions(environment);
    }

    @Override
    public Integer call() throws CommandFailed, InterruptedException {
        List<String> changes = changes();
        TextTable table = new TextTable();
        table.row(List.of("node", "repair rate", "log level", "slow threshold"));
        StringBuilder failures = new StringBuilder();
        try (NodeClient first = nodeOptions.connect()) {
            for (NodeStatus.Member member : chosenMembers(first.status())) {
                try (RedisConnection connection = connect(member, first)) {
                    table.row(tune(member.name(), connection, changes));
                } catch (SocketTimeoutException _) {
                    failures.append("! " + member.name() + " did not reply in time, but may still apply a change\n");
                } catch (IOException failed) {
                    failures.append("! " + member.name() + " did not confirm: " + failed.getMessage() + "\n");
                }
            }
        }
        spec.commandLine().getOut().append(table.text()).append(failures).flush();
        return failures.isEmpty() ? ExitCode.OK : ExitCode.FAILURE;
    }

    /// Returns the arguments of `CONFIG SET`.
    private List<String> changes() {
        Map<String, String> changes = new LinkedHashMap<>();
        if (resets) {
            TunedSetting.NAMES.forEach(name -> changes.put(name, LiveSettings.CONFIGURED));
        }
        if (repairRate != null) {
            changes.put(
                    TunedSetting.REPAIR_RATE,
                    parse(
                            repairRate.replaceFirst("/s$", ""),
                            "--repair-rate",
                            "64MiB. The units are case-sensitive: KiB, MiB, GiB, kB, MB and GB",
                            Config::getBytes));
        }
        if (slowThreshold != null) {
            changes.put(
                    TunedSetting.SLOW_THRESHOLD,
                    parse(
                            slowThreshold,
                            "--slow-threshold",
                            "20ms",
                            (config, key) -> config.getDuration(key, TimeUnit.MICROSECONDS)));
        }
        if (logLevel != null) {
            changes.put(TunedSetting.LOG_LEVEL, logLevel);
        }
        return changes.entrySet().stream()
                .flatMap(change -> Stream.of(change.getKey(), change.getValue()))
                .toList();
    }

    /// Reads a value as the configuration file does, but insists on a unit.
    private String parse(String text, String option, String example, ToLongBiFunction<Config, String> reader) {
        var invalid = new ParameterException(
                spec.commandLine(),
                option + " is \"" + text + "\"; it must be a number with a unit, such as " + example);
        try {
            if (text.matches("0|[0-9.]+ ?[a-zA-Z]+")) {
                return Long.toString(reader.applyAsLong(ConfigFactory.parseMap(Map.of("value", text)), "value"));
            }
        } catch (ConfigException | IllegalArgumentException cause) {
            invalid.addSuppressed(cause);
        }
        throw invalid;
    }

    private List<NodeStatus.Member> chosenMembers(NodeStatus status) {
        List<String> known =
                status.members().stream().map(NodeStatus.Member::name).toList();
        if (!known.containsAll(names)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--node is \"" + String.join(",", names) + "\"; it must name some of " + String.join(", ", known));
        }
        return status.members().stream()
                .filter(member -> names.isEmpty() || names.contains(member.name()))
                .toList();
    }

    private RedisConnection connect(NodeStatus.Member member, NodeClient first) throws IOException {
        int colon = member.redisDoor().lastIndexOf(':');
        if (colon < 0) {
            throw new IOException("its address is not known");
        }
        return new RedisConnection(
                member.self() ? first.address().host() : member.redisDoor().substring(0, colon),
                Integer.parseInt(member.redisDoor().substring(colon + 1)),
                first.redisLogin(),
                Collections.min(List.of(first.timeout(), TIMEOUT_MAX)));
    }

    private List<String> tune(String node, RedisConnection connection, List<String> changes) throws IOException {
        if (!changes.isEmpty()) {
            call(
                    connection,
                    Stream.concat(Stream.of("CONFIG", "SET"), changes.stream()).toArray(String[]::new));
        }
        List<String> row = new ArrayList<>(List.of(node));
        for (String name : TunedSetting.NAMES) {
            row.add(TuneTexts.value(name, get(connection, name)));
        }
        return row;
    }

    private String get(RedisConnection connection, String name) throws IOException {
        if (call(connection, "CONFIG", "GET", name) instanceof Reply.Array(var pair) && pair.size() == 2) {
            return pair.getLast().toString();
        }
        throw new IOException("it runs an earlier release");
    }

    private Reply call(RedisConnection connection, String... words) throws IOException {
        Reply reply = connection.call(words);
        if (reply instanceof Reply.Failure(var code, var message)) {
            if (message.startsWith("CONFIG SET failed")) {
                throw new ParameterException(spec.commandLine(), inTermsOfOptions(message));
            }
            throw new IOException(code.equals("NOTSUPPORTED") ? "it runs an earlier release" : code + " " + message);
        }
        return reply;
    }

    private static String inTermsOfOptions(String refusal) {
        return refusal.contains(TunedSetting.REPAIR_RATE)
                ? "--repair-rate must be from 1KiB to 1TiB"
                : refusal.replaceFirst(".*'" + TunedSetting.LOG_LEVEL + "'.* argument", "--log-level");
    }
}
