package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/// Tests sessions and read modes against a fake node.
@Timeout(120)
final class LocalReadsTest {

    @Test
    void olderClusterRefusesLocalReadsAndNeverSeesTheirCommands() throws IOException {
        try (ScriptedNode node = new ScriptedNode(command -> command.contains("EXEC") ? "*1\r\n:1\r\n" : null);
                MurmurClient db = node.connect("")) {
            for (Executable use :
                    List.<Executable>of(db::localSession, db::staleReads, () -> db.staleReads(Duration.ofSeconds(1)))) {
                NotExecutedException refusal = assertThrows(NotExecutedException.class, use);
                assertEquals("NOTSUPPORTED", refusal.errorCode());
                assertTrue(String.valueOf(refusal.getMessage()).contains("Upgrade all its nodes"));
            }

            assertEquals("OK", db.linearizableReads().get("key"));
            db.transaction(tx -> tx.get("key"));

            assertEquals(0, node.count("KV.READS") + node.count("KV.SESSION"));
        }
    }

    @Test
    void readsThatMustBeFreshOverrideAStaleNamespace() throws IOException {
        try (ScriptedNode node = new ScriptedNode(command -> command.contains("EXEC") ? "*1\r\n:1\r\n" : null)) {
            node.readsStale();
            try (MurmurClient db = node.connect("&near-cache=1MiB")) {
                db.get("key");
                db.get("key");
                assertEquals(List.of(2L, 0L), List.of(node.count("GET"), node.count("KV.READS")));

                db.transaction(tx -> tx.get("key"));
                db.pipeline().get("key").join();
                db.linearizableReads().async().get("key").join();

                assertEquals(3, node.count("KV.READS", "LINEARIZABLE"));
            }
        }
    }

    @Test
    void eachCommandOfASessionCarriesTheTokenOfThePreviousOne() throws IOException {
        AtomicInteger tokens = new AtomicInteger();
        List<String> seen = new CopyOnWriteArrayList<>();
        try (ScriptedNode node = new ScriptedNode(command -> {
            if (command.contains("BEGIN") || command.contains("GET")) {
                seen.add(command.getLast());
            }
            return command.contains("TOKEN") ? "+t" + tokens.getAndIncrement() + "\r\n" : null;
        })) {
            node.readsStale();
            try (MurmurClient db = node.connect("&max-in-flight=4")) {
                Session session = db.localSession("imported");
                List<CompletableFuture<?>> reads = IntStream.range(0, 50)
                        .<CompletableFuture<?>>mapToObj(i -> session.async().get("k" + i))
                        .toList();
                session.get("k50");
                reads.forEach(CompletableFuture::join);

                // The first BEGIN validates the token, and exchanges it for one of this cluster.
                assertEquals("imported", seen.removeFirst());
                assertEquals(
                        IntStream.rangeClosed(0, 50)
                                .boxed()
                                .flatMap(i -> Stream.of("t" + i, "k" + i))
                                .toList(),
                        seen);
                assertEquals("t51", session.token());
            }
        }
    }

    @Test
    void badUseIsRefused() throws IOException {
        try (ScriptedNode node = new ScriptedNode(_ -> null)) {
            MurmurClient db = node.connect("");
            Session session = db.session();
            assertThrows(IllegalArgumentException.class, () -> db.staleReads(Duration.ZERO));
            assertThrows(IllegalArgumentException.class, () -> db.staleReads(Duration.ofDays(2)));
            assertThrows(IllegalArgumentException.class, () -> db.call("KV.READS", "STALE"));
            assertThrows(IllegalArgumentException.class, () -> session.async().call("BLPOP", "jobs", 0));

            db.close();

            assertThrows(CompletionException.class, session.async().get("key")::join);
            assertThrows(NotExecutedException.class, () -> session.get("key"));
        }
    }
}
