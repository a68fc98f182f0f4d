package io.murmur.server.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/// Recognises requests that come from the node's own machine. Such requests may change the cluster, because a user
/// with access to that machine could also change the node's data directly.
final class LocalRequests {

    private LocalRequests() {}

    static boolean isFromLocalMachine(HttpRequest request) {
        InetAddress clientAddress = request.getAttribute(AttributeKeys.remoteAddress)
                .flatMap(address -> address.getAddress())
                .orElse(null);
        try {
            // An address belongs to this machine if one of its network interfaces has it.
            return clientAddress != null
                    && (clientAddress.isLoopbackAddress() || NetworkInterface.getByInetAddress(clientAddress) != null);
        } catch (IOException unknown) {
            return false;
        }
    }
}
