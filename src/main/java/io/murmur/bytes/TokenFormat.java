package io.murmur.bytes;

import java.util.Base64;
import java.util.zip.CRC32C;

/// The format of an opaque token, which a client receives and later sends back. A token is the Base64 of a format
/// number, a payload and a checksum. The checksum detects accidental damage, but not forgery.
///
/// @param number the format number. Tokens with another number are rejected
/// @param name the name of the token in error messages
/// @param source the command that returns the token
public record TokenFormat(int number, String name, String source) {

    private static final int CHARACTERS_MAX = 4 * 1024 * 1024;

    /// Starts a token. The caller writes the payload and then calls [#finish].
    public BytesWriter begin() {
        return new BytesWriter(256).u8(number);
    }

    /// Appends the checksum, and returns the token as Base64.
    public byte[] finish(BytesWriter token) {
        token.i32(checksum(token.buffer(), token.size()));
        return Base64.getUrlEncoder().withoutPadding().encode(token.toByteArray());
    }

    /// Decodes a token, and returns a reader for its payload.
    ///
    /// @throws MalformedBytes if the token is damaged or has another format
    public BytesReader read(byte[] token) {
        byte[] bytes = decodeBase64(token);
        int payloadEnd = bytes.length - Integer.BYTES;
        if (payloadEnd <= 0 || new BytesReader(bytes).skip(payloadEnd).i32() != checksum(bytes, payloadEnd)) {
            throw damaged();
        }
        BytesReader in = new BytesReader(bytes, 0, payloadEnd);
        int format = in.u8();
        if (format != number) {
            throw new MalformedBytes(name + " has format " + format + ", which this version does not know");
        }
        return in;
    }

    private byte[] decodeBase64(byte[] token) {
        if (token.length > CHARACTERS_MAX) {
            throw new MalformedBytes(name + " is too long");
        }
        try {
            return Base64.getUrlDecoder().decode(token);
        } catch (IllegalArgumentException _) {
            throw damaged();
        }
    }

    private MalformedBytes damaged() {
        return new MalformedBytes(name + " is damaged: pass exactly what " + source + " returned, unchanged");
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
