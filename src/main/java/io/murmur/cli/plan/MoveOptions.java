package io.murmur.cli.plan;

import io.murmur.backup.load.ProgressLine;
import io.murmur.backup.move.Loss;
import io.murmur.backup.move.Mover;
import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `murmur plan commit --move-keys` and `murmur plan check`.
final class MoveOptions {

    @Option(
            names = "--move-keys",
            description =
                    "Copy the keys of a namespace whose protocol changes. Keep the command running until it ends.")
    private boolean movesKeys;

    @Option(
            names = "--drop",
            paramLabel = "WHAT",
            split = ",",
            description = "Allow a move to lose siblings, fences or feed.")
    private List<String> dropped = List.of();

    @Option(names = "--skip-disk-check", description = "Begin a move although a disk seems too small for the copy.")
    private boolean skipsDiskCheck;

    /// Returns what is wrong with the options, or null if they are valid.
    @Nullable
    String problemWith(String action) {
        if (!(movesKeys ? action.equals(PlanCommand.COMMIT) : action.equals(PlanCommand.CHECK))) {
            return "--move-keys can be used only with commit. --drop and --skip-disk-check need it, or check.";
        }
        return allowed().size() == Set.copyOf(dropped).size()
                ? null
                : "--drop takes siblings, fences or feed, separated by commas.";
    }

    private Set<Loss> allowed() {
        return Stream.of(Loss.values())
                .filter(loss -> dropped.contains(loss.word()))
                .collect(Collectors.toSet());
    }

    /// Returns whether the draft or the running plan has keys to copy.
    static boolean isNeededBy(PlanDocument plan) {
        PlanDocument.Move move = plan.move();
        return move != null && (move.isRunning() || move.phase().equals(PlanDocument.Move.DRAFTED));
    }

    static boolean isCancelled(PlanDocument plan) {
        PlanDocument.Move move = plan.move();
        return move != null && move.isIn(KeyMove.Phase.CANCELLED);
    }

    /// Moves the keys, or without `--move-keys` only checks them.
    void run(NodeAddressOptions node, Address address, PlanDocument plan, ProgressLine progress)
            throws CommandFailed, InterruptedException {
        if (!isNeededBy(plan)) {
            throw new CommandFailed(ExitCode.FAILURE, "the draft moves no keys; murmur plan shows it");
        }
        try (var access = new NodePlan(node, address, plan.cluster(), progress)) {
            PlanDocument.Move move = Objects.requireNonNull(plan.move());
            Mover mover = new Mover(access, move, allowed(), !skipsDiskCheck, node.timeout(), progress);
            if (movesKeys) {
                mover.move();
            } else {
                mover.check();
            }
        } catch (IOException failed) {
            throw new CommandFailed(ExitCode.FAILURE, String.valueOf(failed.getMessage()));
        } finally {
            progress.clear();
        }
    }
}
