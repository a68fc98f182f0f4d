package io.murmur.leaderless.rows;

import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.machine.Key;
import org.jspecify.annotations.Nullable;

/// Shows the tree of a collection to a command: the root under the collection's key, and the pages below it.
///
/// @param onDamage called before the command is aborted because of a damaged page
public record ReadOnlyTree(LocalCollection collection, LocalCollection.Source source, Runnable onDamage)
        implements CommandRunner.Tree, StoredKeys {
    @Override
    public @Nullable Item find(Key key) {
        try {
            return collection.tree().find(key);
        } catch (RowStore.Damaged _) {
            collection.invalidateTree();
            onDamage.run();
            throw new Aborted("TRYAGAIN", "a page of the collection is damaged; nothing was done");
        }
    }
}
