package io.murmur.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.cli.config.Account.Permission;
import io.murmur.membership.rejoin.ClusterNote;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the check of whether a systemd unit and the permissions of its user let a node access its files.
final class ServicePermissionsTest {

    private static final Path STATE = Path.of("/var/lib/murmur");
    private static final Path NOTES = ClusterNote.pathFor(STATE).resolveSibling("");

    @TempDir
    private Path folder;

    private static List<String> problems(Account account, ServiceUnit unit, Path data) throws Exception {
        return ServicePermissions.problems(new ServiceUser("murmur", account, unit, true), List.of(), data);
    }

    @Test
    void parsesBundledUnit() throws Exception {
        ServiceUnit unit = ServiceUnit.parse(Files.readString(Path.of("config/murmur.service")));
        assertEquals(new ServiceUnit("murmur", List.of(STATE, NOTES)), unit);
    }

    @Test
    void findsUnitOfConfigurationAndAppliesOverrides() throws Exception {
        Files.copy(Path.of("config/murmur.service"), folder.resolve("murmur.service"));
        Path changes = Files.createDirectories(folder.resolve("murmur.service.d"));
        Files.writeString(changes.resolve("override.conf"), "[Service]\nUser=db\nReadWritePaths=-/srv/data /srv/more");
        ServiceUnit unit = ServiceUnit.readInstalled(folder, Path.of("/etc/murmur/murmur.conf"));
        assertEquals(new ServiceUnit("db", List.of(STATE, NOTES, Path.of("/srv/data"), Path.of("/srv/more"))), unit);
        assertNull(ServiceUnit.readInstalled(folder, Path.of("/home/alice/murmur.conf")));
        assertNull(ServiceUnit.readInstalled(changes, Path.of("/etc/murmur/murmur.conf")));
    }

    /// Covers the setting "data = data", which puts the data directory next to /etc/murmur/murmur.conf.
    @Test
    void rejectsDataDirectoryOutsideWritablePaths() throws Exception {
        ServiceUnit unit = new ServiceUnit("murmur", List.of(STATE));
        List<String> found = problems(rights -> List.of(), unit, Path.of("/etc/murmur/data"));
        assertEquals(1, found.size(), found::toString);
        assertTrue(found.getFirst().contains("lets the node write in /var/lib/murmur only"), found::toString);
        assertEquals(List.of(), problems(rights -> List.of(), unit, STATE));
    }

    @Test
    void findsDataDirectoryThatWasRestoredByRoot() throws Exception {
        Path identity = Files.createFile(folder.resolve("identity"));
        Account account = rights ->
                rights.stream().filter(right -> right.path().equals(identity)).toList();
        List<String> found = problems(account, new ServiceUnit("murmur", List.of()), folder);
        assertTrue(found.getFirst().endsWith("run: chown -R murmur " + folder), found::toString);
    }

    @Test
    void ignoresLostAndFoundDirectory() throws Exception {
        Path own = Files.createDirectory(folder.resolve("lost+found"));
        Account account = rights ->
                rights.stream().filter(right -> right.path().equals(own)).toList();
        assertEquals(List.of(), problems(account, new ServiceUnit("murmur", List.of(folder)), folder));
    }

    @Test
    void queriesOperatingSystemForAccountPermissions() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can ask for others");
        Path open = Files.createFile(folder.resolve("an open file"));
        Path closed = Files.createFile(
                folder.resolve("closed"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rw-r--r--"));
        assertTrue(Account.exists("nobody"));
        List<Permission> rights = List.of(
                new Permission('x', folder),
                new Permission('r', open),
                new Permission('w', open),
                new Permission('r', closed));
        assertEquals(rights.subList(2, 4), Account.ofSystem("nobody").findMissing(rights));
    }
}
