package example;

import com.typesafe.config.ConfigFactory;
import io.micrometer.core.instrument.MeterRegistry;
import io.murmur.client.ClientSettings;
import io.murmur.client.Codec;
import io.murmur.client.MurmurClient;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.data.redis.core.StringRedisTemplate;

/// Runs the example of the README in Spring Boot. Then it uses each library of the client in the version that Spring Boot
/// has chosen, beside Lettuce, which needs Spring Boot's Netty.
@SpringBootApplication
public class Application {
    public record Score(int best) {}

    public static void main(String[] args) {
        try (var spring = SpringApplication.run(Application.class, args)) {
            Hello.main(args);
            expect("hello", spring.getBean(StringRedisTemplate.class).opsForValue().get("greeting"));

            String url = "murmur://127.0.0.1:" + spring.getEnvironment().getProperty("spring.data.redis.port");
            var config = ConfigFactory.parseMap(Map.of("url", url, "near-cache", "1MiB"));
            var meters = spring.getBean(MeterRegistry.class);
            try (var db = MurmurClient.connect(ClientSettings.builder().config(config).meterRegistry(meters).build())) {
                var scores = db.keys("scores:", Codec.json(Score.class));
                scores.put("ann", new Score(17));
                expect(new Score(17), scores.get("ann"));
                expect("hello", db.get("greeting"));
                expect(true, meters.get("murmur.client.cache").tag("result", "miss").counter().count() > 0);
            }
        }
    }

    private static void expect(Object expected, Object actual) {
        if (!expected.equals(actual)) {
            throw new AssertionError("expected " + expected + ", but got " + actual);
        }
    }
}
