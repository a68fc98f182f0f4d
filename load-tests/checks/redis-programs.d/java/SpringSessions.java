import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.session.data.redis.RedisIndexedSessionRepository;
import org.springframework.session.data.redis.config.annotation.web.http.EnableRedisIndexedHttpSession;
import org.springframework.session.events.AbstractSessionEvent;

/// Spring Session with its index and its events. It switches keyspace events on by itself, with CONFIG SET.
final class SpringSessions {
    private static final String USER = FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME;

    /// Without the cleanup task, no client reads expired keys, so the server has to expire them itself.
    @EnableRedisIndexedHttpSession(cleanupCron = "-")
    static class Application {}

    private final Set<String> events = ConcurrentHashMap.newKeySet();
    private final Deque<String> saved = new ArrayDeque<>();
    private RedisIndexedSessionRepository sessions;

    void main() throws Exception {
        Evidence.noteVersion("Spring Session", Session.class);
        var context = new AnnotationConfigApplicationContext();
        context.registerBean(LettuceConnectionFactory.class, () -> new LettuceConnectionFactory("127.0.0.1", Evidence.PORT));
        context.register(Application.class);
        context.addApplicationListener(event -> {
            if (event instanceof AbstractSessionEvent heard) {
                hear(heard.getClass().getSimpleName(), heard.getSession().getAttribute(USER));
            }
        });
        context.refresh();
        sessions = context.getBean(RedisIndexedSessionRepository.class);
        Evidence.run(this::check, List.of(this::takeTurn));
    }

    private void hear(String event, String user) {
        events.add(event + " " + user);
        if (event.equals("SessionExpiredEvent") && user.startsWith("brief-")) {
            Evidence.note("done " + user);
        }
    }

    private void awaitEvent(String event) {
        Evidence.await(event, () -> events.contains(event));
    }

    private String create(String user, int seconds) {
        var session = sessions.createSession();
        session.setAttribute(USER, user);
        session.setMaxInactiveInterval(Duration.ofSeconds(seconds));
        sessions.save(session);
        return session.getId();
    }

    private void check(String user) {
        String id = create(user, 600);
        awaitEvent("SessionCreatedEvent " + user);
        var session = sessions.findById(id);
        String changed = session.changeSessionId();
        session.setAttribute("cart", "tea");
        sessions.save(session);
        Evidence.expect("the session by its old id", null, sessions.findById(id));
        Evidence.expect("an attribute", "tea", sessions.findById(changed).getAttribute("cart"));
        Evidence.expect("sessions of the user", Set.of(changed), sessions.findByPrincipalName(user).keySet());
        sessions.deleteById(changed);
        awaitEvent("SessionDeletedEvent " + user);
        create(user, 2);
        awaitEvent("SessionExpiredEvent " + user);
        Evidence.expect("sessions that are left", Set.of(), sessions.findByPrincipalName(user).keySet());
    }

    private void takeTurn(int turn) {
        create("brief-" + turn, 2);
        Evidence.note("accepted brief-" + turn);
        saved.add(create("lasting-" + turn, 3_600));
        if (saved.size() > 20) {
            Evidence.expect("an acknowledged session is there", true, sessions.findById(saved.remove()) != null);
        }
        Evidence.pause(100);
    }
}
