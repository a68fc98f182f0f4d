package io.murmur.load.cache;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/// Creates `SET` commands for keys that were never written before, with incompressible values. Thread-safe.
final class NewKeys {

    /// The number of the first key. It gives all names the same length.
    private static final long FIRST = 1_000_000_000;

    /// An encoded command, and the bytes of its key's name and value.
    static final class Write {
        final byte[] command;
        final int bytes;

        private Write(byte[] command, int bytes) {
            this.command = command;
            this.bytes = bytes;
        }
    }

    private final String namespace;
    private final int valueBytesMin;
    private final int valueBytesMax;
    private final AtomicLong next = new AtomicLong(FIRST);

    NewKeys(String namespace, int valueBytesMin, int valueBytesMax) {
        this.namespace = namespace;
        this.valueBytesMin = valueBytesMin;
        this.valueBytesMax = valueBytesMax;
    }

    String namespace() {
        return namespace;
    }

    Write next() {
        String name = namespace + ":" + next.getAndIncrement();
        byte[] value = new byte[ThreadLocalRandom.current().nextInt(valueBytesMin, valueBytesMax + 1)];
        ThreadLocalRandom.current().nextBytes(value);
        byte[] head = ("*3\r\n$3\r\nSET\r\n$" + name.length() + "\r\n" + name + "\r\n$" + value.length + "\r\n")
                .getBytes(StandardCharsets.US_ASCII);
        ByteArrayOutputStream command = new ByteArrayOutputStream(head.length + value.length + 2);
        command.writeBytes(head);
        command.writeBytes(value);
        command.write('\r');
        command.write('\n');
        return new Write(command.toByteArray(), name.length() + value.length);
    }
}
