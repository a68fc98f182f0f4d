package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.durable.Texts;
import org.jspecify.annotations.Nullable;

/// The addresses of a node for clients. Other nodes pass them on to their own clients.
///
/// @param host the advertised name or address, usable by clients
/// @param redisPort 1 to 65535
/// @param httpPort 1 to 65535
public record ClientEndpoints(String host, int redisPort, int httpPort) {

    private static final int HOST_LENGTH_MAX = 253;
    private static final int PORT_MAX = 65_535;

    /// Validates the addresses.
    ///
    /// @throws IllegalArgumentException if clients could not use them; the message says what is allowed
    public ClientEndpoints {
        String validationError = validationError(host, redisPort, httpPort);
        if (validationError != null) {
            throw new IllegalArgumentException(validationError);
        }
    }

    private static @Nullable String validationError(String host, int redisPort, int httpPort) {
        if (host.isEmpty()
                || host.length() > HOST_LENGTH_MAX
                || !host.chars().allMatch(ClientEndpoints::isHostCharacter)) {
            return "the advertised host is \"" + host.replaceAll("\\p{Cntrl}", "?") + "\"; it must have 1 to "
                    + HOST_LENGTH_MAX + " printable ASCII characters without spaces";
        } else if (!isPort(redisPort) || !isPort(httpPort)) {
            return "the advertised ports are " + redisPort + " and " + httpPort + "; ports are from 1 to " + PORT_MAX;
        }
        return null;
    }

    /// Returns whether a host may contain `character`. Redis clients receive hosts in multi-line text, so line breaks
    /// and similar characters are not allowed.
    private static boolean isHostCharacter(int character) {
        return character > ' ' && character < 0x7F;
    }

    private static boolean isPort(int port) {
        return port > 0 && port <= PORT_MAX;
    }

    void writeTo(BytesWriter out) {
        Texts.write(out, host);
        out.u16(redisPort).u16(httpPort);
    }

    static ClientEndpoints readFrom(BytesReader in) {
        String host = Texts.read(in);
        int redisPort = in.u16();
        int httpPort = in.u16();
        String validationError = validationError(host, redisPort, httpPort);
        if (validationError != null) {
            throw new MalformedBytes(validationError);
        }
        return new ClientEndpoints(host, redisPort, httpPort);
    }
}
