package io.murmur.engine.sortedset;

import io.murmur.bytes.BytesReader;
import io.murmur.encoding.KeyType;
import io.murmur.engine.collection.HashedNames;
import io.murmur.engine.collection.Ranks;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.SinglePage;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A view of the members of one sorted set. Each member is stored as two [Elements]:
///
/// - In the first half of the collection, the name is the score followed by the member. The rank of this element is
///   therefore the rank of the member.
/// - In the second half, the name is the [hashed member][HashedNames], and the value is the score.
public record Ranking(Elements elements) {
    private static final byte[] EMPTY_BYTES = {};
    /// The approximate number of bytes that two leaves hold.
    private static final int TWO_LEAVES_BYTES = 700;

    public static Ranking of(Workspace workspace, Key key) {
        return new Ranking(Elements.of(workspace, key, CollectionType.SORTED_SET));
    }

    /// Replaces the value of a key with a sorted set of these members, and replies with their number.
    public static Reply store(Workspace workspace, Key key, List<Scored> members, String event) {
        Ranking target = new Ranking(Elements.replacing(workspace, key, CollectionType.SORTED_SET));
        members.forEach(entry -> target.put(entry.member().bytes(), entry.score()));
        target.elements().save(event);
        return Reply.number(target.size());
    }

    /// Returns the row of a sorted set in a [SinglePage].
    ///
    /// @param scores the score of each member, as a big-endian IEEE 754 double
    public static Item itemOf(Map<Value, Value> scores, long expiresAt) {
        SinglePage page = new SinglePage();
        scores.forEach((member, score) -> {
            long bits = toSortableBits(ByteBuffer.wrap(score.bytes()).getDouble());
            page.add(
                    HashedNames.of(member.bytes()),
                    ByteBuffer.allocate(Long.BYTES).putLong(bits).array());
            page.add(nameOf(bits, member.bytes()), EMPTY_BYTES);
        });
        return new Item(page.toHead(CollectionType.SORTED_SET, EMPTY_BYTES), expiresAt);
    }

    public long size() {
        return elements.size() / 2;
    }

    /// Returns the score of a member, or null if the member does not exist.
    public @Nullable Double scoreOf(byte[] member) {
        byte[] stored = elements.get(HashedNames.of(member));
        return stored == null ? null : readScore(new BytesReader(stored));
    }

    /// Adds a member, or changes its score.
    public void put(byte[] member, double score) {
        put(member, scoreOf(member), score);
    }

    /// Like [#put(byte[], double)], for a member whose score has already been looked up.
    void put(byte[] member, @Nullable Double oldScore, double score) {
        // Update the hashed element first, because the lookup has just found its place.
        elements.put(
                HashedNames.of(member),
                ByteBuffer.allocate(Long.BYTES).putLong(toSortableBits(score)).array());
        if (oldScore != null) {
            elements.remove(nameOf(toSortableBits(oldScore), member));
        }
        elements.add(nameOf(toSortableBits(score), member), EMPTY_BYTES);
    }

    public boolean remove(byte[] member) {
        Double score = scoreOf(member);
        if (score != null) {
            elements.remove(HashedNames.of(member));
            elements.remove(nameOf(toSortableBits(score), member));
            elements.effects().remove(elements.key(), KeyType.SORTED_SET, member);
        }
        return score != null;
    }

    void remove(Ranks ranks) {
        if (elements.effects().isRecording()
                && !elements.effects().removeRanks(elements.key(), ranks.from(), ranks.to())) {
            slice(ranks)
                    .forEach(entry -> elements.effects()
                            .remove(
                                    elements.key(),
                                    KeyType.SORTED_SET,
                                    entry.member().bytes()));
        }
        if (ranks.count() == size()) {
            elements.remove(0, elements.size());
        } else if (isInMostLeaves(ranks)) {
            byte[] first = elements.at(ranks.from()).name();
            byte[] last = elements.at(ranks.to() - 1).name();
            elements.removeMatching(size(), hashed -> isBetween(hashed, first, last));
            elements.remove(ranks.from(), ranks.to());
        } else {
            slice(ranks)
                    .forEach(entry ->
                            elements.remove(HashedNames.of(entry.member().bytes())));
            elements.remove(ranks.from(), ranks.to());
        }
    }

    /// Returns whether the members of a range are spread over most leaves of the second half. Scanning all those
    /// leaves is then cheaper than a lookup per member.
    private boolean isInMostLeaves(Ranks ranks) {
        // The second factor estimates the members in two leaves, so the test is for more than one member per two
        // leaves.
        return ranks.count() > 1
                && ranks.count()
                                * Math.max(
                                        2,
                                        TWO_LEAVES_BYTES
                                                / elements.at(ranks.from()).name().length)
                        > size();
    }

    /// Returns whether the member of an element of the second half lies between two names of the first half,
    /// inclusive.
    private static boolean isBetween(Element hashed, byte[] first, byte[] last) {
        byte[] name = nameOf(new BytesReader(hashed.value()).i64(), HashedNames.memberOf(hashed));
        return Arrays.compareUnsigned(first, name) <= 0 && Arrays.compareUnsigned(name, last) <= 0;
    }

    /// Returns the number of members that sort before `member` with this score.
    long rankOf(double score, byte[] member) {
        return elements.rankOf(nameOf(toSortableBits(score), member));
    }

    /// Returns the number of members that are lexicographically smaller than `member`. This requires that the rank
    /// order is also the lexicographic order, which is true if all members have the same score.
    long countBefore(byte[] member) {
        if (size() == 0) {
            return 0;
        }
        double lowestScore = decode(elements.at(0)).score();
        // If all members have the same score, one lookup is enough. Otherwise use a binary search by rank.
        if (countBelow(lowestScore, true) == size()) {
            return rankOf(lowestScore, member);
        }
        long from = 0;
        long to = size();
        while (from < to) {
            long middle = (from + to) >>> 1;
            if (Arrays.compareUnsigned(decode(elements.at(middle)).member().bytes(), member) < 0) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from;
    }

    /// Returns the number of members with a lower score. With `orEqual`, members with an equal score also count.
    public long countBelow(double score, boolean orEqual) {
        return elements.rankOf(nameOf(toSortableBits(score) + (orEqual ? 1 : 0), EMPTY_BYTES));
    }

    public List<Scored> slice(Ranks ranks) {
        return elements.slice(ranks.from(), ranks.to()).stream()
                .map(Ranking::decode)
                .toList();
    }

    /// Decodes the member and the score from an element of either half.
    public static Scored decode(Element element) {
        // Only the elements of the second half have a value.
        if (element.value().length > 0) {
            return new Scored(
                    Value.ofOwned(HashedNames.memberOf(element)), readScore(new BytesReader(element.value())));
        }
        BytesReader name = new BytesReader(element.name()).skip(1);
        double score = readScore(name);
        return new Scored(Value.ofOwned(name.raw(name.remaining())), score);
    }

    private static byte[] nameOf(long scoreBits, byte[] member) {
        return ByteBuffer.allocate(1 + Long.BYTES + member.length)
                .put((byte) 0)
                .putLong(scoreBits)
                .put(member)
                .array();
    }

    /// Encodes a score so that the unsigned order of the bits matches the numeric order. Negative zero is encoded
    /// as zero.
    private static long toSortableBits(double score) {
        long bits = Double.doubleToLongBits(score + 0.0);
        return bits < 0 ? ~bits : bits | Long.MIN_VALUE;
    }

    private static double readScore(BytesReader in) {
        long bits = in.i64();
        return Double.longBitsToDouble(bits < 0 ? bits & Long.MAX_VALUE : ~bits);
    }
}
