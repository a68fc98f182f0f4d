package io.murmur.transport.tls;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// An `SSLEngine` that supports both encrypted and plain connections, for libraries that require an engine for every
/// connection.
///
/// On a server, the first bytes decide. If they begin a TLS handshake, the wrapped engine handles the connection.
/// Otherwise all bytes pass through unchanged, after this engine has reported an empty handshake. A client decides
/// before it connects.
///
/// Not thread-safe while undecided. This is sufficient, because only one thread reads a connection.
public final class OptionalTlsEngine extends SSLEngine {

    private static final int HANDSHAKE_RECORD = 0x16;
    private static final int MAJOR_VERSION = 0x03;

    /// The states of a connection:
    ///
    /// - Undecided -> Encrypted or Greeting: the first bytes have arrived.
    /// - Greeting -> Open: the empty handshake of a plain connection has been reported.
    /// - Open -> Closing -> Closed: this side closes the connection.
    private enum State {
        UNDECIDED,
        ENCRYPTED,
        GREETING,
        OPEN,
        CLOSING,
        CLOSED
    }

    private final SSLEngine delegate;
    private final Consumer<SSLException> onFailure;
    private State state;
    private boolean inboundClosed;
    private boolean hasFailed;

    private OptionalTlsEngine(SSLEngine delegate, State state, Consumer<SSLException> onFailure) {
        super(delegate.getPeerHost(), delegate.getPeerPort());
        this.delegate = delegate;
        this.state = state;
        this.onFailure = onFailure;
    }

    /// Returns an engine for an incoming connection that may be encrypted or plain.
    ///
    /// @param delegate a new engine in server mode
    public static OptionalTlsEngine server(SSLEngine delegate) {
        return new OptionalTlsEngine(delegate, State.UNDECIDED, _ -> {});
    }

    /// Returns an engine that passes all bytes through unchanged.
    ///
    /// @param delegate a new engine, of which only the settings are used
    public static OptionalTlsEngine plain(SSLEngine delegate) {
        return new OptionalTlsEngine(delegate, State.GREETING, _ -> {});
    }

    /// Returns an engine that requires TLS and reports why a connection failed. Some libraries do not report this
    /// themselves.
    ///
    /// @param delegate a new engine
    /// @param onFailure called at most once, on the connection's thread
    public static OptionalTlsEngine encrypted(SSLEngine delegate, Consumer<SSLException> onFailure) {
        return new OptionalTlsEngine(delegate, State.ENCRYPTED, onFailure);
    }

    @Override
    public SSLEngineResult unwrap(ByteBuffer source, ByteBuffer[] targets, int offset, int length) throws SSLException {
        if (state == State.UNDECIDED) {
            detectProtocol(source);
        }
        return switch (state) {
            case UNDECIDED -> result(Status.BUFFER_UNDERFLOW, 0, 0);
            case ENCRYPTED -> reportingFailure(() -> delegate.unwrap(source, targets, offset, length));
            case GREETING -> finishEmptyHandshake();
            case OPEN, CLOSING -> passThrough(source, targets, offset, length);
            case CLOSED -> result(Status.CLOSED, 0, 0);
        };
    }

    /// A call of the wrapped engine.
    private interface EngineCall {
        SSLEngineResult call() throws SSLException;
    }

    private SSLEngineResult reportingFailure(EngineCall engineCall) throws SSLException {
        try {
            return engineCall.call();
        } catch (SSLException cause) {
            if (!hasFailed) {
                hasFailed = true;
                onFailure.accept(cause);
            }
            throw cause;
        }
    }

    /// Chooses between TLS and a plain connection. TLS begins with the bytes 0x16 0x03. The state stays undecided
    /// while too few bytes have arrived.
    private void detectProtocol(ByteBuffer source) {
        int start = source.position();
        if (source.hasRemaining() && source.get(start) != HANDSHAKE_RECORD) {
            state = State.GREETING;
        } else if (source.remaining() > 1) {
            state = source.get(start + 1) == MAJOR_VERSION ? State.ENCRYPTED : State.GREETING;
        }
    }

    private SSLEngineResult passThrough(ByteBuffer source, ByteBuffer[] targets, int offset, int length) {
        if (inboundClosed) {
            return result(Status.CLOSED, 0, 0);
        }
        if (!source.hasRemaining()) {
            return result(Status.BUFFER_UNDERFLOW, 0, 0);
        }
        int copiedBytes = 0;
        for (int i = offset; i < offset + length; i++) {
            copiedBytes += copyBytes(source, targets[i]);
        }
        // The source has bytes, so if none was copied, the targets are full.
        return result(copiedBytes == 0 ? Status.BUFFER_OVERFLOW : Status.OK, copiedBytes, copiedBytes);
    }

