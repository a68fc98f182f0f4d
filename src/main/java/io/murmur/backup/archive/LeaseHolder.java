package io.murmur.backup.archive;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Builds and checks the suffix of a [Lease]'s name that identifies the holding process. A later process on the same
/// machine uses the suffix to detect that the holder has exited, and then need not wait for the lease to expire.
final class LeaseHolder {

    private static final long OWN_PID = ProcessHandle.current().pid();

    /// The id of the environment in which process ids are comparable. Two processes have the same scope only if
    /// they see each other under the same process ids.
    private static final UUID SCOPE = scope();

    private static final Pattern SUFFIX_IN_SCOPE = Pattern.compile("_" + SCOPE + "_(\\d{1,18})");

    private LeaseHolder() {}

    static String currentProcessSuffix() {
        return suffixFor(OWN_PID);
    }

    static String suffixFor(long pid) {
        return "_" + SCOPE + "_" + pid;
    }

    /// Returns whether the holder of the named lease has exited. Returns false if that is unknown, for example
    /// because the holder runs on another machine or in another container.
    static boolean hasExited(String leaseName) {
        Matcher matcher = SUFFIX_IN_SCOPE.matcher(leaseName);
        return matcher.find()
                && ProcessHandle.of(Long.parseLong(matcher.group(1))).isEmpty();
    }

    /// Derives the scope from the boot id, the host name, the PID namespace and the user. The user is included
    /// because Linux can hide the processes of other users. Returns a random scope if `/proc` does not provide
    /// these facts.
    private static UUID scope() {
        Path self = Path.of("/proc/self");
        try {
            String scope = Files.readString(Path.of("/proc/sys/kernel/random/boot_id"))
                    + Files.readString(Path.of("/proc/sys/kernel/hostname"))
                    + Files.readSymbolicLink(self.resolve("ns/pid"))
                    + Files.getOwner(self);
            // If `/proc` belongs to another PID namespace, it shows this process under another id, and cannot be
            // trusted.
            boolean showsOwnNamespace = Files.readSymbolicLink(self).toString().equals(Long.toString(OWN_PID));
            return showsOwnNamespace
                    ? UUID.nameUUIDFromBytes(scope.getBytes(StandardCharsets.UTF_8))
                    : UUID.randomUUID();
        } catch (IOException notLinux) {
            return UUID.randomUUID();
        }
    }
}
