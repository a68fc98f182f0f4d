package io.murmur.cli.config;

import io.murmur.cli.config.Account.Permission;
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
    /// @param data the node's data directory, which may not exist yet
    static List<String> problems(ServiceUser user, Collection<Path> files, Path data) throws IOException {
        ServicePermissions rights = new ServicePermissions(user);
        for (Path file : files) {
            rights.checkFile(file);
        }
        rights.checkData(data);
        return rights.problems;
    }

    private void checkFile(Path file) throws IOException {
        Permission lacking = firstMissing(file, List.of(new Permission('r', file)));
        if (lacking != null) {
            problems.add(
                    lacking.letter() == 'x'
                            ? file + " is not accessible to the user " + user.name() + ", who may not enter "
                                    + lacking.path() + "; keep it elsewhere, such as in /etc/murmur"
                            : "the user " + user.name() + " cannot read " + file + "; run: chown " + user.name() + " "
                                    + file);
        }
    }

    private void checkData(Path data) throws IOException {
        ServiceUnit unit = user.unit();
        if (unit != null && !unit.mayWriteBelow(data)) {
            problems.add("murmur.node.data is " + data + ", but the systemd unit lets the node write in "
                    + String.join(
                            ", ", unit.writable().stream().map(Path::toString).toList())
                    + " only; name a directory there, or add ReadWritePaths=" + data + " to the unit");
            return;
        }
        Path existing = nearestExisting(data);
        if (existing.equals(data)) {
            List<Permission> all = new ArrayList<>(List.of(new Permission('w', data)));
            Directories.entriesOf(data).forEach(each -> all.add(new Permission('w', each)));
            if (firstMissing(data, all) != null) {
                problems.add("the user " + user.name() + " cannot write everything in the data directory " + data
                        + "; run: chown -R " + user.name() + " " + data);
            }
        } else if ((unit == null || !unit.creates(data, existing))
                // The directory does not exist, and neither systemd nor the user can create it.
                && firstMissing(existing, List.of(new Permission('w', existing))) != null) {
            problems.add("murmur.node.data is " + data + ", which the user " + user.name()
                    + " cannot create; name another directory, or run: install -d -o " + user.name() + " -m 700 "
                    + data);
        }
    }

    /// Returns the first permission that the user lacks, or null if the user has them all. Checks access to each
    /// parent directory of `path`, and then the permissions in `required`.
    private @Nullable Permission firstMissing(Path path, List<Permission> required) throws IOException {
        List<Permission> all = new ArrayList<>();
        for (Path directory = path.getParent(); directory != null; directory = directory.getParent()) {
            all.addFirst(new Permission('x', directory));
        }
        all.addAll(required);
        List<Permission> lacking = user.account().missing(all);
        return lacking.isEmpty() ? null : lacking.getFirst();
    }

    private static Path nearestExisting(Path path) {
        Path nearest = path;
        while (!Files.exists(nearest)) {
            nearest = Objects.requireNonNull(nearest.getParent(), "the root exists");
        }
        return nearest;
    }
}
