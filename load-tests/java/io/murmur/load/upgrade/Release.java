package io.murmur.load.upgrade;

import io.murmur.cluster.features.Feature;
import io.murmur.load.scene.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// A released version, which is built from its commit by its own start script.
///
/// @param commit the full hash of the commit
/// @param folder the directory with the version's sources and build output
record Release(String commit, Path folder) {

    private static final int HASH_CHARACTERS = 12;

    /// The commits of the releases that the drill can start. It needs users, which 0.1 lacks.
    private static final Map<String, String> VERSIONS = Map.of(
            "0.2",
            "47c6e03a6",
            "0.3",
            "b0c0f80fe",
            "0.4",
            "520e53953",
            "0.5",
            "d527b2a6b",
            "0.6",
            "d0822ac98",
            "0.7",
            "9fd68dffa");

    /// Returns the commit of a version such as `0.5` or `0.5.0`. Any other name is left for git to resolve.
    ///
    /// @throws IllegalArgumentException if the drill cannot start this version
    static String commitOf(String name) {
        if (!name.matches("\\d+(\\.\\d+)+")) {
            return name;
        }
        String commit = VERSIONS.get(name.replaceFirst("\\.0$", ""));
        if (commit == null) {
            throw new IllegalArgumentException(
                    "--from must be a commit or one of " + new TreeSet<>(VERSIONS.keySet()) + ", not " + name);
        }
        return commit;
    }

    /// Builds a version, unless an earlier run has built it.
    ///
    /// @param commit a name or hash that the local git repository knows
    /// @param releases the directory of all built versions
    static Release built(String commit, Path releases) throws IOException {
        Commands.Ended known = Commands.run(List.of("git", "rev-parse", "--verify", "--quiet", commit + "^{commit}"));
        if (known.exit() != 0) {
            throw new IOException("git knows no commit " + commit + " here; a shallow clone lacks older ones (git fetch"
                    + " --unshallow)");
        }
        String hash = known.output();
        Path folder = releases.resolve(hash.substring(0, HASH_CHARACTERS)).toAbsolutePath();
        Release release = new Release(hash, folder);
        if (!Files.exists(release.program())) {
            Files.createDirectories(folder);
            Path archive = folder.resolve("sources.tar");
            Commands.succeed(List.of("git", "archive", "--output", archive.toString(), hash));
            Commands.succeed(List.of("tar", "-xf", archive.toString(), "-C", folder.toString()));
            Files.delete(archive);
        }
        prepare(release.program());
        return release;
    }

    /// Runs a start script once so that it builds its program. Nodes then do not wait for the build.
    static void prepare(Path program) throws IOException {
        Commands.succeed(List.of(program.toString(), "--version"));
    }

    /// Returns whether this release has `murmur plan`. Numbered databases and `raft` namespaces were added in the
    /// same release.
    boolean hasPlans() throws IOException {
        return Commands.run(List.of(program().toString(), "help", "plan")).exit() == 0;
    }

    /// Returns whether an upgraded node can be rolled back to this release while another node still runs the
    /// release.
    boolean allowsRollback() throws IOException {
        return isAtLeast("0.4");
    }

    /// Returns whether this build has added no feature level since this release. The release can then read a directory
    /// even after all nodes were upgraded.
    boolean hasOwnFeatureLevel() throws IOException {
        String declaration = "OWN_LEVEL = " + Feature.ownLevel() + ";";
        return Commands.run(List.of(
                                "git", "grep", "--quiet", "--fixed-strings", declaration, commit, "--", ":/src/main"))
                        .exit()
                == 0;
    }

    /// Returns whether this release serves the [LeaderlessCommands].
    boolean hasLeaderlessCommands() throws IOException {
        return isAtLeast("0.6");
    }

    /// Returns whether this release can be linked with another region.
    boolean hasLinks() throws IOException {
        return isAtLeast("0.7");
    }

    private boolean isAtLeast(String version) throws IOException {
        return Commands.run(List.of("git", "merge-base", "--is-ancestor", commitOf(version), commit))
                        .exit()
                == 0;
    }

    Path program() {
        return folder.resolve("bin/murmur");
    }
}
