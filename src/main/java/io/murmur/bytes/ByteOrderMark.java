package io.murmur.bytes;

import java.nio.charset.StandardCharsets;

/// Removes byte order marks from the text of a user's file. Some editors put this invisible character at the start of
/// every file that they save.
public final class ByteOrderMark {

    private static final String MARK = "\uFEFF";

    /// The three bytes of the mark in UTF-8, each as one character.
    private static final String MARK_AS_LATIN_1 =
            new String(MARK.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);

    private ByteOrderMark() {}

    /// Removes one mark from the start of `text`. Later marks are kept, because they may be part of a password.
    public static String removeLeading(String text) {
        return text.startsWith(MARK) ? text.substring(MARK.length()) : text;
    }

    /// Removes all marks from `text`.
    public static String removeAll(String text) {
        return text.replace(MARK, "");
    }

    /// Removes all UTF-8 marks from text that was decoded as ISO 8859-1.
    public static String removeAllFromLatin1(String text) {
        return text.replace(MARK_AS_LATIN_1, "");
    }
}
