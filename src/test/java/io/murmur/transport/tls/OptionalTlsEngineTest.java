package io.murmur.transport.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import org.junit.jupiter.api.Test;

/// Tests how the engine detects whether a connection uses TLS, and that plaintext passes unchanged with any buffer
/// size.
final class OptionalTlsEngineTest {

    private static SSLEngine jdkEngine(boolean isClient) throws Exception {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(isClient);
        return engine;
    }

    private static ByteBuffer text(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String textOf(ByteBuffer written) {
        return StandardCharsets.UTF_8.decode(written.duplicate().flip()).toString();
    }

    @Test
    void serverPassesPlainBytesBothWays() throws Exception {
        OptionalTlsEngine server = OptionalTlsEngine.server(jdkEngine(false));
        server.beginHandshake();
        assertEquals(HandshakeStatus.NEED_UNWRAP, server.getHandshakeStatus());
        ByteBuffer request = text("GET / HTTP/1.1");
        ByteBuffer heard = ByteBuffer.allocate(10);
        assertEquals(Status.BUFFER_UNDERFLOW, server.unwrap(text(""), heard).getStatus());
        SSLEngineResult first = server.unwrap(request, heard);
        assertEquals(HandshakeStatus.FINISHED, first.getHandshakeStatus());
        assertEquals(0, first.bytesConsumed());
        assertEquals(10, server.unwrap(request, heard).bytesConsumed());
        assertEquals(Status.BUFFER_OVERFLOW, server.unwrap(request, heard).getStatus());
        assertEquals("GET / HTTP", textOf(heard));
        heard.clear();
        assertEquals(4, server.unwrap(request, heard).bytesProduced());
        assertEquals("/1.1", textOf(heard));

        ByteBuffer said = ByteBuffer.allocate(100);
        assertEquals(8, server.wrap(text("HTTP/1.1"), said).bytesProduced());
        assertEquals("HTTP/1.1", textOf(said));
        assertFalse(server.isEncrypted());
    }

    @Test
    void serverRecognisesHelloThatArrivesInPieces() throws Exception {
        SSLEngine client = jdkEngine(true);
        ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(text(""), hello);
        hello.flip();
        OptionalTlsEngine server = OptionalTlsEngine.server(jdkEngine(false));
        ByteBuffer heard = ByteBuffer.allocate(server.getSession().getApplicationBufferSize());
        assertEquals(
                Status.BUFFER_UNDERFLOW, server.unwrap(hello.slice(0, 1), heard).getStatus());
        assertFalse(server.isEncrypted());
        server.unwrap(hello, heard);
        assertTrue(server.isEncrypted());
        assertEquals(HandshakeStatus.NEED_TASK, server.getHandshakeStatus());
        assertEquals(0, heard.position());
    }

    @Test
    void clientSendsPlaintextAfterEmptyHandshake() throws Exception {
        OptionalTlsEngine client = OptionalTlsEngine.plain(jdkEngine(true));
        client.beginHandshake();
        assertEquals(HandshakeStatus.NEED_WRAP, client.getHandshakeStatus());
        ByteBuffer said = ByteBuffer.allocate(3);
        ByteBuffer greeting = text("hello");
        assertEquals(HandshakeStatus.FINISHED, client.wrap(greeting, said).getHandshakeStatus());
        assertEquals(0, said.position());
        assertEquals(3, client.wrap(greeting, said).bytesConsumed());
        assertEquals("hel", textOf(said));
    }

    @Test
    void closesPlaintextConnectionImmediately() throws Exception {
        OptionalTlsEngine server = OptionalTlsEngine.server(jdkEngine(false));
        ByteBuffer any = ByteBuffer.allocate(10);
        server.unwrap(text("x"), any);
        server.closeOutbound();
        assertEquals(HandshakeStatus.NEED_WRAP, server.getHandshakeStatus());
        assertFalse(server.isOutboundDone());
        assertEquals(Status.CLOSED, server.wrap(text(""), any).getStatus());
        assertTrue(server.isOutboundDone());
        assertTrue(server.isInboundDone());
    }
}
