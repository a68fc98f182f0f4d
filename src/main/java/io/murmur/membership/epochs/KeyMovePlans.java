package io.murmur.membership.epochs;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.plan.KeyMoves;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.config.settings.ClusterRules;
import io.murmur.machine.Safeguards;
import io.murmur.server.http.status.PlanDocument;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Turns the requests of `murmur plan commit --move-keys` into proposals, and describes a move for `murmur plan`.
final class KeyMovePlans {

    private KeyMovePlans() {}

    /// @param words `begin`, `pause RUN`, `cancel RUN`, or `switch PAUSE TOKEN`
    static BiFunction<FormedCluster, Viewpoint, FormedCluster> proposalOf(List<String> words, CommonFeatures features) {
        if (!features.has(Feature.KEY_MOVES)) {
            throw new PlanRefused("not all members run a version that can move keys; upgrade all of them first");
        } else if (words.stream().anyMatch(word -> word.contains(" "))
                || !String.join(" ", words).matches("begin|(pause|cancel|switch [0-9]{1,18}) [0-9]{1,18}")) {
            throw new PlanRefused("this action takes other arguments; murmur plan --help shows them");
        }
        List<Long> numbers = words.stream().skip(1).map(Long::valueOf).toList();
        return switch (words.getFirst()) {
            case "begin" ->
                (epoch, viewpoint) ->
                        KeyMoves.begin(epoch, viewpoint, target -> ClusterRules.forNewRun(epoch.rules(), target));
            case "pause" -> (epoch, viewpoint) -> KeyMoves.pause(epoch, viewpoint, numbers.getFirst());
            case "cancel" -> (epoch, viewpoint) -> KeyMoves.cancel(epoch, viewpoint, numbers.getFirst());
            default ->
                (epoch, viewpoint) ->
                        KeyMoves.switchOver(epoch, viewpoint, numbers.getFirst(), numbers.getLast(), Safeguards.ALL);
        };
    }

    /// Describes the running move, or else the one that the draft would need. Returns null if there is none.
    static PlanDocument.@Nullable Move describe(FormedCluster formed, Viewpoint viewpoint, CommonFeatures features) {
        FormedCluster.Rules target = KeyMoves.targetOf(formed);
        if (target == null) {
            return null;
        }
        KeyMove move = formed.keyMove();
        String name = move == null ? Objects.requireNonNull(formed.rules().movedBy(target)) : move.namespace();
        Namespace namespace = Objects.requireNonNull(LimitNotes.find(ClusterRules.namespacesOf(target), name));
        return new PlanDocument.Move(
                name,
                move == null ? PlanDocument.Move.DRAFTED : move.phase().word(),
                move == null ? 0 : move.run(),
                move == null ? 0 : move.sinceEpoch(),
                namespace.protocol().settingName(),
                namespace.together(),
                namespace.conflict() == ConflictRule.LAST_WRITER,
                namespace.commit() != CommitProtocol.OFF,
                namespace.hasBestEffortConditions(),
                move == null ? obstacleOf(formed, viewpoint, features) : null);
    }

    private static @Nullable String obstacleOf(FormedCluster formed, Viewpoint viewpoint, CommonFeatures features) {
        try {
            var _ = proposalOf(List.of("begin"), features).apply(formed, viewpoint);
            return null;
        } catch (PlanRefused refused) {
            return refused.getMessage();
        }
    }

    static String describeWait(KeyMove move) {
        return switch (move.phase()) {
            case PREPARING -> "an empty copy of the namespace " + move.namespace();
            case COPYING, PAUSED ->
                "murmur plan commit --move-keys to copy the keys. If that command has stopped, run it again";
            case SWITCHED ->
                "the deletion of the old copy of the namespace " + move.namespace() + ", which has its new protocol";
            case CANCELLED ->
                "the deletion of the unused copy of the namespace " + move.namespace() + ", whose move is cancelled";
        };
    }
}
