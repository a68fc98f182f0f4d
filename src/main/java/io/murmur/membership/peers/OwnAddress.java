package io.murmur.membership.peers;

import io.murmur.server.http.HttpServer;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.StatusJson;
import io.murmur.transport.tls.ServerTls;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.HexFormat;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;

/// Detects another process with this node's identity. It sends an HTTP request to the address that other nodes have
/// for this node, and checks which process replies.
///
/// This check matters for a process that was started at another address with a copy of the node's data. No other node
/// sends heartbeats to that process, so no other node could report the duplicate to it.
public final class OwnAddress {

    private static final int TIMEOUT_MILLIS = 1_000;

    private final URI serverUri;
    private final @Nullable ServerTls tls;
    private final String node;
    private final String boot;

    /// @param host the host under which other nodes know this node
    /// @param httpPort the port of the HTTP server
    /// @param node the node id in the data directory
    /// @param boot the random number that identifies this process
    /// @param tls null if the HTTP server does not use TLS
    public OwnAddress(String host, int httpPort, long node, long boot, @Nullable ServerTls tls) {
        this.tls = tls;
        this.serverUri = URI.create((tls == null ? "http://" : "https://") + host + ":" + httpPort);
        this.node = HexFormat.of().toHexDigits(node);
        this.boot = HexFormat.of().toHexDigits(boot);
    }

    /// Returns an error message if another process replies with this node's identity. Returns null if this process
    /// replies or if there is no reply. Blocks for up to about two seconds.
    public @Nullable String findDuplicate() {
        try {
            HttpURLConnection health = openConnection("/health/live");
            // This call throws if the request has failed. getHeaderField() would return null instead, as if the first
            // release had replied.
            health.getResponseCode();
            String processHeader = health.getHeaderField(HttpServer.PROCESS_HEADER);
            health.disconnect();
            // The header begins with the node id and ends with the boot number. The first release does not send it.
            return processHeader == null
                    ? findDuplicateOfFirstRelease()
                    : messageIfDuplicate(processHeader.startsWith(node), processHeader.endsWith(boot));
        } catch (IOException unreachable) {
            return null;
        }
    }

    /// Checks a process of the first release. That release reports its identity only at `/status`, and requires no
    /// password there.
    private @Nullable String findDuplicateOfFirstRelease() throws IOException {
        HttpURLConnection status = openConnection("/status");
        try (InputStream body = status.getInputStream()) {
            NodeStatus.Self remote = StatusJson.read(body.readAllBytes()).node();
            return messageIfDuplicate(remote.id().equals(node), remote.boot().equals(boot));
        } finally {
            status.disconnect();
        }
    }

    private HttpURLConnection openConnection(String path) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) serverUri.resolve(path).toURL().openConnection();
        if (tls != null && connection instanceof HttpsURLConnection encrypted) {
            encrypted.setSSLSocketFactory(tls.certificates().context().getSocketFactory());
        }
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        return connection;
    }

    private @Nullable String messageIfDuplicate(boolean isSameNode, boolean isSameProcess) {
        return isSameNode && !isSameProcess
                ? "another process runs as this node at " + serverUri.getAuthority()
                        + ", where the other nodes expect it: this process has a copy of its data directory. Delete the"
                        + " copy; to move a node, stop it before you copy its data directory"
                : null;
    }
}
