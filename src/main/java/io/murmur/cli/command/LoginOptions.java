package io.murmur.cli.command;

import io.murmur.access.rules.User;
import io.murmur.bytes.ByteOrderMark;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.NodeSettings;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeHttp;
import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that set the credentials and the TLS certificates with which a command connects to nodes. A password
/// is never passed as an argument, because all users of a machine can see arguments.
///
/// On a node's machine or in its pod, no option is needed. The node's configuration provides the address, the
/// certificates and the passwords.
public final class LoginOptions {

    /// The standard location of a node's configuration, as in `src/docs/operate/installation.md` and on Kubernetes.
    private static final Path DEFAULT_CONFIG_FILE = Path.of("/etc/murmur/murmur.conf");

    private static final String PASSWORD_VARIABLE = "MURMUR_PASSWORD";

    @Option(
            names = "--user",
            paramLabel = "NAME",
            defaultValue = "default",
            description = "The user to log in as, if the nodes require a password. The password is read from"
                    + " --password-file, the environment variable " + PASSWORD_VARIABLE
                    + " or the node's configuration."
                    + " Default: default.")
    private String user = "default";

    @Option(names = "--password-file", paramLabel = "FILE", description = "A file that contains only the password.")
    private @Nullable Path passwordFile;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The configuration file of a node on this machine. It provides the node's address, the"
                    + " certificates and the passwords. Default: /etc/murmur/murmur.conf, if it is readable and"
                    + " neither --address nor --authorities is given.")
    private @Nullable Path configFile;

    @Option(
            names = "--authorities",
            paramLabel = "FILE",
            description = "Connect with TLS. FILE contains the trusted certificate authorities (PEM).")
    private @Nullable Path caFile;

    private final Map<String, String> environment;
    private final Path defaultConfigFile;

    /// @param environment the environment variables
    public LoginOptions(Map<String, String> environment) {
        this(environment, DEFAULT_CONFIG_FILE);
    }

    /// @param defaultConfigFile the configuration file to use if the command names neither a configuration nor a node
    LoginOptions(Map<String, String> environment, Path defaultConfigFile) {
        this.environment = Map.copyOf(environment);
        this.defaultConfigFile = defaultConfigFile;
    }

    /// The nodes to query, and the HTTP settings for connecting to them.
    ///
    /// @param addressGroups groups of addresses to try, the most likely group first
    public record Target(NodeHttp http, List<List<Address>> addressGroups) {

        public Target {
            addressGroups = List.copyOf(addressGroups);
        }
    }

    /// Returns a target with the given addresses, or with the default addresses if `explicitAddresses` is empty.
    ///
    /// @throws CommandFailed if the configuration, the password or the certificates cannot be read
    public Target resolveTarget(List<Address> explicitAddresses) throws CommandFailed {
        NodeSettings node = node(explicitAddresses.isEmpty());
        return new Target(
                http(node), explicitAddresses.isEmpty() ? defaultAddresses(node) : List.of(explicitAddresses));
    }

    private NodeHttp http(@Nullable NodeSettings node) throws CommandFailed {
        String password = password(node);
        if (password == null && !user.equals(User.DEFAULT)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--user is " + user + ", but there is no password; set " + PASSWORD_VARIABLE
                            + ", or name a --password-file");
        }
        if (user.contains(":")) {
            throw new CommandFailed(ExitCode.USAGE, "HTTP does not support user names with a colon, such as " + user);
        }
        Certificates certificates = certificates(node);
        return password == null ? NodeHttp.anonymous(certificates) : NodeHttp.withLogin(certificates, user, password);
    }

    /// Returns the password from `--password-file`, the environment or the node's configuration, in that order.
    /// Returns null if there is none.
    private @Nullable String password(@Nullable NodeSettings node) throws CommandFailed {
        if (passwordFile != null) {
            return readPasswordFile(passwordFile);
        }
        String password = environment.get(PASSWORD_VARIABLE);
        return password != null || node == null ? password : node.access().passwordOf(user);
    }

    /// Reads a password file. Removes the byte order mark and the line ending that an editor may have added.
    private static String readPasswordFile(Path file) throws CommandFailed {
        try {
            String text = Files.readString(file);
            return ByteOrderMark.removeLeading(text).replaceFirst("[\r\n]+$", "");
        } catch (IOException unreadable) {
            throw new CommandFailed(
                    ExitCode.USAGE, "the password cannot be read from " + file + ": " + unreadable.getMessage());
        }
    }

    /// Returns the certificates for connections to nodes, or null if the connections are not encrypted.
    ///
    /// @throws CommandFailed if a certificate file cannot be used
    private @Nullable Certificates certificates(@Nullable NodeSettings node) throws CommandFailed {
        try {
            if (caFile != null) {
                // The command only verifies the nodes, so it has no certificate or private key of its own.
                return Certificates.read(new TlsFiles(null, null, caFile));
            }
            return node == null ? null : Certificates.readForLocalClient(node.tls());
        } catch (IOException unusable) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(unusable.getMessage()));
        }
    }

    private static List<List<Address>> defaultAddresses(@Nullable NodeSettings node) {
        return node == null
                ? List.of(Address.DEV_NODES, Address.localNodeCandidates())
                : List.of(List.of(
                        new Address(node.place().address().host(), node.http().port())));
    }

    /// Loads the settings of the node on this machine. Returns null if there is no configuration file to use.
    ///
    /// @param isLocal whether the command queries the node on this machine
    private @Nullable NodeSettings node(boolean isLocal) throws CommandFailed {
        Path file = configFile;
        if (file == null && isLocal && caFile == null && Files.isReadable(defaultConfigFile)) {
            file = defaultConfigFile;
        }
        try {
            return file == null ? null : NodeSettings.load(file, environment);
        } catch (BadSettings badSettings) {
            throw new CommandFailed(ExitCode.USAGE, file + ": " + String.join("; ", badSettings.problems()));
        }
    }
}
