package io.murmur.backup.migrate.source;

import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.Resp;
import io.murmur.transport.redis.RespReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Acts as a replica of one Redis server, using `PSYNC`. A dedicated thread writes the snapshot and then the stream
/// of changes to disk as fast as they arrive, so that the server never has to buffer them. After a lost connection,
/// the link resumes at the same offset.
///
/// Redis must not rely on this replica:
///
/// - The link announces no port, so Sentinel cannot promote it.
/// - The link always acknowledges offset 0, so `WAIT` does not count it and `FAILOVER` does not choose it.
/// - The link disconnects when the server shuts down, because the server would otherwise wait for an acknowledgement.
public final class ReplicationLink implements AutoCloseable {

    private static final int BUFFER_BYTES = 64 << 10;
    private static final int END_MARKER_BYTES = 40;
    private static final long ACK_INTERVAL_MILLIS = 500;
    private static final int RECONNECT_ATTEMPTS_MAX = 60;
    private static final long PAUSE_MILLIS = 500;

    private final SourceServer server;
    private final Path directory;
    private final FileChannel snapshotFile;
    /// The queue on disk that holds the changes until they are applied.
    private final Spool spool;
    private final RespReader changeReader;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private String replicationId = "?";
    private long firstOffset;
    private volatile @Nullable RedisConnection connection;
    private volatile @Nullable String failureReason;
    private volatile long snapshotBytes;
    private volatile boolean hasSnapshot;
    private volatile boolean isStreaming;
    private volatile boolean isServerStopping;
    private volatile boolean isClosed;

    /// @param directory the directory for the temporary files that hold the snapshot and the changes
    public ReplicationLink(SourceServer server, Path directory) throws IOException {
        this.server = server;
        this.directory = directory;
        this.snapshotFile = Spool.openTemporaryFile(directory);
        this.spool = new Spool(directory);
        this.changeReader = new RespReader(spool);
    }

    /// Requests a snapshot, and starts the thread that receives it.
    ///
    /// @return null on success, or the error with which the server rejected the request
    public @Nullable String start() throws InterruptedException {
        try {
            // `PSYNC ? -1` asks for a snapshot. The expected reply is `+FULLRESYNC <replication id> <offset>`.
            String reply = requestSync(-1);
            String[] parts = reply.split(" ", -1);
            if (parts.length != 3 || !parts[0].equals("+FULLRESYNC")) {
                return reply.substring(1);
            }
            replicationId = parts[1];
            firstOffset = Long.parseLong(parts[2]);
        } catch (IOException closed) {
            // Some proxies close the connection when they receive an unknown command.
            return String.valueOf(closed.getMessage());
        }
        Thread.ofPlatform().name("murmur-import-link").daemon(true).start(this::run);
        return null;
    }

    private String requestSync(long offset) throws IOException, InterruptedException {
        String reply = sendPsync(offset);
        for (int attempt = 1; !isClosed && server.waitIfRetryable(reply.substring(1), attempt); attempt++) {
            disconnect();
            reply = sendPsync(offset);
        }
        return reply;
    }

    private String sendPsync(long offset) throws IOException {
        RedisConnection currentConnection = server.connect();
        connection = currentConnection;
        currentConnection.call("REPLCONF", "capa", "eof", "capa", "psync2");
        // Valkey 9 sends its new data types only to replicas that announce a matching version.
        currentConnection.call("REPLCONF", "version", "9.0.0");
        currentConnection.send(List.of("PSYNC", replicationId, Long.toString(offset)));
        return nextLine(currentConnection.input());
    }

    /// Returns the next line that is not empty. The server sends empty lines while it prepares a snapshot.
    private static String nextLine(RespReader in) throws IOException {
        String line = in.line();
        while (line.isEmpty()) {
            line = in.line();
        }
        return line;
    }

    private void run() {
        try {
            receiveSnapshot(input());
            isStreaming = true;
            hasSnapshot = true;
            Thread.startVirtualThread(this::acknowledgePeriodically);
            Thread.startVirtualThread(this::watchForShutdown);
            while (!isClosed) {
                receiveChanges();
                // Stay disconnected while the server shuts down, so that it does not wait for this replica.
                while (isServerStopping && !isClosed) {
                    Pause.millis(PAUSE_MILLIS);
                }
                reconnect();
            }
        } catch (UncheckedIOException full) {
            fail("its data cannot be written to " + directory + " (--spool): " + full.getCause());
        } catch (IOException | InterruptedException | NumberFormatException lost) {
            fail(lost.getMessage() + (hasSnapshot ? "" : "; see the log of Redis"));
        }
    }

