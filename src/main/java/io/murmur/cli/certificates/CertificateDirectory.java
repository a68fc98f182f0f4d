package io.murmur.cli.certificates;

import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.tls.OwnKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;

/// A directory with certificates (`NAME.pem`) and their private keys (`NAME-key.pem`). Existing keys are never
/// changed.
record CertificateDirectory(Path path) {

    private static final String CERTIFICATE_SUFFIX = ".pem";
    private static final String KEY_SUFFIX = "-key.pem";
    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    Path certificate(String name) {
        return path.resolve(name + CERTIFICATE_SUFFIX);
    }

    Path keyFile(String name) {
        return path.resolve(name + KEY_SUFFIX);
    }

    /// Returns the names of all certificates, in ascending order.
    List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(CERTIFICATE_SUFFIX) && !file.endsWith(KEY_SUFFIX))
                    .map(file -> file.substring(0, file.length() - CERTIFICATE_SUFFIX.length()))
                    .sorted()
                    .toList();
        }
    }

    /// Returns whether both the certificate and the key with this name exist.
    ///
    /// @throws CommandFailed if only one of the two files exists
    boolean hasPair(String name) throws CommandFailed {
        boolean hasCertificate = Files.exists(certificate(name));
        boolean hasKey = Files.exists(keyFile(name));
        if (hasCertificate != hasKey) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    (hasKey
                                    ? keyFile(name) + " is there without " + certificate(name)
                                    : certificate(name) + " is there without " + keyFile(name))
                            + "; restore the missing file, or move this one away to create a new pair");
        }
        return hasKey;
    }

    OwnKey read(String name) throws IOException {
        return OwnKey.read(certificate(name), keyFile(name));
    }

    /// Writes the certificate and the key. Only the owner of the key file can read it.
    void write(String name, OwnKey keyAndCertificate) throws IOException {
        Files.createDirectories(path);
        // Create the file empty with its permissions, so that the key is never readable by other users.
        Files.createFile(keyFile(name), OWNER_ONLY);
        Files.writeString(keyFile(name), keyAndCertificate.keyPem());
        Files.writeString(certificate(name), keyAndCertificate.certificatePem(), StandardOpenOption.CREATE_NEW);
    }

    /// Replaces a certificate atomically, so that a running node reads either the old or the new file. The new file
    /// keeps the owner, the group and the permissions of the old one.
    void replace(String name, X509Certificate certificate) throws IOException {
        Path file = certificate(name).toRealPath();
        Path newFile = Files.writeString(file.resolveSibling(file.getFileName() + ".new"), OwnKey.toPem(certificate));
        PosixFileAttributes oldAttributes = Files.readAttributes(file, PosixFileAttributes.class);
        PosixFileAttributeView view = Files.getFileAttributeView(newFile, PosixFileAttributeView.class);
        view.setPermissions(oldAttributes.permissions());
        // Changing the owner usually needs root, so try it only if necessary.
        if (!oldAttributes.owner().equals(view.readAttributes().owner())
                || !oldAttributes.group().equals(view.readAttributes().group())) {
            view.setOwner(oldAttributes.owner());
            view.setGroup(oldAttributes.group());
        }
        Files.move(newFile, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
