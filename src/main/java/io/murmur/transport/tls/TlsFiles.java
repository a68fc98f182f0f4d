package io.murmur.transport.tls;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The paths of the certificate and key files. Each file is in PEM or DER format.
///
/// @param certificate the certificate of this process, followed by its intermediate certificates; null if it has none
/// @param key the private key of that certificate; null if there is no certificate
/// @param authorities the trusted certificate authorities; null for those of the Java runtime
/// @param password the password of the private key
public record TlsFiles(
        @Nullable Path certificate,
        @Nullable Path key,
        @Nullable Path authorities,
        KeyPassword password) {

    /// No certificate, and the trusted authorities of the Java runtime.
    public static final TlsFiles NONE = new TlsFiles(null, null, null);

    /// Creates an instance for a key that is not encrypted.
    public TlsFiles(@Nullable Path certificate, @Nullable Path key, @Nullable Path authorities) {
        this(certificate, key, authorities, KeyPassword.NONE);
    }

    public TlsFiles {
        if ((certificate == null) != (key == null)) {
            throw new IllegalArgumentException("a certificate and its key must be given together");
        }
    }
}
