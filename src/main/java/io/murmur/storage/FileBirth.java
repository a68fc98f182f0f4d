package io.murmur.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;

/// The attributes by which a file can be told from its copies. A file gets them when it is created, and no tool that
/// copies files can set them. A rename, a new owner and a mount under another device number leave them unchanged.
///
/// @param millis the birth time, or [#UNKNOWN] if the file system has none
/// @param inode the inode number, or [#UNKNOWN] if it may change while the file exists
record FileBirth(long millis, long inode) {

    static final long UNKNOWN = 0;

    /// The attributes of a file that cannot be told from its copies.
    static final FileBirth NONE = new FileBirth(UNKNOWN, UNKNOWN);

    /// The file systems that store inode numbers. Others, such as FUSE and SMB, may invent them at each mount.
    private static final List<String> WITH_STABLE_INODES =
            List.of("ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs", "tmpfs", "apfs");

    private static final long PROBE_MILLIS = 10_000;

    /// Returns the attributes of a file that was just created, as far as its file system keeps them. Changes the
    /// file's modification time.
    static FileBirth ofNew(Path file) throws IOException {
        FileBirth reported = reportedFor(file);
        return new FileBirth(
                hasBirthTime(file, reported.millis) ? reported.millis : UNKNOWN,
                hasStableInodes(file) ? reported.inode : UNKNOWN);
    }

    /// Returns the attributes that the file system reports, whether or not it keeps them.
    static FileBirth reportedFor(Path file) throws IOException {
        long millis = Files.readAttributes(file, BasicFileAttributes.class)
                .creationTime()
                .toMillis();
        boolean hasInodes = file.getFileSystem().supportedFileAttributeViews().contains("unix");
        return new FileBirth(millis, hasInodes ? (Long) Files.getAttribute(file, "unix:ino") : UNKNOWN);
    }

    /// Returns whether `reported` agrees with each attribute that is known.
    boolean matches(FileBirth reported) {
        return (millis == UNKNOWN || millis == reported.millis) && (inode == UNKNOWN || inode == reported.inode);
    }

    /// Java reports the modification time if there is no birth time, so this method makes the two differ.
    private static boolean hasBirthTime(Path file, long reportedMillis) {
        try {
            Files.setLastModifiedTime(file, FileTime.fromMillis(reportedMillis + PROBE_MILLIS));
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.creationTime().toMillis() == reportedMillis
                    && attributes.lastModifiedTime().toMillis() != reportedMillis;
        } catch (IOException unsupported) {
            return false;
        }
    }

    private static boolean hasStableInodes(Path file) {
        try {
            return WITH_STABLE_INODES.contains(Files.getFileStore(file).type());
        } catch (IOException unknownMount) {
            return false;
        }
    }
}
