package io.murmur.leaderless.value.type.collection;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Part;
import io.murmur.leaderless.value.Sibling;
import java.util.List;

/// A score that `ZADD GT` or `ZADD LT` has written. Its writer has checked the condition against the scores that it
/// had seen, and has superseded them. Readers check it against the concurrent ones ([#winnerOf]).
public record ConditionalScore(Element element, Condition condition) implements Part {

    public static final int KIND = 15;

    /// Which scores of other writers this one replaces.
    public enum Condition {
        /// It must be greater than they are.
        GREATER,
        /// It must be less than they are.
        LESS
    }

    /// Returns the value of an element that readers see. Concurrent values are applied in the order of their
    /// timestamps, so the result is that of executing their commands one after another.
    ///
    /// @param values one or more values of the same element
    static Sibling winnerOf(List<Sibling> values) {
        return values.size() == 1
                ? values.getFirst()
                : values.stream()
                        .sorted(Sibling::compareByWriteOrder)
                        .reduce((winner, next) -> replaces(next, winner) ? next : winner)
                        .orElseThrow();
    }

    private static boolean replaces(Sibling later, Sibling earlier) {
        if (!(later.part() instanceof ConditionalScore(_, var condition))) {
            return true;
        }
        double score = ElementSum.scoreOf(later.value());
        double earlierScore = ElementSum.scoreOf(earlier.value());
        return condition == Condition.GREATER ? score >= earlierScore : score <= earlierScore;
    }

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public int length() {
        return element.length();
    }

    @Override
    public void writeTo(Sibling sibling, BytesWriter out) {
        element.writeContent(sibling, out.u8(KIND).u8(condition == Condition.GREATER ? 0 : 1));
    }

    /// Reads an encoded score, and returns `event` with that content.
    public static Sibling read(Sibling event, BytesReader in) {
        Condition condition = in.count(1) == 0 ? Condition.GREATER : Condition.LESS;
        Sibling plain = Element.readContent(event, in);
        Element element = plain.element();
        if (element == null || !element.isIn(KeyType.SORTED_SET)) {
            throw new MalformedBytes("only the score of a member can have a condition");
        }
        return plain.with(plain.value(), plain.expiry(), new ConditionalScore(element, condition));
    }
}
