package io.murmur.bytes;

/// Removes byte order marks from the text of a user's file. Some editors put this invisible character at the start of
/// every file that they save.
public final class ByteOrderMark {

    private static final String MARK = "\uFEFF";

    private ByteOrderMark() {}

    /// Removes one mark from the start of `text`. Later marks are kept, because they may be part of a password.
    public static String removeLeading(String text) {
        return text.startsWith(MARK) ? text.substring(MARK.length()) : text;
    }

    /// Removes all marks from `text`.
    public static String removeAll(String text) {
        return text.replace(MARK, "");
    }
}
