package io.murmur.cli.config;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A user account on this machine, whose file permissions can be tested.
@FunctionalInterface
interface Account {

    /// A permission on a file or directory.
    ///
    /// @param letter `r` to read, `w` to write, or `x` to enter a directory
    record Permission(char letter, Path path) {}

    /// Returns the permissions among `permissions` that the account does not have.
    List<Permission> findMissing(List<Permission> permissions) throws IOException;

    /// Returns whether the operating system has an account with this name.
    static boolean exists(String user) throws IOException {
        try {
            return new ProcessBuilder("id", "-u", user)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Returns an account whose permissions are tested by the operating system, so that groups and access control
    /// lists are respected.
    ///
    /// Only root can test another user's permissions. The test needs `setpriv`, which exists only on Linux. Without
    /// that program, no permission is reported as missing.
    static Account ofSystem(String user) {
        return permissions -> {
            // The script runs as `user`. It reads lines such as `r /etc/murmur/murmur.conf`, and prints the exit code
            // of `test` for each. The file names come from a pipe, so the shell never interprets a name as code.
            Process process = new ProcessBuilder(
                            "/bin/sh",
                            "-c",
                            "exec setpriv --reuid \"$1\" --regid \"$(id -g \"$1\")\" --init-groups /bin/sh -c"
                                    + " 'while read -r letter path; do test \"-$letter\" \"$path\"; echo $?; done'",
                            "sh",
                            user)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (OutputStream scriptInput = process.getOutputStream()) {
                scriptInput.write(permissions.stream()
                        .map(permission -> permission.letter + " " + permission.path + "\n")
                        .collect(Collectors.joining())
                        .getBytes(StandardCharsets.UTF_8));
            }
            List<String> exitCodes = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            return IntStream.range(0, Math.min(permissions.size(), exitCodes.size()))
                    .filter(index -> !exitCodes.get(index).equals("0"))
                    .mapToObj(permissions::get)
                    .toList();
        };
    }
}
