package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;
import java.util.Map;
import java.util.TreeMap;

/// Stores the hash templates of a Redis 8.10 snapshot file. A template is a list of field names that several compact
/// hashes share. Each template appears once, before the keys.
///
/// This class converts a hash that refers to a template into a self-contained payload, like the output of `DUMP`.
final class HashTemplates {

    /// The marker for field names that are stored as a listpack. With [#NAMES_PLAIN], they are stored as a count
    /// followed by the strings.
    static final int NAMES_PACKED = 0;

    static final int NAMES_PLAIN = 1;

    private static final int TEMPLATE_HEAP_BYTES = 128;

    /// @param names the field names, encoded as in the file
    private record Template(long fields, Value names) {}

    private final RdbFileInput in;
    private final int bytesMax;
    private final Map<Long, Template> templatesById = new TreeMap<>();
    private int templateBytes;

    /// @param bytesMax the size limit for one payload, and also for all templates together
    HashTemplates(RdbFileInput in, int bytesMax) {
        this.in = in;
        this.bytesMax = bytesMax;
    }

    static boolean isReference(int type, int version) {
        return version < RdbType.VALKEY_VERSION
                && (type == RdbType.HASH_COMPACT_LISTPACK_REFERENCE || type == RdbType.HASH_COMPACT_REFERENCE);
    }

    /// Reads one template, which consists of an id, a count and the field names.
    void readTemplate() {
        long id = in.number();
        long fields = in.number();
        BytesWriter names = new BytesWriter(Long.SIZE);
        if (!copyTexts(fields, names, bytesMax - templateBytes)) {
            throw new MalformedBytes(
                    "it has too many hash templates for the heap of this command; raise MURMUR_HEAP_MAX");
        } else if (fields == 0
                || templatesById.put(id, new Template(fields, Value.ofOwned(names.toByteArray()))) != null) {
            throw in.damaged("an empty or repeated hash template");
        }
        templateBytes += TEMPLATE_HEAP_BYTES + names.size();
    }

    /// Reads a hash, and writes its type and value to `payload`. Returns false if the hash is too large.
    boolean copyHash(int type, BytesWriter payload) {
        if (type == RdbType.HASH_COMPACT_REFERENCE) {
            return copyTexts(writeNames(in.number(), payload.u8(RdbType.HASH_COMPACT)), payload, bytesMax);
        }
        byte[] values = in.text(bytesMax);
        if (values != null) {
            writeNames(readTemplateId(values), payload.u8(RdbType.HASH_COMPACT_LISTPACK));
            DumpWriter.writeText(Value.ofOwned(values), payload);
        }
        return values != null;
    }

    private long readTemplateId(byte[] values) {
        try {
            return Numbers.parseLong(new Listpack(values).requireNext());
        } catch (MalformedBytes _) {
            throw in.damaged("a compact hash that names no template");
        }
    }

    /// Writes the field names of a template to `payload`, and returns their number.
    private long writeNames(long id, BytesWriter payload) {
        Template template = templatesById.get(id);
        if (template == null) {
            throw in.damaged("a compact hash whose template is missing");
        }
        DumpWriter.writeLength(template.fields(), payload.u8(NAMES_PLAIN));
        payload.raw(template.names().bytes());
        return template.fields();
    }

    /// Copies `count` strings from the file to `out` without decoding them. Returns false if `out` would exceed
    /// `limit` bytes.
    private boolean copyTexts(long count, BytesWriter out, int limit) {
        in.startRecording(out, limit);
        for (long remaining = count; remaining != 0; remaining--) {
            in.skipText();
        }
        return in.stopRecording();
    }
}
