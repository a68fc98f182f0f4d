package io.murmur.config.settings;

import io.murmur.access.AccessSettings;
import io.murmur.access.rules.User;
import io.murmur.config.ConfigReader;
import io.murmur.transport.tls.TlsMode;
import io.murmur.transport.tls.TlsSettings;
import java.util.EnumSet;
import java.util.Set;

/// The protections that a configuration requires or switches off. A protection that is in neither set may have been
/// lost by accident, through an unset variable, a deleted line or a missing included file.
///
/// @param required the protections that the configuration requires
/// @param waived the protections that the configuration explicitly switches off
/// @param overridesDefaultUser whether the configuration has a user `default`, which overrides the one that ACL
///     commands have set
public record ProtectionSettings(Set<Protection> required, Set<Protection> waived, boolean overridesDefaultUser) {

    public ProtectionSettings {
        required = Set.copyOf(required);
        waived = Set.copyOf(waived);
    }

    /// Reads which protections the configuration sets explicitly.
    ///
    /// @param murmurConfig the settings below `murmur`
    public static ProtectionSettings read(ConfigReader murmurConfig, AccessSettings access, TlsSettings tls) {
        Set<Protection> required = EnumSet.noneOf(Protection.class);
        Set<Protection> waived = EnumSet.noneOf(Protection.class);
        if (!access.isOpen()) {
            required.add(Protection.PASSWORD);
        } else if (isExplicit(murmurConfig.at("access.users").at(User.DEFAULT), "rules")) {
            waived.add(Protection.PASSWORD);
        }
        ConfigReader tlsConfig = murmurConfig.at("tls");
        classify(Protection.CLIENT_ENCRYPTION, tls.clients(), isExplicit(tlsConfig, "clients"), required, waived);
        classify(
                Protection.CLIENT_CERTIFICATES,
                tls.clientCertificates(),
                // Switching client encryption off also switches client certificates off, because only TLS carries
                // them.
                isExplicit(tlsConfig, "client-certificates") || waived.contains(Protection.CLIENT_ENCRYPTION),
                required,
                waived);
        classify(Protection.NODE_CERTIFICATES, tls.nodes(), isExplicit(tlsConfig, "nodes"), required, waived);
        boolean overridesDefaultUser =
                access.users().stream().anyMatch(user -> user.name().equals(User.DEFAULT));
        return new ProtectionSettings(required, waived, overridesDefaultUser);
    }

    private static void classify(
            Protection protection, TlsMode mode, boolean isExplicit, Set<Protection> required, Set<Protection> waived) {
        if (mode == TlsMode.REQUIRED) {
            required.add(protection);
        } else if (isExplicit) {
            waived.add(protection);
        }
    }

    /// Returns whether a key is set explicitly and its value does not result from a missing variable.
    private static boolean isExplicit(ConfigReader block, String key) {
        return block.isSet(key) && block.missingVariableAt(key) == null;
    }
}
