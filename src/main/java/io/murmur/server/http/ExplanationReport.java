package io.murmur.server.http;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.leaderless.audit.KeyReport;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.value.ConversionMark;
import io.murmur.leaderless.value.Decimals;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.FieldLifetime;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.Part;
import io.murmur.leaderless.value.RowNote;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.RowStage;
import io.murmur.leaderless.value.RunningTotal;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StageVote;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.server.http.status.Explanation;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds the [Explanation] of a leaderless key for `/explain`. It merges the objects that the replicas returned, and
/// describes each version and each replica. [ConsensusExplanationReport] does the same for `raft` and `paxos` keys.
final class ExplanationReport {

    /// The maximum number of elements in the document. A collection may have thousands.
    private static final int LISTED_ELEMENTS_MAX = 100;

    private final NodeView view;
    private final NodeView.Agreement agreement;
    private final Names names;
    private final KeyReport report;
    private final Namespace namespace;
    private final StoredObject merged;
    private final Instant now;
    private final List<Sibling> visibleSiblings;
    private final ElementDescriptions elements;
    private final List<ExplanationReport> rows;
    /// All events that at least one replica holds as a current sibling.
    private final TreeMap<Dot, Sibling> liveEvents = new TreeMap<>();

    /// @param head the merged head if the report is that of an element row
    private ExplanationReport(
            NodeView view, NodeView.Agreement agreement, KeyReport report, @Nullable StoredObject head) {
        this.view = view;
        this.agreement = agreement;
        this.names = new Names(view);
        this.report = report;
        this.now = Instant.ofEpochMilli(view.wallMillis());
        this.namespace = agreement.namespaces().of(report.key());
        ObjectMerge merge = new ObjectMerge(Safeguards.ALL);
        StoredObject mergedSoFar = StoredObject.ABSENT;
        for (KeyReport.Shown shown : report.shown()) {
            StoredObject object = shown.object();
            if (object != null) {
                mergedSoFar = merge.merge(mergedSoFar, object);
                object.siblings().forEach(sibling -> liveEvents.put(sibling.dot(), sibling));
            }
        }
        this.merged = head == null ? mergedSoFar : ElementRows.withoutDeleted(head, mergedSoFar, Safeguards.ALL);
        this.rows = report.rows().stream()
                .map(row -> new ExplanationReport(view, agreement, row, merged))
                .toList();
        this.visibleSiblings = merged.visible(namespace.conflict(), now.toEpochMilli());
        this.elements = new ElementDescriptions(merged, namespace, now.toEpochMilli());
    }

    static Explanation of(NodeView view, NodeView.Agreement agreement, KeyReport report) {
        return new ExplanationReport(view, agreement, report, null).build();
    }

    private Explanation build() {
        Map<String, String> declined = new TreeMap<>();
        report.declined().forEach((node, why) -> declined.put(names.of(node), Names.humanize(why)));
        Value shown = visibleSiblings.isEmpty() || elements.isCollection()
                ? null
                : visibleSiblings.getFirst().value();
        List<Sibling> listedEvents = listedEvents();
        return new Explanation(
                Explanation.FORMAT,
                view.identity().name(),
                agreement.cluster().toString(),
                now.toString(),
                Preview.ofName(report.key()),
                report.key().database(),
                report.key().slot(),
                report.partition(),
                new Explanation.NamespaceSettings(
                        namespace.name(),
                        agreement.partitionMap().replicationFactor(),
                        namespace.writeQuorum(),
                        namespace.readQuorum(),
                        Names.humanize(namespace.conflict())),
                agreement.partitionMap().replicasOf(report.partition()).stream()
                        .map(names::of)
                        .toList(),
                elements.type(),
                shown == null ? null : Preview.of(shown.bytes()),
                why(),
                Stream.concat(
                                rows.stream()
                                        .flatMap(row ->
                                                row.liveEvents.values().stream().map(row::describeVersion)),
                                listedEvents.stream().map(this::describeVersion))
                        .toList(),
                liveEvents.size() - listedEvents.size(),
                report.shown().stream().map(this::describeReplica).toList(),
                report.silent().stream().map(names::of).toList(),
                declined,
                null);
    }

