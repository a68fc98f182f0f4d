package io.murmur.config;

import com.typesafe.config.ConfigUtil;

/// A variable such as `${?NAME}` that a configured value refers to, but that is unset or empty.
///
/// @param path the key or block whose value refers to the variable
/// @param name the name of the variable
/// @param effect how the missing variable changes the value
public record MissingVariable(String path, String name, Effect effect) {

    /// How a missing variable changes a value.
    public enum Effect {
        /// The value is dropped, so the default applies.
        DEFAULT,
        /// An earlier value in the configuration applies, which the variable would have replaced.
        EARLIER,
        /// The value is a string that lacks the variable's part.
        TEXT,
        /// The value is a list that lacks the variable's element.
        LIST
    }

    /// Returns the reason as a clause for use in a message.
    String reason() {
        return "the variable " + name + " is not set or empty";
    }

    /// Returns the warning for a value that is used despite the missing variable.
    public String warning() {
        return path
                + switch (effect) {
                    case DEFAULT -> " has its default";
                    case EARLIER -> " has the earlier value of the file";
                    case TEXT -> " lacks a part of its text";
                    case LIST -> " lacks an element";
                }
                + ", since " + reason();
    }

    /// Returns whether the affected value is the value of `key`.
    public boolean affects(String key) {
        return ConfigUtil.splitPath(path).equals(ConfigUtil.splitPath(key));
    }
}
