package io.murmur.resp;

import io.murmur.bytes.BytesWriter;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/// Converts losslessly between bytes and the text of a status reply, an error or a verbatim string.
///
/// Such text is normally UTF-8, but a script may return any bytes. Decoding maps each byte that is not valid UTF-8 to
/// a lone low surrogate from U+DC80 to U+DCFF, which valid UTF-8 never produces. Encoding maps the surrogate back to
/// the original byte.
public final class ReplyText {

    private static final int ESCAPE_BASE = 0xDC00;
    private static final int ESCAPE_MIN = 0xDC80;
    private static final int ESCAPE_MAX = 0xDCFF;
    private static final char REPLACEMENT = 0xFFFD;

    private ReplyText() {}

    public static String decode(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        // Fast path: Java replaces invalid bytes with U+FFFD, so a text without it was valid.
        if (text.indexOf(REPLACEMENT) < 0) {
            return text;
        }
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        // The decoder stops at each invalid byte. Escape that byte, and continue.
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) (ESCAPE_BASE + Byte.toUnsignedInt(in.get())));
        }
        return out.flip().toString();
    }

    public static byte[] encode(String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        if (!hasEscape(text)) {
            return utf8;
        }
        BytesWriter out = new BytesWriter(utf8.length);
        text.codePoints().forEachOrdered(codePoint -> {
            if (isEscape(codePoint)) {
                out.u8(codePoint - ESCAPE_BASE);
            } else {
                out.raw(Character.toString(codePoint).getBytes(StandardCharsets.UTF_8));
            }
        });
        return out.toByteArray();
    }

    private static boolean hasEscape(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (isEscape(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isEscape(int codePoint) {
        return codePoint >= ESCAPE_MIN && codePoint <= ESCAPE_MAX;
    }
}
