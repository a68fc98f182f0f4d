package io.murmur.leaderless.execution;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.XxHash64;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.engine.collection.HashedNames;
import io.murmur.engine.hash.Field;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Content.Head;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.engine.sortedset.Ranking;
import io.murmur.leaderless.rows.EarlierCounts;
import io.murmur.leaderless.rows.ReadOnlyTree;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.ElementSum;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The content of a key, or one page of a large collection. Pages are ordered by the hashes of the element names,
/// like those of `HSCAN`. An element that exists during the whole scan is in exactly one page.
///
/// @param content null if the key does not exist, or if the page has no element
/// @param past the history of the key when the page was read
/// @param next the cursor of the next page, or 0 after the last one
/// @param identity changes when the collection is deleted or replaced, and when it gets a new writer. It is 0 if the
///     key is not large
/// @param lacksRows whether the replica knew of rows that it had not received yet
public record ContentPage(@Nullable KeyContent content, CausalPast past, long next, long identity, boolean lacksRows) {
    /// The name under which a [Program] asks for a page. Clients cannot send it.
    private static final String COMMAND = "KV.CONTENT";

    private static final int MOVED_INDEX = 3;
    private static final int PAGE_ELEMENTS = 1_000;
    private static final long PAGE_BYTES = 1 << 20;

    /// The size up to which a collection can be read in one piece.
    public static final long WHOLE_BYTES_MAX = 32 << 20;

    /// Returns the program that reads a page of its only key.
    ///
    /// @param wholeElementsMax the size up to which the first page is the whole collection
    public static Value programFor(long cursor, int wholeElementsMax) {
        return programFor(cursor, wholeElementsMax, null);
    }

    /// Returns the program that reads a page, possibly of a collection that will be deleted after the last page.
    ///
    /// @param moved null if the collection is only copied. Otherwise the history that the delete will supersede,
    ///     which is the `past` of the first page. It is empty in the request for the first page
    public static Value programFor(long cursor, int wholeElementsMax, @Nullable CausalPast moved) {
        List<Value> words = new ArrayList<>(List.of(
                Value.of(COMMAND), Value.of(Long.toString(cursor)), Value.of(Integer.toString(wholeElementsMax))));
        if (moved != null) {
            words.add(Value.ofOwned(writePast(moved, new BytesWriter(64)).toByteArray()));
        }
        return Program.ofInternal(words).encode();
    }

    static BytesWriter writePast(CausalPast past, BytesWriter out) {
        past.context().writeTo(out);
        out.u8(past.totals().isEmpty() ? 0 : 1);
        if (!past.totals().isEmpty()) {
            past.totals().writeTo(out);
        }
        return out;
    }

    static CausalPast readPast(BytesReader in) {
        return CausalPast.validated(VersionVector.readFrom(in), in.u8() == 0 ? Totals.EMPTY : Totals.readFrom(in));
    }

    static boolean isRequestedBy(Program program) {
        return !program.isTransaction() && program.commands().getFirst().is(0, COMMAND);
    }

    /// Reads the page that `request` names from a large collection.
    static ContentPage read(
            Request request,
            Workspace workspace,
            Key key,
            KeyType type,
            CommandRunner.Keys keys,
            Safeguards safeguards) {
        StoredObject head = Objects.requireNonNull(keys.objectOf(key));
        CausalPast past = keys.pastOf(key);
        Item item = workspace.find(key);
        if (item == null) {
            return new ContentPage(null, past, 0, 0, keys.lacksRows(key));
        }
        Elements elements = Elements.of(workspace, key, ((Head) item.content()).type());
        long cursor = request.number(1);
        long from = HashedNames.rankOfHash(elements, cursor);
        EarlierCounts moved = null;
        if (request.size() > MOVED_INDEX && safeguards.has(Safeguard.HOLD_MOVED_SUMS)) {
            var tree = (ReadOnlyTree) Objects.requireNonNull(keys.treeOf(key));
            if (!keys.mayTake(key)) {
                throw new Aborted("TRYAGAIN", "this replica lacks a deleted sum of a counter; nothing was done");
            } else if (cursor == 0) {
                tree.collection().holdSums(past.context());
            }
            moved = new EarlierCounts(
                    key,
                    tree.collection(),
                    tree.source(),
                    cursor == 0 ? past : readPast(new BytesReader(request.bytesAt(MOVED_INDEX))));
        }
        var page = new Collector(
                type,
                moved,
                workspace.untrackedMillis(),
                cursor == 0 && elements.size() - from <= request.number(2) && head.bytesWithRows() <= WHOLE_BYTES_MAX);
        elements.visit(from, elements.size(), false, (_, element) -> page.add(element));
        Content content = page.expiresAt.isEmpty()
                ? new Content.Elements(type, page.values)
                : new Content.ExpiringHash(page.values, page.expiresAt);
        return new ContentPage(
                page.values.isEmpty() ? null : new KeyContent(content, KeyContent.lifetimeOf(item.expiresAt())),
                past,
                page.next,
                identityOf(head, type),
                keys.lacksRows(key));
    }

