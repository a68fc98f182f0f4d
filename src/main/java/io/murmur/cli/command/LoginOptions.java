package io.murmur.cli.command;

import io.murmur.tool.Address;
import io.murmur.tool.ByteOrderMark;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeHttp;
import io.murmur.access.rules.User;
import io.murmur.node.configuration.BadSettings;
import io.murmur.node.settings.NodeSettings;
import io.murmur.tls.Certificates;
import io.murmur.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that say as which user a command asks nodes, and how it reaches them. A password is never an argument:
/// all users of a machine can see those.
///
/// On the machine of a node, or in its pod, nothing has to be said: its configuration has the address, the certificates
/// and the passwords.
public final class LoginOptions {

    /// Where a node has its configuration by `src/docs/installation.md` and on Kubernetes.
    private static final Path INSTALLED = Path.of("/etc/murmur/murmur.conf");

    private static final String VARIABLE = "MURMUR_PASSWORD";

    @Option(
            names = "--user",
            paramLabel = "NAME",
            defaultValue = "default",
            description = "The user to ask as, if nodes want a password. It is taken from the variable " + VARIABLE
                    + " of the environment, from --password-file, or from the configuration of the node. Default:"
                    + " default.")
    private String user = "default";

    @Option(names = "--password-file", paramLabel = "FILE", description = "A file that holds the password alone.")
    private @Nullable Path passwordFile;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The configuration of a node of this machine. It says where the node is, which certificates"
                + " there are, and the passwords of its users. Default: /etc/murmur/murmur.conf if it can be read and"
                + " neither --address nor --authorities is given.")
    private @Nullable Path config;

    @Option(
            names = "--authorities",
            paramLabel = "FILE",
            description = "Speak TLS with nodes. FILE has the certificates of those who sign theirs (PEM).")
    private @Nullable Path authorities;

    private final Map<String, String> environment;
    private final Path installed;

    /// @param environment the environment variables
    public LoginOptions(Map<String, String> environment) {
        this(environment, INSTALLED);
    }

    /// @param installed the configuration that is used if the command names neither one nor a node
    LoginOptions(Map<String, String> environment, Path installed) {
        this.environment = Map.copyOf(environment);
        this.installed = installed;
    }

    /// Which nodes to ask, and how.
    ///
    /// @param groups addresses, the most likely group first
    public record Target(NodeHttp http, List<List<Address>> groups) {

        public Target {
            groups = List.copyOf(groups);
        }
    }

    /// The nodes at the given addresses, or those that are usual if there are none.
    ///
    /// @throws CommandFailed when configuration, password or certificates cannot be read
    public Target target(List<Address> given) throws CommandFailed {
        NodeSettings node = node(given.isEmpty());
        return new Target(http(node), given.isEmpty() ? usual(node) : List.of(given));
    }

    private NodeHttp http(@Nullable NodeSettings node) throws CommandFailed {
        String password = password(node);
        if (password == null && !user.equals(User.DEFAULT)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--user is " + user + ", but there is no password; set " + VARIABLE
                            + ", or name a --password-file");
        }
        if (user.contains(":")) {
            throw new CommandFailed(ExitCode.USAGE, "HTTP takes no user whose name has a colon, such as " + user);
        }
        Certificates certificates = certificates(node);
        return password == null ? NodeHttp.anonymous(certificates) : NodeHttp.of(certificates, user, password);
    }

    private @Nullable String password(@Nullable NodeSettings node) throws CommandFailed {
        if (passwordFile != null) {
            return read(passwordFile);
        }
        String password = environment.get(VARIABLE);
        return password != null || node == null ? password : node.access().passwordOf(user);
    }

    /// Editors may add a byte order mark and a line end, which do not belong to the password.
    private static String read(Path file) throws CommandFailed {
        try {
            String text = Files.readString(file);
            return ByteOrderMark.removeLeading(text).replaceFirst("[\r\n]+$", "");
        } catch (IOException unreadable) {
            throw new CommandFailed(
                    ExitCode.USAGE, "the password cannot be read from " + file + ": " + unreadable.getMessage());
        }
    }

    /// The certificates for connections to nodes; null if those are not encrypted.
    ///
    /// @throws CommandFailed when a file cannot be used
    private @Nullable Certificates certificates(@Nullable NodeSettings node) throws CommandFailed {
        try {
            if (authorities != null) {
                return Certificates.read(new TlsFiles(null, null, authorities));
            }
            return node == null ? null : Certificates.forClientOf(node.tls());
        } catch (IOException unusable) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(unusable.getMessage()));
        }
    }

    private static List<List<Address>> usual(@Nullable NodeSettings node) {
        return node == null
                ? List.of(Address.OF_DEV, Address.ofLocalNode())
                : List.of(List.of(
                        new Address(node.place().address().host(), node.http().port())));
    }

    /// The settings of the node of this machine; null if they are not known.
    ///
    /// @param isLocal whether the command asks the node of this machine
    private @Nullable NodeSettings node(boolean isLocal) throws CommandFailed {
        Path file = config;
        if (file == null && isLocal && authorities == null && Files.isReadable(installed)) {
            file = installed;
        }
        try {
            return file == null ? null : NodeSettings.load(file, environment);
        } catch (BadSettings bad) {
            throw new CommandFailed(ExitCode.USAGE, file + ": " + String.join("; ", bad.problems()));
        }
    }
}
