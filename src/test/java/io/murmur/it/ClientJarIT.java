package io.murmur.it;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;

/// The packaged Java client neither needs nor hides the Netty of a program.
final class ClientJarIT {

    private static final String OWN_NETTY = "io/murmur/client/internal/shaded/io/netty/";

    @Test
    void usesOnlyItsOwnCopyOfNetty() throws IOException {
        try (JarFile jar = new JarFile("target/client/murmur-client.jar")) {
            assertNotNull(jar.getEntry(OWN_NETTY + "channel/MultiThreadIoEventLoopGroup.class"));
            for (JarEntry entry : Collections.list(jar.entries())) {
                if (entry.getName().endsWith(".class")) {
                    assertTrue(entry.getName().startsWith("io/murmur/client/"), entry.getName());
                    assertFalse(textOf(jar, entry).replace(OWN_NETTY, "").contains("io/netty/"), entry.getName());
                }
            }
        }
    }

    private static String textOf(JarFile jar, JarEntry entry) throws IOException {
        try (InputStream in = jar.getInputStream(entry)) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }
}
