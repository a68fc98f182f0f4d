package io.murmur.load.upgrade;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Findings;
import io.murmur.load.drill.Folders;
import io.murmur.load.scene.Commands;
import io.murmur.load.target.MurmurFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/// Backs up all nodes, and restores a cluster of this build from the backups, as `src/docs/operate/restore.md`
/// describes.
final class Backups {

    /// The number of marker keys for each prefix. A restored cluster must return all of them.
    private static final int MARKS = 200;

    private final AdminClient questions;
    private final MurmurFleet fleet;
    private final Findings findings;

    Backups(AdminClient questions, Findings findings) {
        this.questions = questions;
        this.fleet = questions.nodes();
        this.findings = findings;
    }

    /// Writes marker keys that never change again, so that all later backups contain them.
    void mark(String prefix) throws IOException {
        for (int number = 0; number < MARKS; number++) {
            String key = prefix + "mark-" + number;
            questions.await(
                    key + " is written", () -> questions.ask(0, "SET", key, key).equals("OK"));
        }
    }

    /// Backs up a stopped node.
    ///
    /// @param name the name of the set of backups, which has one backup for each node
    /// @param program the start script that makes the backup
    void make(String name, int node, Path program) throws IOException {
        String data = fleet.dataDirectory(node).toString();
        Commands.succeed(List.of(
                program.toString(),
                "backup",
                "--data",
                data,
                "--to",
                folder(name, node).toString()));
    }

    private Path folder(String name, int node) {
        return fleet.dataDirectory(node).resolveSibling("backup-" + name + "-" + node);
    }

    /// Stops all nodes, verifies the backups of `nodes`, and starts these nodes from their backups.
    ///
    /// @param prefixes the prefixes of the marker keys that each node must return
    void restore(String name, List<Integer> nodes, List<String> prefixes) throws IOException {
        fleet.close();
        for (int node : nodes) {
            Path backup = folder(name, node);
            Commands.succeed(List.of(questions.program().toString(), "backup", "--verify", backup.toString()));
            Files.move(fleet.dataDirectory(node), folder(name + "-replaced", node));
            Folders.copy(backup, fleet.dataDirectory(node));
            fleet.startWith(node, List.of("--accept-loss"));
        }
        String names = nodes.stream().map(MurmurFleet::name).collect(Collectors.joining(","));
        // Without --accept-loss, the command always exits with 1.
        questions.await(
                "all nodes answer murmur recover",
                () -> questions.command(0, "recover", "--nodes", names).output().contains("Nothing was done. To "));
        questions.succeed(0, "recover", "--nodes", names, "--accept-loss");
        for (int node : nodes) {
            questions.awaitReady(node);
            prefixes.forEach(prefix -> checkMarks(name, node, prefix));
        }
        findings.say("backups \"" + name + "\" of " + names + " verified and restored; " + questions.awaitAgreement(0));
    }

    private void checkMarks(String name, int node, String prefix) {
        for (int number = 0; number < MARKS; number++) {
            String key = prefix + "mark-" + number;
            String answer = questions.ask(node, "GET", key);
            if (!answer.equals(key)) {
                findings.fault("backups \"" + name + "\": node " + node + " shows " + answer + " for " + key);
            }
        }
    }
}
