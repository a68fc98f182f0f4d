package io.murmur.membership.peers;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;

/// Closes connections of this process that belong to libraries without an API for closing them. It calls
/// `shutdown`(2) on the descriptor of the socket. The library then notices that the connection has ended, and closes
/// it.
final class OwnSockets {

    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");
    private static final int SHUT_RDWR = 2;

    private OwnSockets() {}

    /// Shuts down the sockets of this process that have one of the given inodes.
    ///
    /// @return the number of sockets that were shut down
    static int shutDown(Set<String> inodes) throws IOException {
        int count = 0;
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(DESCRIPTORS)) {
            for (Path descriptor : descriptors) {
                // Shut down right after the check, because the descriptor may soon be reused for another socket.
                if (inodes.contains(inodeOf(descriptor)) && shutDown(descriptor)) {
                    count++;
                }
            }
        }
        return count;
    }

    /// Returns the inode of a socket, or an empty string for any other descriptor.
    private static String inodeOf(Path descriptor) throws IOException {
        try {
            String target = Files.readSymbolicLink(descriptor).toString();
            // The link of a socket reads, for example, "socket:[12345]".
            return target.startsWith("socket:[") ? target.substring("socket:[".length(), target.length() - 1) : "";
        } catch (NoSuchFileException closed) {
            return "";
        }
    }

    private static boolean shutDown(Path descriptor) {
        try {
            int returnCode = (int) Native.SHUTDOWN.invokeExact(
                    Integer.parseInt(descriptor.getFileName().toString()), SHUT_RDWR);
            return returnCode == 0;
        } catch (Throwable e) {
            throw new IllegalStateException("shutdown(2) cannot be called", e);
        }
    }

    /// Holds the native function. The JVM links it on first use, which happens only if a connection is stuck.
    private static final class Native {
        // bin/murmur permits native access (--enable-native-access).
        @SuppressWarnings("restricted")
        private static final MethodHandle SHUTDOWN = Linker.nativeLinker()
                .downcallHandle(
                        Linker.nativeLinker().defaultLookup().findOrThrow("shutdown"),
                        FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
    }
}