    private void fail(String reason) {
        failureReason = reason;
        spool.fail(new IOException(reason));
        disconnect();
    }

    private RespReader input() throws IOException {
        RedisConnection currentConnection = connection;
        if (currentConnection == null) {
            throw new IOException("the connection is closed");
        }
        return currentConnection.input();
    }

    /// Receives the snapshot into [#snapshotFile]. The server either announces the length first, or streams the
    /// snapshot while creating it and ends it with a random marker.
    private void receiveSnapshot(RespReader in) throws IOException {
        String header = nextLine(in);
        if (!header.startsWith("$")) {
            throw new IOException("the server sent this instead of a snapshot: " + header);
        } else if (!header.startsWith("$EOF:")) {
            for (long length = Long.parseLong(header.substring(1)); snapshotBytes < length; ) {
                writeToSnapshot(in.read(buffer, 0, (int) Math.min(BUFFER_BYTES, length - snapshotBytes)));
            }
            return;
        }
        byte[] endMarker = header.substring("$EOF:".length()).getBytes(StandardCharsets.US_ASCII);
        // Keep the last bytes in the buffer until it is clear that they are not the marker. Only line feeds can follow
        // the marker (see `appendToSpool`), because the server sends changes only after an acknowledgement.
        for (int heldBackBytes = 0; ; ) {
            int filled = heldBackBytes + in.read(buffer, heldBackBytes, BUFFER_BYTES - heldBackBytes);
            int markerStart = findAtEnd(endMarker, filled);
            if (markerStart >= 0) {
                writeToSnapshot(markerStart);
                return;
            }
            heldBackBytes = Math.min(filled, END_MARKER_BYTES);
            writeToSnapshot(filled - heldBackBytes);
            System.arraycopy(buffer, filled - heldBackBytes, buffer, 0, heldBackBytes);
        }
    }

    /// Returns the position of `marker` in the buffer if at most line feeds follow it, and -1 otherwise.
    private int findAtEnd(byte[] marker, int filled) {
        int end = filled;
        while (end > 0 && buffer[end - 1] == '\n') {
            end--;
        }
        int start = end - marker.length;
        return start >= 0 && Arrays.equals(buffer, start, end, marker, 0, marker.length) ? start : -1;
    }

    private void writeToSnapshot(int count) {
        try {
            for (ByteBuffer bytes = ByteBuffer.wrap(buffer, 0, count); bytes.hasRemaining(); ) {
                snapshotFile.write(bytes);
            }
            snapshotBytes = snapshotFile.position();
        } catch (IOException full) {
            throw new UncheckedIOException(full);
        }
    }

    /// Appends incoming changes to the spool until the connection is lost or the link is closed.
    private void receiveChanges() {
        try {
            for (RespReader in = input(); !isClosed; ) {
                appendToSpool(in.read(buffer, 0, BUFFER_BYTES));
            }
        } catch (IOException _) {
            disconnect();
        }
    }

    private void appendToSpool(int count) {
        // FLUSHALL kills the process that has sent the snapshot. Redis then treats this replica as still waiting, and
        // can send it a line feed as a keepalive. That byte does not count towards the replication offset.
        int start = 0;
        while (start < count && buffer[start] == '\n' && spool.bytesWritten() == 0) {
            start++;
        }
        try {
            spool.append(buffer, start, count - start);
        } catch (IOException full) {
            throw new UncheckedIOException(full);
        }
    }

    private void reconnect() throws IOException, InterruptedException {
        for (int attempt = 1; !isClosed; attempt++) {
            String reply;
            try {
                reply = requestSync(receivedOffset() + 1);
            } catch (IOException unreachable) {
                reply = "-" + unreachable.getMessage();
            }
            if (reply.startsWith("+CONTINUE")) {
                // After a failover, the server announces a new replication id with `+CONTINUE <id>`.
                replicationId = reply.contains(" ") ? reply.split(" ", -1)[1] : replicationId;
                isStreaming = true;
                return;
            } else if (reply.startsWith("+")) {
                // The reply is `+FULLRESYNC`: the server cannot continue at the requested offset.
                throw new IOException("the connection was lost, and the changes since then are gone; Redis has"
                        + " restarted, or repl-backlog-size is too small");
            } else if (attempt == RECONNECT_ATTEMPTS_MAX) {
                throw new IOException("the connection was lost: " + reply.substring(1));
            }
            disconnect();
            Pause.millis(PAUSE_MILLIS);
        }
    }

