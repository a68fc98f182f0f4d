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
/// @param writable the only directories that the node may write to; empty if the unit does not restrict writes
record ServiceUnit(@Nullable String user, List<Path> writable) {

    private static final String NAME = "murmur.service";
    private static final Path STATE_ROOT = Path.of("/var/lib");

    ServiceUnit {
        writable = List.copyOf(writable);
    }

    /// Reads the installed unit and its drop-in files (from `systemctl edit`). Returns null if there is no unit, or
    /// if the unit does not mention `configuration`.
    ///
    /// @param units the directory in which to look for the unit
    static @Nullable ServiceUnit installed(Path units, Path configuration) throws IOException {
        Path unit = units.resolve(NAME);
        if (!Files.isReadable(unit)) {
            return null;
        }
        StringBuilder text = new StringBuilder(Files.readString(unit));
        Path dropIns = units.resolve(NAME + ".d");
        if (Files.isDirectory(dropIns)) {
            try (Stream<Path> files = Files.list(dropIns)) {
                for (Path file : files.filter(each -> each.toString().endsWith(".conf"))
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
            int sign = line.indexOf('=');
            String key = sign < 0 ? "" : line.substring(0, sign).strip();
            String value = line.substring(sign + 1).strip();
            switch (key) {
                case "User" -> user = value.isEmpty() ? null : value;
                case "ProtectSystem" -> isStrict = value.equals("strict");
                case "StateDirectory" ->
                    words(value).map(name -> STATE_ROOT.resolve(name)).forEach(directories::add);
                case "ReadWritePaths" ->
                    words(value)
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

    private static Stream<String> words(String value) {
        return Stream.of(value.split("\\s+")).filter(word -> !word.isEmpty());
    }

    /// Returns whether the unit allows writes in `directory`. The user's file permissions are not checked.
    boolean mayWriteBelow(Path directory) {
        return writable.isEmpty() || writable.stream().anyMatch(directory::startsWith);
    }

    /// Returns whether systemd will create a state directory for the user between `existing` and `data`.
    ///
    /// @param existing the nearest parent directory of `data` that exists
    boolean creates(Path data, Path existing) {
        return writable.stream()
                .filter(state -> state.startsWith(STATE_ROOT) && data.startsWith(state))
                .anyMatch(state -> !existing.startsWith(state));
    }
}
