package io.murmur.engine.keyspace;

import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The context of one command while it executes: its arguments, the workspace and the client. It also has the helper
/// methods that most commands need.
///
/// @param valueBytesMax the maximum length of a value, and of a string that is not split into chunks
public record Invocation(Request request, Workspace workspace, Client client, int valueBytesMax) {
    private static final int QUOTED_BYTES_MAX = 128;

    /// The highest key length limit that a server can be configured with. The engine checks it too, because scripts
    /// can build keys that the server has not checked.
    public static final int KEY_BYTES_MAX = 64 << 10;

    private static final int QUOTED_KEY_BYTES_MAX = 64;

    /// The ways out for a command, transaction or script whose keys are in several namespaces.
    public static final String ONE_NAMESPACE_ADVICE =
            "A key's prefix selects its namespace, so change a prefix, send separate commands, or use a cluster"
                    + " without that namespace (for a new murmur dev cluster: MURMUR_NAMESPACES_DEFAULT_PROTOCOL=raft)";

    /// Returns the database that the client has selected.
    public int database() {
        return client.database();
    }

    /// Returns the key in argument `index`.
    public Key key(int index) {
        return key(database(), request.bytesAt(index));
    }

    /// Validates a key name and returns the key. The key must belong to this partition.
    public Key key(int database, byte[] name) {
        if (name.length > KEY_BYTES_MAX) {
            throw new CommandError("a key of " + name.length + " bytes is too large");
        }
        if (database == 0 && Key.isReserved(name)) {
            throw new CommandError("the key begins with bytes that are reserved");
        }
        Key key = Key.inDatabase(database, name);
        if (!workspace.mayAccess(key)) {
            if (workspace.environment().isReserved(key)) {
                throw new Aborted(
                        "TRYAGAIN",
                        "the namespace of a key is being added or changed; nothing was done, try again in a moment");
            }
            workspace.environment().onForeignKey(request);
            String reason =
                    "the key '" + Request.ofBytes(name).text(0, QUOTED_KEY_BYTES_MAX) + "' " + describeForeignKey(key);
            // The error below fails only this command. An enclosing transaction must be aborted as a whole.
            workspace.refuseTransaction(new Aborted("CROSSSLOT", reason + "; nothing was done"));
            throw new CommandError("CROSSSLOT", reason);
        }
        Reply.Failure readOnly = workspace.environment().readOnlyError(request);
        if (readOnly != null) {
            throw new CommandError(readOnly.code(), readOnly.message());
        }
        return FeedAccess.rowOf(key, name, this);
    }

    private String describeForeignKey(Key key) {
        String namespace = workspace.environment().namespaceOf(key);
        if (workspace.environment().mayUseKeysOfSlot()) {
            return "of database " + key.database()
                    + " is in another slot, namespace or database than the script's KEYS."
                    + " Keys with the same {tag} share a slot, and the prefix of a key selects its namespace."
                    + " In the namespace " + namespace
                    + ", other keys need protocol = raft";
        } else if (!workspace.environment().canCommitAcrossGroupsWith(key)
                && !workspace.environment().abortsForForeignKey()) {
            return "is in another namespace or slot than the command runs in; its namespace is " + namespace
                    + ". Keys with the same {tag} share a slot. " + ONE_NAMESPACE_ADVICE;
        } else if (name().startsWith("sort")) {
            String cause = workspace.environment().abortsForForeignKey() ? "was not declared" : "is in another slot";
            return cause + "; in the namespace " + namespace + " SORT cannot read such keys with BY or GET";
        }
        return "of database " + key.database() + " was not declared; in the namespace " + namespace
                + " a script must get its keys in KEYS, and cannot SELECT another database";
    }

    /// Returns the keys in the arguments from `from` (inclusive) to `to` (exclusive).
    public List<Key> keysAt(int from, int to) {
        return IntStream.range(from, to).mapToObj(this::key).toList();
    }

    /// Looks up a key, and counts its item against the memory limit. Use this method when a command keeps many
    /// items in memory at once. Returns null if the key does not exist.
    public @Nullable Item findAndReserve(Key key) {
        Item item = workspace.find(key);
        workspace.reserveMemory(item == null ? 0 : item.content().value().length());
        return item;
    }

    /// Opens the string of a key, to read or change parts of it.
    public StoredString string(Key key) {
        return new StoredString(workspace, key, valueBytesMax);
    }

