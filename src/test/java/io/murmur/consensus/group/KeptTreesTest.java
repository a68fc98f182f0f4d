package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.OpenTrees;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests when a leader uses the inner pages of a collection again without looking them up. The followers check only
/// pages that were looked up.
final class KeptTreesTest {

    /// The checks of so many leaves do not fit into one batch.
    private static final int FIELDS = 10_000;

    private static final String VALUE = "x".repeat(100);

    private final List<RestartingReplica> all = RestartingReplica.three(Safeguards.ALL);
    private final RestartingReplica leader = all.getFirst();

    @BeforeEach
    void loadHash() {
        all.forEach(replica -> replica.mayCheckRows = true);
        leader.campaign();
        Stream<String> pairs = IntStream.range(0, FIELDS).boxed().flatMap(i -> Stream.of("field" + i, VALUE));
        leader.execute(Stream.concat(Stream.of("HSET", "hash"), pairs).toArray(String[]::new));
        leader.openTrees = new OpenTrees();
        leader.restart();
        leader.campaign();
    }

    /// Returns the number of pages that a write of one field looks up.
    private int pageReadsOfWrite(String letter) {
        // A node's cache returns the root as another array.
        leader.rows.computeIfPresent(Key.of("hash"), (_, row) -> {
            Value root = Value.ofOwned(row.item().content().value().bytes().clone());
            return new Row(row.item().withContent(new Content.Head(CollectionType.HASH, root)), row.index());
        });
        leader.pageReads = 0;
        assertEquals(Reply.number(0), leader.execute("HSET", "hash", "field1", letter.repeat(VALUE.length())));
        return leader.pageReads;
    }

    @Test
    void nextWriteUsesThePagesOfACommittedOne() {
        assertTrue(pageReadsOfWrite("a") > 1);

        assertEquals(0, pageReadsOfWrite("b"));
        assertEquals(leader.rows, all.getLast().rows);
    }

    @Test
    void readWhosePagesAreCheckedKeepsTheTree() {
        leader.submit("HSET", "hash", "field1", VALUE.replace('x', 'a'));
        leader.execute("HGET", "hash", "field2");

        assertEquals(1, pageReadsOfWrite("b"), "only the leaf");
    }

    @Test
    void readWithTooManyPagesToCheckDropsTheTree() {
        leader.submit("HSET", "hash", "field1", VALUE.replace('x', 'c'));
        leader.execute("HGETALL", "hash");

        assertTrue(pageReadsOfWrite("b") > 1);
    }
}
