package io.murmur.node.settings;

import io.murmur.node.configuration.ConfigReader;
import io.murmur.tls.KeyPassword;
import io.murmur.tls.TlsFiles;
import io.murmur.tls.TlsMode;
import io.murmur.tls.TlsSettings;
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
    private static final long EXPIRY_WARNING_MAX = Duration.ofDays(3650).toMillis();
    private static final Map<String, TlsMode> MODES = modes();

    private final ConfigReader tls;
    private final Path base;

    private TlsReader(ConfigReader tls, Path base) {
        this.tls = tls;
        this.base = base;
    }

    /// Reads the settings. The result must not be used if problems were recorded.
    ///
    /// @param tls the settings below `murmur.tls`
    /// @param base the directory against which relative paths are resolved
    static TlsSettings read(ConfigReader tls, Path base) {
        return new TlsReader(tls, base).settings();
    }

    private TlsSettings settings() {
        int before = tls.problems().count();
        Path certificate = path(CERTIFICATE);
        Path key = path(KEY);
        KeyPassword password = password();
        Path authorities = path(AUTHORITIES);
        TlsMode clients = tls.choice(CLIENTS, MODES);
        TlsMode clientCertificates = tls.choice(CLIENT_CERTIFICATES, MODES);
        TlsMode nodes = tls.choice(NODES, MODES);
        Duration expiryWarning = Duration.ofMillis(tls.millis(EXPIRY_WARNING, 0, EXPIRY_WARNING_MAX));
        if (tls.problems().count() > before) {
            return TlsSettings.OFF;
        }
        boolean isOn = clients != TlsMode.OFF || nodes != TlsMode.OFF;
        // A certificate and its key are useful only together, so each requires the other.
        require(CERTIFICATE, certificate, isOn || key != null);
        require(KEY, key, isOn || certificate != null);
        require(AUTHORITIES, authorities, clientCertificates != TlsMode.OFF || nodes != TlsMode.OFF);
        if (clientCertificates != TlsMode.OFF && clients == TlsMode.OFF) {
            tls.refuse(CLIENT_CERTIFICATES, "off, or murmur.tls.clients on: only TLS carries certificates");
        }
        return tls.problems().count() > before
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
            tls.refuse(KEY_PASSWORD_FILE, "left out, as murmur.tls." + KEY_PASSWORD + " is set, too");
        }
        return new KeyPassword(tls.text(KEY_PASSWORD, "the password of the key"), null);
    }

    private void require(String key, @Nullable Path path, boolean isNeeded) {
        if (isNeeded && path == null) {
            tls.refuse(key, allowed(key) + ", as the rest of murmur.tls needs it");
        }
    }

    private static String allowed(String key) {
        return key.equals(KEY_PASSWORD_FILE)
                ? "a file that holds only the password of the key"
                : "the PEM file of the " + key;
    }

    private @Nullable Path path(String key) {
        if (tls.valueOf(key) == null) {
            return null;
        }
        String text = tls.text(key, allowed(key));
        String flaw = DataLocation.flaw(text);
        if (flaw != null) {
            tls.refuse(key, allowed(key) + ", " + flaw);
        }
        try {
            return base.resolve(text).toAbsolutePath().normalize();
        } catch (InvalidPathException e) {
            tls.refuse(
                    key,
                    allowed(key)
                            + ", in characters that this process can use in file names: start it with LC_ALL=C.UTF-8");
            return null;
        }
    }

    private static Map<String, TlsMode> modes() {
        Map<String, TlsMode> words = new LinkedHashMap<>();
        words.put("off", TlsMode.OFF);
        words.put("optional", TlsMode.OPTIONAL);
        words.put("required", TlsMode.REQUIRED);
        return words;
    }
}
