package io.murmur.backup.archive;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The part of a lease's name that identifies its process, so that a later process can tell that it has ended.
final class LeaseHolder {

    private static final long OWN_PID = ProcessHandle.current().pid();

    /// Equal only for processes that see each other under the same process ids.
    private static final UUID SCOPE = scope();

    private static final Pattern IN_SCOPE = Pattern.compile("_" + SCOPE + "_(\\d{1,18})");

    private LeaseHolder() {}

    static String own() {
        return of(OWN_PID);
    }

    static String of(long pid) {
        return "_" + SCOPE + "_" + pid;
    }

    /// False if that is unknown, as for a process of another machine or container.
    static boolean hasEnded(String lease) {
        Matcher holder = IN_SCOPE.matcher(lease);
        return holder.find()
                && ProcessHandle.of(Long.parseLong(holder.group(1))).isEmpty();
    }

    /// Includes the user, because Linux can hide the processes of others.
    private static UUID scope() {
        Path self = Path.of("/proc/self");
        try {
            String scope = Files.readString(Path.of("/proc/sys/kernel/random/boot_id"))
                    + Files.readString(Path.of("/proc/sys/kernel/hostname"))
                    + Files.readSymbolicLink(self.resolve("ns/pid"))
                    + Files.getOwner(self);
            boolean showsOwnNamespace = Files.readSymbolicLink(self).toString().equals(Long.toString(OWN_PID));
            return showsOwnNamespace
                    ? UUID.nameUUIDFromBytes(scope.getBytes(StandardCharsets.UTF_8))
                    : UUID.randomUUID();
        } catch (IOException notLinux) {
            return UUID.randomUUID();
        }
    }
}
