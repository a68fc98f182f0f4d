package io.murmur.node.settings;

import io.murmur.access.AccessSettings;
import io.murmur.access.rules.User;
import io.murmur.node.configuration.Readings;
import io.murmur.tls.TlsMode;
import io.murmur.tls.TlsSettings;
import java.util.EnumSet;
import java.util.Set;

/// The protections that a configuration requires or switches off. A protection that is in neither set may have been
/// lost by accident, through an unset variable, a deleted line or a missing included file.
///
/// @param demanded the protections that the configuration requires
/// @param waived the protections that the configuration explicitly switches off
/// @param hidesDefaultUser whether the configuration has a user `default`, which overrides the one that ACL commands
///     have set
public record ProtectionSettings(Set<Protection> demanded, Set<Protection> waived, boolean hidesDefaultUser) {

    public ProtectionSettings {
        demanded = Set.copyOf(demanded);
        waived = Set.copyOf(waived);
    }

    /// Reads which protections the configuration sets explicitly.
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

    /// Returns whether a key is set explicitly and its value does not result from a missing variable.
    private static boolean isWritten(Readings block, String key) {
        return block.isSet(key) && block.missingAt(key) == null;
    }
}
