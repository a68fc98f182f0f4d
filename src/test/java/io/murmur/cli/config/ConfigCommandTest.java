package io.murmur.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.cli.command.ErrorMessages;
import io.murmur.tool.ExitCode;
import io.murmur.transport.tls.TestCertificates;
import io.murmur.transport.tls.TlsFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Tests `murmur config check` and `murmur config print`.
class ConfigCommandTest {

    @TempDir
    private Path folder;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    /// The user that runs the node, or null for the user that runs the test.
    private @Nullable ServiceUser user;

    private int run(Map<String, String> environment, String... arguments) {
        return new CommandLine(new ConfigCommand(environment, (_, _) -> user))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .setExecutionExceptionHandler(new ErrorMessages())
                .execute(arguments);
    }

    private String write(String more) throws IOException {
        return Files.writeString(folder.resolve("murmur.conf"), """
            murmur.node { name = a, data = "%s" }
            murmur.cluster.nodes = ["a=127.0.0.1:7355", "b=127.0.0.1:7356", "c=127.0.0.1:7357"]
            """.formatted(folder.resolve("data")) + more)
                .toString();
    }

    @Test
    void acceptsValidConfiguration() throws Exception {
        String file = write("");
        assertEquals(ExitCode.OK, run(Map.of(), "check", file), err::toString);
        assertEquals(
                file + " is a valid configuration for a",
                out.toString().lines().toList().getLast());
    }

    @Test
    void explainsProtocolOfDefaultNamespace() throws Exception {
        assertSays("protocol is not set, so it is active: keys have no leader", "");
        assertSays("protocol is active: keys have no leader", "murmur.namespaces.default.protocol = active");
        assertSays("protocol is raft: a leader orders", "murmur.namespaces.default.protocol = raft");
        assertSays(
                "joins a cluster",
                "murmur { node { name = d, host = \"127.0.0.1\" }, ports.internal = 7358, cluster.join-token = t }");
    }

    /// The Kubernetes component `raft` selects the protocol in this way.
    @Test
    void takesTheProtocolFromTheEnvironment() throws Exception {
        run(
                Map.of("MURMUR_NAMESPACES_DEFAULT_PROTOCOL", "raft"),
                "check",
                write("murmur.namespaces.default.protocol = active"));
        assertTrue(out.toString().contains("protocol is raft"), err::toString);
    }

    private void assertSays(String part, String more) throws IOException {
        out.getBuffer().setLength(0);
        assertEquals(ExitCode.OK, run(Map.of(), "check", write(more)), err::toString);
        assertTrue(out.toString().contains(part), out::toString);
    }

    @Test
    void warnsIfLimitsExceedTheDisk() throws Exception {
        assertSays("warning: the size limits add up to", "murmur.databases.1.size-max = 1 PiB");
        assertSays("is a valid configuration", "murmur.databases.1.size-max = 1 MiB");
        assertFalse(out.toString().contains("size limits"), out::toString);
    }

    @Test
    void reportsAllErrorsAtOnce() throws Exception {
        assertEquals(ExitCode.USAGE, run(Map.of(), "check", write("murmur { ports.redis = x, storage.cache = 1 }")));
        assertTrue(err.toString().contains("2 problems"), err::toString);
        assertTrue(err.toString().contains("murmur.ports.redis is \"x\""), err::toString);
        assertTrue(err.toString().contains("murmur.storage.cache is 1"), err::toString);
    }

    @Test
    void reportsMissingCertificate() throws Exception {
        String tls = "murmur.tls { clients = optional, certificate = n.pem, key = n-key.pem }";
        assertEquals(ExitCode.USAGE, run(Map.of(), "check", write(tls)));
        assertTrue(err.toString().contains("murmur.tls: " + folder + "/n.pem does not exist"), err::toString);
    }

    /// The check finds certificates that a running node would reject, before an operator copies them to the node.
    @Test
    void rejectsCertificatesThatPeersWouldReject() throws Exception {
        TestCertificates authority = new TestCertificates(folder);
        assertEquals("", flaw(authority.issue("right", "127.0.0.1"), authority));
        assertTrue(flaw(authority.issue("host", "10.0.0.2"), authority).contains("is for 10.0.0.2, not for 127.0.0.1"));
        assertTrue(flaw(authority.expired("old", "127.0.0.1"), authority).contains("expired at "));
        TestCertificates foreign = new TestCertificates(Files.createDirectory(folder.resolve("foreign")));
        assertTrue(flaw(foreign.issue("n", "127.0.0.1"), authority).contains("authorit"));
    }

    private String flaw(TlsFiles files, TestCertificates authority) throws IOException {
        err.getBuffer().setLength(0);
        String file = write("murmur.tls { nodes = required, certificate = \"%s\", key = \"%s\", authorities = \"%s\" }"
                .formatted(files.certificate(), files.key(), authority.authorities()));
        assertEquals(run(Map.of(), "check", file) == ExitCode.OK, err.toString().isEmpty());
        return err.toString();
    }

