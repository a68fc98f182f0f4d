package io.murmur.messaging.pubsub;

import io.murmur.resp.GlobPattern;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The number of subscribers that one node has for each topic. Not thread-safe.
final class TopicCounts {

    private final Map<Topic, Integer> counts = new LinkedHashMap<>();
    private final Map<Topic, GlobPattern> patterns = new LinkedHashMap<>();

    private final Map<Topic.Kind, Integer> topicsPerKind = new EnumMap<>(Topic.Kind.class);

    /// Returns the number of topics of a kind that have subscribers.
    int size(Topic.Kind kind) {
        return topicsPerKind.getOrDefault(kind, 0);
    }

    int countOf(Topic topic) {
        return counts.getOrDefault(topic, 0);
    }

    void set(Topic topic, int count) {
        // The number of topics changes only if the count goes from zero to positive, or back.
        topicsPerKind.merge(topic.kind(), Integer.signum(count) - Integer.signum(countOf(topic)), Integer::sum);
        if (count == 0) {
            counts.remove(topic);
            patterns.remove(topic);
        } else if (counts.put(topic, count) == null && topic.kind() == Topic.Kind.PATTERN) {
            patterns.put(topic, new GlobPattern(topic.name().bytes()));
        }
    }

    /// Returns all topics that have subscribers.
    Set<Topic> topics() {
        return Collections.unmodifiableSet(counts.keySet());
    }

    /// Returns the topics whose subscribers receive the messages of `channel`: first the channel itself, then
    /// matching patterns.
    List<Topic> matching(Topic channel) {
        List<Topic> found = new ArrayList<>();
        if (counts.containsKey(channel)) {
            found.add(channel);
        }
        if (channel.kind() == Topic.Kind.CHANNEL) {
            patterns.forEach((topic, pattern) -> {
                if (pattern.matches(channel.name().bytes())) {
                    found.add(topic);
                }
            });
        }
        return found;
    }

    /// Returns the number of deliveries that a message on `channel` causes.
    long receivers(Topic channel) {
        long sum = 0;
        for (Topic topic : matching(channel)) {
            sum += countOf(topic);
        }
        return sum;
    }
}
