package io.murmur.cli.config;

import io.murmur.cli.config.Account.Permission;
import io.murmur.membership.rejoin.ClusterNote;
import io.murmur.storage.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Finds the files that the service user cannot read, and checks that the user can write the data directory. Each
/// message says how to fix the problem.
final class ServicePermissions {

    private final ServiceUser user;
    private final List<String> problems = new ArrayList<>();

    private ServicePermissions(ServiceUser user) {
        this.user = user;
    }

    /// Returns a message for each missing permission that would prevent the node from starting.
    ///
    /// @param files the files that the node reads
    /// @param dataDirectory the node's data directory, which may not exist yet
    static List<String> problems(ServiceUser user, Collection<Path> files, Path dataDirectory) throws IOException {
        ServicePermissions checker = new ServicePermissions(user);
        for (Path file : files) {
            checker.checkFile(file);
        }
        checker.checkDataDirectory(dataDirectory);
        return checker.problems;
    }

    private void checkFile(Path file) throws IOException {
        Permission missing = firstMissing(file, List.of(new Permission('r', file)));
        if (missing != null) {
            problems.add(
                    missing.letter() == 'x'
                            ? file + " is not accessible to the user " + user.name() + ", who may not enter "
                                    + missing.path() + "; keep it elsewhere, such as in /etc/murmur"
                            : "the user " + user.name() + " cannot read " + file + "; run: chown " + user.name() + " "
                                    + file);
        }
    }

    private void checkDataDirectory(Path dataDirectory) throws IOException {
        ServiceUnit unit = user.unit();
        if (unit != null && !unit.mayWriteBelow(dataDirectory)) {
            problems.add("murmur.node.data is " + dataDirectory + ", but the systemd unit lets the node write in "
                    + String.join(
                            ", ",
                            unit.writableDirectories().stream()
                                    .map(Path::toString)
                                    .filter(directory -> !directory.endsWith(ClusterNote.DIRECTORY_SUFFIX))
                                    .toList())
                    + " only; name a directory there, or add ReadWritePaths=" + dataDirectory + " to the unit");
            return;
        }
        Path nearestExistingPath = nearestExisting(dataDirectory);
        if (nearestExistingPath.equals(dataDirectory)) {
            List<Permission> permissions = new ArrayList<>(List.of(new Permission('w', dataDirectory)));
            Directories.listEntries(dataDirectory).forEach(entry -> permissions.add(new Permission('w', entry)));
            if (firstMissing(dataDirectory, permissions) != null) {
                problems.add("the user " + user.name() + " cannot write everything in the data directory "
                        + dataDirectory + "; run: chown -R " + user.name() + " " + dataDirectory);
            }
        } else if ((unit == null || !unit.createsStateDirectory(dataDirectory, nearestExistingPath))
                // The directory does not exist, and neither systemd nor the user can create it.
                && firstMissing(nearestExistingPath, List.of(new Permission('w', nearestExistingPath))) != null) {
            problems.add("murmur.node.data is " + dataDirectory + ", which the user " + user.name()
                    + " cannot create; name another directory, or run: install -d -o " + user.name() + " -m 700 "
                    + dataDirectory);
        }
    }

    /// Returns the first permission that the user lacks, or null if the user has them all. Checks access to each
    /// parent directory of `path`, and then the permissions in `required`.
    private @Nullable Permission firstMissing(Path path, List<Permission> required) throws IOException {
        List<Permission> permissions = new ArrayList<>();
        for (Path directory = path.getParent(); directory != null; directory = directory.getParent()) {
            permissions.addFirst(new Permission('x', directory));
        }
        permissions.addAll(required);
        List<Permission> missing = user.account().findMissing(permissions);
        return missing.isEmpty() ? null : missing.getFirst();
    }

    private static Path nearestExisting(Path path) {
        Path nearest = path;
        while (!Files.exists(nearest)) {
            nearest = Objects.requireNonNull(nearest.getParent(), "the root exists");
        }
        return nearest;
    }
}
