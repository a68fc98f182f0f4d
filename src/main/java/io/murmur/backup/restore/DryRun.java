package io.murmur.backup.restore;

import io.murmur.backup.load.ExistingKeys;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.tool.CommandFailed;
import java.util.ArrayList;
import java.util.List;

/// Compares the keys that a restore would load with the keys in the cluster, for `restore --dry-run`. It compares in
/// batches. Not thread-safe.
final class DryRun {

    private static final int BATCH_KEYS = 500;
    private static final int BATCH_BYTES = 1 << 20;

    private final ExistingKeys existingKeys;
    private final SkippedKeys skippedKeys;
    private final List<DumpedKey> batch = new ArrayList<>();
    private long batchBytes;

    DryRun(ExistingKeys existingKeys, SkippedKeys skippedKeys) {
        this.existingKeys = existingKeys;
        this.skippedKeys = skippedKeys;
    }

    void add(DumpedKey key) throws CommandFailed, InterruptedException {
        batch.add(key);
        batchBytes += key.payload().length();
        if (batch.size() == BATCH_KEYS || batchBytes >= BATCH_BYTES) {
            compareBatch();
        }
    }

    private void compareBatch() throws CommandFailed, InterruptedException {
        List<ExistingKeys.State> states = existingKeys.compare(batch);
        for (int i = 0; i < batch.size(); i++) {
            if (states.get(i) != ExistingKeys.State.ABSENT) {
                skippedKeys.add(batch.get(i).key(), states.get(i));
            }
        }
        batch.clear();
        batchBytes = 0;
    }

    /// Compares the remaining keys, and prints the result.
    void finish() throws CommandFailed, InterruptedException {
        compareBatch();
        skippedKeys.print();
    }
}
