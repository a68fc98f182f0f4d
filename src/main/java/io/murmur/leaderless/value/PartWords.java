package io.murmur.leaderless.value;

/// The phrases with which `murmur explain` describes the parts of a data type. `%s` stands for the number of events.
///
/// @param written the content of one event
/// @param source what one event is called, in the singular
/// @param alone describes a key that has only such events
/// @param beside describes what such events add to a plain value
/// @param fate describes an event that readers see
/// @param hidden describes an event beside a value that it cannot be combined with
public record PartWords(String written, String source, String alone, String beside, String fate, String hidden) {

    /// The default phrases.
    static final PartWords PLAIN = new PartWords(
            "addition", "addition", "made of %s", "what %s gave", "is added", "hidden: the value is something else");

    private String count(String sentence, long events) {
        return sentence.formatted(events + " " + source + (events == 1 ? "" : "s"));
    }

    /// Describes a key that consists of this many events.
    public String alone(long events) {
        return count(alone, events);
    }

    /// Describes what this many events add to a value.
    public String beside(long events) {
        return count(beside, events);
    }
}
