package io.murmur.cli.command;

import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.NodeClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options shared by commands that send their requests to a single node.
public final class NodeAddressOptions {

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            split = ",",
            converter = AddressConverter.class,
            description = "The HTTP addresses of nodes. The first node that responds is used." + Address.DEFAULTS_HELP)
    private List<Address> addresses = List.of();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "90s",
            converter = TimeoutConverter.class,
            description = "How long to wait for each response. Default: 90s.")
    private Duration timeout = Duration.ofSeconds(90);

    @Mixin
    private final LoginOptions login;

    /// @param environment the environment variables
    public NodeAddressOptions(Map<String, String> environment) {
        this.login = new LoginOptions(environment);
    }

    /// Returns the nodes to try, and the credentials.
    ///
    /// @throws CommandFailed if the configuration, the password or the certificates cannot be read
    public LoginOptions.Target target() throws CommandFailed {
        return login.resolveTarget(addresses);
    }

    /// Returns how long to wait for each response.
    public Duration timeout() {
        return timeout;
    }

    /// Connects to the first node that responds.
    ///
    /// @throws CommandFailed if no node responds. The message has the result of each attempt
    public NodeClient connect() throws CommandFailed, InterruptedException {
        LoginOptions.Target target = target();
        return NodeClient.connectToFirst(
                target.http(),
                target.addressGroups().stream().flatMap(List::stream).toList(),
                timeout);
    }

    /// Connects to the node at `address`, with the same credentials.
    ///
    /// @param requestTimeout how long to wait for each response
    /// @throws CommandFailed if the node does not respond
    public NodeClient connect(Address address, Duration requestTimeout) throws CommandFailed, InterruptedException {
        return NodeClient.connectToFirst(target().http(), List.of(address), requestTimeout);
    }
}
