package io.murmur.transport.tls.node;

import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The hosts of a cluster's nodes. Decides whether a certificate belongs to a node: its subject alternative names
/// must include one of these hosts (RFC 9525). A name may be a DNS name, a wildcard for the first label, or an IP
/// address.
///
/// A client's certificate therefore cannot be used to act as a node, and neither can a certificate from another
/// cluster.
public final class NodeHosts {

    private static final Integer DNS_NAME = 2;
    private static final Integer IP_ADDRESS = 7;
    private static final String WILDCARD = "*.";

    private volatile List<String> hosts;
    private volatile Runnable unknownHostListener = () -> {};

    /// @param hosts the hosts as written in `murmur.cluster.nodes`
    public NodeHosts(Collection<String> hosts) {
        this.hosts = canonical(hosts);
    }

    /// Replaces the hosts. Open connections are not affected.
    void replace(Collection<String> newHosts) {
        hosts = canonical(newHosts);
    }

    private static List<String> canonical(Collection<String> hosts) {
        return hosts.stream().map(NodeHosts::canonical).distinct().toList();
    }

    /// Returns why a certificate is rejected, or null if it is accepted. The text continues a message that begins
    /// with "The certificate of ...".
    ///
    /// @param dialedHost the host that this node connected to, or null for an incoming connection. Pekko's remoting
    ///     also tries other forms of a host's name. These forms are not configured, so the certificate of any node
    ///     is accepted for them
    public @Nullable String rejectionReason(X509Certificate certificate, @Nullable String dialedHost) {
        List<String> names = alternativeNames(certificate);
        if (names.isEmpty()) {
            return "names no host, so it is not a node certificate: issue one with the node's host in"
                    + " murmur.cluster.nodes as subjectAltName";
        }
        String host = dialedHost == null ? null : canonical(dialedHost);
        if (host != null && hosts.contains(host)) {
            return matchesAnyName(host, names)
                    ? null
                    : "is for " + String.join(", ", names) + ", not for " + host
                            + ": issue one with that host as subjectAltName, or correct murmur.cluster.nodes";
        }
        return hosts.stream().anyMatch(nodeHost -> matchesAnyName(nodeHost, names))
                ? null
                : "is for " + String.join(", ", names) + ", and murmur.cluster.nodes has no such host: issue one with"
                        + " the node's host as subjectAltName, or correct murmur.cluster.nodes. A new node is announced"
                        + " by murmur plan join NAME=HOST:PORT";
    }

    /// Runs `listener` whenever a peer connects with a valid certificate that names only unknown hosts.
    void onUnknownHost(Runnable listener) {
        unknownHostListener = listener;
    }

    /// Reports an incoming connection whose certificate chains to a trusted authority, but names no host of the
    /// cluster.
    void reportRejected(X509Certificate certificate) {
        if (!alternativeNames(certificate).isEmpty()) {
            unknownHostListener.run();
        }
    }

    /// Returns whether `names` has the host itself or, for a DNS name, a wildcard that covers it, such as
    /// `*.example.com` for `a.example.com`.
    private static boolean matchesAnyName(String host, List<String> names) {
        int dot = host.indexOf('.');
        return names.contains(host)
                || (dot > 0 && !isAddress(host) && names.contains(WILDCARD + host.substring(dot + 1)));
    }

    /// Returns the DNS names and IP addresses among the certificate's subject alternative names.
    private static List<String> alternativeNames(X509Certificate certificate) {
        try {
            Collection<List<?>> entries = certificate.getSubjectAlternativeNames();
            return Objects.requireNonNullElse(entries, List.<List<?>>of()).stream()
                    .filter(name -> DNS_NAME.equals(name.getFirst()) || IP_ADDRESS.equals(name.getFirst()))
                    .map(name -> canonical(String.valueOf(name.get(1))))
                    .toList();
        } catch (CertificateParsingException unreadable) {
            return List.of();
        }
    }

    private static boolean isAddress(String host) {
        try {
            return !InetAddress.ofLiteral(host).isAnyLocalAddress();
        } catch (IllegalArgumentException name) {
            return false;
        }
    }

    private static String canonical(String host) {
        String lower = host.toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }
}
