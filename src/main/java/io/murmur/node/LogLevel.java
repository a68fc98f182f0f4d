package io.murmur.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.slf4j.LoggerFactory;

/// Changes the level of Murmur's own log messages in this process.
final class LogLevel {

    private LogLevel() {}

    static void set(String name) {
        if (LoggerFactory.getLogger("io.murmur") instanceof Logger logger) {
            logger.setLevel(Level.valueOf(name));
        }
    }
}
