package io.murmur.server.http;

import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.machine.Key;
import java.util.HexFormat;

/// Formats keys and values as printable text. Printable ASCII characters stay as they are. The backslash and all
/// other bytes become `\xNN`.
final class Preview {

    private static final int BYTES_MAX = 64;
    private static final int PRINTABLE_FIRST = 0x20;
    private static final int PRINTABLE_LAST = 0x7E;

    private Preview() {}

    /// Formats the first [#BYTES_MAX] bytes.
    static String of(byte[] bytes) {
        return text(bytes, Math.min(bytes.length, BYTES_MAX));
    }

    /// Formats a key, followed by its database unless that is database 0.
    static String of(Key key) {
        if (key.isElementRow()) {
            return of(key.owner()) + " (element " + of(key.elementId()) + ")";
        }
        String name = ofName(key);
        return key.database() == 0 ? name : name + " (database " + key.database() + ")";
    }

    /// Formats a key whose replicas differ. A hidden row is followed by what it stores.
    static String of(ComparedReplicas.DifferingKey differing) {
        String purpose = differing.hiddenPurpose();
        return purpose == null ? of(differing.key()) : (ofName(differing.key()) + " (" + purpose + ")").strip();
    }

    /// Formats a key without its database.
    static String ofName(Key key) {
        return text(key.name(), key.name().length);
    }

    private static String text(byte[] bytes, int length) {
        StringBuilder text = new StringBuilder(length);
        for (int i = 0; i < length; i++) {
            int unsignedByte = bytes[i] & 0xFF;
            if (unsignedByte < PRINTABLE_FIRST || unsignedByte > PRINTABLE_LAST || unsignedByte == '\\') {
                text.append("\\x").append(HexFormat.of().toHexDigits((byte) unsignedByte));
            } else {
                text.append((char) unsignedByte);
            }
        }
        return text.toString();
    }
}