    /// Root can read every file, but the service user cannot.
    @Test
    void reportsMissingPermissionsOfServiceUser() throws Exception {
        String file = write("include file(\"" + Files.createFile(folder.resolve("users.conf")) + "\")");
        Path data = folder.resolve("data");
        Account account = rights -> rights.stream()
                .filter(right -> right.letter() != 'x' && right.path().startsWith(folder))
                .toList();
        user = new ServiceUser("alice", account, null, true);
        assertEquals(ExitCode.USAGE, run(Map.of(), "check", file));
        assertTrue(
                err.toString().contains("the user alice cannot read " + file + "; run: chown alice " + file),
                err::toString);
        assertTrue(err.toString().contains("run: install -d -o alice -m 700 " + data), err::toString);

        // In this case, it is not certain that the node will run as this service.
        user = new ServiceUser("alice", account, null, false);
        assertEquals(ExitCode.OK, run(Map.of(), "check", file), err::toString);
        assertTrue(out.toString().startsWith("warning: if a service runs the node: the user alice"), out::toString);
    }

    @Test
    void warnsOfWorldReadablePasswords() throws Exception {
        for (Path each = folder.getParent(); each != null; each = each.getParent()) {
            assumeTrue(
                    Files.getPosixFilePermissions(each).contains(PosixFilePermission.OTHERS_EXECUTE),
                    "the directory for temporary files is private");
        }
        String file = write("murmur.access.users.default.password = sesame");
        for (Path each = Path.of(file); each != null && each.startsWith(folder); each = each.getParent()) {
            Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        assertEquals(ExitCode.OK, run(Map.of(), "check", file), err::toString);
        assertTrue(out.toString().contains("every user of this machine can read a password in " + file), out::toString);
        Files.setPosixFilePermissions(Path.of(file), PosixFilePermissions.fromString("rw-r-----"));
        out.getBuffer().setLength(0);
        assertEquals(ExitCode.OK, run(Map.of(), "check", file), err::toString);
        assertFalse(out.toString().contains("warning"), out::toString);
    }

    @Test
    void printsWhereEachValueComesFrom() throws Exception {
        String file = write("murmur.ports.redis = 7001\nmurmur.namespaces.\"web pages\".read-owners = 1");
        assertEquals(ExitCode.OK, run(Map.of("MURMUR_PORTS_HTTP", "7002"), "print", file), err::toString);
        List<String> lines = out.toString().lines().toList();
        assertTrue(lines.contains("murmur.ports.redis = 7001  # " + file + ":3"), out::toString);
        assertTrue(lines.contains("murmur.ports.http = 7002  # environment variable MURMUR_PORTS_HTTP"), out::toString);
        assertTrue(lines.contains("murmur.ports.internal = 7355  # default"), out::toString);
        assertTrue(lines.contains("murmur.redis.command-timeout = 5 s  # default"), out::toString);
        assertTrue(lines.contains("murmur.node.data = \"" + folder + "/data\"  # " + file + ":1"), out::toString);
        assertTrue(lines.contains("murmur.namespaces.\"web pages\".read-quorum = 1  # " + file + ":4"), out::toString);
    }

    @Test
    void showsWhatFollowsTheMemory() throws Exception {
        String file = write("murmur.node.memory = 1 GiB");
        assertEquals(ExitCode.OK, run(Map.of(), "print", file), err::toString);
        assertEquals(ExitCode.OK, run(Map.of(), "check", file), err::toString);
        for (String part : List.of(
                "murmur.redis.total-bytes-max = 128 MiB  # default: it follows murmur.node.memory",
                "# JVM options that follow murmur.node.memory: -Xms384m -Xmx384m",
                "Memory and threads: 1 GiB in total; heap 384 MiB")) {
            assertTrue(out.toString().contains(part), out::toString);
        }
    }

    @Test
    void printsNoPasswords() throws Exception {
        String file = write("murmur.access.users.ann { password = hidden1, passwords = [hidden2],"
                + " rules = \"~app:* >hidden3 +get >a hidden2 >b\\\"hidden1\" }");
        assertEquals(
                ExitCode.OK,
                run(Map.of("MURMUR_ACCESS_USERS_DEFAULT_PASSWORD", "hidden4"), "print", file),
                err::toString);
        assertFalse(out.toString().matches("(?s).*hidden[1-4].*"), out::toString);
        assertTrue(out.toString().contains("~app:* >... +get"), out::toString);
    }

    @Test
    void printFailsOnUnknownKeys() throws Exception {
        assertEquals(ExitCode.USAGE, run(Map.of(), "print", write("murmur.ports.rediss = 7001")));
        assertEquals("", out.toString());
        assertTrue(err.toString().contains("did you mean murmur.ports.redis?"), err::toString);
    }
}
