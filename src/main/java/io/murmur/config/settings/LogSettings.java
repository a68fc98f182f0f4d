package io.murmur.config.settings;

/// The content and format of the log (`murmur.log`).
///
/// @param level the level for Murmur's own messages
/// @param levelOfLibraries the level for messages of Pekko, Netty and other libraries
public record LogSettings(Format format, Level level, Level levelOfLibraries) {

    /// The format of a log line.
    public enum Format {
        /// Plain text.
        TEXT,
        /// A JSON object.
        JSON
    }

    /// The lowest severity that is logged.
    public enum Level {
        ERROR,
        WARN,
        INFO,
        DEBUG,
        TRACE
    }
}
