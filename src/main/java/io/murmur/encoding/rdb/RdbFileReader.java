package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads a snapshot file (RDB) of Redis or Valkey entry by entry. Only one value is in memory at a time.
///
/// The bytes are untrusted. For an invalid file, the methods throw [MalformedBytes] with a clause that describes the
/// file, such as "it is empty". The checksum is at the end of the file, so no entry can be trusted until [#next] has
/// returned null.
public final class RdbFileReader {

    /// Supplies the bytes of the file in order.
    @FunctionalInterface
    public interface Source {

        /// Reads at least one byte into the start of `buffer`. Returns the number of bytes, or -1 at the end of
        /// the file.
        int read(byte[] buffer);
    }

    private static final int HEADER_BYTES = 9;
    private static final int CHECKSUM_VERSION = 5;
    /// The maximum length of a name. Murmur does not allow longer keys with any setting.
    private static final int NAME_BYTES_MAX = 1 << 17;

    /// The length of the random marker with which Redis ends a transfer. `redis-cli --rdb -` cannot remove the
    /// marker when it writes to a pipe.
    private static final int END_MARK_BYTES = 40;

    private static final int PROPERTY_BYTES_MAX = 256;
    private static final int PROPERTIES_MAX = 64;
    private static final String MODULE_LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    private static final int MODULE_NAME_LETTERS = 9;
    private static final int MODULE_LETTER_BITS = 6;

    private final RdbFileInput in;
    private final int payloadBytesMax;
    private final int version;
    private final ValueSkipper valueSkipper;
    private final HashTemplates templates;
    private final Map<String, String> properties = new TreeMap<>();
    private @Nullable RdbEntry pending;
    private long database;
    private long expiresAt = DumpedKey.NEVER;
    private boolean hasEnded;
    private boolean hasChecksum;

    /// Creates a reader, and reads the header of the file.
    ///
    /// @param payloadBytesMax the maximum size of a value. A larger value is skipped, and reported as
    ///     [RdbEntry.Foreign]
    public RdbFileReader(Source source, int payloadBytesMax) {
        this.in = new RdbFileInput(source);
        this.payloadBytesMax = payloadBytesMax;
        this.version = readVersion(in);
        this.valueSkipper = new ValueSkipper(in, version);
        this.templates = new HashTemplates(in, payloadBytesMax);
    }

    private static int readVersion(RdbFileInput in) {
        StringBuilder start = new StringBuilder();
        while (start.length() < HEADER_BYTES && !in.isAtEnd()) {
            start.append((char) in.u8());
        }
        String header = start.toString();
        if (header.matches("(REDIS[0-9]|VALKEY)[0-9]{3}")) {
            // In both `REDIS0011` and `VALKEY080`, the last three digits are the version.
            return Integer.parseInt(header.substring("VALKEY".length()));
        } else if (header.isEmpty()) {
            throw new MalformedBytes("it is empty");
        } else if (header.startsWith("\u001f\u008b")) {
            throw new MalformedBytes("it is compressed with gzip; unpack it with gunzip first");
        } else if (header.matches("(?s)(\\*[0-9]+\r\n|file ).*")) {
            throw new MalformedBytes(
                    "it is a part of an append-only file (AOF); make a snapshot with SAVE or" + " redis-cli --rdb");
        } else if (header.length() < HEADER_BYTES && header.matches("(REDIS|VALKEY)[0-9]*")) {
            throw new MalformedBytes("it ends within its header: it is truncated");
        }
        throw new MalformedBytes("it is not an RDB file: it begins with neither REDIS nor VALKEY");
    }

    /// Returns a property of the file, such as `redis-ver`, or null if it has not been read so far.
    public @Nullable String property(String name) {
        return properties.get(name);
    }

    /// Returns the number of bytes read so far.
    public long position() {
        return in.position();
    }

    /// Returns whether the file has ended with a checksum. A file that was written with `rdbchecksum no` has none.
    public boolean hasChecksum() {
        return hasChecksum;
    }

    /// Returns the next entry. Returns null after the file has ended and its checksum has been verified.
    public @Nullable RdbEntry next() {
        RdbEntry entry = pending;
        pending = null;
        while (entry == null && !hasEnded) {
            entry = read(in.u8());
        }
        return entry;
    }

    private @Nullable RdbEntry read(int opcode) {
        switch (opcode) {
            case RdbOpcode.END -> end();
            case RdbOpcode.SELECT -> database = in.number();
            case RdbOpcode.EXPIRY_SECONDS -> expiresAt = in.littleEndian(Integer.BYTES) * 1_000;
            case RdbOpcode.EXPIRY_MILLIS -> expiresAt = in.littleEndian(Long.BYTES);
            case RdbOpcode.TABLE_SIZES -> in.skipNumbers(2);
            case RdbOpcode.SLOT_SIZES -> in.skipNumbers(3);
            case RdbOpcode.FREQUENCY -> in.u8();
            case RdbOpcode.IDLE_TIME -> in.number();
            case RdbOpcode.PROPERTY -> readProperty();
            case RdbOpcode.HASH_TEMPLATE -> templates.readTemplate();
            case RdbOpcode.FUNCTIONS -> {
                return readFunctionLibrary();
            }
            case RdbOpcode.MODULE_DATA -> {
                return new RdbEntry.ModuleRecord(skipModule());
            }
            case RdbOpcode.KEY_METADATA -> {
                return version >= RdbType.VALKEY_VERSION ? readSlotImport() : readKeyMetadata();
            }
            default -> {
                return key(opcode);
            }
        }
        return null;
    }

