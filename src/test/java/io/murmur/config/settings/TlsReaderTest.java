package io.murmur.config.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.murmur.config.BadSettings;
import io.murmur.config.ConfigReader;
import io.murmur.config.ConfigurationFile;
import io.murmur.config.Problems;
import io.murmur.transport.tls.TlsFiles;
import io.murmur.transport.tls.TlsMode;
import io.murmur.transport.tls.TlsSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TlsReaderTest {

    private static final Path FOLDER = Path.of("/etc/murmur");
    private static final String FILES = "certificate = tls/n0.pem, key = /run/n0-key.pem, authorities = ../ca.pem";

    private final Problems problems = new Problems();

    private TlsSettings read(String tls) {
        Config reference = ConfigurationFile.reference();
        Config config = ConfigFactory.parseString("murmur.tls { " + tls + " }").withFallback(reference);
        return TlsReader.read(ConfigReader.of(config, reference, problems).at("murmur.tls"), FOLDER);
    }

    @Test
    void isOffByDefault() {
        assertEquals(TlsSettings.OFF, read(""));
        assertTrue(problems.isEmpty());
    }

    @Test
    void resolvesFilesRelativeToConfiguration() {
        TlsFiles files =
                new TlsFiles(Path.of("/etc/murmur/tls/n0.pem"), Path.of("/run/n0-key.pem"), Path.of("/etc/ca.pem"));
        assertEquals(
                new TlsSettings(files, TlsMode.REQUIRED, TlsMode.OPTIONAL, TlsMode.OFF, Duration.ofDays(30)),
                read(FILES + ", clients = required, client-certificates = optional"));
        assertTrue(problems.isEmpty());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "clients = required, key = k.pem | murmur.tls.certificate is not set",
                "nodes = optional, certificate = c.pem, key = k.pem | murmur.tls.authorities is not set",
                "certificate = c.pem | murmur.tls.key is not set",
                "certificate = c.pem, key = k.pem, key-password = secret, key-password-file = p"
                        + " | murmur.tls.key-password-file is \"p\"",
                "clients = yes | murmur.tls.clients is \"yes\"",
                "key = \"~/k.pem\", certificate = c.pem | murmur.tls.key is \"~/k.pem\"",
                "certificate = c.pem, key = k.pem, authorities = a.pem, client-certificates = required"
                        + " | murmur.tls.client-certificates is \"required\"",
            })
    void errorNamesInvalidKey(String tls, String start) {
        read(tls);
        List<String> found =
                assertThrows(BadSettings.class, problems::throwIfAny).problems();
        assertEquals(1, found.size(), found::toString);
        assertTrue(found.getFirst().startsWith(start), found::toString);
    }
}