    private static long identityOf(StoredObject head, KeyType type) {
        BytesWriter out = new BytesWriter(64).bytes(Value.of(type.name()).bytes());
        for (Sibling span : head.rowSpans()) {
            span.dot().actor().writeTo(out);
            out.varint(RowSpan.deletedUpTo(head, span.dot().actor()));
        }
        return XxHash64.hash(out.buffer(), 0, out.size(), 0) | 1;
    }

    /// Returns whether this page is from the same collection as `first`, and its history includes that of `first`.
    public boolean continues(ContentPage first) {
        return identity == first.identity && past.context().dominates(first.past.context());
    }

    private static final class Collector {
        private final KeyType type;
        private final @Nullable EarlierCounts moved;
        private final long wallMillis;
        private final boolean isWhole;
        private final SequencedMap<Value, Value> values = new TreeMap<>();
        private final Map<Value, Long> expiresAt = new TreeMap<>();
        private long bytes;
        private long lastHash;
        private long next;

        Collector(KeyType type, @Nullable EarlierCounts moved, long wallMillis, boolean isWhole) {
            this.type = type;
            this.moved = moved;
            this.wallMillis = wallMillis;
            this.isWhole = isWhole;
        }

        boolean add(Element element) {
            long hash = HashedNames.storedHashOf(element);
            if (!isWhole && hash != lastHash && (values.size() >= PAGE_ELEMENTS || bytes >= PAGE_BYTES)) {
                next = hash;
                return false;
            }
            lastHash = hash;
            Value name = Value.ofOwned(HashedNames.memberOf(element));
            Field field = type == KeyType.HASH ? Field.decode(element.value()) : null;
            if (field != null && field.expiresAt() <= wallMillis) {
                return true;
            }
            Value current = field != null
                    ? field.value()
                    : type == KeyType.SET
                            ? Value.EMPTY
                            : ElementSum.scoreOf(Ranking.decode(element).score());
            Value value = moved == null ? current : moved.valueOf(name, current, wallMillis);
            if (value == null) {
                return true;
            }
            values.put(name, value);
            if (field != null && field.expires()) {
                expiresAt.put(name, field.expiresAt());
            }
            bytes += name.length() + element.value().length;
            return true;
        }
    }

    Reply toReply() {
        BytesWriter out = new BytesWriter(256).varint(next).i64(identity).u8(lacksRows ? 1 : 0);
        writePast(past, out);
        if (content != null) {
            new WriteContent(content.content(), content.expiry()).writeTo(out);
        }
        return Reply.bulk(out.toByteArray());
    }

    /// Decodes the reply to [#programFor].
    public static ContentPage of(Reply.Bulk reply) {
        BytesReader in = new BytesReader(reply.bytes());
        long next = in.varint();
        long identity = in.i64();
        boolean lacksRows = in.u8() == 1;
        CausalPast past = readPast(in);
        WriteContent write = in.isAtEnd() ? null : WriteContent.read(in.skip(1));
        return new ContentPage(
                write == null ? null : new KeyContent(write.content(), write.end()), past, next, identity, lacksRows);
    }
}
