package io.murmur.transport.tls;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.testing.InstalledTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Creates keys and certificates with `openssl`, as operators and other programs do. Tests that use this class are
/// skipped if `openssl` is not installed.
public final class OpenSsl {

    private final Path folder;
    private final InstalledTool tool = InstalledTool.find("openssl");

    public OpenSsl(Path folder) {
        this.folder = folder;
        String version = assertDoesNotThrow(() -> tool.run("version"));
        assumeTrue(version.matches("(?s)OpenSSL [3-9].*"), "needs OpenSSL 3 or newer, but found " + version);
    }

    /// Runs an `openssl` command.
    ///
    /// @param command the arguments, separated by spaces. `@` is replaced by the path of the test's directory.
    public void run(String command) throws IOException {
        tool.run(command.replace("@", folder + "/").split(" "));
    }

    /// Creates a self-signed authority in `NAME.pem` and `NAME.key`.
    public void authority(String name) throws IOException {
        run("req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 80 -subj /CN=" + name + " -keyout @"
                + name + ".key -out @" + name + ".pem");
    }

    /// Creates `NAME.pem` and `NAME.key`. The certificate is signed by `issuer`.
    ///
    /// @param extensions lines such as `basicConstraints=CA:TRUE`
    public void issue(String name, String issuer, String... extensions) throws IOException {
        run("req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=" + name + " -keyout @" + name
                + ".key -out @" + name + ".csr");
        Files.writeString(folder.resolve(name + ".ext"), String.join("\n", extensions) + "\n");
        run("x509 -req -days 60 -in @" + name + ".csr -CA @" + issuer + ".pem -CAkey @" + issuer
                + ".key -CAcreateserial -extfile @" + name + ".ext -out @" + name + ".pem");
    }
}
