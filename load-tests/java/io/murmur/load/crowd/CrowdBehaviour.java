package io.murmur.load.crowd;

import java.nio.charset.StandardCharsets;

/// The behaviour of the clients in a crowd. Only clients that wait for something read replies.
enum CrowdBehaviour {
    /// The clients send HELLO and stay connected.
    IDLE("idle", 1, true),
    /// The clients connect, send HELLO and disconnect immediately, as often as possible.
    STORM("storm", 1, false),
    /// The clients stop sending in the middle of a value.
    HALF("half a command", 1, true),
    /// The clients announce the maximum number of arguments, and send all but the last.
    LONG("endless command", 20, true),
    /// The clients request a large value repeatedly, and do not read the replies.
    DEAF("reading nothing", 100, true),
    /// The clients subscribe to one channel and read its messages.
    SUBSCRIBED("subscribed", 1, true),
    /// The clients subscribe to the same channel and also to a busy one, and read nothing.
    SLOW("slow subscribers", 100, true),
    /// The clients block on a list that stays empty.
    BLOCKED("blocked", 10, true);

    /// The key that [#DEAF] clients request.
    static final String LARGE_KEY = "crowd:large";

    static final int LARGE_BYTES = 64 * 1024;

    private static final int HALF_BYTES = 4 * 1024;
    private static final int ARGUMENTS = 65_536;
    private static final int QUESTIONS = 200;

    private final String label;
    private final int share;
    private final boolean staying;

    CrowdBehaviour(String label, int share, boolean staying) {
        this.label = label;
        this.share = share;
        this.staying = staying;
    }

    String label() {
        return label;
    }

    /// Returns the size of this crowd, given the number of idle clients. A crowd is smaller if its clients cost the
    /// server more.
    int sizeOf(int idle) {
        return Math.max(1, idle / share);
    }

    /// Returns whether the clients stay connected. Otherwise new clients replace them immediately.
    boolean isStaying() {
        return staying;
    }

    boolean reads() {
        return this == SUBSCRIBED || this == BLOCKED;
    }

    /// Returns all bytes that each client sends.
    byte[] words() {
        String text = switch (this) {
            case IDLE, STORM -> "*2\r\n$5\r\nHELLO\r\n$1\r\n3\r\n";
            case SUBSCRIBED -> "SUBSCRIBE " + Publisher.NEWS + "\r\n";
            case SLOW -> "SUBSCRIBE " + Publisher.NEWS + " " + Publisher.BUSY + "\r\n";
            case BLOCKED -> "BLPOP crowd:jobs 0\r\n";
            case HALF -> "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1048576\r\n" + "x".repeat(HALF_BYTES);
            case LONG -> "*" + ARGUMENTS + "\r\n$4\r\nMGET\r\n" + "$1\r\nk\r\n".repeat(ARGUMENTS - 2);
            case DEAF -> ("*2\r\n$3\r\nGET\r\n$" + LARGE_KEY.length() + "\r\n" + LARGE_KEY + "\r\n").repeat(QUESTIONS);
        };
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
