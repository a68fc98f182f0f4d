package io.murmur.load.upgrade;

import io.murmur.load.scene.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A released version, built from its commit by its own start script.
///
/// @param commit its full hash
/// @param folder its sources and what was built of them
record Release(String commit, Path folder) {

    private static final int HASH_CHARACTERS = 12;

    /// Builds a version, unless an earlier run has.
    ///
    /// @param commit a name or hash that git knows here
    /// @param releases the folder of all built versions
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

    /// Lets a start script build what it starts, so that no node waits for that.
    static void prepare(Path program) throws IOException {
        Commands.succeed(List.of(program.toString(), "--version"));
    }

    /// Whether it has plans. Numbered databases and `raft` namespaces came with the same release.
    boolean hasPlans() throws IOException {
        return Commands.run(List.of(program().toString(), "help", "plan")).exit() == 0;
    }

    /// Whether an upgraded node can return to it while another node still runs it.
    boolean allowsRollback() throws IOException {
        return Commands.run(List.of("git", "merge-base", "--is-ancestor", "520e5395", commit))
                        .exit()
                == 0;
    }

    Path program() {
        return folder.resolve("bin/murmur");
    }
}
