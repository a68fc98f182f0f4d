package io.murmur.sim.raft;

import io.murmur.consensus.group.MemoryRows;
import io.murmur.consensus.group.patch.PatchReader;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Invents a wrong row for a restarted replica. It is the base of a committed patch that the replica has to replay,
/// because nothing reveals other wrong rows before they are used.
final class WrongRow {

    private WrongRow() {}

    /// Returns a wrong version of one of `rows`, or null if no entry up to `commitIndex` patches any of them.
    static @Nullable KeyedRow find(RaftReplica log, NavigableMap<Key, Row> rows, long commitIndex) {
        PatchReader reader = new PatchReader(
                log,
                new MemoryRows(rows),
                0,
                CommandEnvironment.STANDALONE,
                Safeguards.without(Safeguard.WRONG_BASE_NEEDS_SNAPSHOT));
        TreeSet<Key> replaced = new TreeSet<>();
        for (long index = log.baseIndex() + 1; index <= Math.min(commitIndex, log.lastIndex()); index++) {
            List<Key> patched = new ArrayList<>();
            replaced.addAll(reader.decode(log.entry(index), key -> {
                        patched.add(key);
                        return null;
                    })
                    .items()
                    .keySet());
            for (Key key : patched) {
                Row row = rows.get(key);
                if (row != null && row.index() < index && !replaced.contains(key)) {
                    return new KeyedRow(key, withOtherBytes(row));
                }
            }
        }
        return null;
    }

    private static Row withOtherBytes(Row row) {
        byte[] bytes = row.item().content().value().bytes().clone();
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] ^= 1;
        }
        return new Row(Item.text(bytes), row.index());
    }
}
