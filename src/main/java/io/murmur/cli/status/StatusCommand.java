package io.murmur.cli.status;

import io.murmur.tool.Address;
import io.murmur.cli.command.AddressConverter;
import io.murmur.tool.CommandFailed;
import io.murmur.cli.command.LoginOptions;
import io.murmur.cli.command.TimeoutConverter;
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

/// `murmur status`: shows the state of all nodes. Exit code 0 when every node answers and is ready and no partition
/// lacks a replica, 1 when not, 2 when the command is wrong.
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description = {
            "Shows how every node sees itself and the others.",
            "Asks the given nodes, then the members they name. Exit code 0 when all of them answer and are ready, and"
                    + " no partition lacks the replica of a lost node, else 1."
        })
public final class StatusCommand implements Callable<Integer> {

    /// A busy machine needs seconds for the TLS of a program that has just started.
    private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--json", description = "Print one JSON document instead of tables.")
    private boolean json;

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            arity = "1..*",
            split = ",",
            converter = AddressConverter.class,
            description = "HTTP servers to ask first; one node that answers is enough." + Address.DEFAULTS)
    private List<Address> addresses = List.of();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = TimeoutConverter.class,
            description =
                    "How long to wait for each node, such as 500ms or 2s. Default: 10s for those asked first, 2s for"
                            + " the others.")
    private @Nullable Duration timeout;

    @Mixin
    private final LoginOptions login;

    /// @param environment the environment variables
    public StatusCommand(Map<String, String> environment) {
        this.login = new LoginOptions(environment);
    }

    @Override
    public Integer call() throws CommandFailed {
        boolean guessing = addresses.isEmpty();
        LoginOptions.Target target = login.target(addresses);
        ClusterPicture picture;
        try (StatusQuery query = new StatusQuery(
                target.http(),
                Objects.requireNonNullElse(timeout, FIRST_TIMEOUT),
                Objects.requireNonNullElse(timeout, TIMEOUT))) {
            picture = guessing ? query.find(target.groups()) : ClusterPicture.of(query.ask(addresses), List.of());
        }
        if (guessing && !picture.isSomebodyThere()) {
            PrintWriter err = Objects.requireNonNull(spec).commandLine().getErr();
            err.println("murmur: no node was found on this machine; " + Address.ADVICE);
            err.flush();
        }
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        out.print(json ? StatusDocument.text(picture) : StatusText.text(picture));
        out.flush();
        return picture.isHealthy() ? 0 : 1;
    }
}
