package io.murmur.leaderless.value;

/// The phrases with which `murmur explain` describes the parts of a data type. In a phrase, `%s` stands for a number
/// with its noun, such as "2 writers".
///
/// @param written describes the content of one event
/// @param noun the noun for one event, in the singular
/// @param alone describes a key that has only such events
/// @param beside describes the contribution of such events to a plain value
/// @param shown describes an event that readers see
/// @param hidden describes an event that cannot be combined with the key's value
public record PartWords(String written, String noun, String alone, String beside, String shown, String hidden) {

    /// The default phrases.
    static final PartWords DEFAULT = new PartWords(
            "addition",
            "addition",
            "made of %s",
            "the contribution of %s",
            "is added",
            "hidden: the value is something else");

    private String format(String template, long eventCount) {
        return template.formatted(eventCount + " " + noun + (eventCount == 1 ? "" : "s"));
    }

    /// Describes a key that consists of the given number of events.
    public String alone(long eventCount) {
        return format(alone, eventCount);
    }

    /// Describes the contribution of the given number of events to a plain value.
    public String beside(long eventCount) {
        return format(beside, eventCount);
    }
}
