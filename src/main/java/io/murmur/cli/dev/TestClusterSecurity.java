package io.murmur.cli.dev;

import com.typesafe.config.ConfigUtil;
import io.murmur.access.ConfiguredUser;
import io.murmur.access.rules.User;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.NodeSettings;
import io.murmur.lab.local.DevNode;
import io.murmur.tool.NodeHttp;
import io.murmur.transport.tls.CertificateAuthority;
import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.OwnKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options with which the test kit asks for a password and for TLS.
final class TestClusterSecurity {

    private static final Duration CERTIFICATE_LIFETIME = Duration.ofDays(365);

    @Option(names = "--password-file", description = "A file that contains exactly the default user's password.")
    private @Nullable Path passwordFile;

    @Option(
            names = "--tls",
            description = "Require TLS of clients, and write the authority's certificate to this file.")
    private @Nullable Path authorityFile;

    /// Creates the files that the options need in the private `directory`, and returns the HOCON settings for all
    /// nodes.
    String prepare(Path directory) throws IOException, BadSettings {
        return (passwordFile == null ? "" : passwordSettings(Files.readString(passwordFile)))
                + (authorityFile == null ? "" : tlsSettings(directory, authorityFile));
    }

    private static String passwordSettings(String password) throws BadSettings {
        if (ConfiguredUser.isHash(password)) {
            throw new BadSettings(List.of("the test kit needs the password itself, and not its hash"));
        }
        return "murmur.access.users.default.password = " + ConfigUtil.quoteString(password)
                + "\nmurmur.links.password = " + ConfigUtil.quoteString(password) + "\n";
    }

    /// The links between nodes stay unencrypted, because the proxy must read a message to learn its sender.
    private static String tlsSettings(Path directory, Path authorityFile) throws IOException {
        CertificateAuthority authority = CertificateAuthority.create("Murmur test kit");
        OwnKey own = authority.issue("nodes", List.of(DevNode.HOST, "localhost"), CERTIFICATE_LIFETIME);
        return """
            murmur.tls {
              certificate = %s, key = %s, authorities = %s
              clients = required, client-certificates = off, nodes = off
            }
            """.formatted(
                quote(Files.writeString(directory.resolve("nodes.pem"), own.certificatePem())),
                quote(Files.writeString(directory.resolve("nodes-key.pem"), own.keyPem())),
                quote(Files.writeString(authorityFile, authority.authorityKey().certificatePem())));
    }

    private static String quote(Path file) {
        return ConfigUtil.quoteString(file.toAbsolutePath().toString());
    }

    /// Returns how the test kit itself connects to a node with these settings.
    static NodeHttp httpOf(NodeSettings node) throws IOException {
        Certificates certificates = Certificates.readForLocalClient(node.tls());
        String password = node.access().passwordOf(User.DEFAULT);
        return password == null
                ? NodeHttp.anonymous(certificates)
                : NodeHttp.withLogin(certificates, User.DEFAULT, password);
    }
}