    private void acknowledgePeriodically() {
        try {
            while (!isClosed && failureReason == null) {
                sendAcknowledgement();
                Pause.millis(ACK_INTERVAL_MILLIS);
            }
        } catch (InterruptedException _) {
            // Without acknowledgements, the server drops the connection, and the receiving thread handles that.
        }
    }

    private void watchForShutdown() {
        try (ShutdownProbe probe = new ShutdownProbe(server)) {
            while (!isClosed && failureReason == null) {
                isServerStopping = probe.isShuttingDown();
                RedisConnection currentConnection = connection;
                if (isServerStopping && currentConnection != null) {
                    currentConnection.close();
                }
                Pause.millis(PAUSE_MILLIS);
            }
        } catch (InterruptedException _) {
            isServerStopping = false;
        }
    }

    private void sendAcknowledgement() {
        RedisConnection currentConnection = connection;
        try {
            if (currentConnection != null && isStreaming) {
                currentConnection.send(List.of("REPLCONF", "ACK", "0"));
            }
        } catch (IOException _) {
            // The receiving thread gets an error too, and reconnects.
        }
    }

    private void disconnect() {
        RedisConnection currentConnection = connection;
        isStreaming = false;
        connection = null;
        if (currentConnection != null) {
            currentConnection.close();
        }
    }

    /// Throws if the link has failed permanently.
    public void requireAlive() throws CommandFailed {
        String reason = failureReason;
        if (reason != null) {
            throw replicationFailure(reason);
        }
    }

    /// Returns the replication offset after the last change that the server has made.
    public long currentOffset() throws CommandFailed, InterruptedException {
        long receivedOffset = receivedOffset();
        long offset = server.offset();
        requireContinuous(offset, receivedOffset);
        return offset;
    }

    /// Throws if an offset that the server has reported shows that the server has restarted. Another connection can
    /// see such an offset before this link notices the restart.
    ///
    /// @param receivedOffset the result of [#receivedOffset] from before the offset was requested
    public void requireContinuous(long offset, long receivedOffset) throws CommandFailed {
        if (offset < receivedOffset) {
            throw replicationFailure("Redis has restarted, and has lost changes");
        }
    }

    private CommandFailed replicationFailure(String reason) {
        return new CommandFailed(ExitCode.FAILURE, "the replication from " + server + " has failed: " + reason);
    }

    public SourceServer server() {
        return server;
    }

    /// Returns the number of snapshot bytes that have arrived.
    public long snapshotBytes() {
        return snapshotBytes;
    }

    public boolean hasSnapshot() {
        return hasSnapshot;
    }

    /// Returns the snapshot. May be called only after [#hasSnapshot] has returned true.
    public Snapshot snapshot() {
        return new Snapshot("the snapshot of " + server, snapshotFile);
    }

    /// Frees the disk space of the snapshot.
    public void dropSnapshot() throws IOException {
        snapshotFile.close();
    }

    /// Returns the replication offset up to which changes have arrived.
    public long receivedOffset() {
        return firstOffset + spool.bytesWritten();
    }

    /// Returns the replication offset after the command that [#next] returned last.
    public long position() {
        return firstOffset + changeReader.position();
    }

    /// Returns the next command of the stream. Blocks until the whole command has arrived.
    public Request next() throws CommandFailed {
        try {
            List<Reply> parts = Resp.elements(changeReader.readReply());
            if (parts.isEmpty() || !parts.stream().allMatch(Reply.Bulk.class::isInstance)) {
                throw replicationFailure("it has sent something that is not a command");
            }
            return Request.ofBytes(
                    parts.stream().map(word -> ((Reply.Bulk) word).bytes()).toArray(byte[][]::new));
        } catch (IOException lost) {
            throw replicationFailure(String.valueOf(lost.getMessage()));
        }
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        disconnect();
        spool.close();
        snapshotFile.close();
    }
}
