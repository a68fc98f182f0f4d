package io.murmur.membership.peers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Reads the kernel's table of TCP connections (on Linux `/proc/net/tcp`, see proc(5)).
final class TcpTable {

    /// An established connection.
    ///
    /// @param retransmissions how many times in a row the oldest unacknowledged data has been retransmitted
    /// @param inode the inode that identifies the socket
    record Connection(int remotePort, int retransmissions, String inode) {}

    private static final List<Path> FILES = List.of(Path.of("/proc/self/net/tcp"), Path.of("/proc/self/net/tcp6"));
    private static final String STATE_ESTABLISHED = "01";
    private static final int REMOTE_ADDRESS_COLUMN = 2;
    private static final int STATE_COLUMN = 3;
    private static final int RETRANSMISSIONS_COLUMN = 6;
    private static final int INODE_COLUMN = 9;
    private static final int HEXADECIMAL = 16;

    private TcpTable() {}

    /// Returns the established connections of this network namespace, or an empty list if the system has no such
    /// table.
    static List<Connection> read() throws IOException {
        List<Connection> connections = new ArrayList<>();
        for (Path file : FILES) {
            if (Files.isReadable(file)) {
                connections.addAll(parse(Files.readAllLines(file)));
            }
        }
        return connections;
    }

    /// Parses the table. Addresses are hexadecimal: `0100007F:1CD4` is 127.0.0.1, port 7380.
    ///
    /// @param lines the lines of the table, including the header
    static List<Connection> parse(List<String> lines) {
        return lines.stream()
                .skip(1)
                .map(line -> line.strip().split("\\s+", -1))
                .filter(fields -> fields.length > INODE_COLUMN && fields[STATE_COLUMN].equals(STATE_ESTABLISHED))
                .map(fields -> new Connection(
                        parseHex(fields[REMOTE_ADDRESS_COLUMN].substring(
                                fields[REMOTE_ADDRESS_COLUMN].indexOf(':') + 1)),
                        parseHex(fields[RETRANSMISSIONS_COLUMN]),
                        fields[INODE_COLUMN]))
                .toList();
    }

    private static int parseHex(String digits) {
        return Integer.parseInt(digits, HEXADECIMAL);
    }
}
