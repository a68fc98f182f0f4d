package io.murmur.node.settings;

import io.murmur.access.AccessSettings;
import io.murmur.access.rules.User;
import io.murmur.node.configuration.Readings;
import io.murmur.tls.TlsMode;
import io.murmur.tls.TlsSettings;
import java.util.EnumSet;
import java.util.Set;

/// How a configuration protects a node.
///
/// @param demanded what it asks for
/// @param waived what it gives up in so many words. What is neither here nor there may have been forgotten: a variable
///     is not set, or a line or an included file is gone.
/// @param hidesDefaultUser whether it has a user `default`, which holds instead of the one that commands have set
public record ProtectionSettings(Set<Protection> demanded, Set<Protection> waived, boolean hidesDefaultUser) {

    public ProtectionSettings {
        demanded = Set.copyOf(demanded);
        waived = Set.copyOf(waived);
    }

    /// Reads what the configuration sets explicitly.
    ///
    /// @param all the settings below `murmur`
    public static ProtectionSettings read(Readings all, AccessSettings access, TlsSettings tls) {
        Set<Protection> demanded = EnumSet.noneOf(Protection.class);
        Set<Protection> waived = EnumSet.noneOf(Protection.class);
        if (!access.isOpen()) {
            demanded.add(Protection.PASSWORD);
        } else if (isWritten(all.at("access.users").at(User.DEFAULT), "rules")) {
            waived.add(Protection.PASSWORD);
        }
        Readings modes = all.at("tls");
        sort(Protection.CLIENT_ENCRYPTION, tls.clients(), isWritten(modes, "clients"), demanded, waived);
        sort(
                Protection.CLIENT_CERTIFICATES,
                tls.clientCertificates(),
                isWritten(modes, "client-certificates") || waived.contains(Protection.CLIENT_ENCRYPTION),
                demanded,
                waived);
        sort(Protection.NODE_CERTIFICATES, tls.nodes(), isWritten(modes, "nodes"), demanded, waived);
        boolean hidesDefaultUser =
                access.users().stream().anyMatch(user -> user.name().equals(User.DEFAULT));
        return new ProtectionSettings(demanded, waived, hidesDefaultUser);
    }

    private static void sort(
            Protection protection, TlsMode mode, boolean isWritten, Set<Protection> demanded, Set<Protection> waived) {
        if (mode == TlsMode.REQUIRED) {
            demanded.add(protection);
        } else if (isWritten) {
            waived.add(protection);
        }
    }

    /// Whether a value is set, and is not what holds only because a variable is missing.
    private static boolean isWritten(Readings block, String key) {
        return block.isSet(key) && block.missingAt(key) == null;
    }
}
