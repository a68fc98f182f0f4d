package io.murmur.script;

import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.script.lua.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Stores the source code of the scripts of one partition, in hidden keys that are named by digest.
///
/// A workspace cannot list these keys, so additional hidden keys contain lists of the digests. One list holds the
/// scripts of `SCRIPT LOAD`. The scripts of `EVAL` are split into 16 lists by the first digit of their digest. A
/// program that generates many scripts therefore rewrites only a short list each time.
final class StoredScripts {
    static final int LOADED_MAX = 2_000;
    static final int EVAL_SCRIPTS_PER_LIST_MAX = 32;
    static final long LIFETIME_MILLIS = 30L * 24 * 60 * 60 * 1_000;
    private static final String LOADED_LIST = "loaded";
    private static final String EVAL_LIST_PREFIX = "sent ";

    private final Workspace workspace;

    StoredScripts(Workspace workspace) {
        this.workspace = workspace;
    }

    /// Returns the source code of a script, or null if it is not stored.
    ///
    /// This method also extends the lifetime of the script, so that a script in use never expires. Some clients
    /// send `EVAL` only once per connection, and cannot recover from `NOSCRIPT` in a transaction.
    byte @Nullable [] fetch(String digest) {
        Key key = key(digest);
        Item item = workspace.find(key);
        if (item == null) {
            return null;
        }
        // Renew only after half of the lifetime, so that most uses write nothing.
        if (item.expiresAt() < workspace.untrackedMillis() + LIFETIME_MILLIS / 2) {
            workspace.setExpiry(key, workspace.untrackedMillis() + LIFETIME_MILLIS);
        }
        return item.content().value().bytes();
    }

    /// Stores a script of `SCRIPT LOAD`. It is kept until [#clear] is called.
    void store(String digest, byte[] source) {
        Item existing = workspace.find(key(digest));
        if (existing != null && !existing.expires()) {
            return;
        }
        List<String> loaded = readList(LOADED_LIST);
        if (loaded.size() >= LOADED_MAX) {
            throw new CommandError(LOADED_MAX + " scripts are loaded, which is the limit; SCRIPT FLUSH removes them");
        }
        loaded.add(digest);
        writeList(LOADED_LIST, loaded);
        workspace.put(key(digest), Item.text(source));
        // If EVAL stored the script earlier, take it off that list, so that it cannot be evicted.
        List<String> evalDigests = readList(evalListName(digest));
        if (evalDigests.remove(digest)) {
            writeList(evalListName(digest), evalDigests);
        }
    }

    /// Stores a script of `EVAL` that is not stored yet. It is kept until it expires or newer scripts evict it.
    void storeTemporarily(String digest, byte[] source) {
        List<String> evalDigests = readList(evalListName(digest));
        evalDigests.remove(digest);
        evalDigests.add(digest);
        if (evalDigests.size() > EVAL_SCRIPTS_PER_LIST_MAX) {
            workspace.delete(key(evalDigests.removeFirst()));
        }
        writeList(evalListName(digest), evalDigests);
        workspace.put(key(digest), Item.text(source).withExpiry(workspace.untrackedMillis() + LIFETIME_MILLIS));
    }

    /// Returns the source code of all scripts that [#store] has stored.
    List<byte[]> loaded() {
        return readList(LOADED_LIST).stream()
                .map(digest -> Objects.requireNonNull(fetch(digest)))
                .toList();
    }

    void clear() {
        deleteListed(LOADED_LIST);
        for (int digit = 0; digit < 16; digit++) {
            deleteListed(evalListName(Integer.toHexString(digit)));
        }
    }

    private void deleteListed(String listName) {
        readList(listName).forEach(digest -> workspace.delete(key(digest)));
        workspace.delete(key(listName));
    }

    private static String evalListName(String digest) {
        return EVAL_LIST_PREFIX + digest.charAt(0);
    }

    private List<String> readList(String listName) {
        Item item = workspace.find(key(listName));
        String joined = item == null ? "" : Values.text(item.content().value().bytes());
        List<String> digests = new ArrayList<>();
        for (int offset = 0; offset < joined.length(); offset += Script.DIGEST_LENGTH) {
            digests.add(joined.substring(offset, offset + Script.DIGEST_LENGTH));
        }
        return digests;
    }

    private void writeList(String listName, List<String> digests) {
        workspace.put(key(listName), Item.text(Values.bytes(String.join("", digests))));
    }

    private static Key key(String name) {
        return HiddenKeys.script(Values.bytes(name));
    }
}
