package io.murmur.load.programs;

import java.util.Locale;

/// The programs, and what their libraries promise.
enum Program {
    SIDEKIQ(Delivery.POPPED),
    BULLMQ(Delivery.RESERVED),
    CELERY(Delivery.POPPED),
    RQ(Delivery.POPPED),
    LARAVEL(Delivery.RESERVED),
    RAILS_CACHE(Delivery.DIRECT),
    DJANGO(Delivery.DIRECT),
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
    LETTUCE_SENTINEL(Delivery.DIRECT);

    /// How work reaches the one who does it.
    enum Delivery {
        /// The program does the work itself.
        DIRECT,
        /// A job stays at the server until it is done, so none may be lost.
        RESERVED,
        /// A pop removes the job. It is lost if a connection breaks before the worker has it, or has registered it.
        POPPED,
        /// A message is not stored. Subscribers miss what is under way when a node dies.
        PUBLISHED
    }

    private final Delivery delivery;

    Program(Delivery delivery) {
        this.delivery = delivery;
    }

    Delivery delivery() {
        return delivery;
    }

    /// Whether it finds its node through Sentinel's protocol, without a load balancer.
    boolean usesSentinel() {
        return name().endsWith("_SENTINEL");
    }

    /// The name on the command line and in the start script.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
