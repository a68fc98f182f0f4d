package io.murmur.engine.keyspace;

import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// One command with its arguments, and the keys it works on.
///
/// @param valueBytesMax maximum length of a value, and of a string that is not split into chunks
public record Invocation(Request request, Workspace keys, Client client, int valueBytesMax) {
    private static final int QUOTED_BYTES_MAX = 128;

    /// The most that servers can be set to take. Scripts make keys that no server has seen.
    public static final int KEY_BYTES_MAX = 64 << 10;

    private static final int SHOWN_BYTES = 64;

    /// In which its keys are.
    public int database() {
        return client.database();
    }

    /// The key at argument `index`.
    public Key key(int index) {
        return key(database(), request.at(index));
    }

    /// A key by its name, which has to be one of this partition.
    public Key key(int database, byte[] name) {
        if (name.length > KEY_BYTES_MAX) {
            throw new CommandError("a key of " + name.length + " bytes is too large");
        }
        if (database == 0 && Key.isReserved(name)) {
            throw new CommandError("the key begins with bytes that are reserved");
        }
        Key key = Key.in(database, name);
        if (!keys.holds(key)) {
            if (keys.surroundings().isReserved(key)) {
                throw new Aborted(
                        "TRYAGAIN",
                        "the namespace of a key is being added or changed; nothing was done, try again in a moment");
            }
            String reason = "the key '" + Request.ofBytes(name).text(0, SHOWN_BYTES) + "' " + whyNotHeld(key);
            keys.refuseTransaction(new Aborted("CROSSSLOT", reason + "; nothing was done"));
            throw new CommandError("CROSSSLOT", reason);
        }
        return key;
    }

    private String whyNotHeld(Key key) {
        String namespace = keys.surroundings().namespaceOf(key);
        if (!keys.surroundings().commitsWith(key)) {
            return "is in another namespace or slot than the command runs in; its namespace is " + namespace;
        } else if (name().startsWith("sort")) {
            return "is in another slot; in the namespace " + namespace + " SORT cannot read such keys with BY or GET";
        }
        return "of database " + key.database() + " was not declared; in the namespace " + namespace
                + " a script must get its keys in KEYS, and cannot SELECT another database";
    }

    /// The keys from argument `from` on, up to before `to`.
    public List<Key> keysAt(int from, int to) {
        return IntStream.range(from, to).mapToObj(this::key).toList();
    }

    /// The item of one of many keys that a command keeps in memory together; null if it does not exist.
    public @Nullable Item gather(Key key) {
        Item item = keys.find(key);
        keys.gather(item == null ? 0 : item.content().value().length());
        return item;
    }

    /// The string that a key holds, to read or change parts of it.
    public StoredString string(Key key) {
        return new StoredString(keys, key, valueBytesMax);
    }

    /// The whole string that a key holds; null if it does not exist.
    public @Nullable Value text(Key key) {
        Item item = keys.find(key);
        return item == null ? null : text(key, item);
    }

    /// The same for a key whose item was found already.
    public Value text(Key key, Item item) {
        if (item.content() instanceof Content.Text(var value)) {
            return value;
        }
        StoredString string = string(key);
        return Value.ofOwned(string.read(0, string.length()));
    }

    /// Replaces a string, and keeps when the key expires.
    public void change(Key key, byte[] text, String event) {
        Item before = keys.find(key);
        StoredString.put(keys, key, text, before == null ? Item.NEVER : before.expiresAt());
        keys.tell(Notice.TEXT, event, key);
    }

    /// Replaces whatever a key holds by a string.
    public void set(Key key, byte[] text, long end) {
        StoredString.put(keys, key, text, end);
        keys.tell(Notice.TEXT, "set", key);
        if (end != Item.NEVER) {
            keys.tell(Notice.GENERIC, "expire", key);
        }
    }

    /// Deletes a key, with its event.
    ///
    /// @return whether it existed
    public boolean delete(Key key) {
        boolean existed = keys.delete(key);
        if (existed) {
            keys.tell(Notice.GENERIC, "del", key);
        }
        return existed;
    }

    /// Gives a key that exists another end, with its event. One that is past deletes it.
    public void setEnd(Key key, long end) {
        if (keys.hasReached(end)) {
            delete(key);
        } else {
            StoredString.splitIfLarge(keys, key);
            keys.setEnd(key, end);
            keys.tell(Notice.GENERIC, end == Item.NEVER ? "persist" : "expire", key);
        }
    }

    /// Checks the length of a string that is about to be made.
    public void requireRoom(long length) {
        if (length > valueBytesMax) {
            throw tooLongError();
        }
    }

    static CommandError tooLongError() {
        return new CommandError("string exceeds maximum allowed size (proto-max-bulk-len)");
    }

    /// The number at argument `index`, which is `min` or more.
    public long atLeast(long min, int index, String otherwise) {
        long number = request.number(index, otherwise);
        if (number < min) {
            throw new CommandError(otherwise);
        }
        return number;
    }

    /// How many elements to take, at argument `index`.
    public long count(int index) {
        return atLeast(0, index, "value is out of range, must be positive");
    }

    /// Whether argument `index` is the word `option`, with at least so many arguments behind it.
    public boolean hasOption(int index, String option, int arguments) {
        return index + arguments < request.size() && request.is(index, option);
    }

    /// The name of the command as errors and events have it.
    public String name() {
        return request.text(0).toLowerCase(Locale.ROOT);
    }

    /// The error for too many or too few arguments.
    public CommandError arityError() {
        return new CommandError("wrong number of arguments for '" + name() + "' command");
    }

    /// The error for arguments in no valid order.
    public static CommandError syntaxError() {
        return new CommandError("syntax error");
    }

    /// The error for a subcommand that does not exist, or not with these arguments.
    public CommandError subcommandError() {
        return new CommandError("unknown subcommand or wrong number of arguments for '"
                + request.text(1, QUOTED_BYTES_MAX) + "'. Try " + name().toUpperCase(Locale.ROOT) + " HELP.");
    }
}
