package io.murmur.transport.redis;

import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/// A blocking RESP2 connection to Redis or to a Redis port of Murmur. One thread may receive replies while other
/// threads send commands.
public final class RedisConnection implements Closeable {

    /// The connect timeout, and the default read timeout. It is twice the time after which a node replies with an
    /// error.
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    private static final int BUFFER_BYTES = 64 << 10;
    /// The number of bytes that fit into a socket's buffers. Writing this much does not block, even if the server
    /// does not read.
    private static final int NONBLOCKING_WRITE_BYTES = 8 << 10;

    private final Socket socket = new Socket();
    private final RespReader in;
    private final OutputStream out;

    /// Connects to a port on the loopback address, without logging in.
    public RedisConnection(int port) throws IOException {
        this(port, RedisLogin.NONE);
    }

    /// Connects to a port on the loopback address, and logs in.
    public RedisConnection(int port, RedisLogin login) throws IOException {
        this(InetAddress.getLoopbackAddress().getHostAddress(), port, login, DEFAULT_TIMEOUT);
    }

    /// Connects and logs in.
    ///
    /// @param timeout the timeout for each read; zero for no timeout
    /// @throws LoginRefused if the server rejects the user or the password
    public RedisConnection(String host, int port, RedisLogin login, Duration timeout) throws IOException {
        try {
            socket.connect(new InetSocketAddress(host, port), (int) DEFAULT_TIMEOUT.toMillis());
            socket.setTcpNoDelay(true);
            socket.setSoTimeout((int) timeout.toMillis());
            SSLContext tls = login.tls();
            Socket dataSocket = tls == null ? socket : startTls(socket, tls, host);
            in = new RespReader(dataSocket.getInputStream());
            out = new BufferedOutputStream(dataSocket.getOutputStream(), BUFFER_BYTES);
            logIn(login);
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    private static Socket startTls(Socket plainSocket, SSLContext tls, String host) throws IOException {
        SSLSocket dataSocket =
                (SSLSocket) tls.getSocketFactory().createSocket(plainSocket, host, plainSocket.getPort(), true);
        SSLParameters parameters = dataSocket.getSSLParameters();
        // This makes the JDK check that the certificate matches the host name. It does not involve HTTP.
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        dataSocket.setSSLParameters(parameters);
        dataSocket.startHandshake();
        return dataSocket;
    }

    private void logIn(RedisLogin login) throws IOException {
        String user = login.user();
        String password = login.password();
        if (password != null
                && (user == null ? call("AUTH", password) : call("AUTH", user, password))
                        instanceof Reply.Failure refusal) {
            throw new LoginRefused(refusal.text());
        }
    }

    /// Sends a command, and reads its reply.
    public Reply call(String... arguments) throws IOException {
        send(List.of(arguments));
        return receive();
    }

    public void send(List<String> command) throws IOException {
        write(List.of(Request.of(command.toArray(String[]::new))));
    }

    /// Sends commands as a pipeline, and passes each reply to `replies` as it arrives.
    public void sendPipeline(List<Request> requests, Consumer<Reply> replies) throws IOException {
        if (requests.stream().mapToLong(Request::weight).sum() <= NONBLOCKING_WRITE_BYTES) {
            write(requests);
        } else {
            // Write on another thread to avoid a deadlock: a server stops reading commands while its replies are
            // unread.
            Thread.startVirtualThread(() -> writeIgnoringErrors(requests));
        }
        for (int i = 0; i < requests.size(); i++) {
            replies.accept(receive());
        }
    }

    private void writeIgnoringErrors(List<Request> requests) {
        try {
            write(requests);
        } catch (IOException _) {
            // The thread that reads the replies gets an error too.
        }
    }

    /// Sends commands without reading their replies.
    public synchronized void write(List<Request> requests) throws IOException {
        for (Request request : requests) {
            writeHeader('*', request.size());
            for (int i = 0; i < request.size(); i++) {
                writeHeader('$', request.bytesAt(i).length);
                out.write(request.bytesAt(i));
                out.write('\r');
                out.write('\n');
            }
        }
        out.flush();
    }

    private void writeHeader(char typeMarker, int number) throws IOException {
        out.write((typeMarker + Integer.toString(number) + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    /// Reads a reply in RESP2.
    public Reply receive() throws IOException {
        return in.readReply();
    }

    /// Returns the reader of the incoming bytes, for data that is not a reply, such as a snapshot.
    public RespReader input() {
        return in;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException _) {
            // The socket is no longer used, so the error does not matter.
        }
    }
}
