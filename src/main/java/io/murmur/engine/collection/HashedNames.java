package io.murmur.engine.collection;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.XxHash64;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.GlobPattern;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Encodes element names so that they sort by the hash of the member. A name consists of a marker byte, four bytes of
/// the hash, and the member.
///
/// `HSCAN`, `SSCAN` and `ZSCAN` use the hash as their cursor. A cursor therefore stays valid when elements are added
/// or removed.
public final class HashedNames {
    /// The first byte of every hashed name. Other elements of the collection begin with 0, and so sort before these
    /// names.
    private static final int MARKER = 1;

    private static final int MEMBER_OFFSET = 1 + Integer.BYTES;
    private static final int COUNT_DEFAULT = 10;

    /// A collection of up to this size is returned in a single page. Redis does the same, and some programs rely on
    /// it.
    private static final int SINGLE_PAGE_MAX = 128;

    /// Up to this number, the members of a command rarely share a page, so sorting them would not pay.
    public static final int UNSORTED_MEMBERS_MAX = 64;

    private HashedNames() {}

    public static byte[] of(byte[] member) {
        return ByteBuffer.allocate(MEMBER_OFFSET + member.length)
                .put((byte) MARKER)
                .putInt(hashOf(member))
                .put(member)
                .array();
    }

    private static int hashOf(byte[] member) {
        return (int) XxHash64.hash(member, 0, member.length, 0);
    }

    /// Returns the members in the order of their hashes, so that consecutive members mostly belong into the same leaf.
    public static Stream<Value> inTreeOrder(List<Value> members) {
        return Arrays.stream(
                        sortByHash(members.size(), index -> members.get(index).bytes()))
                .mapToObj(hashAndIndex -> members.get((int) hashAndIndex));
    }

    /// Returns the order in which a command should change its members, as a function from a step to an index. Many
    /// members are changed [in the order of the tree][#inTreeOrder]. Repeated members keep their order. So do all
    /// members in a leaderless namespace, where clients can see it.
    public static IntUnaryOperator orderOfChanges(Elements elements, int count, IntFunction<byte[]> memberAt) {
        if (count <= UNSORTED_MEMBERS_MAX || elements.effects().isRecording()) {
            return IntUnaryOperator.identity();
        }
        long[] sorted = sortByHash(count, memberAt);
        return step -> (int) sorted[step];
    }

    /// Returns sorted numbers that each consist of a member's hash followed by its index.
    private static long[] sortByHash(int count, IntFunction<byte[]> memberAt) {
        long[] numbers = new long[count];
        // Flipping the sign bit makes the order the unsigned one.
        Arrays.setAll(
                numbers, index -> (long) (hashOf(memberAt.apply(index)) ^ Integer.MIN_VALUE) << Integer.SIZE | index);
        Arrays.sort(numbers);
        return numbers;
    }

    /// Returns the rank of the first member whose hash is at least `hash`.
    public static long rankOfHash(Elements elements, long hash) {
        return elements.rankOf(
                new BytesWriter(MEMBER_OFFSET).u8(MARKER).i32((int) hash).toByteArray());
    }

    public static byte[] memberOf(Element element) {
        return Arrays.copyOfRange(element.name(), MEMBER_OFFSET, element.name().length);
    }

    public static long storedHashOf(Element element) {
        return Integer.toUnsignedLong(new BytesReader(element.name()).skip(1).i32());
    }

    /// Executes `HSCAN key cursor [MATCH pattern] [COUNT count] [NOVALUES]`, `SSCAN` or `ZSCAN`.
    ///
    /// @param toReplies converts the elements of a page to replies. For a hash, fields alternate with their values
    public static Reply scan(Invocation call, CollectionType type, Function<List<Element>, List<Reply>> toReplies) {
        Request request = call.request();
        long cursor = parseCursor(request.text(2));
        Elements elements = Elements.of(call.workspace(), call.key(1), type);
        long count = COUNT_DEFAULT;
        GlobPattern pattern = null;
        boolean hasValues = true;
        for (int i = 3; elements.exists() && i < request.size(); i++) {
            if (i + 1 < request.size() && request.is(i, "MATCH")) {
                pattern = new GlobPattern(request.bytesAt(++i));
            } else if (i + 1 < request.size() && request.is(i, "COUNT") && request.number(i + 1) > 0) {
                count = request.number(++i);
            } else if (type == CollectionType.HASH && request.is(i, "NOVALUES")) {
                hasValues = false;
            } else {
                throw CommandError.invalidScanOption(request, i);
            }
        }
        // A cursor is twice the hash. Cursor 1 therefore also means the beginning, for clients that were told to
        // retry.
        long fromRank = rankOfHash(elements, cursor >>> 1);
        long nextHash = 0;
        if (elements.size() - fromRank > Math.max(count, cursor <= 1 ? SINGLE_PAGE_MAX : 0)) {
            // The page ends after all elements that share the hash of the last requested one. A result of 0 ends the
            // scan.
            nextHash = (storedHashOf(elements.at(fromRank + count - 1)) + 1) % (1L << Integer.SIZE);
        }
        long toRank = nextHash == 0 ? elements.size() : rankOfHash(elements, nextHash);
        List<Element> page = new ArrayList<>();
        for (Element element : elements.slice(fromRank, toRank)) {
            if (pattern == null || pattern.matches(memberOf(element), call.workspace()::spendSteps)) {
                page.add(element);
            }
        }
        List<Reply> replies = toReplies.apply(page);
        return Reply.array(
                Reply.bulk(Long.toString(2 * nextHash)), new Reply.Array(hasValues ? replies : fieldsOf(replies)));
    }

    private static List<Reply> fieldsOf(List<Reply> pairs) {
        return IntStream.range(0, pairs.size() / 2)
                .mapToObj(i -> pairs.get(2 * i))
                .toList();
    }

    public static long parseCursor(String text) {
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException _) {
            throw new CommandError("invalid cursor");
        }
    }
}
