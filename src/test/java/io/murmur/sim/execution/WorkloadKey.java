package io.murmur.sim.execution;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogView;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A key of the workload, with its cells.
record WorkloadKey(String name, KeyKind kind) {

    Key key() {
        return Key.of(name);
    }

    Cell cell(@Nullable String element) {
        return new Cell(key(), element);
    }

    /// Returns the cells whose values are checked.
    List<Cell> cells() {
        return kind == KeyKind.TEXT
                ? List.of(cell(null))
                : kind.elements().stream().map(this::cell).toList();
    }

    KeyType type() {
        return switch (kind) {
            case HASH -> KeyType.HASH;
            case SCORES, QUEUE -> KeyType.SORTED_SET;
            case SET -> KeyType.SET;
            case LIST -> KeyType.LIST;
            case TEXT, HYPERLOGLOG, LOCK, MIXED -> KeyType.STRING;
        };
    }

    /// Returns what a reader of the object sees in a cell, or null if the cell does not exist.
    @Nullable
    Tally valueIn(StoredObject object, Cell cell, ConflictRule rule, long wallMillis) {
        String element = cell.element();
        if (element == null) {
            List<Sibling> visible = object.visible(rule, wallMillis);
            return visible.isEmpty() ? null : numberIn(visible.getFirst());
        } else if (kind == KeyKind.HYPERLOGLOG) {
            HyperLogLog shown = HyperLogLogView.of(object, rule, wallMillis);
            return shown != null && shown.includes(hyperLogLogOf(element)) ? Tally.MEMBER : null;
        }
        Sibling shown = CollectionView.of(object, type(), wallMillis).get(Value.of(element));
        return shown == null ? null : kind == KeyKind.SET ? Tally.MEMBER : numberIn(shown);
    }

    static HyperLogLog hyperLogLogOf(String element) {
        return HyperLogLog.ofElements(List.of(element.getBytes(StandardCharsets.UTF_8)));
    }

    private Tally numberIn(Sibling sibling) {
        byte[] bytes = Objects.requireNonNull(sibling.value()).bytes();
        return new Tally(
                kind == KeyKind.SCORES
                        ? new BigDecimal(ByteBuffer.wrap(bytes).getDouble())
                        : new BigDecimal(new String(bytes, StandardCharsets.UTF_8)));
    }
}
