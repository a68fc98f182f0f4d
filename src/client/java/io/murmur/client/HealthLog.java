package io.murmur.client;

import io.murmur.client.ClientHealth.Status;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/// Logs each change of a client's [status][ClientHealth.Status] once. Used only on the network thread.
///
/// A status must last for about a second, so a connection that is reopened at once is not reported. A client that is
/// up from the start logs nothing.
final class HealthLog {
    private static final System.Logger LOG = System.getLogger(MurmurClient.class.getName());
    private static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int STEADY_SAMPLES = 6;

    private final String clientName;
    private final BiConsumer<Level, String> output;
    private Status logged = Status.UP;
    private Status latest = Status.UP;
    private long equalSamples;

    HealthLog(String clientName, BiConsumer<Level, String> output) {
        this.clientName = clientName;
        this.output = output;
    }

    /// Samples the health until the client is closed.
    static void start(String clientName, Caller caller) {
        // A log handler may block, so it must not run on the network thread.
        HealthLog log = new HealthLog(clientName, (level, text) -> caller.runCallback(() -> LOG.log(level, text)));
        caller.loop().repeat(() -> log.sample(caller.health()), SAMPLE_NANOS);
    }

    void sample(ClientHealth health) {
        equalSamples = health.status() == latest ? equalSamples + 1 : 1;
        latest = health.status();
        if (latest == logged || equalSamples < STEADY_SAMPLES) {
            return;
        }
        logged = latest;
        switch (latest) {
            case UP -> write(Level.INFO, "is connected to the cluster", health);
            case MINORITY -> write(Level.WARNING, "reaches only a minority of the cluster", health);
            case UNREACHABLE -> write(Level.WARNING, "cannot reach the cluster, and keeps trying", health);
            case REFUSED -> write(Level.ERROR, "is refused by the cluster, and keeps trying", health);
            case CLOSED -> {}
        }
    }

    private void write(Level level, String change, ClientHealth health) {
        output.accept(level, "The client " + clientName + " " + change + ": " + health.detail());
    }
}
