package io.murmur.transport.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests reading private keys and certificates in the formats that `openssl` writes.
@Execution(ExecutionMode.CONCURRENT)
final class KeyFormatsTest {

    private static final KeyPassword PASSWORD = new KeyPassword("päss word", null);

    @TempDir
    private Path folder = Path.of("");

    private OpenSsl openssl;
    private Path password = Path.of("");

    @BeforeEach
    void writePassword() throws IOException {
        openssl = new OpenSsl(folder);
        password = Files.writeString(folder.resolve("password"), "päss word\n");
    }

    private void certify(String newKey) throws Exception {
        openssl.run(newKey + " -out @key");
        openssl.run("req -x509 -new -key @key -subj /CN=node -days 9 -out @certificate.pem");
    }

    private void assertRead(KeyPassword with) throws IOException {
        TlsFiles files = new TlsFiles(folder.resolve("certificate.pem"), folder.resolve("written"), null, with);
        double days = Certificates.readForNode(files, OwnCertificate.Check.NONE)
                        .state(Instant.now(), Duration.ZERO)
                        .secondsLeft()
                / 86_400;
        assertEquals(9, days, 0.1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256",
                "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-384",
                "genpkey -algorithm RSA",
                "genpkey -algorithm RSA-PSS",
                "genpkey -algorithm ED25519",
                "ecparam -name prime256v1 -genkey",
            })
    void readsEachKindOfKey(String newKey) throws Exception {
        certify(newKey);
        Files.copy(folder.resolve("key"), folder.resolve("written"));
        assertRead(KeyPassword.NONE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ec -in @key",
                "ec -in @key -outform DER",
                "ec -in @key -aes256 -passout file:@password",
                "ec -in @key -des3 -passout file:@password",
                "pkcs8 -topk8 -nocrypt -in @key -outform DER",
                "pkcs8 -topk8 -in @key -passout file:@password",
                "pkcs8 -topk8 -in @key -passout file:@password -outform DER",
                "pkcs8 -topk8 -in @key -passout file:@password -v2 des3",
                "pkcs8 -topk8 -in @key -passout file:@password -v2 aes-128-cbc -v2prf hmacWithSHA1",
                "pkcs8 -topk8 -in @key -passout file:@password -v2 aes-192-cbc -v2prf hmacWithSHA512",
            })
    @Full
    void readsEachFormatOfEllipticKeys(String convert) throws Exception {
        certify("ecparam -name prime256v1 -genkey");
        openssl.run(convert + " -out @written");
        assertRead(PASSWORD);
        assertRead(new KeyPassword(null, password));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rsa -traditional -in @key",
                "rsa -traditional -in @key -outform DER",
                "rsa -traditional -in @key -aes128 -passout file:@password",
                "rsa -in @key -des3 -passout file:@password",
            })
    @Full
    void readsEachFormatOfRsaKeys(String convert) throws Exception {
        certify("genrsa");
        openssl.run(convert + " -out @written");
        assertRead(PASSWORD);
    }

    @Test
    void readsLegacyEncryptionWithSimplePassword() throws Exception {
        certify("genrsa");
        openssl.run("pkcs8 -topk8 -in @key -passout pass:simple -v1 PBE-SHA1-3DES -out @written");
        assertRead(new KeyPassword("simple", null));
    }

    @ParameterizedTest
    @ValueSource(strings = {"x509 -in @certificate.pem -outform DER", "crl2pkcs7 -nocrl -certfile @certificate.pem"})
    void readsOtherFormsOfCertificates(String convert) throws Exception {
        certify("genrsa");
        openssl.run(convert + " -out @other");
        Files.move(folder.resolve("other"), folder.resolve("certificate.pem"), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(folder.resolve("key"), folder.resolve("written"));
        assertRead(KeyPassword.NONE);
    }

    private void assertRefused(String start, KeyPassword with) {
        String sentence = String.valueOf(
                assertThrows(IOException.class, () -> assertRead(with)).getMessage());
        assertTrue(sentence.startsWith(folder.resolve("written") + start), sentence);
    }

    @Test
    void explainsWhyEncryptedKeyCannotBeRead() throws Exception {
        certify("genrsa");
        for (String convert : new String[] {"rsa -traditional -aes256", "pkcs8 -topk8"}) {
            openssl.run(convert + " -in @key -passout file:@password -out @written");
            assertRefused(" has an encrypted key: set murmur.tls.key-password,", KeyPassword.NONE);
            assertRefused(" cannot be decrypted: murmur.tls.key-password is not its", new KeyPassword("wrong", null));
        }
        openssl.run("pkcs8 -topk8 -scrypt -in @key -passout file:@password -out @written");
        assertRefused(" has a key that is encrypted in an unusual way", PASSWORD);
        openssl.run("pkcs12 -export -inkey @key -in @certificate.pem -passout file:@password -out @written");
        assertRefused(" is a PKCS#12 store; extract the key with: openssl pkcs12", PASSWORD);
    }
}
