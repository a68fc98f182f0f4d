package io.murmur.resp;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import java.util.ArrayList;
import java.util.List;

/// The binary format in which nodes send replies to each other and store them on disk. Unlike the protocol for
/// clients, this format preserves every case of [Reply].
public final class ReplyFormat {

    /// The maximum nesting depth of a reply. Input that is nested more deeply is corrupt.
    private static final int DEPTH_MAX = 16;

    private static final int INT = 1;
    private static final int REAL = 2;
    private static final int SIMPLE = 3;
    private static final int FAILURE = 4;
    private static final int TRUE = 5;
    private static final int FALSE = 6;
    private static final int NULL = 7;
    private static final int NULL_ARRAY = 8;
    private static final int VERBATIM = 9;
    private static final int ARRAY = 10;
    private static final int SET = 11;
    private static final int MAP = 12;
    private static final int BULK = 13;

    /// A one-byte encoding of `OK`. It is the reply to most writes, and every replica reads and stores it.
    private static final int OK = 14;

    private ReplyFormat() {}

    public static void write(Reply reply, BytesWriter out) {
        switch (reply) {
            case Reply.Int(var value) -> out.u8(INT).i64(value);
            case Reply.Real(var value) -> out.u8(REAL).i64(Double.doubleToRawLongBits(value));
            case Reply.Simple _ when reply.equals(Replies.OK) -> out.u8(OK);
            case Reply.Simple(var text) -> text(SIMPLE, text, out);
            case Reply.Failure(var code, var message) -> {
                text(FAILURE, code, out);
                out.bytes(ReplyText.encode(message));
            }
            case Reply.Bool(var value) -> out.u8(value ? TRUE : FALSE);
            case Reply.Null _ -> out.u8(NULL);
            case Reply.NullArray _ -> out.u8(NULL_ARRAY);
            case Reply.Verbatim(var text) -> text(VERBATIM, text, out);
            case Reply.Array(var elements) -> elements(ARRAY, elements, out);
            case Reply.Set(var elements) -> elements(SET, elements, out);
            case Reply.Map(var elements) -> elements(MAP, elements, out);
            case Reply.Bulk bulk -> out.u8(BULK).shared(bulk.bytes());
        }
    }

    private static void text(int tag, String text, BytesWriter out) {
        out.u8(tag).bytes(ReplyText.encode(text));
    }

    private static void elements(int tag, List<Reply> elements, BytesWriter out) {
        out.u8(tag).varint(elements.size());
        elements.forEach(element -> write(element, out));
    }

    public static Reply read(BytesReader in) {
        return read(in, 0);
    }

    private static Reply read(BytesReader in, int depth) {
        int tag = in.u8();
        return switch (tag) {
            case INT -> new Reply.Int(in.i64());
            case REAL -> new Reply.Real(Double.longBitsToDouble(in.i64()));
            case OK -> Replies.OK;
            case SIMPLE -> new Reply.Simple(text(in));
            case FAILURE -> new Reply.Failure(text(in), text(in));
            case TRUE -> new Reply.Bool(true);
            case FALSE -> new Reply.Bool(false);
            case NULL -> Replies.NULL;
            case NULL_ARRAY -> Replies.NULL_ARRAY;
            case VERBATIM -> new Reply.Verbatim(text(in));
            case ARRAY -> new Reply.Array(elements(in, depth));
            case SET -> new Reply.Set(elements(in, depth));
            case MAP -> toMap(elements(in, depth));
            case BULK -> Reply.bulk(in.bytes());
            default -> throw new MalformedBytes("unknown reply type " + tag);
        };
    }

    private static String text(BytesReader in) {
        return ReplyText.decode(in.bytes());
    }

    private static Reply toMap(List<Reply> elements) {
        if (elements.size() % 2 != 0) {
            throw new MalformedBytes("a map reply has a name without a value");
        }
        return new Reply.Map(elements);
    }

    private static List<Reply> elements(BytesReader in, int depth) {
        if (depth == DEPTH_MAX) {
            throw new MalformedBytes("a reply is nested too deeply");
        }
        // Each element takes at least one byte, so a corrupt count cannot cause a huge allocation.
        int count = in.count(in.remaining());
        List<Reply> elements = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            elements.add(read(in, depth + 1));
        }
        return elements;
    }
}
