package io.murmur.lab.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class SupervisorTest {

    private final Supervisor.Messages messages = new Supervisor.Messages("Ready and linked.", _ -> "");

    @Test
    void readyMessageIsFollowedByTheWarningOfTheSetUp() {
        assertEquals("Ready and linked.", messages.after(CompletableFuture.completedFuture("")));
        assertEquals("Ready and linked.\nNo zones.", messages.after(CompletableFuture.completedFuture("No zones.")));
    }

    @Test
    void failedSetUpGivesItsCauseInsteadOfTheReadyMessage() {
        String message = messages.after(CompletableFuture.failedFuture(new IOException("the link was refused")));

        assertEquals(
                "The nodes are running, but their set-up has failed: the link was refused",
                message.lines().findFirst().orElseThrow());
    }
}
