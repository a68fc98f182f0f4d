package io.murmur.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.testing.InstalledTool;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A headless Chromium, driven through the WebDriver protocol. The tests need only a few of its requests.
public final class Browser implements AutoCloseable {

    private static final Pattern PORT = Pattern.compile("successfully on port (\\d+)");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final JsonMapper JSON = new JsonMapper();

    /// The sandbox does not work for root or in a container. The browser resolves no host name, so it reaches
    /// nothing but the servers of the test.
    private static final List<String> FLAGS = List.of(
            "--headless",
            "--no-sandbox",
            "--window-size=1366,800",
            "--disable-gpu",
            "--disable-dev-shm-usage",
            "--no-proxy-server",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");

    private static final String AWAIT = """
        const [texts, done] = arguments;
        const deadline = Date.now() + 100000;
        const isShown = () => texts.every(text => document.body.innerText.includes(text));
        const look = () => isShown() || Date.now() > deadline ? done(isShown()) : setTimeout(look, 20);
        look();
        """;

    private static final String CLICK = """
        const [selector, done] = arguments;
        const deadline = Date.now() + 100000;
        const look = () => {
          const element = document.querySelector(selector);
          element?.dispatchEvent(new MouseEvent("click", { bubbles: true, cancelable: true }));
          element || Date.now() > deadline ? done(element !== null) : setTimeout(look, 20);
        };
        look();
        """;

    private final HttpClient client = HttpClient.newHttpClient();
    private final Process driver;
    private String session = "";

    /// Skips the test if Chromium's driver is not installed.
    public Browser() throws Exception {
        driver = new ProcessBuilder(InstalledTool.find("chromedriver").path().toString(), "--port=0")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            session = "http://127.0.0.1:" + portOf(driver) + "/session";
            Map<String, Object> wanted = Map.of(
                    "goog:chromeOptions", Map.of("args", FLAGS),
                    "goog:loggingPrefs", Map.of("browser", "SEVERE"),
                    "timeouts", Map.of("script", TIMEOUT.toMillis()));
            session += "/"
                    + post("", Map.of("capabilities", Map.of("alwaysMatch", wanted)))
                            .path("sessionId")
                            .asString();
        } catch (Exception | AssertionError failed) {
            close();
            throw failed;
        }
    }

    private static String portOf(Process driver) {
        return driver.inputReader()
                .lines()
                .map(PORT::matcher)
                .filter(Matcher::find)
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private JsonNode post(String path, Map<String, Object> body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(session + path))
                .timeout(TIMEOUT)
                .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)))
                .build();
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        assertEquals(200, response.statusCode(), response::body);
        return JSON.readTree(response.body()).path("value");
    }

    public void open(String url) throws IOException, InterruptedException {
        post("/url", Map.of("url", url));
    }

    /// Sets the size of the page, in CSS pixels. Unlike a window, it can be as narrow as a phone.
    public void resize(int width, int height) throws IOException, InterruptedException {
        Map<String, Object> size = Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false);
        post("/goog/cdp/execute", Map.of("cmd", "Emulation.setDeviceMetricsOverride", "params", size));
    }

    /// Returns the value of a JavaScript expression in the page. Fails if the page has opened a dialog.
    public JsonNode evaluate(String expression) throws IOException, InterruptedException {
        return post("/execute/sync", Map.of("script", "return " + expression, "args", List.of()));
    }

    /// Waits until the page shows all these texts.
    public void awaitText(String... texts) throws IOException, InterruptedException {
        if (!post("/execute/async", Map.of("script", AWAIT, "args", List.of(List.of(texts))))
                .asBoolean()) {
            throw new AssertionError(List.of(texts) + " are not all in:\n"
                    + evaluate("document.body.innerText").asString() + "\n" + errors());
        }
    }

    /// Clicks the element that matches a CSS selector, as soon as the element exists. The click is sent as an
    /// event, so it also works on SVG elements.
    public void click(String selector) throws IOException, InterruptedException {
        assertTrue(
                post("/execute/async", Map.of("script", CLICK, "args", List.of(selector)))
                        .asBoolean(),
                () -> "no element for " + selector);
    }

    /// Returns the exceptions and policy violations since the last call. Failed requests are not included.
    public List<String> errors() throws IOException, InterruptedException {
        List<String> errors = new ArrayList<>();
        for (JsonNode entry : post("/se/log", Map.of("type", "browser"))) {
            if (!entry.path("source").asString().equals("network")) {
                errors.add(entry.path("message").asString());
            }
        }
        return errors;
    }

    @Override
    public void close() {
        try {
            // Only the driver deletes the browser's profile.
            client.send(
                    HttpRequest.newBuilder(URI.create(session))
                            .timeout(TIMEOUT)
                            .DELETE()
                            .build(),
                    HttpResponse.BodyHandlers.discarding());
        } catch (IOException | IllegalArgumentException _) {
            // The session has not started. Its processes are killed below.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        driver.descendants().forEach(ProcessHandle::destroyForcibly);
        driver.destroyForcibly().onExit().join();
        client.close();
    }
}
