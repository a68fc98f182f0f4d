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

/// A snapshot of the metrics that a node serves at `/metrics`.
///
/// @param values the value of each series, by its name and labels in Prometheus format
public record Gauges(Map<String, Double> values) {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    /// Reads the metrics of a node.
    ///
    /// @param server the node's HTTP address, such as `127.0.0.1:7380`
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

    /// Returns the sum of all series of one metric.
    ///
    /// @throws NoSuchElementException if there is no such metric. Returning 0 would mislead a caller that waits for
    ///     0
    public long sum(String metric) {
        List<Double> series = values.entrySet().stream()
                .filter(entry -> entry.getKey().equals(metric) || entry.getKey().startsWith(metric + "{"))
                .map(Map.Entry::getValue)
                .toList();
        if (series.isEmpty()) {
            throw new NoSuchElementException("the node has no metric " + metric);
        }
        return (long) series.stream().mapToDouble(Double::doubleValue).sum();
    }

    /// Works like [#sum(String)], but returns NaN if the metric is missing, as it may be in other versions of
    /// Murmur.
    public double sumIfPresent(String metric) {
        return values.keySet().stream().anyMatch(name -> name.equals(metric) || name.startsWith(metric + "{"))
                ? sum(metric)
                : Double.NaN;
    }

    /// Returns the sum of the series of one metric whose labels contain `tag`.
    public long sum(String metric, String tag) {
        return (long) values.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(metric + "{")
                        && entry.getKey().contains(tag))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }
}
