package io.murmur.cli.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import io.murmur.config.settings.LogSettings;
import org.slf4j.LoggerFactory;

/// Configures Logback from a node's log settings. Before that, `logback.xml` applies, which writes text to standard
/// error.
public final class LogSetup {

    private static final String MURMUR_LOGGER = "io.murmur";

    private LogSetup() {}

    /// Applies the settings to the log of this process.
    public static void apply(LogSettings settings) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            apply(settings, context);
        }
    }

    static void apply(LogSettings settings, LoggerContext context) {
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(toLogbackLevel(settings.levelOfLibraries()));
        context.getLogger(MURMUR_LOGGER).setLevel(toLogbackLevel(settings.level()));
        switch (settings.format()) {
            case TEXT -> {
                // Already set by `logback.xml`.
            }
            case JSON -> {
                ConsoleAppender<ILoggingEvent> console = createJsonAppender(context);
                root.detachAndStopAllAppenders();
                root.addAppender(console);
            }
        }
    }

    private static ConsoleAppender<ILoggingEvent> createJsonAppender(LoggerContext context) {
        JsonEncoder encoder = new JsonEncoder();
        encoder.setContext(context);
        encoder.setWithSequenceNumber(false);
        encoder.setWithNanoseconds(false);
        encoder.setWithContext(false);
        // Log only the formatted message, not the template and its arguments.
        encoder.setWithMessage(false);
        encoder.setWithArguments(false);
        encoder.setWithFormattedMessage(true);
        encoder.start();
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setContext(context);
        console.setName("json");
        console.setTarget("System.err");
        console.setEncoder(encoder);
        console.start();
        return console;
    }

    private static Level toLogbackLevel(LogSettings.Level level) {
        return switch (level) {
            case ERROR -> Level.ERROR;
            case WARN -> Level.WARN;
            case INFO -> Level.INFO;
            case DEBUG -> Level.DEBUG;
            case TRACE -> Level.TRACE;
        };
    }
}
