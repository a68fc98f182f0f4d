package io.murmur.cli.command;

import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.NodeClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options of commands that ask a single node.
public final class NodeAddressOptions {

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            split = ",",
            converter = AddressConverter.class,
            description = "HTTP servers; the first that answers is asked." + Address.DEFAULTS)
    private List<Address> addresses = List.of();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "90s",
            converter = TimeoutConverter.class,
            description = "How long to wait for each answer. Default: 90s.")
    private Duration timeout = Duration.ofSeconds(90);

    @Mixin
    private final LoginOptions login;

    /// @param environment the environment variables
    public NodeAddressOptions(Map<String, String> environment) {
        this.login = new LoginOptions(environment);
    }

    /// Connects to the first node that answers.
    ///
    /// @throws CommandFailed when none does, with the result of each attempt
    public NodeClient open() throws CommandFailed, InterruptedException {
        LoginOptions.Target target = login.target(addresses);
        return NodeClient.find(
                target.http(), target.groups().stream().flatMap(List::stream).toList(), timeout);
    }

    /// Connects to another node, as the same user.
    ///
    /// @param patience for each answer
    /// @throws CommandFailed when it does not answer
    public NodeClient open(Address address, Duration patience) throws CommandFailed, InterruptedException {
        return NodeClient.find(login.target(addresses).http(), List.of(address), patience);
    }
}
