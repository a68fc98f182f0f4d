package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Records the outcomes that the clients received and the operations that the cluster executed, and compares the two.
///
/// Each operation has a unique tag, which is a word of its command. A call that continues an earlier call has the
/// same tag.
final class Ledger {

    private final List<String> violations = new ArrayList<>();
    private final Map<String, List<Reply>> effects = new HashMap<>();
    private final Map<String, Outcome> outcomes = new LinkedHashMap<>();
    private final Set<String> situations = new HashSet<>();

    /// The tags of each key of each pipeline, in the order of their calls.
    private final Map<String, List<String>> submittedTags = new LinkedHashMap<>();

    /// The place of each operation in the history. Effects have odd places, and reads the even ones between them.
    private final Map<String, Long> places = new HashMap<>();

    private long effectCount;

    void require(boolean holds, Supplier<String> violation) {
        if (!holds) {
            violations.add(violation.get());
        }
    }

    /// Records that a situation occurred, so that a test can check that the simulation covers it.
    void reached(String situation) {
        situations.add(situation);
    }

    Set<String> situations() {
        return situations;
    }

    void tookEffect(String tag, Reply reply) {
        effects.computeIfAbsent(tag, _ -> new ArrayList<>()).add(reply);
        places.putIfAbsent(tag, 2 * effectCount++ + 1);
    }

    long effectCount() {
        return effectCount;
    }

    /// Records that a read was executed after this number of effects.
    void sawEffects(String tag, long count) {
        places.put(tag, 2 * count);
    }

    /// Records that an operation must follow the earlier operations of a sequence.
    void submitted(String sequence, String tag) {
        submittedTags.computeIfAbsent(sequence, _ -> new ArrayList<>()).add(tag);
    }

    void ended(String tag, Outcome outcome) {
        outcomes.put(tag, outcome);
    }

    /// Returns all violations. Must be called only when no attempt is in flight.
    List<String> violations() {
        List<String> all = new ArrayList<>(violations);
        outcomes.forEach((tag, outcome) -> {
            List<Reply> replies = effects.getOrDefault(tag, List.of());
            String fault = faultOf(outcome, replies);
            if (fault != null) {
                all.add(tag + " " + fault + ": " + replies + ", " + outcome);
            }
        });
        submittedTags.forEach((sequence, tags) -> {
            List<String> executed = tags.stream().filter(places::containsKey).toList();
            for (int i = 1; i < executed.size(); i++) {
                if (places.get(executed.get(i)) < places.get(executed.get(i - 1))) {
                    all.add(executed.get(i) + " has overtaken " + executed.get(i - 1) + " on " + sequence);
                }
            }
        });
        return all;
    }

    private static @Nullable String faultOf(Outcome outcome, List<Reply> effects) {
        if (effects.size() > 1) {
            return "took effect twice";
        }
        return switch (outcome.kind()) {
            case UNKNOWN -> null;
            case NOT_EXECUTED -> effects.isEmpty() ? null : "took effect although it was not executed";
            case FAILED ->
                effects.equals(outcome.reply().errorCode().equals("WRONGTYPE") ? List.of() : List.of(outcome.reply()))
                        ? null
                        : "has an error that is not that of its execution";
            case ANSWERED ->
                effects.equals(outcome.reply().isNull() ? List.of() : List.of(outcome.reply()))
                        ? null
                        : "has a reply that is not that of its execution";
        };
    }
}
