package io.murmur.cli.status;

import io.murmur.cli.command.AddressConverter;
import io.murmur.cli.command.LoginOptions;
import io.murmur.cli.command.TimeoutConverter;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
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
                    + " first, 2s for the others.")
    private @Nullable Duration timeout;

    @Mixin
    private final LoginOptions login;

    /// @param environment the environment variables
    public StatusCommand(Map<String, String> environment) {
        this.login = new LoginOptions(environment);
    }

    @Override
    public Integer call() throws CommandFailed {
        boolean usesDefaults = addresses.isEmpty();
        LoginOptions.Target target = login.resolveTarget(addresses);
        ClusterOverview overview;
        try (StatusQuery query = new StatusQuery(
                target.http(),
                Objects.requireNonNullElse(timeout, FIRST_ROUND_TIMEOUT),
                Objects.requireNonNullElse(timeout, LATER_ROUND_TIMEOUT))) {
            overview = usesDefaults
                    ? query.queryFirstRespondingGroup(target.addressGroups())
                    : ClusterOverview.of(query.queryAll(addresses), List.of());
        }
        if (usesDefaults && !overview.hasAnyResponse()) {
            PrintWriter err = Objects.requireNonNull(spec).commandLine().getErr();
            err.println("murmur: no node was found on this machine; " + Address.NOT_FOUND_ADVICE);
            err.flush();
        }
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        out.print(isJson ? StatusDocument.text(overview) : StatusText.text(overview));
        out.flush();
        return overview.isHealthy() ? 0 : 1;
    }
}
