package io.murmur.config.settings;

/// A way in which a configuration protects a node against unauthorized access. A data directory records which
/// protections it has had.
public enum Protection {
    PASSWORD(
            "its clients needed a password (murmur.access.users)",
            "murmur.access.users.default.rules = \"nopass ~* &* +@all\""),
    CLIENT_ENCRYPTION("its clients had to encrypt (murmur.tls.clients = required)", "murmur.tls.clients = off"),
    CLIENT_CERTIFICATES(
            "its clients needed a certificate (murmur.tls.client-certificates = required)",
            "murmur.tls.client-certificates = off"),
    NODE_CERTIFICATES("other nodes needed a certificate (murmur.tls.nodes = required)", "murmur.tls.nodes = off");

    private final String description;
    private final String waiver;

    Protection(String description, String waiver) {
        this.description = description;
        this.waiver = waiver;
    }

    /// Returns a clause for error messages that describes the earlier protection.
    public String description() {
        return description;
    }

    /// Returns the setting that explicitly switches this protection off.
    public String waiver() {
        return waiver;
    }
}
