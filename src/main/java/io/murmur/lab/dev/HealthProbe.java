package io.murmur.lab.dev;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import io.murmur.lab.local.DevNode;
import io.murmur.tool.Address;
import io.murmur.tool.NodeHttp;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Reads the state of a node from its HTTP endpoint `/health/ready`.
final class HealthProbe implements AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(1);
    private static final ConfigParseOptions JSON = ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON);

    private final NodeHttp http;
    private final HttpClient client;

    HealthProbe(NodeHttp http) {
        this.http = http;
        this.client = http.client(CONNECT_TIMEOUT);
    }

    /// Returns the state that the node reports, or null if it does not respond in time.
    @Nullable
    ObservedNode poll(DevNode node) throws InterruptedException {
        Address address = new Address(DevNode.HOST, node.ports().http());
        HttpRequest request =
                http.request(address, "/health/ready").timeout(RESPONSE_TIMEOUT).build();
        try {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            return parse(response.body());
        } catch (IOException e) {
            return null;
        }
    }

    /// Parses a response. Returns null if the response does not come from a Murmur node.
    static @Nullable ObservedNode parse(String body) {
        try {
            Config health = ConfigFactory.parseString(body, JSON);
            return new ObservedNode(health.getString("state"), health.getBoolean("ready"), health.getString("detail"));
        } catch (ConfigException e) {
            return null;
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
        client.close();
    }
}
