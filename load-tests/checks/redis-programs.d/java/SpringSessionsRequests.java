import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.MapSession;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.session.data.redis.RedisIndexedSessionRepository;
import org.springframework.session.data.redis.RedisSessionMapper;
import org.springframework.session.data.redis.RedisSessionRepository;
import org.springframework.session.data.redis.config.annotation.web.http.EnableRedisIndexedHttpSession;
import org.springframework.session.events.AbstractSessionEvent;

/// Both repositories of Spring Session, for the drill in leaderless namespaces.
final class SpringSessionsRequests {
    private static final String USER = FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME;
    private static final int HOUR = 3_600;

    @EnableRedisIndexedHttpSession
    static class Application {}

    private final Set<String> events = ConcurrentHashMap.newKeySet();
    private RedisIndexedSessionRepository indexed;

    void main() throws Exception {
        Evidence.noteVersion("Spring Session", Session.class);
        var context = new AnnotationConfigApplicationContext();
        context.registerBean(
                LettuceConnectionFactory.class, () -> new LettuceConnectionFactory("127.0.0.1", Evidence.PORT));
        context.register(Application.class);
        context.addApplicationListener(event -> {
            if (event instanceof AbstractSessionEvent heard) {
                events.add(heard.getClass().getSimpleName() + " "
                        + heard.getSession().getAttribute(USER));
            }
        });
        context.refresh();
        indexed = context.getBean(RedisIndexedSessionRepository.class);
        var plain = new RedisSessionRepository(indexed.getSessionRedisOperations());
        plain.setRedisKeyNamespace("spring:plain");
        plain.setRedisSessionMapper(mapper());
        indexed.setRedisSessionMapper(mapper());
        Evidence.serve(
                "Spring Session",
                Map.of(
                        "RedisSessionRepository",
                        user -> use(plain, user),
                        "RedisIndexedSessionRepository",
                        this::useIndex),
                Map.of("sessions", store(plain), "indexed", store(indexed), "events", this::expire));
    }

    /// If one client saves a session while another deletes it, only the saved fields remain. The default mapper throws
    /// when it reads them. This one treats the session as missing.
    private static BiFunction<String, Map<String, Object>, MapSession> mapper() {
        var mapper = new RedisSessionMapper();
        return (id, fields) -> fields.containsKey("creationTime") ? mapper.apply(id, fields) : null;
    }

    private static <S extends Session> String create(
            SessionRepository<S> sessions, String user, String value, int seconds) {
        S session = sessions.createSession();
        session.setAttribute(USER, user);
        session.setAttribute("value", value);
        session.setMaxInactiveInterval(Duration.ofSeconds(seconds));
        sessions.save(session);
        return session.getId();
    }

    private static <S extends Session> String update(
            SessionRepository<S> sessions, String id, String value, boolean isLogin) {
        S session = sessions.findById(id);
        if (isLogin) {
            session.changeSessionId();
        }
        session.setLastAccessedTime(Instant.now());
        session.setAttribute("value", value);
        sessions.save(session);
        return session.getId();
    }

    private String read(SessionRepository<?> sessions, String id) {
        Session session = sessions.findById(id);
        if (session == null) {
            return "-";
        }
        boolean isListed = sessions != indexed
                || indexed.findByPrincipalName(session.getAttribute(USER)).containsKey(id);
        return isListed ? session.getAttribute("value") : "missing-from-the-index";
    }

    private void use(SessionRepository<?> sessions, String user) {
        String id = create(sessions, user, "tea", HOUR);
        String changed = update(sessions, id, "milk", true);
        Evidence.expect(
                "the session after a login",
                List.of("-", "milk"),
                List.of(read(sessions, id), read(sessions, changed)));
        sessions.deleteById(changed);
        Evidence.expect("the session after a logout", "-", read(sessions, changed));
    }

    private void useIndex(String user) {
        use(indexed, user);
        Evidence.expect(
                "sessions that are left",
                Set.of(),
                indexed.findByPrincipalName(user).keySet());
        for (String event : List.of("SessionCreatedEvent ", "SessionDeletedEvent ")) {
            Evidence.await(event, () -> events.contains(event + user));
        }
    }

    private Evidence.Store store(SessionRepository<?> sessions) {
        return (verb, words) -> switch (verb) {
            case "create" ->
                words.stream()
                        .skip(1)
                        .map(user -> create(sessions, user, words.getFirst(), HOUR))
                        .toList();
            case "update" -> List.of(update(sessions, words.get(1), words.getFirst(), false));
            case "read" -> words.stream().map(id -> read(sessions, id)).toList();
            case "delete" -> {
                words.forEach(sessions::deleteById);
                yield List.of();
            }
            default -> throw new IllegalArgumentException(verb);
        };
    }

    private List<String> expire(String verb, List<String> users) {
        return List.of(
                verb.equals("create")
                        ? create(indexed, users.getFirst(), "brief", 2)
                        : String.valueOf(events.contains("SessionExpiredEvent " + users.getFirst())));
    }
}
