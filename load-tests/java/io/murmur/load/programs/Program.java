package io.murmur.load.programs;

import java.util.List;
import java.util.Locale;

/// The programs under test, each with the delivery guarantee of its library.
public enum Program {
    SIDEKIQ(Delivery.POPPED),
    BULLMQ(Delivery.RESERVED),
    CELERY(Delivery.POPPED),
    RQ(Delivery.POPPED),
    LARAVEL(Delivery.RESERVED),
    RAILS_CACHE(Delivery.DIRECT),
    DJANGO(Delivery.DIRECT),
    KEYV(Delivery.DIRECT),
    SPRING_SESSION(Delivery.PUBLISHED),
    SOCKET_IO(Delivery.PUBLISHED),
    SHEDLOCK(Delivery.DIRECT),
    REDISSON(Delivery.DIRECT),
    REDIS_PY_LOCK(Delivery.DIRECT),
    REDLOCK(Delivery.DIRECT),
    RATE_LIMITER(Delivery.DIRECT),
    SIDEKIQ_SENTINEL(Delivery.POPPED),
    IOREDIS_SENTINEL(Delivery.DIRECT),
    REDIS_PY_SENTINEL(Delivery.DIRECT),
    LETTUCE_SENTINEL(Delivery.DIRECT),
    JEDIS_SENTINEL(Delivery.DIRECT),
    REDISSON_SENTINEL(Delivery.DIRECT),
    NODE_REDIS_SENTINEL(Delivery.DIRECT),
    PREDIS_SENTINEL(Delivery.DIRECT),
    GLIDE_CLUSTER(Delivery.DIRECT),
    GLIDE_LIST(Delivery.DIRECT);

    /// How a job or message is delivered to the process that handles it.
    enum Delivery {
        /// The program does the work itself.
        DIRECT,
        /// A job stays at the server until it is done, so none may be lost.
        RESERVED,
        /// A pop removes the job. It is lost if a connection breaks before the worker has it, or has registered it.
        POPPED,
        /// A message is not stored. Subscribers miss the messages that are in flight when a node dies.
        PUBLISHED
    }

    private final Delivery delivery;

    Program(Delivery delivery) {
        this.delivery = delivery;
    }

    Delivery delivery() {
        return delivery;
    }

    /// Returns whether the program finds a node by itself, without a load balancer.
    boolean findsNodes() {
        return name().endsWith("_SENTINEL") || this == GLIDE_CLUSTER || this == GLIDE_LIST;
    }

    /// Returns whether the program can also execute the requests of the [LeaderlessDrill].
    boolean takesRequests() {
        return List.of(RAILS_CACHE, DJANGO, KEYV, SPRING_SESSION, RATE_LIMITER).contains(this);
    }

    /// Returns the name on the command line and in the start script.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
