package io.murmur.access;

import io.murmur.resp.CommandTable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// The command table of this release, which a process reads once. It defines the commands and categories that
/// permission rules refer to.
public final class KnownCommands {

    public static final CommandTable TABLE = read();

    private KnownCommands() {}

    private static CommandTable read() {
        try (InputStream in = CommandTable.class.getResourceAsStream(CommandTable.RESOURCE)) {
            if (in == null) {
                throw new IOException("the jar has no " + CommandTable.RESOURCE);
            }
            return CommandTable.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
