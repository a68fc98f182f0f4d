package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.client.reply.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SubscriptionTest {
    @Test
    void reportsGapsInOrderAndSurvivesSubscriberExceptions() {
        List<String> heard = new ArrayList<>();
        Deque<Runnable> tasks = new ArrayDeque<>();
        Subscriber subscriber = new Subscriber() {
            @Override
            public void onMessage(Message message) {
                heard.add(message.channel());
                throw new IllegalStateException("the subscriber of this test always fails");
            }

            @Override
            public void onGap() {
                heard.add("gap");
            }
        };
        Subscription subscription = new Subscription(subscriber, tasks::add, _ -> {});
        subscription.reportGap();
        subscription.reportGap();
        subscription.deliver(new Message("large", Reply.string(new byte[33 << 20])));
        subscription.deliver(new Message("dropped", Reply.NULL));
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
        assertEquals(List.of("gap", "large", "gap"), heard);
    }
}
