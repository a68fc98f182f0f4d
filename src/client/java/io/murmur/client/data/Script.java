package io.murmur.client.data;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// A Lua script with its hash. Create it once, and keep it in a constant.
public final class Script {
    private final String source;
    private final String sha1;

    private Script(String source, String sha1) {
        this.source = source;
        this.sha1 = sha1;
    }

    /// Creates a script. This does not contact the cluster.
    public static Script of(String source) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-1").digest(source.getBytes(StandardCharsets.UTF_8));
            return new Script(source, HexFormat.of().formatHex(hash));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /// Returns the Lua source.
    public String source() {
        return source;
    }

    /// Returns the hash by which the cluster knows the script.
    public String sha1() {
        return sha1;
    }
}
