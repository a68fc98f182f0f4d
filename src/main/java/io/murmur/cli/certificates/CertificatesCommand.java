package io.murmur.cli.certificates;

import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.tls.CertificateAuthority;
import io.murmur.transport.tls.OwnKey;
import io.murmur.transport.tls.node.NodeHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Implements `murmur certificates`, which creates and renews the TLS certificates of a cluster.
@Command(
        name = "certificates",
        description = {
            "Creates a certificate authority, and uses it to sign certificates for nodes and clients.",
            "Each node or client gets NAME.pem and NAME-key.pem. Run the command again to add more. It"
                    + " reuses the authority and does not change existing files.",
            "With --renew and no names, it renews the certificates that it has created."
        },
        mixinStandardHelpOptions = true)
public final class CertificatesCommand implements Callable<Integer> {

    /// The validity of a certificate for a node or a client.
    private static final Duration VALIDITY = Duration.ofDays(825);
    private static final String AUTHORITY_NAME = "authority";
    private static final List<String> LOOPBACK_HOSTS = List.of("localhost", "127.0.0.1");
    private static final Pattern VALID_NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]{0,59}");
    private static final Pattern VALID_HOST = Pattern.compile("[A-Za-z0-9*][A-Za-z0-9.:_-]{0,252}");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--folder", paramLabel = "FOLDER", description = "The directory for the files. Default: tls.")
    private Path directoryPath = Path.of("tls");

    @Option(
            names = "--client",
            paramLabel = "NAME",
            description = "Create a certificate for this client. May be repeated.")
    private List<String> clients = List.of();

    @Option(
            names = "--renew",
            description = "Renew all certificates in the directory that its authority has signed, keeping their"
                    + " names and keys. Also renew the authority if it would expire before them.")
    private boolean renew;

    @Parameters(
            paramLabel = "NODE=HOST",
            description = "A node's name and the host at which others reach it. Separate several hosts with"
                    + " commas. The certificate is also valid for localhost.")
    private List<String> nodes = List.of();

    @Override
    public Integer call() throws CommandFailed, IOException {
        CertificateDirectory certificateDirectory = new CertificateDirectory(directoryPath);
        if (renew) {
            renew(certificateDirectory);
            return ExitCode.OK;
        }
        Map<String, List<String>> hosts = hosts();
        CertificateAuthority authority;
        if (certificateDirectory.hasPair(AUTHORITY_NAME)) {
            authority = new CertificateAuthority(certificateDirectory.read(AUTHORITY_NAME));
        } else {
            authority = CertificateAuthority.create("Murmur authority");
            certificateDirectory.write(AUTHORITY_NAME, authority.authorityKey());
            print(certificateDirectory, AUTHORITY_NAME, " signs all others");
        }
        boolean hasIssuedAny = false;
        for (Map.Entry<String, List<String>> entry : hosts.entrySet()) {
            String name = entry.getKey();
            if (certificateDirectory.hasPair(name)) {
                print(
                        certificateDirectory,
                        name,
                        " exists and was not changed"
                                + describeMissingHosts(certificateDirectory, name, entry.getValue()));
            } else {
                OwnKey own = authority.issue(name, entry.getValue(), VALIDITY);
                certificateDirectory.write(name, own);
                hasIssuedAny = true;
                print(
                        certificateDirectory,
                        name,
                        (entry.getValue().isEmpty() ? " for a client" : " for " + String.join(", ", entry.getValue()))
                                + ", until " + expiryDateOf(own.certificate()));
            }
        }
        if (hasIssuedAny) {
            print("Each node needs " + AUTHORITY_NAME
                    + ".pem and its own two files. Only the owner of a key file can read it,"
                    + " so give it to the user that runs the node (chown).");
        }
        return ExitCode.OK;
    }

    /// Describes the requested hosts that an existing certificate does not cover. Returns the end of a message, or
    /// an empty string if the certificate covers all hosts.
    private static String describeMissingHosts(
            CertificateDirectory certificateDirectory, String name, List<String> hosts) throws IOException {
        X509Certificate certificate = OwnKey.readCertificate(certificateDirectory.certificate(name));
        List<String> missingHosts = hosts.stream()
                .filter(host -> new NodeHosts(List.of(host)).rejectionReason(certificate, host) != null)
                .toList();
        return missingHosts.isEmpty()
                ? ""
                : ", without " + String.join(", ", missingHosts) + ". For a new one move it and "
                        + certificateDirectory.keyFile(name) + " away first";
    }

    private void renew(CertificateDirectory certificateDirectory) throws CommandFailed, IOException {
        if (!nodes.isEmpty() || !clients.isEmpty()) {
            throw usageError("--renew takes no names: it renews all certificates in " + directoryPath
                    + ". For another name or host run the command without it");
        }
        if (!Files.isDirectory(directoryPath) || !certificateDirectory.hasPair(AUTHORITY_NAME)) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "there is no " + certificateDirectory.certificate(AUTHORITY_NAME)
                            + "; set --folder to the directory in which this command created the certificates");
        }
        List<String> names = certificateDirectory.names().stream()
                .filter(name -> !name.equals(AUTHORITY_NAME))
                .toList();
        CertificateAuthority authority = new CertificateAuthority(certificateDirectory.read(AUTHORITY_NAME));
        X509Certificate oldCertificate = authority.authorityKey().certificate();
        // The authority must outlast the certificates that it is about to sign.
        boolean isAuthorityExpiring =
                oldCertificate.getNotAfter().toInstant().isBefore(Instant.now().plus(VALIDITY));
        if (names.isEmpty() && !isAuthorityExpiring) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    directoryPath + " has no certificate to renew; copy those of the nodes there, without their keys");
        }
        if (isAuthorityExpiring) {
            authority = authority.renewed();
            certificateDirectory.replace(
                    AUTHORITY_NAME, authority.authorityKey().certificate());
            print(
                    certificateDirectory,
                    AUTHORITY_NAME,
                    " renewed, until " + expiryDateOf(authority.authorityKey().certificate()));
        }
        for (String name : names) {
            renew(name, authority, certificateDirectory);
        }
        print("The keys are the same. Copy each file over the one that its node has: the node uses it for new"
                + " connections within 10 s, without a restart.");
        if (isAuthorityExpiring) {
            print("Copy " + AUTHORITY_NAME + ".pem to all nodes and clients before " + expiryDateOf(oldCertificate)
                    + ", in any order: the old and the new one accept the same certificates.");
        }
    }

    private void renew(String name, CertificateAuthority authority, CertificateDirectory certificateDirectory)
            throws IOException {
        X509Certificate oldCertificate = OwnKey.readCertificate(certificateDirectory.certificate(name));
        if (authority.hasSigned(oldCertificate)) {
            X509Certificate renewed = authority.renew(oldCertificate, VALIDITY);
            certificateDirectory.replace(name, renewed);
            print(certificateDirectory, name, " renewed, until " + expiryDateOf(renewed));
        } else {
            print(certificateDirectory, name, " is signed by another authority and was not renewed");
        }
    }

    private static LocalDate expiryDateOf(X509Certificate certificate) {
        return LocalDate.ofInstant(certificate.getNotAfter().toInstant(), ZoneOffset.UTC);
    }

    private void print(CertificateDirectory certificateDirectory, String name, String description) {
        print(certificateDirectory.certificate(name) + description);
    }

    private void print(String message) {
        spec.commandLine().getOut().println(message);
    }

    /// Parses the arguments into the list of hosts for each certificate name. The list of a client is empty.
    private Map<String, List<String>> hosts() {
        Map<String, List<String>> hosts = new LinkedHashMap<>();
        for (String node : nodes) {
            String[] parts = node.split("=", 2);
            List<String> own = new ArrayList<>(List.of(parts[parts.length - 1].split(",")));
            if (parts.length < 2
                    || !own.stream().allMatch(host -> VALID_HOST.matcher(host).matches())) {
                throw usageError("\"" + node
                        + "\" must be a name and a host, such as n0=10.0.0.1 or n0=db0.example.org,10.0.0.1");
            }
            LOOPBACK_HOSTS.stream().filter(host -> !own.contains(host)).forEach(own::add);
            addCertificateName(parts[0], own, hosts);
        }
        clients.forEach(client -> addCertificateName(client, List.of(), hosts));
        if (hosts.isEmpty()) {
            throw usageError("Name at least one node, such as n0=10.0.0.1, or use --client NAME");
        }
        return hosts;
    }

    private void addCertificateName(String name, List<String> own, Map<String, List<String>> hosts) {
        if (!VALID_NAME.matcher(name).matches() || name.equals(AUTHORITY_NAME) || name.endsWith("-key")) {
            throw usageError("\"" + name
                    + "\" cannot be the name of a file here: use letters, digits, dots, dashes and underscores."
                    + " The name " + AUTHORITY_NAME + " and names that end in -key are reserved");
        }
        if (hosts.put(name, own) != null) {
            throw usageError(name + " is given twice; each certificate needs a unique name");
        }
    }

    private ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
