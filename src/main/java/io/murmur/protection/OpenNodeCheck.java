package io.murmur.protection;

import io.murmur.config.BadSettings;
import io.murmur.config.settings.AccessReader;
import io.murmur.config.settings.DataLocation;
import io.murmur.config.settings.NodeSettings;
import io.murmur.membership.peers.Network;
import io.murmur.storage.DataDirectory;
import io.murmur.transport.tls.TlsMode;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Checks at startup whether a node is open to everybody in its network, or has lost the protection that it had
/// before.
public final class OpenNodeCheck {

    private static final String MAY_BE_OPEN_KEY = "murmur.access." + AccessReader.MAY_BE_OPEN;

    private OpenNodeCheck() {}

    /// Checks the settings of a node.
    ///
    /// @return a warning if the node is open and already has data. Such a node must still start after an upgrade
    ///     from a version without this check.
    /// @throws BadSettings if a new node is open and the operator has not accepted that risk, or if the node has
    ///     lost its earlier protection
    public static List<String> check(NodeSettings settings, Network network) throws BadSettings {
        boolean isLocal = isLoopback(settings.place().bindHost(), network);
        LostProtectionCheck.check(settings, isLocal);
        List<String> remedies = remediesFor(settings);
        if (settings.access().mayBeOpen() || remedies.isEmpty() || isLocal) {
            return List.of();
        }
        String message = "murmur.node.bind is " + settings.place().bindHost()
                + ", and anybody who can reach this node there can read and change all data: "
                + String.join("; ", remedies);
        if (hasData(settings.place().dataLocation())) {
            return List.of(message);
        }
        throw new BadSettings(List.of(
                message + "; or, if the network is protected by other means, set " + MAY_BE_OPEN_KEY + " = true"));
    }

    /// Returns the changes of configuration that would protect the node. The list is empty if the node is
    /// protected.
    private static List<String> remediesFor(NodeSettings settings) {
        List<String> remedies = new ArrayList<>();
        if (settings.tls().nodes() != TlsMode.REQUIRED) {
            remedies.add("set murmur.tls.nodes = required, so that only nodes of this cluster can connect as nodes");
        }
        if (settings.access().isOpen()) {
            remedies.add("give the user default a password in murmur.access.users, or disable that user there");
        }
        return remedies;
    }

    private static boolean isLoopback(String host, Network network) {
        List<InetAddress> addresses = network.addressesOf(host);
        return !addresses.isEmpty() && addresses.stream().allMatch(InetAddress::isLoopbackAddress);
    }

    /// Returns whether a data directory exists at the location.
    public static boolean hasData(DataLocation location) {
        Path legacyPath = location.legacyPath();
        return DataDirectory.containsNodeData(location.path())
                || (legacyPath != null && DataDirectory.containsNodeData(legacyPath));
    }
}