    @Override
    public SSLEngineResult wrap(ByteBuffer[] sources, int offset, int length, ByteBuffer target) throws SSLException {
        return switch (state) {
            case UNDECIDED -> result(Status.OK, 0, 0);
            case ENCRYPTED -> reportingFailure(() -> delegate.wrap(sources, offset, length, target));
            case GREETING -> finishEmptyHandshake();
            case OPEN -> {
                int copiedBytes = 0;
                for (int i = offset; i < offset + length; i++) {
                    copiedBytes += copyBytes(sources[i], target);
                }
                yield result(Status.OK, copiedBytes, copiedBytes);
            }
            case CLOSING, CLOSED -> {
                state = State.CLOSED;
                yield result(Status.CLOSED, 0, 0);
            }
        };
    }

    private SSLEngineResult finishEmptyHandshake() {
        state = State.OPEN;
        return new SSLEngineResult(Status.OK, HandshakeStatus.FINISHED, 0, 0);
    }

    private static int copyBytes(ByteBuffer source, ByteBuffer target) {
        int count = Math.min(source.remaining(), target.remaining());
        target.put(target.position(), source, source.position(), count);
        target.position(target.position() + count);
        source.position(source.position() + count);
        return count;
    }

    private SSLEngineResult result(Status status, int consumed, int produced) {
        return new SSLEngineResult(status, getHandshakeStatus(), consumed, produced);
    }

    @Override
    public HandshakeStatus getHandshakeStatus() {
        return switch (state) {
            case UNDECIDED -> HandshakeStatus.NEED_UNWRAP;
            case ENCRYPTED -> delegate.getHandshakeStatus();
            case GREETING, CLOSING -> HandshakeStatus.NEED_WRAP;
            case OPEN, CLOSED -> HandshakeStatus.NOT_HANDSHAKING;
        };
    }

    @Override
    public void beginHandshake() throws SSLException {
        if (state == State.ENCRYPTED) {
            delegate.beginHandshake();
        }
    }

    @Override
    public @Nullable Runnable getDelegatedTask() {
        return state == State.ENCRYPTED ? delegate.getDelegatedTask() : null;
    }

    @Override
    public void closeInbound() throws SSLException {
        inboundClosed = true;
        if (state == State.ENCRYPTED) {
            delegate.closeInbound();
        }
    }

    /// A plain connection has no close message. So its inbound side also counts as done once this side has closed.
    @Override
    public boolean isInboundDone() {
        return state == State.ENCRYPTED ? delegate.isInboundDone() : inboundClosed || state == State.CLOSED;
    }

    @Override
    public void closeOutbound() {
        if (state == State.ENCRYPTED) {
            delegate.closeOutbound();
        } else if (state != State.CLOSED) {
            state = State.CLOSING;
        }
    }

    @Override
    public boolean isOutboundDone() {
        return state == State.ENCRYPTED ? delegate.isOutboundDone() : state == State.CLOSED;
    }

    /// Returns whether this connection is known to be encrypted.
    public boolean isEncrypted() {
        return state == State.ENCRYPTED;
    }

    @Override
    public SSLSession getSession() {
        return delegate.getSession();
    }

    @Override
    public @Nullable SSLSession getHandshakeSession() {
        return delegate.getHandshakeSession();
    }

    @Override
    public SSLParameters getSSLParameters() {
        return delegate.getSSLParameters();
    }

    @Override
    public void setSSLParameters(SSLParameters parameters) {
        delegate.setSSLParameters(parameters);
    }

    @Override
    public @Nullable String getApplicationProtocol() {
        return delegate.getApplicationProtocol();
    }

    @Override
    public @Nullable String getHandshakeApplicationProtocol() {
        return delegate.getHandshakeApplicationProtocol();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return delegate.getSupportedCipherSuites();
    }

    @Override
    public String[] getEnabledCipherSuites() {
        return delegate.getEnabledCipherSuites();
    }

    @Override
    public void setEnabledCipherSuites(String[] suites) {
        delegate.setEnabledCipherSuites(suites);
    }

    @Override
    public String[] getSupportedProtocols() {
        return delegate.getSupportedProtocols();
    }

    @Override
    public String[] getEnabledProtocols() {
        return delegate.getEnabledProtocols();
    }

    @Override
    public void setEnabledProtocols(String[] protocols) {
        delegate.setEnabledProtocols(protocols);
    }

    @Override
    public void setUseClientMode(boolean mode) {
        delegate.setUseClientMode(mode);
    }

    @Override
    public boolean getUseClientMode() {
        return delegate.getUseClientMode();
    }

    @Override
    public void setNeedClientAuth(boolean need) {
        delegate.setNeedClientAuth(need);
    }

    @Override
    public boolean getNeedClientAuth() {
        return delegate.getNeedClientAuth();
    }

    @Override
    public void setWantClientAuth(boolean want) {
        delegate.setWantClientAuth(want);
    }

    @Override
    public boolean getWantClientAuth() {
        return delegate.getWantClientAuth();
    }

    @Override
    public void setEnableSessionCreation(boolean flag) {
        delegate.setEnableSessionCreation(flag);
    }

    @Override
    public boolean getEnableSessionCreation() {
        return delegate.getEnableSessionCreation();
    }
}
