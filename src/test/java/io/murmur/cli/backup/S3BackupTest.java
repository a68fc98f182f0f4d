package io.murmur.cli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.Backups;
import io.murmur.backup.aws.MockAws;
import io.murmur.backup.aws.MockProxy;
import io.murmur.backup.load.TargetSession;
import io.murmur.backup.load.Targets;
import io.murmur.cli.command.ErrorMessages;
import io.murmur.cli.restore.RestoreCommand;
import io.murmur.node.OperatedNodes;
import io.murmur.testing.Full;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
import io.murmur.transport.tls.CertificateAuthority;
import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.OwnKey;
import io.murmur.transport.tls.TlsFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Runs the commands against mocks of S3, of the issuers of credentials, and of a proxy. The names that end in `.test`
/// are never looked up: they go only to the proxy, which forwards everything to the mock.
@Timeout(300)
final class S3BackupTest {

    private static final String TARGET = "s3://bucket/p";
    private static final String SSE = "x-amz-server-side-encryption";

    private final MockAws mock = new MockAws(null);
    private final Map<String, String> environment = mock.environment();

    @TempDir
    private Path directory;

    S3BackupTest() throws IOException {}

    @AfterEach
    void stop() {
        mock.close();
    }

    private Path write(String name, String text) {
        try {
            return Files.writeString(directory.resolve(name), text);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void useWebIdentity() {
        environment.put("AWS_ROLE_ARN", "role");
        environment.put(
                "AWS_WEB_IDENTITY_TOKEN_FILE", write("token", "identity-token").toString());
    }

    private void useFixedKeys() {
        environment.putAll(Map.of("AWS_ACCESS_KEY_ID", "fixed", "AWS_SECRET_ACCESS_KEY", MockAws.secretOf("fixed")));
    }

    /// Just before a request, lets the credentials expire, replaces the pod's token, and lets the issuer fail once.
    private void expireBefore(String request) {
        mock.before(request, () -> {
            String token = "identity-token-" + mock.issued();
            write("token", token);
            mock.acceptToken(token);
            mock.expireCredentials();
            mock.failIssuer(1);
        });
    }

    private String backup(int exitCode, String... arguments) {
        return run(BackupCommand.create(environment, false), exitCode, arguments);
    }

    private static String run(CommandLine command, int exitCode, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        command.setExecutionExceptionHandler(new ErrorMessages()).setOut(writer).setErr(writer);
        assertEquals(exitCode, command.execute(arguments), output::toString);
        assertFalse(
                output.toString().matches("(?s).*(secret-of|session-of|identity-token|hunter).*"), output::toString);
        return output.toString();
    }

    private static void assertSays(String expected, String output) {
        assertTrue(output.contains(expected), output);
    }

    private void writeBackup(String... options) throws IOException, CommandFailed {
        ArchiveOptions parsed = CommandLine.populateCommand(new ArchiveOptions(environment), options);
        try (Archive archive = parsed.opener().openOrCreate(TARGET)) {
            Backups.write(archive, Backups.keys(3, 10), 1);
        }
    }

    @Test
    void backsUpAndRestoresWhileCredentialsExpire() throws Exception {
        List<String> keys = Stream.of("", "spread:", "paxos:", "active:")
                .flatMap(prefix -> IntStream.range(0, 8).mapToObj(number -> prefix + number))
                .toList();
        try (OperatedNodes node = Targets.start(directory.resolve("node"));
                TargetSession client = Targets.cluster(node.plainPort(1)).session()) {
            for (String key : keys) {
                client.sendOrThrow(0, "SET", key, "value of " + key);
            }
            useWebIdentity();
            expireBefore("PUT p/chunks/");
            expireBefore("PUT p/backups/");
            assertSays("is complete: 32 keys", backup(ExitCode.OK, "create", TARGET, "--address", node.httpAddress(1)));
            assertEquals(3, mock.issued());

            for (String key : keys) {
                client.sendOrThrow(0, "DEL", key);
            }
            environment.remove("AWS_WEB_IDENTITY_TOKEN_FILE");
            environment.put("AWS_CONTAINER_CREDENTIALS_FULL_URI", mock.url("/agent"));
            environment.put(
                    "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
                    directory.resolve("token").toString());
            expireBefore("GET p/chunks/");
            CommandLine restore = new CommandLine(new RestoreCommand(environment, false));
            assertSays(
                    "Restored 32 keys", run(restore, ExitCode.OK, "--from", TARGET, "--address", node.httpAddress(1)));
            assertEquals(5, mock.issued());
            assertTrue(mock.refusedAsExpired() >= 3);
            for (String key : keys) {
                assertEquals("value of " + key, Resp.text(client.sendOrThrow(0, "GET", key)));
            }
        }
        assertSays("is intact: 32 keys", backup(ExitCode.OK, "verify", TARGET));
        backup(ExitCode.OK, "prune", TARGET, "--keep", "1");
    }

    @Test
    @Full
    void undoesAFlushFromTheFeedInABucket() throws Exception {
        useFixedKeys();
        try (OperatedNodes node = Targets.start(directory.resolve("node"), "murmur.namespaces.default.changes = 1h")) {
            String address = "--address=" + node.httpAddress(1);
            node.ask(1, "RPUSH", "list", "backup");
            backup(ExitCode.OK, "follow", TARGET, "--once", address);
            node.ask(1, "RPUSH", "list", "feed");
            node.ask(1, "FLUSHALL");
            backup(ExitCode.OK, "follow", TARGET, "--once", address);

            // Another cluster has no running feed to read.
            try (OperatedNodes other = Targets.start(directory.resolve("other"))) {
                CommandLine restore = new CommandLine(new RestoreCommand(environment, false));
                run(restore, ExitCode.OK, "--from", TARGET, "--before-flush", "--address", other.httpAddress(1));
                assertEquals("\"feed\"", other.ask(1, "LINDEX", "list", "1"));
                assertEquals("2", other.ask(1, "LLEN", "list"));
            }
        }
        assertSays("The change feeds are intact", backup(ExitCode.OK, "verify", TARGET));
    }

    @Test
    void rereadsARotatedCredentialsFile() throws Exception {
        String format = "[default]\naws_access_key_id = %s\naws_secret_access_key = secret-of-%<s\n";
        Path file = write("credentials", format.formatted("revoked"));
        String output = backup(ExitCode.FAILURE, "list", TARGET, "--s3-credentials-file", file.toString());
        assertSays("it does not know the access key", output);
        assertSays("the credentials are from the profile default (" + file + ")", output);
        assertEquals(1, mock.requestsTo("/s3").size());

        mock.before("GET", () -> write("credentials", format.formatted("fixed")));
        writeBackup("--s3-credentials-file", file.toString());
    }

    @Test
    void reportsExpiredCredentialsThatCannotBeRenewed() {
        environment.putAll(Map.of(
                "AWS_ACCESS_KEY_ID",
                "issued-0",
                "AWS_SECRET_ACCESS_KEY",
                "secret-of-issued-0",
                "AWS_SESSION_TOKEN",
                "session-of-issued-0"));
        String output = backup(ExitCode.FAILURE, "list", TARGET);
        assertSays("the session token is not valid any more (HTTP 400 ExpiredToken expired token (hidden))", output);
        assertSays("the credentials are from AWS_ACCESS_KEY_ID", output);
    }

    @Test
    void sendsTheHeadersOfServerSideEncryption() throws Exception {
        useFixedKeys();
        writeBackup("--s3-sse-kms-key", "alias/backups");
        for (MockAws.Seen seen : mock.requestsTo("/s3")) {
            boolean isUpload = seen.method().equals("PUT");
            assertEquals(isUpload ? "aws:kms" : null, seen.headers().getFirst(SSE));
            assertEquals(isUpload ? "alias/backups" : null, seen.headers().getFirst(SSE + "-aws-kms-key-id"));
        }
        writeBackup("--s3-sse", "AES256");
        assertEquals(
                "AES256",
                mock.requestsTo("/s3/bucket/p/backups/").getLast().headers().getFirst(SSE));

        assertSays("must be one of AES256", backup(ExitCode.USAGE, "list", TARGET, "--s3-sse", "kms"));
        backup(ExitCode.USAGE, "list", TARGET, "--s3-sse", "AES256", "--s3-sse-kms-key", "k");
        backup(ExitCode.USAGE, "list", TARGET, "--s3-sse", "AES256", "--s3-sse-customer-key-file", "k");
        backup(ExitCode.USAGE, "list", directory.toString(), "--s3-sse", "AES256");
    }

    @Test
    void sendsTheCustomerKeyWithUploadsAndDownloads() throws Exception {
        useFixedKeys();
        String key = Base64.getEncoder().encodeToString(new byte[32]);
        String option = "--s3-sse-customer-key-file=" + write("key", key + "\n");
        writeBackup(option);
        backup(ExitCode.OK, "verify", TARGET, option);
        for (MockAws.Seen seen : mock.requestsTo("/s3")) {
            boolean hasContent = !seen.method().equals("DELETE") && !seen.path().endsWith("/");
            assertEquals(hasContent ? "AES256" : null, seen.headers().getFirst(SSE + "-customer-algorithm"));
            assertEquals(hasContent ? key : null, seen.headers().getFirst(SSE + "-customer-key"));
            assertEquals(
                    hasContent ? "cLyPS3KoaSFGi/joRB3OUQ==" : null,
                    seen.headers().getFirst(SSE + "-customer-key-md5"));
        }
        try (MockProxy proxy = new MockProxy(mock.port(), "")) {
            environment.put("HTTP_PROXY", proxy.address());
            assertSays(
                    "needs an https:// endpoint",
                    backup(ExitCode.USAGE, "list", TARGET, option, "--s3-endpoint", "http://s3.test/s3"));
        }
        write("key", "hunter");
        assertSays("must hold a key of 32 bytes", backup(ExitCode.USAGE, "list", TARGET, option));
    }

    @Test
    void sendsThePasswordToAProxy() throws Exception {
        useFixedKeys();
        String login = Base64.getEncoder().encodeToString("me:hunter+@".getBytes(StandardCharsets.UTF_8));
        try (MockProxy proxy = new MockProxy(mock.port(), "Basic " + login)) {
            environment.put("AWS_ENDPOINT_URL_S3", "http://s3.test/s3");
            environment.put("HTTP_PROXY", "http://me:hunter+%40@" + proxy.address());
            writeBackup();
            assertSays("GET http://s3.test/s3/bucket/p/", proxy.heads().getFirst());

            environment.put("HTTP_PROXY", "http://me:hunter@" + proxy.address());
            assertSays(
                    "through the proxy " + proxy.address() + ": the proxy needs a valid user and password",
                    backup(ExitCode.FAILURE, "list", TARGET));
        }
    }

    @Test
    void tunnelsToS3AndStsWithTheAuthoritiesOfTheBundle() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create("private");
        OwnKey server = authority.issue("server", List.of("s3.test", "sts.test"), Duration.ofDays(1));
        TlsFiles files = new TlsFiles(
                write("server.pem", server.certificatePem()),
                write("key.pem", server.keyPem()),
                write("ca.pem", authority.authorityKey().certificatePem()));
        String other = CertificateAuthority.create("other").authorityKey().certificatePem();
        Path bundle = write(
                "bundle.pem", "# Other\n" + other + authority.authorityKey().certificatePem());
        try (MockAws secure = new MockAws(Certificates.read(files).context());
                MockProxy proxy = new MockProxy(secure.port(), "")) {
            useWebIdentity();
            environment.putAll(Map.of(
                    "AWS_ENDPOINT_URL_S3",
                    "https://s3.test/s3",
                    "AWS_ENDPOINT_URL_STS",
                    "https://sts.test/sts",
                    "HTTPS_PROXY",
                    proxy.address(),
                    "AWS_CA_BUNDLE",
                    bundle.toString()));
            writeBackup();
            assertSays("CONNECT sts.test:443", proxy.heads().getFirst());
            assertSays("CONNECT s3.test:443", proxy.heads().getLast());

            String output = backup(ExitCode.FAILURE, "list", TARGET, "--s3-authorities=" + write("other.pem", other));
            assertSays("STS at https://sts.test/sts cannot be reached", output);
            assertSays("its certificate is not accepted", output);
            Files.delete(bundle);
            assertSays("cannot use the authorities of AWS_CA_BUNDLE", backup(ExitCode.FAILURE, "list", TARGET));
        }
    }
}