    private void end() {
        hasEnded = true;
        long computedChecksum = in.checksum();
        long storedChecksum = version >= CHECKSUM_VERSION ? in.littleEndian(Long.BYTES) : 0;
        hasChecksum = storedChecksum != 0;
        if (hasChecksum && storedChecksum != computedChecksum) {
            throw new MalformedBytes("it is damaged: its checksum does not match its content");
        }
        long length = in.position();
        StringBuilder trailingBytes = new StringBuilder();
        while (trailingBytes.length() <= END_MARK_BYTES && !in.isAtEnd()) {
            trailingBytes.append((char) in.u8());
        }
        if (!trailingBytes.isEmpty() && !trailingBytes.toString().matches("[0-9a-f]{" + END_MARK_BYTES + "}")) {
            throw new MalformedBytes("it continues after the end of the snapshot at byte " + length
                    + ": it is damaged, or an append-only file (AOF)");
        }
    }

    private void readProperty() {
        byte[] name = in.text(PROPERTY_BYTES_MAX);
        byte[] value = in.text(PROPERTY_BYTES_MAX);
        if (name != null && value != null && properties.size() < PROPERTIES_MAX) {
            properties.put(new String(name, StandardCharsets.UTF_8), new String(value, StandardCharsets.UTF_8));
        }
    }

    private RdbEntry readFunctionLibrary() {
        byte[] source = in.text(payloadBytesMax);
        return source == null
                ? new RdbEntry.Foreign("", "a library of functions that is too large")
                : new RdbEntry.Library(Value.ofOwned(source));
    }

    /// Skips the data of a module. Returns the name of the module's type, which is encoded in the upper 54 bits of
    /// its id.
    private String skipModule() {
        long id = in.number();
        valueSkipper.skipModuleFields();
        StringBuilder name = new StringBuilder();
        for (int i = 1; i <= MODULE_NAME_LETTERS; i++) {
            name.append(MODULE_LETTERS.charAt(
                    (int) (id >>> (Long.SIZE - i * MODULE_LETTER_BITS)) & (MODULE_LETTERS.length() - 1)));
        }
        return name.toString();
    }

    private RdbEntry readSlotImport() {
        in.skipText();
        in.skipEach(() -> in.skipNumbers(2));
        return new RdbEntry.Foreign("", "a migration of slots that was in progress");
    }

    /// Skips the metadata of a key, and reads the key itself, which follows immediately.
    private RdbEntry readKeyMetadata() {
        in.skipEach(() -> {
            in.skip(Integer.BYTES);
            valueSkipper.skipModuleFields();
        });
        RdbEntry keyEntry = key(in.u8());
        if (!(keyEntry instanceof RdbEntry.Stored(var stored))) {
            return keyEntry;
        }
        // Report the lost metadata first. The next call returns the key itself.
        pending = keyEntry;
        return new RdbEntry.Foreign(stored.key().toString(), "data that a module has attached to a key");
    }

    private RdbEntry key(int type) {
        // An expiry opcode applies only to the key that follows it.
        long end = expiresAt;
        expiresAt = DumpedKey.NEVER;
        byte[] name = in.text(NAME_BYTES_MAX);
        if (type == RdbType.MODULE) {
            return foreignEntry(name, "a value of the module type " + skipModule());
        }
        BytesWriter payload = new BytesWriter(Long.SIZE * 2);
        if (!copyValue(type, payload)) {
            return foreignEntry(name, "a value that is too large for the heap of this command; raise MURMUR_HEAP_MAX");
        } else if (name == null) {
            return foreignEntry(null, "a key that is too long");
        } else if (database < 0 || database >= Key.DATABASES) {
            return foreignEntry(name, "a database above 15");
        } else if (database == 0 && Key.isReserved(name)) {
            return foreignEntry(name, "a key that begins with bytes that Murmur reserves");
        }
        // Append the footer of a DUMP payload: the version and the checksum.
        payload.u8(version & 0xFF).u8(version >>> Byte.SIZE);
        payload.i64(Long.reverseBytes(Crc64.of(payload.buffer(), payload.size())));
        return new RdbEntry.Stored(
                new DumpedKey(Key.inDatabase((int) database, name), end, Value.ofOwned(payload.toByteArray())));
    }

    /// Copies the type and the value to `payload`. Returns false if the value is too large.
    private boolean copyValue(int type, BytesWriter payload) {
        if (HashTemplates.isReference(type, version)) {
            return templates.copyHash(type, payload);
        }
        in.startRecording(payload.u8(type), payloadBytesMax);
        valueSkipper.skip(type);
        return in.stopRecording();
    }

    private RdbEntry foreignEntry(byte @Nullable [] name, String reason) {
        String text = name == null ? "" : new String(name, StandardCharsets.UTF_8);
        return new RdbEntry.Foreign(database == 0 ? text : text + " (database " + database + ")", reason);
    }
}