    /// Returns the events to list in the document. These are all events, except that elements are limited to
    /// [#LISTED_ELEMENTS_MAX].
    private List<Sibling> listedEvents() {
        List<Sibling> listedEvents = new ArrayList<>();
        int elementCount = 0;
        for (Sibling sibling : liveEvents.values()) {
            if (merged.hasRows() && sibling.elementName() != null && isOnAllReplicas(sibling.dot())) {
                continue;
            }
            elementCount += sibling.element() == null ? 0 : 1;
            if (sibling.element() == null || elementCount <= LISTED_ELEMENTS_MAX) {
                listedEvents.add(sibling);
            }
        }
        return listedEvents;
    }

    /// Explains why clients see the value that they see, or why they see none.
    private String why() {
        if (elements.isCollection()) {
            return elements.explainVisibleElements();
        }
        if (!merged.isKnown()) {
            boolean isUnreadable = report.shown().stream().anyMatch(shown -> shown.object() == null);
            return report.shown().isEmpty()
                    ? "no replica answered"
                    : isUnreadable ? "no copy of it can be read" : "no replica that answered has the key";
        }
        if (visibleSiblings.isEmpty() && merged.isAlive() && !merged.isAliveAt(now.toEpochMilli())) {
            return "it has expired";
        }
        if (visibleSiblings.isEmpty() && merged.siblings().stream().anyMatch(Sibling::isRemoval)) {
            return "its elements were removed";
        }
        if (visibleSiblings.isEmpty()) {
            return namespace.conflict() == ConflictRule.LAST_WRITER && merged.isAlive()
                    ? "the latest write deleted it, or its value has expired"
                    : "it is deleted";
        }
        Part firstPart = visibleSiblings.getFirst().part();
        if (firstPart != null) {
            return "it is " + firstPart.descriptions().alone(countParts(firstPart.kind()));
        }
        long versions = merged.siblings().stream()
                .filter(sibling -> !sibling.isExpiry() && sibling.part() == null)
                .count();
        return (versions == 1 ? "it is the only version" : explainWinner(versions)) + addedParts();
    }

    /// Describes the parts that are added to the visible value. A part is a sibling that contributes to a value
    /// instead of replacing it, such as one writer's increments of a counter.
    private String addedParts() {
        TreeMap<Integer, Part> parts = new TreeMap<>();
        for (Sibling sibling : merged.siblings()) {
            Part part = sibling.part();
            if (part != null && part.element() == null && isPartOfVisibleValue(part)) {
                parts.put(part.kind(), part);
            }
        }
        StringBuilder addedParts = new StringBuilder();
        parts.forEach((kind, part) ->
                addedParts.append(", with ").append(part.descriptions().beside(countParts(kind))));
        return addedParts.toString();
    }

    /// Returns the number of siblings that are parts of this kind.
    private long countParts(int kind) {
        return merged.siblings().stream()
                .map(Sibling::part)
                .filter(part -> part != null && part.kind() == kind)
                .count();
    }

    /// Returns whether a visible value includes this part.
    private boolean isPartOfVisibleValue(Part part) {
        return visibleSiblings.stream()
                .anyMatch(shown -> part.combineWith(shown.value(), merged, now.toEpochMilli()) != null);
    }

    /// Explains why the visible value won against the other versions.
    private String explainWinner(long versions) {
        return namespace.conflict() == ConflictRule.LAST_WRITER
                ? "it is the latest of " + versions + " versions"
                : "of " + versions
                        + " concurrent versions it has the latest timestamp (the writer breaks ties); KV.GET"
                        + " shows all versions";
    }

