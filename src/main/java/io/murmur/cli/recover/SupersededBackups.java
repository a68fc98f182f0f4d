package io.murmur.cli.recover;

import io.murmur.server.http.status.RecoveryDocument;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Warns the operator when a recovery will not bring back the state of restored copies of data directories. A copy is
/// *superseded* if nodes that were still running have replaced its data with newer data.
final class SupersededBackups {

    private static final String ROLLBACK_ADVICE =
            "To go back to the copies, stop all nodes, restore every node again or empty its"
                    + " data directory, and only then start them.";

    private SupersededBackups() {}

    /// Returns the reason why the command should stop, or null if it may continue. If every remaining node was
    /// restored, the operator presumably wants the state of the copies, so a superseded copy is such a reason.
    static @Nullable String refusal(List<RecoveryDocument> remainingNodes) {
        String superseded = namesOf(remainingNodes, SupersededBackups::isSuperseded);
        return superseded.isEmpty() || !remainingNodes.stream().allMatch(SupersededBackups::isRestored)
                ? null
                : "nodes that were still running have superseded the copies restored on " + superseded
                        + " with their newer data. " + ROLLBACK_ADVICE;
    }

    /// Returns a note if only some of the nodes were restored, and otherwise an empty string. In that case the
    /// operator presumably wants the newest data.
    static String note(List<RecoveryDocument> remainingNodes) {
        String notRestored = namesOf(remainingNodes, node -> !isRestored(node));
        String restored = namesOf(remainingNodes, SupersededBackups::isRestored);
        return notRestored.isEmpty() || restored.isEmpty()
                ? ""
                : "The newer data of " + notRestored + " supersedes what was restored on " + restored + ". "
                        + ROLLBACK_ADVICE + "\n";
    }

    private static boolean isSuperseded(RecoveryDocument node) {
        return !Objects.requireNonNullElse(node.supersededBy(), List.of()).isEmpty();
    }

    /// Returns whether a node was restored from a copy. Such a node lacks data until other nodes supersede the
    /// copy.
    private static boolean isRestored(RecoveryDocument node) {
        return node.lacksData() || isSuperseded(node);
    }

    private static String namesOf(List<RecoveryDocument> nodes, Predicate<RecoveryDocument> filter) {
        return nodes.stream().filter(filter).map(RecoveryDocument::node).collect(Collectors.joining(", "));
    }
}
