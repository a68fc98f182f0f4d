package io.murmur.load.meter;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;

/// The metrics that a node shows at `/metrics` at one moment.
///
/// @param values by name and tags, in the format of that page
public record Gauges(Map<String, Double> values) {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    /// Reads the metrics of a node.
    ///
    /// @param server such as `127.0.0.1:7380`
    public static Gauges of(String server) throws IOException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + server + "/metrics"))
                    .timeout(LIMIT)
                    .build();
            return parse(
                    client.send(request, HttpResponse.BodyHandlers.ofString()).body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    /// Reads the text format of Prometheus.
    static Gauges parse(String page) {
        Map<String, Double> values = new TreeMap<>();
        page.lines()
                .filter(line -> !line.startsWith("#") && line.lastIndexOf(' ') > 0)
                .forEach(line -> values.put(
                        line.substring(0, line.lastIndexOf(' ')),
                        Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1))));
        return new Gauges(values);
    }

    /// The sum of all series of one metric.
    ///
    /// @throws NoSuchElementException if there is none, since the caller may be waiting for 0
    public long sum(String metric) {
        List<Double> series = values.entrySet().stream()
                .filter(entry -> entry.getKey().equals(metric) || entry.getKey().startsWith(metric + "{"))
                .map(Map.Entry::getValue)
                .toList();
        if (series.isEmpty()) {
            throw new NoSuchElementException("the node shows no metric " + metric);
        }
        return (long) series.stream().mapToDouble(Double::doubleValue).sum();
    }

    /// As [#sum(String)], but NaN if there is no such metric, for other versions of Murmur.
    public double sumIfTold(String metric) {
        return values.keySet().stream().anyMatch(name -> name.equals(metric) || name.startsWith(metric + "{"))
                ? sum(metric)
                : Double.NaN;
    }

    /// The series of one metric whose tags contain `tag`.
    public long sum(String metric, String tag) {
        return (long) values.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(metric + "{")
                        && entry.getKey().contains(tag))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }
}
