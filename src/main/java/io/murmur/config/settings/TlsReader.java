package io.murmur.config.settings;

import io.murmur.config.ConfigReader;
import io.murmur.transport.tls.KeyPassword;
import io.murmur.transport.tls.TlsFiles;
import io.murmur.transport.tls.TlsMode;
import io.murmur.transport.tls.TlsSettings;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads `murmur.tls`. This class does not open the files. They are opened when the node starts.
final class TlsReader {

    private static final String CERTIFICATE = "certificate";
    private static final String KEY = "key";
    private static final String KEY_PASSWORD = "key-password";
    private static final String KEY_PASSWORD_FILE = "key-password-file";
    private static final String AUTHORITIES = "authorities";
    private static final String CLIENTS = "clients";
    private static final String CLIENT_CERTIFICATES = "client-certificates";
    private static final String NODES = "nodes";
    private static final String EXPIRY_WARNING = "expiry-warning";
    private static final long EXPIRY_WARNING_MILLIS_MAX = Duration.ofDays(3650).toMillis();
    private static final Map<String, TlsMode> MODES = modes();

    private final ConfigReader tls;
    private final Path baseDirectory;

    private TlsReader(ConfigReader tls, Path baseDirectory) {
        this.tls = tls;
        this.baseDirectory = baseDirectory;
    }

    /// Reads the settings. The result must not be used if problems were recorded.
    ///
    /// @param tls the settings below `murmur.tls`
    /// @param baseDirectory the directory against which relative paths are resolved
    static TlsSettings read(ConfigReader tls, Path baseDirectory) {
        return new TlsReader(tls, baseDirectory).readAll();
    }

    /// Reads the path of a PEM file in another block.
    static @Nullable Path readPath(ConfigReader block, String key, Path baseDirectory) {
        return new TlsReader(block, baseDirectory).path(key);
    }

    private TlsSettings readAll() {
        int problemsBefore = tls.problems().count();
        Path certificate = path(CERTIFICATE);
        Path key = path(KEY);
        KeyPassword password = password();
        Path authorities = path(AUTHORITIES);
        TlsMode clients = tls.choice(CLIENTS, MODES);
        TlsMode clientCertificates = tls.choice(CLIENT_CERTIFICATES, MODES);
        TlsMode nodes = tls.choice(NODES, MODES);
        Duration expiryWarning = Duration.ofMillis(tls.millis(EXPIRY_WARNING, 0, EXPIRY_WARNING_MILLIS_MAX));
        if (tls.problems().count() > problemsBefore) {
            return TlsSettings.OFF;
        }
        boolean usesTls = clients != TlsMode.OFF || nodes != TlsMode.OFF;
        // A certificate and its key are useful only together, so each requires the other.
        requirePathIf(CERTIFICATE, certificate, usesTls || key != null);
        requirePathIf(KEY, key, usesTls || certificate != null);
        requirePathIf(AUTHORITIES, authorities, clientCertificates != TlsMode.OFF || nodes != TlsMode.OFF);
        if (clientCertificates != TlsMode.OFF && clients == TlsMode.OFF) {
            tls.reject(CLIENT_CERTIFICATES, "off, or murmur.tls.clients on: only TLS carries certificates");
        }
        return tls.problems().count() > problemsBefore
                ? TlsSettings.OFF
                : new TlsSettings(
                        new TlsFiles(certificate, key, authorities, password),
                        clients,
                        clientCertificates,
                        nodes,
                        expiryWarning);
    }

    private KeyPassword password() {
        Path file = path(KEY_PASSWORD_FILE);
        if (tls.valueOf(KEY_PASSWORD) == null) {
            return new KeyPassword(null, file);
        }
        if (file != null) {
            tls.reject(KEY_PASSWORD_FILE, "left out, as murmur.tls." + KEY_PASSWORD + " is set, too");
        }
        return new KeyPassword(tls.text(KEY_PASSWORD, "the password of the key"), null);
    }

    private void requirePathIf(String key, @Nullable Path path, boolean isNeeded) {
        if (isNeeded && path == null) {
            tls.reject(key, describeAllowed(key) + ", as the rest of murmur.tls needs it");
        }
    }

    private static String describeAllowed(String key) {
        return key.equals(KEY_PASSWORD_FILE)
                ? "a file that holds only the password of the key"
                : "the PEM file of the " + key;
    }

    private @Nullable Path path(String key) {
        if (tls.valueOf(key) == null) {
            return null;
        }
        String text = tls.text(key, describeAllowed(key));
        String problem = DataLocation.expansionProblem(text);
        if (problem != null) {
            tls.reject(key, describeAllowed(key) + ", " + problem);
        }
        try {
            return baseDirectory.resolve(text).toAbsolutePath().normalize();
        } catch (InvalidPathException e) {
            tls.reject(
                    key,
                    describeAllowed(key)
                            + ", in characters that this process can use in file names: start it with LC_ALL=C.UTF-8");
            return null;
        }
    }

    private static Map<String, TlsMode> modes() {
        Map<String, TlsMode> byName = new LinkedHashMap<>();
        byName.put("off", TlsMode.OFF);
        byName.put("optional", TlsMode.OPTIONAL);
        byName.put("required", TlsMode.REQUIRED);
        return byName;
    }
}
