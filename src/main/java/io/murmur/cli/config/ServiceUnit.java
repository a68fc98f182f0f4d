package io.murmur.cli.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The settings of a node's systemd unit that determine which files the node can access.
///
/// @param user the account that runs the node; null if the unit does not name one
/// @param writableDirectories the only directories that the node may write to; empty if the unit does not restrict
///     writes
record ServiceUnit(@Nullable String user, List<Path> writableDirectories) {

    private static final String UNIT_FILE_NAME = "murmur.service";
    private static final Path STATE_ROOT = Path.of("/var/lib");

    ServiceUnit {
        writableDirectories = List.copyOf(writableDirectories);
    }

    /// Reads the installed unit and its drop-in files (from `systemctl edit`). Returns null if there is no unit, or
    /// if the unit does not mention `configuration`.
    ///
    /// @param unitDirectory the directory in which to look for the unit
    static @Nullable ServiceUnit readInstalled(Path unitDirectory, Path configuration) throws IOException {
        Path unit = unitDirectory.resolve(UNIT_FILE_NAME);
        if (!Files.isReadable(unit)) {
            return null;
        }
        StringBuilder text = new StringBuilder(Files.readString(unit));
        Path dropIns = unitDirectory.resolve(UNIT_FILE_NAME + ".d");
        if (Files.isDirectory(dropIns)) {
            try (Stream<Path> files = Files.list(dropIns)) {
                for (Path file : files.filter(dropIn -> dropIn.toString().endsWith(".conf"))
                        .sorted()
                        .toList()) {
                    text.append('\n').append(Files.readString(file));
                }
            }
        }
        return text.indexOf(configuration.toString()) < 0 ? null : parse(text.toString());
    }

    /// Parses the relevant lines of a unit. If a setting occurs several times, the last value wins, except that the
    /// values of list settings are combined.
    static ServiceUnit parse(String text) {
        String user = null;
        boolean isStrict = false;
        List<Path> directories = new ArrayList<>();
        for (String line : text.lines().map(String::strip).toList()) {
            int equalsIndex = line.indexOf('=');
            String key = equalsIndex < 0 ? "" : line.substring(0, equalsIndex).strip();
            String value = line.substring(equalsIndex + 1).strip();
            switch (key) {
                case "User" -> user = value.isEmpty() ? null : value;
                case "ProtectSystem" -> isStrict = value.equals("strict");
                case "StateDirectory" ->
                    splitOnWhitespace(value)
                            .map(name -> STATE_ROOT.resolve(name))
                            .forEach(directories::add);
                case "ReadWritePaths" ->
                    splitOnWhitespace(value)
                            // systemd allows the prefixes `-` and `+`, which are not part of the path.
                            .map(path -> Path.of(path.replaceFirst("^[-+]+", "")))
                            .forEach(directories::add);
                default -> {
                    // Other settings do not affect the node's file access.
                }
            }
        }
        // Only `ProtectSystem=strict` makes all other directories read-only.
        return new ServiceUnit(user, isStrict ? directories : List.of());
    }

    private static Stream<String> splitOnWhitespace(String value) {
        return Stream.of(value.split("\\s+")).filter(word -> !word.isEmpty());
    }

    /// Returns whether the unit allows writes in `directory`. The user's file permissions are not checked.
    boolean mayWriteBelow(Path directory) {
        return writableDirectories.isEmpty() || writableDirectories.stream().anyMatch(directory::startsWith);
    }

    /// Returns whether systemd will create a state directory for the user between `existing` and `dataDirectory`.
    ///
    /// @param existing the nearest parent directory of `dataDirectory` that exists
    boolean createsStateDirectory(Path dataDirectory, Path existing) {
        return writableDirectories.stream()
                .filter(stateDirectory ->
                        stateDirectory.startsWith(STATE_ROOT) && dataDirectory.startsWith(stateDirectory))
                .anyMatch(stateDirectory -> !existing.startsWith(stateDirectory));
    }
}
