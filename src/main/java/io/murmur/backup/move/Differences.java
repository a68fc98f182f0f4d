package io.murmur.backup.move;

import io.murmur.backup.export.Layout;
import io.murmur.resp.CommandTrait;
import io.murmur.resp.Reply;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.Texts;
import io.murmur.transport.redis.Resp;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Finds the commands that clients have sent to a namespace, and that its new protocol treats differently.
final class Differences {

    /// The commands that `paxos` executes key by key.
    private static final List<String> SPLIT_COMMANDS = List.of("DEL", "UNLINK", "EXISTS", "TOUCH", "MGET");

    private static final String UNRESTRICTED = "";

    /// The settings of a namespace that decide which commands it takes.
    record Rules(String protocol, boolean isAtomicAcrossSlots, boolean hasBestEffortConditions) {

        static Rules of(Layout.Namespace source) {
            return new Rules(
                    source.setting("protocol"),
                    source.setting("together").equals("on")
                            || source.setting("commit").endsWith("phase"),
                    source.setting("conditions").equals("best-effort"));
        }

        static Rules of(PlanDocument.Move target) {
            return new Rules(
                    target.protocol(),
                    target.together() || target.commitsAcrossGroups(),
                    target.bestEffortConditions());
        }

        /// Returns what happens to a command, as the end of a sentence.
        String treatmentOf(String name, Set<CommandTrait> traits) {
            if (!protocol.equals("raft") && !protocol.equals("paxos")) {
                return leaderlessTreatmentOf(traits);
            } else if (traits.contains(CommandTrait.CHOOSES_QUORUM)) {
                return "will be refused with the option W";
            } else if (protocol.equals("raft")) {
                return traits.contains(CommandTrait.SEVERAL_SLOTS) && !isAtomicAcrossSlots
                        ? "will be refused for keys of several slots, unless the plan also sets commit=two-phase"
                        : UNRESTRICTED;
            } else if (traits.contains(CommandTrait.IN_TRANSACTION)) {
                return "will be refused in a transaction";
            } else if (traits.contains(CommandTrait.SEVERAL_KEYS)) {
                return SPLIT_COMMANDS.contains(name)
                        ? "will not be atomic for several keys"
                        : "will be refused for several keys";
            }
            return UNRESTRICTED;
        }

        private String leaderlessTreatmentOf(Set<CommandTrait> traits) {
            if (traits.contains(CommandTrait.NEEDS_GROUP)) {
                return "will be refused";
            } else if (traits.contains(CommandTrait.DECIDES) && traits.contains(CommandTrait.SEVERAL_SLOTS)) {
                return "will be refused where they decide on keys of several slots";
            } else if (traits.contains(CommandTrait.DECIDES)) {
                return hasBestEffortConditions
                        ? "can succeed for two clients at once where they decide on a stored value"
                        : "will be refused where they decide on a stored value, unless the plan also sets"
                                + " conditions=best-effort";
            } else if (traits.contains(CommandTrait.IN_TRANSACTION)) {
                return "may be refused in a transaction, because only some transactions work without a leader";
            }
            return traits.contains(CommandTrait.SEVERAL_KEYS) ? "will not be atomic for several keys" : UNRESTRICTED;
        }
    }

    private Differences() {}

    /// Returns the lines for the operator.
    ///
    /// @param reports the reply of each member to `KV.MOVE SENT`
    static List<String> describe(List<Reply> reports, Rules source, Rules target) {
        SortedMap<String, SortedSet<String>> namesByTreatment = new TreeMap<>();
        long seconds = Long.MAX_VALUE;
        for (Reply report : reports) {
            List<Reply> fields = Resp.elements(report);
            seconds = Math.min(seconds, Resp.number(fields.getFirst(), 0));
            for (Reply use : fields.subList(1, fields.size())) {
                List<String> words = Resp.elements(use).stream().map(Resp::text).toList();
                Set<CommandTrait> traits =
                        words.stream().skip(1).map(CommandTrait::valueOf).collect(Collectors.toSet());
                String treatment = target.treatmentOf(words.getFirst(), traits);
                if (!treatment.equals(UNRESTRICTED)
                        && !treatment.equals(source.treatmentOf(words.getFirst(), traits))) {
                    namesByTreatment
                            .computeIfAbsent(treatment, _ -> new TreeSet<>())
                            .add(words.getFirst());
                }
            }
        }
        String period = " since the nodes started, at least " + Texts.duration((double) seconds) + " ago";
        if (namesByTreatment.isEmpty()) {
            return List.of("The new protocol takes all commands that clients have sent" + period + ".");
        }
        List<String> lines = new ArrayList<>(List.of("Of the commands that clients have sent" + period + ", these"));
        namesByTreatment.forEach((treatment, names) -> lines.add("  " + treatment + ": " + String.join(", ", names)));
        if (lines.stream().anyMatch(line -> line.contains("KV.ONCE"))) {
            lines.add("The Java client stops sending KV.ONCE by itself.");
        }
        return List.copyOf(lines);
    }
}
