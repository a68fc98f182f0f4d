package io.murmur.leaderless.value.type.collection;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Removes elements from a list (`LTRIM`, `LREM` and pops). Only the executing replica uses the indexes. The others
/// drop the same elements, wherever concurrent pushes have moved them.
///
/// @param indexes the indexes before the removal, which must not be modified
public record RemoveItems(BitSet indexes) implements Mutation.Recorded {

    @Override
    public @Nullable Refusal refusalOf(StoredObject current, Terms terms) {
        return null;
    }

    @Override
    public boolean isRemoval() {
        return true;
    }

    @Override
    public StoredObject applyTo(StoredObject current, NewEvents events, Terms terms) {
        List<Value> names = new ArrayList<>(indexes.cardinality());
        int index = 0;
        for (Value name :
                CollectionView.of(current, KeyType.LIST, terms.wallMillis()).keySet()) {
            if (indexes.get(index++)) {
                names.add(name);
            }
        }
        return new RemoveElements(KeyType.LIST, names).applyTo(current, events, terms);
    }
}