    /// Returns the whole string of a key, or null if the key does not exist.
    public @Nullable Value text(Key key) {
        Item item = workspace.find(key);
        return item == null ? null : text(key, item);
    }

    /// Returns the whole string of a key whose item has already been looked up.
    public Value text(Key key, Item item) {
        if (item.content() instanceof Content.Text(var value)) {
            return value;
        }
        StoredString string = string(key);
        return Value.ofOwned(string.read(0, string.length()));
    }

    /// Replaces a string and publishes `event`. The key keeps its expiry time.
    public void replaceKeepingExpiry(Key key, byte[] text, String event) {
        replaceKeepingExpiry(key, workspace.find(key), text, event);
    }

    /// Like [#replaceKeepingExpiry(Key, byte[], String)], for a key that has just been looked up.
    ///
    /// @param oldItem the item of the key, or null if the key does not exist
    public void replaceKeepingExpiry(Key key, @Nullable Item oldItem, byte[] text, String event) {
        StoredString.replace(workspace, key, oldItem, text);
        workspace.emitEvent(Notice.TEXT, event, key);
    }

    /// Sets a key to a string with the given expiry time, whatever type the key held before.
    public void set(Key key, byte[] text, long expiresAt) {
        StoredString.put(workspace, key, text, expiresAt);
        workspace.emitEvent(Notice.TEXT, "set", key);
        if (expiresAt != Item.NEVER) {
            workspace.emitEvent(Notice.GENERIC, "expire", key);
        }
    }

    /// Deletes a key, and publishes the keyspace event.
    ///
    /// @return whether the key existed
    public boolean delete(Key key) {
        boolean existed = workspace.delete(key);
        if (existed) {
            workspace.emitEvent(Notice.GENERIC, "del", key);
        }
        return existed;
    }

    /// Changes the expiry time of an existing key, and publishes the keyspace event. A time in the past deletes the
    /// key.
    public void setExpiry(Key key, long expiresAt) {
        if (workspace.hasReached(expiresAt)) {
            delete(key);
        } else {
            StoredString.splitIfLarge(workspace, key);
            workspace.setExpiry(key, expiresAt);
            workspace.effects().expire(key, expiresAt);
            workspace.emitEvent(Notice.GENERIC, expiresAt == Item.NEVER ? "persist" : "expire", key);
        }
    }

    /// Checks that a string of this length may be created.
    public void checkStringLength(long length) {
        if (length > valueBytesMax) {
            throw tooLongError(length);
        }
    }

    static CommandError tooLongError(long length) {
        return new CommandError("string exceeds maximum allowed size (" + limitExceededBy(length) + ")");
    }

    /// Names the setting that could allow so many bytes. Above the limit of Redis none can, and the error is that of
    /// Redis.
    public static String limitExceededBy(long bytes) {
        return bytes > StoredString.LENGTH_MAX ? "proto-max-bulk-len" : "murmur.redis.value-bytes-max";
    }

    /// Parses the integer in argument `index`. Throws an error with the message `errorMessage` if it is invalid or
    /// less than `min`.
    public long parseAtLeast(long min, int index, String errorMessage) {
        long number = request.number(index, errorMessage);
        if (number < min) {
            throw new CommandError(errorMessage);
        }
        return number;
    }

    /// Parses the element count in argument `index`, which must not be negative.
    public long parseCount(int index) {
        return parseAtLeast(0, index, "value is out of range, must be positive");
    }

    /// Returns whether argument `index` is the word `option`, and is followed by at least `arguments` more
    /// arguments.
    public boolean hasOption(int index, String option, int arguments) {
        return index + arguments < request.size() && request.is(index, option);
    }

    /// Returns the name of the command in lower case, as it appears in errors and keyspace events.
    public String name() {
        return request.text(0).toLowerCase(Locale.ROOT);
    }

    /// Returns the error for too many or too few arguments.
    public CommandError arityError() {
        return new CommandError("wrong number of arguments for '" + name() + "' command");
    }

    /// Returns the error for arguments that do not match the syntax of the command.
    public static CommandError syntaxError() {
        return new CommandError("syntax error");
    }

    /// Returns the error for an unknown subcommand, or for a subcommand with the wrong arguments.
    public CommandError subcommandError() {
        return new CommandError("unknown subcommand or wrong number of arguments for '"
                + request.text(1, QUOTED_BYTES_MAX) + "'. Try " + name().toUpperCase(Locale.ROOT) + " HELP.");
    }
}
