package io.murmur.node;

import io.murmur.config.BadSettings;
import io.murmur.config.settings.DataLocation;
import io.murmur.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the data directory when the configuration names it with a relative path.
///
/// A relative path is resolved against the directory of the configuration file, so that every start finds the same
/// data directory. Earlier versions resolved it against the working directory. If such a version left data there,
/// this class uses that data and creates a symbolic link to it at the new location. Without the link, a start from
/// yet another working directory would find no data and form a new cluster.
///
/// A data directory at the new location gets a marker file. A later start may resolve the same directory from its
/// working directory, and the marker keeps that start from mistaking it for the data of an earlier version.
public final class DataSearch {

    private static final Logger LOG = LoggerFactory.getLogger(DataSearch.class);
    private static final String MARKER_FILE = "located";

    private DataSearch() {}

    /// Returns the directory to open, which may not exist yet.
    ///
    /// @throws BadSettings if both locations contain data
    public static Path find(DataLocation location) throws IOException, BadSettings {
        Path path = location.path();
        Path legacyPath = location.legacyPath();
        // Use the new location unless the legacy location is a different directory that holds data of an earlier
        // version.
        if (legacyPath == null
                || !DataDirectory.containsNodeData(legacyPath)
                || Files.exists(legacyPath.resolve(MARKER_FILE))
                || isSameDirectory(path, legacyPath)) {
            return path;
        }
        if (DataDirectory.containsNodeData(path)) {
            throw new BadSettings(List.of("murmur.node.data is a relative path and means " + path
                    + ", but earlier versions looked in " + legacyPath
                    + ", and both directories contain data; configure the"
                    + " absolute path of the right one"));
        }
        createLink(path, legacyPath);
        return legacyPath;
    }

    private static boolean isSameDirectory(Path path, Path legacyPath) throws IOException {
        return path.equals(legacyPath) || (Files.exists(path) && Files.isSameFile(path, legacyPath));
    }

    private static void createLink(Path path, Path legacyPath) {
        String advice = "murmur.node.data means {}. This node uses the data in {} instead, where earlier versions"
                + " looked for it; ";
        try {
            // The link may replace an empty directory. If the directory has content, the deletion fails and no link
            // is created.
            if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                Files.delete(path);
            }
            // `resolveSibling("")` is the parent directory.
            Files.createDirectories(path.resolveSibling(""));
            Files.createSymbolicLink(path, legacyPath);
            LOG.warn(advice + "a symbolic link to that directory was created", path, legacyPath);
        } catch (IOException | UnsupportedOperationException failure) {
            LOG.warn(
                    advice
                            + "write that path into the configuration, or a start from another directory will not find"
                            + " it",
                    path,
                    legacyPath);
        }
    }

    /// Creates the marker file if the opened directory is at the new location of a relative path.
    ///
    /// @param opened the result of [#find]
    public static void markAsLocated(DataLocation location, Path opened) throws IOException {
        Path marker = opened.resolve(MARKER_FILE);
        if (location.legacyPath() != null && opened.equals(location.path()) && !Files.exists(marker)) {
            Files.createFile(marker);
        }
    }
}
