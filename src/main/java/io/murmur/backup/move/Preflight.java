package io.murmur.backup.move;

import io.murmur.backup.export.ClusterReader;
import io.murmur.backup.export.Layout;
import io.murmur.backup.export.ReadThrottle;
import io.murmur.backup.fit.Fit;
import io.murmur.backup.load.ProgressLine;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetNamespace;
import io.murmur.backup.load.TargetSession;
import io.murmur.resp.Reply;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.Texts;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/// Tells the operator what a move would do, and refuses one that cannot succeed. Changes nothing.
record Preflight(MovePlan plan, PlanDocument.Move move, Set<Loss> allowed, boolean checksDisks, ProgressLine progress) {

    /// Ends a check whose time is over.
    private static final class OutOfTime extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    static TargetNamespace targetOf(PlanDocument.Move move) {
        return new TargetNamespace(move.namespace(), move.protocol(), move.together(), move.lastWriter(), List.of());
    }

    /// @param isOutOfTime whether to leave the remaining keys unread
    void run(BooleanSupplier isOutOfTime) throws IOException, CommandFailed, InterruptedException {
        String obstacle = move.obstacle();
        if (obstacle != null) {
            throw new CommandFailed(ExitCode.FAILURE, obstacle);
        }
        TargetCluster cluster = plan.discover();
        ReadThrottle throttle = new ReadThrottle(0, progress);
        List<Reply> sent;
        try (AllNodes nodes = new AllNodes(cluster)) {
            sent = nodes.ask("SENT", move.namespace());
        }
        try (ClusterReader reader = new ClusterReader(cluster, throttle);
                TargetSession session = cluster.session()) {
            Layout.Namespace source = sourceIn(reader);
            KeyCheck check = newCheck(cluster, source, session);
            boolean isComplete = read(reader, check, () -> throttle.fractionDone() > 0 && isOutOfTime.getAsBoolean());
            Differences.describe(sent, Differences.Rules.of(source), Differences.Rules.of(move))
                    .forEach(progress::printLine);
            check.requireWhole(progress::printLine);
            check.printDropped(progress::printLine);
            progress.printLine("Checked " + check.describeKeys() + " of the namespace " + move.namespace()
                    + " for protocol = " + move.protocol() + "."
                    + (isComplete
                            ? ""
                            : " The other keys are checked while they are copied; murmur plan check reads all"
                                    + " beforehand."));
            forecast(
                    Forecast.of(check.keys(), check.bytes(), isComplete ? 1 : throttle.fractionDone()),
                    reader.layout());
        }
    }

    private boolean read(ClusterReader reader, KeyCheck check, BooleanSupplier isOutOfTime)
            throws IOException, CommandFailed, InterruptedException {
        try {
            reader.readNamespace(
                    sourceIn(reader),
                    false,
                    key -> {
                        if (isOutOfTime.getAsBoolean()) {
                            throw new OutOfTime();
                        }
                        check.check(key);
                    },
                    fence -> check.checkFence(HiddenRowCopy.keyOfFence(fence)),
                    _ -> {});
            return true;
        } catch (OutOfTime _) {
            return false;
        }
    }

    private void forecast(Forecast forecast, Layout layout) throws CommandFailed, InterruptedException {
        TargetNamespace target = targetOf(move);
        NodeStatus status = plan.status();
        long bytes = forecast.bytesPerNode(
                target, layout.replicas(), Math.max(1, status.members().size()));
        // The copy of an earlier run is deleted first, so the free space says little then.
        if (checksDisks && !move.isRunning()) {
            forecast.requireRoom(bytes, roomByNode(status));
        }
        progress.printLine("The copy needs about " + Texts.bytes(bytes) + " on each node, and should take about "
                + Texts.duration(forecast.seconds(target)) + " on small machines.");
    }

    /// Assumes that all nodes keep the same reserve.
    private static Map<String, Long> roomByNode(NodeStatus status) {
        Map<String, Long> room = new TreeMap<>();
        for (NodeStatus.Member member : status.members()) {
            NodeStatus.GossipReport heard = member.heard();
            if (member.self()) {
                room.put(
                        member.name(), status.disk().freeBytes() - status.disk().reserveBytes());
            } else if (heard != null) {
                room.put(member.name(), heard.freeDiskBytes() - status.disk().reserveBytes());
            }
        }
        return room;
    }

    KeyCheck newCheck(TargetCluster cluster, Layout.Namespace source, TargetSession session) {
        TargetNamespace target = targetOf(move);
        return new KeyCheck(new Fit(cluster.withHiddenCopy(target, 0), session, true), target, source, allowed);
    }

    Layout.Namespace sourceIn(ClusterReader reader) {
        return reader.layout().namespaces().stream()
                .filter(namespace -> namespace.name().equals(move.namespace()))
                .findFirst()
                .orElseThrow();
    }
}
