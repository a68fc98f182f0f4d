package io.murmur.leaderless.execution;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.engine.keyspace.Client;
import io.murmur.leaderless.value.Element;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A command, script or transaction for the first replica of its keys, with all that it needs from the client's node.
///
/// @param watched the keys that must be unchanged. Otherwise nothing is executed
public record Program(List<Request> commands, Form form, Client client, List<WatchedKey> watched, Origin origin) {

    /// The position of a form is the first byte of an encoded program.
    public enum Form {
        COMMAND,
        /// The reply is an array with the reply of each command.
        TRANSACTION,
        /// A transaction that fails instead of deleting a key.
        TRANSACTION_THAT_KEEPS_KEYS
    }

    private static final List<Form> FORMS = List.of(Form.values());

    /// What the client's node knows when it sends the program.
    ///
    /// @param eventClasses the letters of the keyspace events that are switched on
    /// @param clockLeadMillis see [io.murmur.engine.keyspace.CommandEnvironment#clockLeadMillis]
    /// @param functionsVersion the version of the libraries. A replica with older ones runs no function
    public record Origin(String eventClasses, long clockLeadMillis, long functionsVersion) {

        public static final Origin PLAIN = new Origin("", 0, 0);
    }

    public Program {
        commands = List.copyOf(commands);
        watched = List.copyOf(watched);
    }

    /// Creates a program that may delete keys.
    public Program(
            List<Request> commands, boolean isTransaction, Client client, List<WatchedKey> watched, Origin origin) {
        this(commands, isTransaction ? Form.TRANSACTION : Form.COMMAND, client, watched, origin);
    }

    public boolean isTransaction() {
        return form != Form.COMMAND;
    }

    /// Returns a program with one command that only nodes send.
    static Program ofInternal(List<Value> words) {
        Request command = Request.ofBytes(words.stream().map(Value::bytes).toArray(byte[][]::new));
        return new Program(List.of(command), false, Client.unrestricted(0, false, 0), List.of(), Origin.PLAIN);
    }

    /// Returns the element that a command reads if it reads nothing else, and otherwise null.
    public static @Nullable Element onlyElementOf(Request command) {
        if (command.size() != 3) {
            return null;
        }
        KeyType type = command.is(0, "HGET") || command.is(0, "HEXISTS")
                ? KeyType.HASH
                : command.is(0, "SISMEMBER") ? KeyType.SET : command.is(0, "ZSCORE") ? KeyType.SORTED_SET : null;
        return type == null ? null : new Element(type, Value.ofOwned(command.bytesAt(2)));
    }

    public Value encode() {
        BytesWriter out = new BytesWriter(64).u8(FORMS.indexOf(form)).varint(commands.size());
        for (Request command : commands) {
            out.varint(command.size());
            for (int i = 0; i < command.size(); i++) {
                out.shared(command.bytesAt(i));
            }
        }
        out.varint(client.database()).u8(client.isResp3() ? 1 : 0);
        out.bytes(Value.of(client.userName()).bytes())
                .bytes(Value.of(client.userRules()).bytes());
        out.varint(watched.size());
        watched.forEach(key -> key.writeTo(out));
        out.bytes(Value.of(origin.eventClasses()).bytes())
                .i64(origin.clockLeadMillis())
                .i64(origin.functionsVersion());
        return Value.ofOwned(out.toByteArray());
    }

    /// Decodes a program.
    ///
    /// @throws MalformedBytes when the bytes are not a program
    public static Program decode(Value encoded) {
        BytesReader in = new BytesReader(encoded.bytes());
        Form form = FORMS.get(in.count(FORMS.size() - 1));
        List<Request> commands = readList(in, Program::readCommand);
        if (form == Form.COMMAND && commands.size() != 1) {
            throw new MalformedBytes("a program without MULTI has " + commands.size() + " commands");
        }
        var client = new Client(in.count(Key.DATABASES - 1), in.count(1) == 1, readText(in), readText(in));
        List<WatchedKey> watched = readList(in, WatchedKey::readFrom);
        var origin = new Origin(readText(in), in.i64(), in.i64());
        in.expectEnd();
        return new Program(commands, form, client, watched, origin);
    }

    /// Returns the number of names and arguments in an encoded program.
    public static long countWords(Value encoded) {
        BytesReader in = new BytesReader(encoded.bytes()).skip(1);
        long words = 0;
        for (long commands = in.varint(); commands > 0; commands--) {
            for (long left = in.varint(); left > 0; left--, words++) {
                in.skip(in.count(in.remaining()));
            }
        }
        return words;
    }

    private static Request readCommand(BytesReader in) {
        List<byte[]> arguments = readList(in, BytesReader::bytes);
        if (arguments.isEmpty()) {
            throw new MalformedBytes("a command has no name");
        }
        return Request.ofBytes(arguments.toArray(byte[][]::new));
    }

    private static <T> List<T> readList(BytesReader in, Function<BytesReader, T> reader) {
        List<T> list = new ArrayList<>();
        for (int remaining = in.count(in.remaining()); remaining > 0; remaining--) {
            list.add(reader.apply(in));
        }
        return list;
    }

    private static String readText(BytesReader in) {
        return new String(in.bytes(), StandardCharsets.UTF_8);
    }
}
