package io.murmur.tool;

import io.murmur.server.http.status.NodeStatus;
import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The host and port of a server, such as the HTTP server of a node or a Redis port.
///
/// @param host a name, an IPv4 address, or an IPv6 address in brackets
public record Address(String host, int port) {

    /// The advice that ends the error message when no node was found.
    public static final String NOT_FOUND_ADVICE =
            "give the HTTP server of a node with --address HOST:PORT; its port is murmur.ports.http, 7380 by default";

    /// The description of the default addresses, for the help text of options.
    public static final String DEFAULTS_HELP =
            " Default: the node of --config, else murmur dev at 127.0.0.1:7101 to 7103, else a node of this machine at"
                    + " port 7380.";

    /// The HTTP addresses of the nodes of `murmur dev`. Commands try them first if no address is given.
    public static final List<Address> DEV_NODES =
            List.of(new Address("127.0.0.1", 7101), new Address("127.0.0.1", 7102), new Address("127.0.0.1", 7103));

    private static final int DEFAULT_HTTP_PORT = 7380;
    private static final int PORT_MAX = 65_535;

    /// Returns the addresses at which a node on this machine may listen with the default port: loopback, and every
    /// other IPv4 address of the machine.
    public static List<Address> localNodeCandidates() {
        List<Address> addresses = new ArrayList<>();
        addresses.add(new Address("127.0.0.1", DEFAULT_HTTP_PORT));
        try {
            NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                    .forEach(address -> addresses.add(new Address(address.getHostAddress(), DEFAULT_HTTP_PORT)));
        } catch (SocketException unreadable) {
            // The interfaces cannot be listed, so only the loopback address is returned.
        }
        return addresses;
    }

    /// Parses `host:port`.
    ///
    /// @throws IllegalArgumentException if the text has another form
    public static Address parse(String text) {
        try {
            // The scheme is added only so that URI does the parsing, including that of IPv6 addresses.
            URI uri = new URI("http://" + text);
            boolean hasOnlyHostAndPort =
                    uri.getUserInfo() == null && uri.getRawPath().isEmpty() && uri.getRawQuery() == null;
            if (hasOnlyHostAndPort && uri.getHost() != null && uri.getPort() > 0 && uri.getPort() <= PORT_MAX) {
                return new Address(uri.getHost(), uri.getPort());
            }
        } catch (URISyntaxException _) {
            // The code below rejects the text, like every other invalid address.
        }
        throw new IllegalArgumentException("\"" + text
                + "\" is not the address of an HTTP server; it must be host:port with a port from 1 to 65535, such as"
                + " 127.0.0.1:7101");
    }

    /// Returns the HTTP address that a node's status lists for a member, or null if the address is missing or
    /// invalid.
    public static @Nullable Address ofMember(NodeStatus.Member member) {
        try {
            return member.httpDoor().isEmpty() ? null : parse(member.httpDoor());
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
