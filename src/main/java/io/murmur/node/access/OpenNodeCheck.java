package io.murmur.node.access;

import io.murmur.node.configuration.BadSettings;
import io.murmur.node.settings.AccessReader;
import io.murmur.node.settings.DataLocation;
import io.murmur.node.settings.NodeSettings;
import io.murmur.node.transport.Network;
import io.murmur.storage.DataDirectory;
import io.murmur.tls.TlsMode;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Checks at startup whether a node is open to everybody in its network, or has lost the protection that it had
/// before.
public final class OpenNodeCheck {

    private static final String KEY = "murmur.access." + AccessReader.MAY_BE_OPEN;

    private OpenNodeCheck() {}

    /// Checks the settings of a node.
    ///
    /// @return a warning if the node is open and already has data. Such a node must still start after an upgrade from
    ///     a version without this check.
    /// @throws BadSettings if a new node is open and the operator has not accepted that risk, or if the node has lost
    ///     its earlier protection
    public static List<String> require(NodeSettings settings, Network network) throws BadSettings {
        boolean isLocal = isLoopback(settings.place().bindHost(), network);
        LostProtectionCheck.require(settings, isLocal);
        List<String> gaps = gapsOf(settings);
        if (settings.access().mayBeOpen() || gaps.isEmpty() || isLocal) {
            return List.of();
        }
        String sentence = "murmur.node.bind is " + settings.place().bindHost()
                + ", and anybody who can reach this node there can read and change all data: " + String.join("; ", gaps);
        if (hasData(settings.place().folder())) {
            return List.of(sentence);
        }
        throw new BadSettings(
                List.of(sentence + "; or, if the network is protected by other means, set " + KEY + " = true"));
    }

    private static List<String> gapsOf(NodeSettings settings) {
        List<String> gaps = new ArrayList<>();
        if (settings.tls().nodes() != TlsMode.REQUIRED) {
            gaps.add("set murmur.tls.nodes = required, so that only nodes of this cluster can connect as nodes");
        }
        if (settings.access().isOpen()) {
            gaps.add("give the user default a password in murmur.access.users, or disable that user there");
        }
        return gaps;
    }

    private static boolean isLoopback(String host, Network network) {
        List<InetAddress> bound = network.addressesOf(host);
        return !bound.isEmpty() && bound.stream().allMatch(InetAddress::isLoopbackAddress);
    }

    /// Returns whether a data directory exists at the location.
    public static boolean hasData(DataLocation folder) {
        Path former = folder.former();
        return DataDirectory.isIn(folder.path()) || (former != null && DataDirectory.isIn(former));
    }
}
