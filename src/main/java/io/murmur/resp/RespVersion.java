package io.murmur.resp;

/// The version of RESP in which replies are encoded. Requests have the same format in both versions.
public enum RespVersion {
    RESP2(2),
    RESP3(3);

    private final int number;

    RespVersion(int number) {
        this.number = number;
    }

    /// Returns the version number that `HELLO` uses.
    public int number() {
        return number;
    }
}
