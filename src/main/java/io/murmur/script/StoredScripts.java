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
    static final int SENT_PER_LIST_MAX = 32;
    static final long LIFETIME_MILLIS = 30L * 24 * 60 * 60 * 1_000;
    private static final String LOADED = "loaded";
    private static final String SENT = "sent ";

    private final Workspace keys;

    StoredScripts(Workspace keys) {
        this.keys = keys;
    }

    /// Returns the source code of a script, or null if it is not stored.
    ///
    /// This method also extends the lifetime of the script, so that a script in use never expires. Some clients
    /// send `EVAL` only once per connection, and cannot recover from `NOSCRIPT` in a transaction.
    byte @Nullable [] use(String digest) {
        Key key = key(digest);
        Item item = keys.find(key);
        if (item == null) {
            return null;
        }
        // Renew only after half of the lifetime, so that most uses write nothing.
        if (item.expiresAt() < keys.untrackedMillis() + LIFETIME_MILLIS / 2) {
            keys.setExpiry(key, keys.untrackedMillis() + LIFETIME_MILLIS);
        }
        return item.content().value().bytes();
    }

    /// Stores a script of `SCRIPT LOAD`. It is kept until [#clear] is called.
    void keep(String digest, byte[] source) {
        Item before = keys.find(key(digest));
        if (before != null && !before.expires()) {
            return;
        }
        List<String> loaded = read(LOADED);
        if (loaded.size() >= LOADED_MAX) {
            throw new CommandError(LOADED_MAX + " scripts are loaded, which is the limit; SCRIPT FLUSH removes them");
        }
        loaded.add(digest);
        write(LOADED, loaded);
        keys.put(key(digest), Item.text(source));
        // If EVAL stored the script earlier, take it off that list, so that it cannot be evicted.
        List<String> sent = read(listOf(digest));
        if (sent.remove(digest)) {
            write(listOf(digest), sent);
        }
    }

    /// Stores a script of `EVAL` that is not stored yet. It is kept until it expires or newer scripts evict it.
    void keepTemporarily(String digest, byte[] source) {
        List<String> sent = read(listOf(digest));
        sent.remove(digest);
        sent.add(digest);
        if (sent.size() > SENT_PER_LIST_MAX) {
            keys.delete(key(sent.removeFirst()));
        }
        write(listOf(digest), sent);
        keys.put(key(digest), Item.text(source).until(keys.untrackedMillis() + LIFETIME_MILLIS));
    }

    /// Returns the source code of all scripts that [#keep] has stored.
    List<byte[]> loaded() {
        return read(LOADED).stream()
                .map(digest -> Objects.requireNonNull(use(digest)))
                .toList();
    }

    void clear() {
        deleteListed(LOADED);
        for (int digit = 0; digit < 16; digit++) {
            deleteListed(listOf(Integer.toHexString(digit)));
        }
    }

    private void deleteListed(String list) {
        read(list).forEach(digest -> keys.delete(key(digest)));
        keys.delete(key(list));
    }

    private static String listOf(String digest) {
        return SENT + digest.charAt(0);
    }

    private List<String> read(String list) {
        Item item = keys.find(key(list));
        String joined = item == null ? "" : Values.text(item.content().value().bytes());
        List<String> digests = new ArrayList<>();
        for (int at = 0; at < joined.length(); at += Script.DIGEST_LENGTH) {
            digests.add(joined.substring(at, at + Script.DIGEST_LENGTH));
        }
        return digests;
    }

    private void write(String list, List<String> digests) {
        keys.put(key(list), Item.text(Values.bytes(String.join("", digests))));
    }

    private static Key key(String name) {
        return HiddenKeys.script(Values.bytes(name));
    }
}
