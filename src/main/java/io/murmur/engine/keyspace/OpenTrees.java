package io.murmur.engine.keyspace;

import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Passes the in-memory pages of a large collection from one command to the next, so that consecutive commands do not
/// read and scan the same inner pages again. Not thread-safe.
///
/// Two rules make this safe without invalidation or an undo log:
///
/// - **A tree is valid only for the exact array that its last save wrote as the root.** Every change of a collection
///   writes a new array, so that array determines all pages. Equal bytes are not enough, because a changed leaf may
///   leave the bytes of the root as they were.
/// - **A command takes a tree away, and returns it only without unsaved changes.** If the command's workspace is
///   discarded after a save, no later command finds that root, and the tree is never used again.
///
/// A committed root is stored outside the heap, and comes back as another array. So a tree also remembers the
/// [Version] in which its root was committed, until the next command takes it. A write then saves a new root. If that
/// command only reads, the tree is not used again, because no follower has checked the pages that it has added.
public final class OpenTrees {

    private static final long BYTES_MAX = 2 << 20;
    private static final int TREES_MAX = 64;

    /// The pages of a collection that are in memory.
    ///
    /// @param root the root, with its attached inner pages. [Page#stored] identifies the version of the collection
    /// @param leaf the leaf that was used last
    /// @param innerBytes an upper estimate of the memory of the attached pages
    record Tree(Page root, @Nullable Page leaf, long innerBytes) {}

    /// Identifies a committed row.
    ///
    /// @param leader stands for a term of one group, because the trees of all groups are kept together
    /// @param index the index of the entry that wrote the row
    public record Version(Object leader, long index) {}

    /// @param version null unless the root has been committed since the last command
    private record KeptTree(Tree tree, long bytes, @Nullable Version version) {}

    /// The trees in the order in which they were returned.
    private final Map<Key, KeptTree> trees = new LinkedHashMap<>();

    private long bytes;

    /// Removes the tree of a key, and returns it if it belongs to `head`.
    @SuppressWarnings("ReferenceEquality")
    @Nullable
    Tree take(Key key, Value head) {
        Tree tree = remove(key);
        return tree != null && tree.root().stored == head.bytes() ? tree : null;
    }

    /// Keeps a tree without unsaved changes, unless it is too large. Drops the oldest trees to make room.
    void keep(Key key, Tree tree) {
        Page leaf = tree.leaf();
        // The row of a `SinglePage` stays in memory anyway.
        long rootBytes = tree.root().memoryBytes() - (tree.root().isLeaf() ? tree.root().stored.length : 0);
        long treeBytes = key.length() + rootBytes + tree.innerBytes() + (leaf == null ? 0 : leaf.memoryBytes());
        if (treeBytes <= BYTES_MAX) {
            KeptTree replaced = trees.put(key, new KeptTree(tree, treeBytes, null));
            bytes += treeBytes - (replaced == null ? 0 : replaced.bytes());
            while (bytes > BYTES_MAX || trees.size() > TREES_MAX) {
                remove(trees.keySet().iterator().next());
            }
        }
    }

    /// Records that the item of a key has been committed.
    @SuppressWarnings("ReferenceEquality")
    public void onCommitted(Key key, Item item, Version version) {
        KeptTree kept = trees.get(key);
        if (kept != null && kept.tree().root().stored == item.content().value().bytes()) {
            trees.put(key, new KeptTree(kept.tree(), kept.bytes(), version));
        }
    }

    /// Returns an item that equals a committed one. Its root is that of the key's tree, if the tree has this version.
    public Item withKeptRoot(Key key, Item stored, Version version) {
        KeptTree kept = trees.get(key);
        if (kept == null || !version.equals(kept.version())) {
            return stored;
        }
        Value root = Value.ofOwned(kept.tree().root().stored);
        return stored.content() instanceof Content.Head(var type, var head) && head.equals(root)
                ? stored.withContent(new Content.Head(type, root))
                : stored;
    }

    private @Nullable Tree remove(Key key) {
        KeptTree kept = trees.remove(key);
        if (kept == null) {
            return null;
        }
        bytes -= kept.bytes();
        return kept.tree();
    }
}
