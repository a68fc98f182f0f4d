package io.murmur.cli.status;

import io.murmur.cli.command.AddressConverter;
import io.murmur.cli.command.LoginOptions;
import io.murmur.cli.command.TimeoutConverter;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.Json;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Implements `murmur status`, which shows the state of all nodes.
///
/// The exit code is 0 if every node replies and is ready, no partition lacks a replica, and self-repair needs no
/// operator. Otherwise it is 1, or 2 for invalid arguments.
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description = {
            "Shows how every node sees itself and the others.",
            "Queries the given nodes, and then the other members that they know. The exit code is 0 if all"
                    + " nodes respond and are ready, no partition has a replica on a lost node, and self-repair"
                    + " needs no operator, otherwise 1."
        })
public final class StatusCommand implements Callable<Integer> {

    /// The timeout of the first requests. On a busy machine, a JVM that has just started needs several seconds for
    /// its first TLS handshake.
    private static final Duration FIRST_ROUND_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration LATER_ROUND_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--json", description = "Print one JSON document instead of tables.")
    private boolean isJson;

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            arity = "1..*",
            split = ",",
            converter = AddressConverter.class,
            description = "The HTTP addresses to query first. One responding node is enough." + Address.DEFAULTS_HELP)
    private List<Address> addresses = List.of();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = TimeoutConverter.class,
            description = "How long to wait for each node, such as 500ms or 2s. Default: 10s for the nodes queried"
                    + " first, 2s for the others and for unreachable members.")
    private @Nullable Duration timeout;

    @Option(
            names = "--can-restart",
            description = "Only check whether one node may be restarted now, and exit with 0 if so. All nodes must be"
                    + " ready, reach each other, have caught up, and be up in Pekko Cluster. Each namespace must keep"
                    + " its quorums without one node.")
    private boolean checksRestart;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = TimeoutConverter.class,
            description = "With --can-restart: repeat a failed check until this time, up to 10m, has passed.")
    private @Nullable Duration wait;

    @Option(
            names = "--ignore-pekko",
            description = "With --can-restart: skip the view of Pekko Cluster, and no other check.")
    private boolean ignoresPekko;

    @Option(
            names = "--allow-downtime",
            description = "With --can-restart: accept that requests fail while the node is down, as with two nodes.")
    private boolean allowsDowntime;

    @Mixin
    private final LoginOptions login;

    /// @param environment the environment variables
    public StatusCommand(Map<String, String> environment) {
        this.login = new LoginOptions(environment);
    }

    @Override
    public Integer call() throws CommandFailed {
        if (!checksRestart && (ignoresPekko || allowsDowntime || wait != null)) {
            throw new ParameterException(
                    Objects.requireNonNull(spec).commandLine(),
                    "--wait, --ignore-pekko and --allow-downtime need --can-restart");
        }
        boolean usesDefaults = addresses.isEmpty();
        LoginOptions.Target target = login.resolveTarget(addresses);
        ClusterOverview overview;
        try (StatusQuery query = new StatusQuery(
                target.http(),
                Objects.requireNonNullElse(timeout, FIRST_ROUND_TIMEOUT),
                Objects.requireNonNullElse(timeout, LATER_ROUND_TIMEOUT))) {
            overview = queryUntilDone(() -> usesDefaults
                    ? query.queryFirstRespondingGroup(target.addressGroups())
                    : ClusterOverview.of(query.queryAll(addresses), List.of()));
        }
        if (usesDefaults && !overview.hasAnyResponse()) {
            PrintWriter err = Objects.requireNonNull(spec).commandLine().getErr();
            err.println("murmur: no node was found on this machine; " + Address.NOT_FOUND_ADVICE);
            err.flush();
        }
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        if (checksRestart) {
            RestartCheck check = RestartCheck.of(overview, ignoresPekko, allowsDowntime);
            out.print(isJson ? Json.format(check) : check.text(allowsDowntime));
            out.flush();
            return check.canRestart() ? 0 : 1;
        }
        out.print(isJson ? StatusDocument.text(overview) : StatusText.text(overview));
        out.flush();
        return overview.isHealthy() ? 0 : 1;
    }

    private ClusterOverview queryUntilDone(Supplier<ClusterOverview> query) {
        long startNanos = System.nanoTime();
        ClusterOverview overview = query.get();
        while (wait != null
                && System.nanoTime() - startNanos < wait.toNanos()
                && !RestartCheck.of(overview, ignoresPekko, true).canRestart()) {
            LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
            overview = query.get();
        }
        return overview;
    }
}