    private Explanation.Version describeVersion(Sibling sibling) {
        RunningTotal amount = sibling.part() instanceof RunningTotal total ? total : null;
        Element element = sibling.element();
        Value value = amount == null ? sibling.value() : sumOf(amount);
        List<String> held = new ArrayList<>();
        List<String> superseded = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (KeyReport.Shown shown : report.shown()) {
            StoredObject object = shown.object();
            if (object != null) {
                // A replica whose context covers the event has seen it. If it does not hold it, a later write
                // superseded it.
                List<String> matchingList = object.holds(sibling.dot())
                        ? held
                        : object.context().covers(sibling.dot()) ? superseded : missing;
                matchingList.add(names.of(shown.replica()));
            }
        }
        ActorId writer = sibling.dot().actor();
        return new Explanation.Version(
                formatEvent(sibling.dot()),
                names.of(writer.node()),
                HexFormat.of().toHexDigits(writer.incarnation()),
                Instant.ofEpochMilli(HybridTime.millisOf(sibling.hybridTime())).toString(),
                sibling.operation().toString(),
                kind(sibling),
                value == null ? 0 : value.length(),
                value == null
                        ? ""
                        : element == null || amount != null
                                ? Preview.of(value.bytes())
                                : ElementDescriptions.valueText(element, value),
                held,
                superseded,
                missing,
                effectOf(sibling));
    }

    private boolean isOnAllReplicas(Dot event) {
        return report.shown().stream()
                .map(KeyReport.Shown::object)
                .allMatch(object -> object != null && object.holds(event));
    }

    private boolean isBehindOn(NodeId replica) {
        return report.shown().stream()
                .filter(shown -> shown.replica().equals(replica))
                .map(KeyReport.Shown::object)
                .anyMatch(object -> object != null && !object.context().dominates(merged.context()));
    }

    private static Value sumOf(RunningTotal count) {
        return Decimals.format(Decimals.add(count.fraction(), BigDecimal.valueOf(count.total())));
    }

    private String kind(Sibling sibling) {
        if (sibling.part() instanceof FieldLifetime lifetime) {
            return describeExpiry(lifetime.atMillis()) + " for field "
                    + Preview.of(lifetime.field().bytes());
        }
        Expiry expiry = sibling.expiry();
        if (sibling.isExpiry() && expiry != null) {
            return describeExpiry(expiry.atMillis());
        }
        long expiresAt = sibling.isValue() && merged.holds(sibling.dot()) ? merged.expiryTimeOf(sibling) : Expiry.NEVER;
        String expirySuffix = expiresAt == Expiry.NEVER ? "" : " until " + Instant.ofEpochMilli(expiresAt);
        return describeWrite(sibling) + expirySuffix;
    }

    private static String describeExpiry(long atMillis) {
        return atMillis == Expiry.NEVER ? "no expiry any more" : "expiry at " + Instant.ofEpochMilli(atMillis);
    }

    private String describeWrite(Sibling sibling) {
        if (sibling.part() instanceof RowStage
                || sibling.part() instanceof StageVote
                || (sibling.part() instanceof RowSpan && !sibling.isValue())) {
            return "hidden rows of a copy that has not finished";
        } else if (sibling.part() instanceof ConversionMark mark) {
            return mark.hasCopies()
                    ? "hidden copies of elements that are moving into rows"
                    : "elements have moved into rows";
        } else if (sibling.part() instanceof RowSpan || sibling.part() instanceof RowNote) {
            return sibling.isValue() ? "this node's latest addition to the rows" : "latest removal from the rows";
        } else if (report.key().isElementRow() && !sibling.isValue()) {
            return "removal of element " + Preview.of(report.key().elementId());
        }
        Element element = sibling.element();
        if (element != null) {
            return ElementDescriptions.describeElement(element)
                    + (sibling.elementTotal() == null ? "" : ", added in all");
        }
        Part part = sibling.part();
        return part != null ? part.descriptions().written() : sibling.isDelete() ? "delete" : "value";
    }

