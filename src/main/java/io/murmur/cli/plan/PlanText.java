package io.murmur.cli.plan;

import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.Texts;
import io.murmur.tool.TextTable;
import java.util.List;

/// Formats the members, the draft and the running plan of a cluster as human-readable text. A *draft* is a plan that
/// is not committed yet.

final class PlanText {

    private static final int BAR_WIDTH = 20;

    private PlanText() {}

    static String format(PlanDocument plan) {
        if (!plan.member()) {
            return "This node has left the cluster, and may be stopped. Ask another one for the rest of the plan.\n";
        }
        StringBuilder text = new StringBuilder(formatMembers(plan)).append('\n');
        PlanDocument.Progress running = plan.running();
        PlanDocument.Draft draft = plan.draft();
        if (running != null) {
            text.append("Running: " + String.join(", ", running.changes()) + "\n" + formatProgress(running) + "\n");
        } else if (draft == null) {
            text.append((plan.outcome() + " Nothing is planned.").strip()).append('\n');
        }
        if (draft != null) {
            text.append(running == null ? "" : "\n").append(format(draft));
        } else if (running == null
                && plan.nodes().stream().anyMatch(node -> node.state().equals("waiting"))) {
            text.append("Waiting nodes hold no data; murmur plan join gives them their share.\n");
        }
        if (plan.warnings() != null) {
            plan.warnings()
                    .forEach(warning -> text.append("\n! ").append(warning).append('\n'));
        }
        return text.toString();
    }

    private static String formatMembers(PlanDocument plan) {
        TextTable table = new TextTable();
        table.row(List.of("NODE", "ADDRESS", "ZONE", "WEIGHT", "STATE", "REPLICAS"));
        for (PlanDocument.Node node : plan.nodes()) {
            boolean isDown = !node.reachable() && !node.state().equals("lost");
            table.row(List.of(
                    node.name(),
                    node.address(),
                    node.zone().isEmpty() ? "-" : node.zone(),
                    "" + node.weight(),
                    node.state() + (node.steward() ? ", steward" : "") + (isDown ? ", down" : ""),
                    node.replicas() + (node.replicasAfter() == node.replicas() ? "" : " -> " + node.replicasAfter())));
        }
        return "Epoch " + plan.epoch() + ", " + plan.replicas() + " replicas of each partition\n\n" + table.text();
    }

    private static String format(PlanDocument.Draft draft) {
        StringBuilder text = new StringBuilder("Draft: " + String.join(", ", draft.changes()) + "\n");
        if (draft.refusal() != null) {
            return text + "It cannot be committed at the moment: " + draft.refusal() + ".\n";
        }
        if (draft.moves() == 0) {
            text.append("No replica moves.\n");
        } else {
            String rate = Texts.bytes((long) draft.bytesPerSecond()) + "/s";
            String time = Texts.duration(Math.max(1, draft.seconds()));
            text.append(draft.moves() + " replicas move, about " + Texts.bytes(draft.bytes()) + ": "
                    + (draft.measured()
                            ? "about " + time + " at the " + rate + " of the last moves"
                            : "at least " + time + " at the limit of " + rate + "; nothing has been measured yet")
                    + ".\n");
        }
        text.append("Reachable copies of each key: " + draft.copiesNow() + " now, at least "
                + Math.min(draft.copiesNow(), draft.copiesAfter()) + " at each step, " + draft.copiesAfter()
                + " in the end.\n");
        draft.notes().forEach(note -> text.append("Note: " + note + ".\n"));
        return text + "murmur plan commit executes it; murmur plan abort discards it.\n";
    }

    /// Formats the progress of a plan as one line.
    static String formatProgress(PlanDocument.Progress progress) {
        int completedMoves = progress.moves() - progress.movesLeft();
        int filledWidth = progress.moves() == 0 ? 0 : BAR_WIDTH * completedMoves / progress.moves();
        StringBuilder line = new StringBuilder("[" + "#".repeat(filledWidth) + "-".repeat(BAR_WIDTH - filledWidth)
                + "] " + completedMoves + " of " + progress.moves() + " moves");
        Double secondsLeft = progress.secondsLeft();
        if (progress.paused()) {
            return line.append(", paused").toString();
        }
        if (!progress.waitsFor().isEmpty()) {
            line.append(", waits for " + String.join("; ", progress.waitsFor()));
        }
        if (secondsLeft != null && progress.movesLeft() > 0) {
            line.append(", " + Texts.bytes((long) progress.bytesPerSecond()) + "/s, about "
                    + Texts.duration(secondsLeft) + " left");
        }
        return line.toString();
    }
}
