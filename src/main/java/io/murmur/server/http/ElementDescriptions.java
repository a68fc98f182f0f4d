package io.murmur.server.http;

import io.murmur.bytes.BytesReader;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.antientropy.answer.Responder;
import io.murmur.leaderless.value.ConversionMark;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StageVote;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.machine.Value;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Describes a leaderless collection and its elements in words, for [ExplanationReport].
final class ElementDescriptions {

    /// Whole scores below this magnitude (2^52) are printed without a decimal point or an exponent.
    private static final double INTEGER_FORMAT_LIMIT = 0x1p52;

    private final StoredObject merged;
    private final long wallMillis;
    private final @Nullable KeyType type;
    private final SortedMap<Value, Sibling> visibleElements;

    /// @param merged the result of merging the key's objects from all replicas
    ElementDescriptions(StoredObject merged, Namespace namespace, long wallMillis) {
        this.merged = merged;
        this.wallMillis = wallMillis;
        this.type = merged.typeAt(namespace.conflict(), wallMillis);
        this.visibleElements =
                type == null || type == KeyType.STRING ? new TreeMap<>() : CollectionView.of(merged, type, wallMillis);
    }

    /// Returns the type of the key as clients see it.
    String type() {
        return type == null ? "nothing" : Names.humanize(type);
    }

    boolean isCollection() {
        return type != null && type != KeyType.STRING;
    }

    /// Explains why clients see these elements.
    String explainVisibleElements() {
        if (merged.hasRows() && type != KeyType.LIST) {
            return "it is a large " + type() + " of about " + merged.bytesWithRows()
                    + " bytes. Only elements in which the replicas differ are listed, up to "
                    + Responder.LISTED_ELEMENTS_MAX + " of each replica";
        }
        int count = visibleElements.size();
        String noun = (type == KeyType.HASH ? "field" : type == KeyType.LIST ? "element" : "member")
                + (count == 1 ? "" : "s");
        return "it is a " + type() + " of " + count + " " + noun + ", because the latest write determines the type";
    }

    /// Describes the element that an event belongs to.
    static String describeElement(Element element) {
        Value name = element.name();
        if (name == null) {
            return "removal of elements";
        } else if (element.type() == KeyType.LIST) {
            return "list element";
        }
        return (element.type() == KeyType.HASH ? "field " : "member ") + Preview.of(name.bytes());
    }

    /// Formats the value of an element, which is a score in a sorted set.
    static String valueText(Element element, Value value) {
        return element.type() == KeyType.SORTED_SET && value.length() == Double.BYTES
                ? formatScore(Double.longBitsToDouble(new BytesReader(value.bytes()).i64()))
                : Preview.of(value.bytes());
    }

    private static String formatScore(double score) {
        boolean isWhole = score == Math.rint(score) && Math.abs(score) < INTEGER_FORMAT_LIMIT;
        return isWhole ? Long.toString((long) score) : Double.toString(score);
    }

    /// Describes what clients see of an element or a removal that has not been superseded.
    String effectOf(Sibling sibling, Element element) {
        Value name = element.name();
        if (sibling.part() instanceof ConversionMark || sibling.part() instanceof StageVote) {
            return "changes nothing";
        } else if (sibling.part() instanceof RowSpan) {
            return merged.expiryTimeOf(sibling) <= wallMillis
                    ? "expired"
                    : element.type() == type ? "in place" : describeHidden();
        }
        // An element without a name is a removal: it removes the elements that its writer had seen.
        if (name == null) {
            return "removed what it knew of";
        }
        if (merged.expiryTimeOf(sibling) <= wallMillis) {
            return "expired";
        }
        if (element.type() != type) {
            return describeHidden();
        }
        Sibling visibleSibling = visibleElements.get(name);
        // Increments of an element all count. None of them replaces another.
        if (sibling.elementTotal() != null) {
            return "is counted";
        }
        // A member of a set has no value, so concurrent additions of it do not compete.
        boolean isShown = type == KeyType.SET
                || (visibleSibling != null && visibleSibling.dot().equals(sibling.dot()));
        if (isShown) {
            return "in place";
        }
        return visibleSibling != null
                        && visibleSibling.elementTotal() == null
                        && Sibling.compareByWriteOrder(visibleSibling, sibling) < 0
                ? "its GT or LT fails against a concurrent score"
                : "a later write of it is in place";
    }

    /// Describes an event that clients do not see because it does not match the type of the key.
    String describeHidden() {
        return "hidden, the last writer took the key for a " + type();
    }
}
