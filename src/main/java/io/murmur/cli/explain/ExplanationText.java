package io.murmur.cli.explain;

import io.murmur.server.http.status.Explanation;
import io.murmur.tool.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Formats the result of `murmur explain` as human-readable text. Keys of `raft` and `paxos` namespaces are delegated
/// to [ConsensusExplanationText].
final class ExplanationText {

    /// The prefix of [Explanation.Version#kind] for a version that is a plain value.
    private static final String VALUE_PREFIX = "value";
    private static final String COUNTER_PREFIX = "added in all";
    private static final String FIELD_PREFIX = "field ";
    private static final String MEMBER_PREFIX = "member ";
    private static final String LIST_PREFIX = "list element";

    /// Clearer wording for some values of [Explanation.Version#fate], which says what effect a version has on
    /// reads. The values themselves are fixed, because they are part of the JSON document.
    private static final Map<String, String> FATE_DESCRIPTIONS = Map.ofEntries(
            Map.entry("in place", "visible"),
            Map.entry("a later write of it is in place", "hidden by a later write of this element"),
            Map.entry("removed what it knew of", "removed the elements that its writer had seen"),
            Map.entry("is counted", "included in the sum"),
            Map.entry("is united", "included in the union"),
            Map.entry("hidden: the value is no number", "hidden: the value is not a number"),
            Map.entry("hidden: the value is no HyperLogLog", "hidden: the value is not a HyperLogLog"),
            Map.entry("says when a value ends", "sets the expiry time"),
            Map.entry("a delete beside a value", "concurrent with a value, which stays visible"),
            Map.entry("a delete beside elements", "concurrent with elements, which stay visible"),
            Map.entry("repeats an operation", "duplicate from a retried operation"));

    private final StringBuilder text = new StringBuilder();

    private ExplanationText() {}

    static String text(Explanation explanation) {
        Explanation.ConsensusDetails consensusDetails = explanation.led();
        if (consensusDetails != null) {
            return ConsensusExplanationText.text(explanation, consensusDetails);
        }
        ExplanationText formatter = new ExplanationText();
        formatter.write(explanation);
        return formatter.text.toString();
    }

    private void line(String line) {
        text.append(line).append('\n');
    }

    private void write(Explanation explanation) {
        Explanation.NamespaceSettings settings = explanation.namespace();
        String database = explanation.database() == 0 ? "" : " of database " + explanation.database();
        line("key \"" + explanation.key() + "\"" + database + ", slot " + explanation.slot() + ", partition "
                + explanation.partition() + ", replicas " + String.join(", ", explanation.owners()));
        line("namespace " + settings.name() + ": " + settings.owners() + " replicas, " + settings.writeOwners()
                + " for a write, " + settings.readOwners() + " for a read, " + settings.conflict());
        line("asked " + explanation.node() + ", " + explanation.at());
        line("");
        String valueText = explanation.shown() == null ? "nothing" : "\"" + explanation.shown() + "\"";
        String subject = isCollection(explanation) ? "The key holds a collection" : "A read returns " + valueText;
        line(subject + ": " + explanation.why() + ".");
        explanation.versions().forEach(this::write);
        if (explanation.more() > 0) {
            line("");
            line("and " + explanation.more() + " more elements");
        }
        line("");
        TextTable replicas = new TextTable();
        replicas.row(List.of("replica", "state", "bytes", "digest", "came", "known writes"));
        for (Explanation.Replica replica : explanation.replicas()) {
            replicas.row(List.of(
                    replica.owner(),
                    replica.state(),
                    String.valueOf(replica.bytes()),
                    replica.digest().isEmpty() ? "-" : replica.digest(),
                    formatArrival(replica),
                    formatContext(replica)));
        }
        text.append(replicas.text());
        for (Explanation.Replica replica : explanation.replicas()) {
            replica.lost().forEach(event -> line(replica.owner() + " had applied " + event + " and has lost it"));
        }
        explanation.silent().forEach(replica -> line(replica + " did not answer"));
        explanation.declined().forEach((replica, reason) -> line(replica + " refused the request: " + reason));
    }

    private static String formatArrival(Explanation.Replica replica) {
        return replica.came() == null ? "-" : replica.came() + " " + replica.cameAt();
    }

    /// Formats the replica's version vector: the counter up to which it has seen the writes of each writer.
    private static String formatContext(Explanation.Replica replica) {
        List<String> counters = new ArrayList<>();
        replica.knows().forEach((writer, counter) -> counters.add(writer + " up to " + counter));
        return counters.isEmpty() ? "nothing" : String.join(", ", counters);
    }

    private void write(Explanation.Version version) {
        line("");
        line(version.event() + ": " + describe(version) + " -- " + describeFate(version));
        line("  written on " + version.writer() + " at " + version.time() + " by its clock, operation "
                + version.operation());
        line("  stored on " + joinNames(version.heldBy())
                + (version.supersededAt().isEmpty() ? "" : "; superseded on " + joinNames(version.supersededAt()))
                + (version.missingAt().isEmpty() ? "" : "; has not reached " + joinNames(version.missingAt())));
    }

    private static String describeFate(Explanation.Version version) {
        return FATE_DESCRIPTIONS
                .getOrDefault(version.fate(), version.fate())
                .replace("the last writer took the key for a", "the latest write made the key a");
    }

    private static String describe(Explanation.Version version) {
        String kind = version.kind();
        String value = "\"" + version.preview() + "\", " + version.bytes() + " bytes";
        if (kind.startsWith(COUNTER_PREFIX)) {
            return "added " + version.preview() + " in total" + kind.substring(COUNTER_PREFIX.length());
        }
        if (kind.startsWith(VALUE_PREFIX)) {
            return value + kind.substring(VALUE_PREFIX.length());
        }
        if (kind.startsWith(FIELD_PREFIX) || kind.startsWith(LIST_PREFIX)) {
            return kind + ": " + value;
        }
        if (kind.startsWith(MEMBER_PREFIX) && !version.preview().isEmpty()) {
            return kind + ", score " + version.preview();
        }
        return kind.equals("delete") ? "a delete" : kind;
    }

    private static boolean isCollection(Explanation explanation) {
        String type = explanation.type();
        // The suffix matches both sets and sorted sets.
        return type != null && (type.endsWith("set") || type.equals("hash") || type.equals("list"));
    }

    private static String joinNames(List<String> replicas) {
        return replicas.isEmpty() ? "no replica" : String.join(", ", replicas);
    }
}
