package io.murmur.transport.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// The parsed contents of the [TlsFiles] at the time they were read.
///
/// @param rawContents the raw contents, kept to detect changes
/// @param ownKey the certificate and key of this process, or null if it has none
/// @param authorities the trusted authorities; empty if those of the Java runtime are used
/// @param keys supplies this process's certificate and key
/// @param trust checks the certificates of peers
/// @param context the context made from `keys` and `trust`
record LoadedFiles(
        RawContents rawContents,
        @Nullable OwnKey ownKey,
        List<X509Certificate> authorities,
        KeyManagerFactory keys,
        X509ExtendedTrustManager trust,
        SSLContext context) {

    /// The raw contents of the files, and the key's password.
    record RawContents(
            @Nullable PemFile certificate,
            @Nullable PemFile key,
            @Nullable PemFile authorities,
            @Nullable String password) {

        static RawContents read(TlsFiles files) throws IOException {
            return new RawContents(
                    readIfPresent(files.certificate()),
                    readIfPresent(files.key()),
                    readIfPresent(files.authorities()),
                    files.password().read());
        }

        private static @Nullable PemFile readIfPresent(@Nullable Path path) throws IOException {
            return path == null ? null : PemFile.read(path);
        }

        /// Hides the contents, because they are secret.
        @Override
        public String toString() {
            return "texts of certificates and keys";
        }
    }

    /// Parses the files, checks that key and certificate match, and creates a context. Does not check whether peers
    /// will accept the certificate.
    ///
    /// @throws IOException if the files cannot be used, with a message for the operator
    static LoadedFiles parse(RawContents rawContents) throws IOException {
        OwnKey ownKey = rawContents.certificate() == null || rawContents.key() == null
                ? null
                : KeyReader.readOwnKey(
                        rawContents.key(), rawContents.password(), KeyReader.certificates(rawContents.certificate()));
        List<X509Certificate> authorities =
                rawContents.authorities() == null ? List.of() : KeyReader.certificates(rawContents.authorities());
        try {
            KeyManagerFactory keys = createKeyManagers(ownKey);
            X509ExtendedTrustManager trust = createTrustManager(authorities);
            return new LoadedFiles(rawContents, ownKey, authorities, keys, trust, createContext(keys, trust));
        } catch (GeneralSecurityException unusable) {
            throw new IOException("the certificates cannot be used: " + unusable.getMessage(), unusable);
        }
    }

    private static KeyManagerFactory createKeyManagers(@Nullable OwnKey ownKey)
            throws GeneralSecurityException, IOException {
        KeyStore keys = emptyStore();
        if (ownKey != null) {
            keys.setKeyEntry("own", ownKey.key(), new char[0], ownKey.chain().toArray(X509Certificate[]::new));
        }
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, new char[0]);
        return managers;
    }

    private static X509ExtendedTrustManager createTrustManager(List<X509Certificate> authorities)
            throws GeneralSecurityException, IOException {
        // A null store makes the factory use the authorities of the Java runtime.
        KeyStore trusted = null;
        if (!authorities.isEmpty()) {
            trusted = emptyStore();
            for (X509Certificate authority : authorities) {
                trusted.setCertificateEntry(Integer.toString(trusted.size()), authority);
            }
        }
        TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(trusted);
        return (X509ExtendedTrustManager) managers.getTrustManagers()[0];
    }

    /// Creates a context from the given key managers and trust manager.
    static SSLContext createContext(KeyManagerFactory keys, TrustManager trusted) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), new TrustManager[] {trusted}, null);
        return context;
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }
}