    /// Describes the effect that an event has on what clients see.
    private String effectOf(Sibling sibling) {
        Element element = sibling.element();
        if (!merged.holds(sibling.dot())) {
            return "superseded";
        }
        if (sibling.isExpiry() || sibling.part() instanceof FieldLifetime) {
            return "says when a value ends";
        }
        if (element != null) {
            return elements.effectOf(sibling, element);
        }
        if (sibling.isValue() && merged.expiryTimeOf(sibling) <= now.toEpochMilli()) {
            return "expired";
        }
        if (sibling.isValue() && elements.isCollection()) {
            return elements.describeHidden();
        }
        Part part = sibling.part();
        if (part != null) {
            return isPartOfVisibleValue(part)
                    ? part.descriptions().shown()
                    : part.descriptions().hidden();
        }
        if (!visibleSiblings.isEmpty() && visibleSiblings.getFirst().dot().equals(sibling.dot())) {
            return "shown";
        }
        if (sibling.isDelete()) {
            return !visibleSiblings.isEmpty()
                    ? "a delete beside a value"
                    : elements.isCollection() ? "a delete beside elements" : "deletes the key";
        }
        boolean isVisible =
                visibleSiblings.stream().anyMatch(other -> other.dot().equals(sibling.dot()));
        if (isVisible) {
            return "a sibling";
        }
        return namespace.conflict() == ConflictRule.LAST_WRITER ? "lost to the last writer" : "repeats an operation";
    }

    private Explanation.Replica describeReplica(KeyReport.Shown shown) {
        StoredObject object = shown.object();
        Map<String, Long> context = new TreeMap<>();
        List<String> lost = new ArrayList<>();
        int unlistedLostCount = 0;
        boolean isBehind = rows.stream().anyMatch(row -> row.isBehindOn(shown.replica()));
        if (object != null) {
            for (int i = 0; i < object.context().size(); i++) {
                context.put(
                        writer(object.context().actorAt(i)), object.context().counterAt(i));
            }
            for (Dot dot : liveEvents.keySet()) {
                boolean isMissing = !object.context().covers(dot);
                isBehind |= isMissing;
                // The partition clock says that the replica applied the event, but the object shows no trace of it.
                boolean isLost = isMissing && shown.clock().clock().covers(dot);
                if (isLost && lost.size() < LISTED_ELEMENTS_MAX) {
                    lost.add(formatEvent(dot));
                } else {
                    unlistedLostCount += isLost ? 1 : 0;
                }
            }
        }
        if (unlistedLostCount > 0) {
            lost.add(unlistedLostCount + " other events");
        }
        String state = object == null
                ? "unreadable"
                : isBehind ? (object.isKnown() ? "behind" : "absent") : object.isKnown() ? "current" : "absent";
        StoredObject held = object == null ? StoredObject.ABSENT : object;
        Provenance arrival = shown.arrival();
        return new Explanation.Replica(
                names.of(shown.replica()),
                state,
                held.isKnown() ? HexFormat.of().toHexDigits(ObjectDigest.contentOf(held)) : "",
                held.isKnown() ? held.encodedBytes() : 0,
                context,
                lost,
                shown.clock().clock().size(),
                arrival == null ? null : Names.humanize(arrival.source()),
                arrival == null
                        ? null
                        : Instant.ofEpochMilli(arrival.wallMillis()).toString());
    }

    /// Formats the id of an event, such as `murmur-1/57`.
    private String formatEvent(Dot dot) {
        return writer(dot.actor()) + "/" + dot.counter();
    }

    /// Returns the name of a writer. A node that has lost data has several incarnations. If more than one of them
    /// wrote the key, the name includes the incarnation.
    private String writer(ActorId actor) {
        boolean hasOtherIncarnation = false;
        for (int i = 0; i < merged.context().size(); i++) {
            ActorId other = merged.context().actorAt(i);
            hasOtherIncarnation |= other.node().equals(actor.node()) && !other.equals(actor);
        }
        String name = names.of(actor.node());
        return hasOtherIncarnation ? name + "~" + HexFormat.of().toHexDigits(actor.incarnation()) : name;
    }
}
