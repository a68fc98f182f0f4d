package io.murmur.watch;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.murmur.config.settings.PekkoSettings;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests that a node is notified when one of its actors or its actor system terminates.
class NodeGuardianTest {

    private static final long SECONDS_MAX = 30;

    private final BlockingQueue<String> lost = new LinkedBlockingQueue<>();
    private final ActorSystem<NodeGuardian.Command> system = ActorSystem.create(
            NodeGuardian.create(lost::add),
            "guarded",
            ConfigFactory.parseString("pekko.actor.provider = local")
                    .withFallback(PekkoSettings.requiredConfig())
                    .withFallback(ConfigFactory.load()));

    @AfterEach
    void end() {
        system.terminate();
    }

    private String told() throws InterruptedException {
        return String.valueOf(lost.poll(SECONDS_MAX, TimeUnit.SECONDS));
    }

    @Test
    void reportsEndOfActorSystem() throws Exception {
        // Start a child actor first, to be sure that the root actor is running.
        NodeGuardian.start(system, Behaviors.empty(), "idle", Props.empty());
        system.classicSystem().terminate();
        assertTrue(told().contains("its actor system has terminated"));
    }

    @Test
    void reportsEndOfActor() throws Exception {
        NodeGuardian.start(system, Behaviors.stopped(), "short", Props.empty());
        assertTrue(told().contains("the actor short has stopped"));
    }
}
