package io.murmur.cli.config;

import io.murmur.config.EffectiveValue;
import io.murmur.transport.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The files that a node reads at startup.
///
/// @param configuration the absolute path of the main configuration file
/// @param allFiles the main file, the files that it includes, the certificates and the private key
/// @param secrets the files that other users should not be able to read, each with a description of the secret in it
record NodeFiles(Path configuration, Collection<Path> allFiles, SortedMap<Path, String> secrets) {

    /// Collects the files of a configuration.
    static NodeFiles collect(Path configuration, List<EffectiveValue> values, TlsFiles tls) {
        Set<Path> allFiles = new TreeSet<>();
        SortedMap<Path, String> secrets = new TreeMap<>();
        allFiles.add(configuration);
        for (EffectiveValue value : values) {
            if (value.file() != null) {
                Path file = value.file().toAbsolutePath();
                allFiles.add(file);
                if (value.isSecret()) {
                    secrets.put(file, "a password");
                }
            }
        }
        Stream.of(tls.certificate(), tls.authorities(), tls.key())
                .filter(Objects::nonNull)
                .forEach(allFiles::add);
        Path passwordFile = tls.password().file();
        if (passwordFile != null) {
            allFiles.add(passwordFile);
            secrets.put(passwordFile, "the password of the key");
        }
        if (tls.key() != null) {
            secrets.put(tls.key(), "the private key");
        }
        return new NodeFiles(configuration, allFiles, secrets);
    }

    /// Returns a warning for each secret that every user of this machine can read.
    List<String> exposureWarnings() throws IOException {
        List<String> warnings = new ArrayList<>();
        for (Map.Entry<Path, String> secret : secrets.entrySet()) {
            Path file = secret.getKey();
            if (isWorldReadable(file)) {
                warnings.add("every user of this machine can read " + secret.getValue() + " in " + file
                        + "; run: chmod o-r " + file);
            }
        }
        return warnings;
    }

    private static boolean isWorldReadable(Path file) throws IOException {
        boolean isAccessible = allows(file, PosixFilePermission.OTHERS_READ);
        // Other users can read the file only if they can also enter every directory above it.
        for (Path directory = file.getParent(); isAccessible && directory != null; directory = directory.getParent()) {
            isAccessible = allows(directory, PosixFilePermission.OTHERS_EXECUTE);
        }
        return isAccessible;
    }

    private static boolean allows(Path path, PosixFilePermission permission) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(path, PosixFileAttributeView.class);
        return view != null && view.readAttributes().permissions().contains(permission);
    }
}
