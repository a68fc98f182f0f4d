package io.murmur.membership.peers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Gives access to name resolution and to the network interfaces of this machine. A call blocks until the name
/// service replies.
public interface Network {

    /// The implementation that uses the operating system.
    Network SYSTEM = new Network() {
        @Override
        public List<InetAddress> addressesOf(String host) {
            try {
                return List.of(InetAddress.getAllByName(host));
            } catch (UnknownHostException unknown) {
                return List.of();
            }
        }

        @Override
        public String hostNameOf(InetAddress address) {
            return address.getCanonicalHostName();
        }

        @Override
        public boolean isLocalAddress(InetAddress address) {
            try {
                return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
            } catch (IOException unreadable) {
                return false;
            }
        }
    };

    /// Returns the address under which other machines see this machine, or null if it has no route to other machines.
    /// Sends no packets. The operating system only looks up the route to an unused documentation address (RFC
    /// 5737).
    static @Nullable String outboundAddress(String bindHost) {
        try (DatagramSocket socket = new DatagramSocket()) {
            InetAddress bindAddress = InetAddress.getByName(bindHost);
            if (!bindAddress.isAnyLocalAddress()) {
                return bindAddress.getHostAddress();
            }
            // Connecting a UDP socket only selects the route. Port 9 is the discard service.
            socket.connect(InetAddress.ofLiteral("192.0.2.1"), 9);
            return socket.getLocalAddress().getHostAddress();
        } catch (IOException | UncheckedIOException noRoute) {
            return null;
        }
    }

    /// Returns the addresses of a host, or an empty list if the name cannot be resolved at the moment.
    List<InetAddress> addressesOf(String host);

    /// Returns the fully qualified name of a machine, or its address if it has no name.
    String hostNameOf(InetAddress address);

    /// Returns whether an address belongs to this machine.
    boolean isLocalAddress(InetAddress address);
}
