package io.murmur.messaging.monitor;

import io.murmur.bytes.BytesWriter;
import io.murmur.resp.Request;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.BitSet;
import java.util.HexFormat;

/// Builds consecutive lines of `MONITOR`, encoded as RESP status replies. Not thread-safe. A line has the format of
/// Redis:
///
/// ```
/// +1798569958.878964 [3 127.0.0.1:37096] "SET" "key" "two\nlines"
/// ```
///
/// Unlike Redis, this class shortens long commands, so that the cost of a line does not grow with its values.
public final class MonitorLines {

    static final int ARGUMENT_BYTES_MAX = 4 << 10;

    /// A line that has reached this length gets no further argument.
    static final int LINE_BYTES_SOFT = 32 << 10;

    private static final int MICROS_PER_SECOND = 1_000_000;
    private static final String ESCAPED = "\\\"\n\r\t\007\b";
    private static final String ESCAPES = "\\\"nrtab";
    private static final HexFormat HEX = HexFormat.of();

    private final BytesWriter out = new BytesWriter(128);
    private final Instant time;
    private int count;

    MonitorLines(Instant time) {
        this.time = time;
    }

    /// Adds the line of a command, without its [Secrets].
    ///
    /// @param client the address of the client, or `lua`
    public MonitorLines add(int database, String client, Request request) {
        int start = out.size();
        // The added second gives the fraction its leading zeros.
        String micros =
                Integer.toString(MICROS_PER_SECOND + time.getNano() / 1_000).substring(1);
        text("+" + time.getEpochSecond() + "." + micros + " [" + database + " " + client + "]");
        BitSet secrets = Secrets.find(request);
        int index = 0;
        for (; index < request.size() && out.size() - start < LINE_BYTES_SOFT; index++) {
            out.u8(' ').u8('"');
            if (secrets.get(index)) {
                text("(redacted)");
            } else {
                argument(request.bytesAt(index));
            }
            out.u8('"');
        }
        if (index < request.size()) {
            text(" \"... (" + (request.size() - index) + " more arguments)\"");
        }
        out.u8('\r').u8('\n');
        count++;
        return this;
    }

    private void argument(byte[] bytes) {
        int shown = Math.min(bytes.length, ARGUMENT_BYTES_MAX);
        for (int i = 0; i < shown; i++) {
            escape(bytes[i]);
        }
        if (shown < bytes.length) {
            text("... (" + (bytes.length - shown) + " more bytes)");
        }
    }

    private void escape(byte character) {
        if (character >= ' ' && character <= '~' && character != '\\' && character != '"') {
            out.u8(character);
            return;
        }
        int escape = ESCAPED.indexOf(character & 0xFF);
        if (escape >= 0) {
            out.u8('\\').u8(ESCAPES.charAt(escape));
        } else {
            out.u8('\\').u8('x').u8(HEX.toHighHexDigit(character)).u8(HEX.toLowHexDigit(character));
        }
    }

    private void text(String text) {
        out.raw(text.getBytes(StandardCharsets.US_ASCII));
    }

    /// Returns the length of all lines in bytes.
    public int size() {
        return out.size();
    }

    int count() {
        return count;
    }

    byte[] toByteArray() {
        return out.toByteArray();
    }
}
