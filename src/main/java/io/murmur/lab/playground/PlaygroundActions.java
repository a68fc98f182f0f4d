package io.murmur.lab.playground;

import io.murmur.lab.probe.Protocol;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Parses the parameters of an HTTP request and calls the matching action of the [Playground].
final class PlaygroundActions {

    private static final int DELAY_MILLIS_MAX = 1_000;
    private static final int KILOBITS_MIN = 100;
    private static final int KILOBITS_MAX = 1_000_000;

    /// The reply to an action.
    ///
    /// @param command the command that the action sent; null if it sent none
    /// @param node the node that the action chose; null if it chose none
    record ActionResult(
            PlaygroundState.@Nullable Command command,
            @Nullable Integer node) {}

    private final Playground playground;
    private final int nodeCount;
    private final Map<String, String> parameters = new TreeMap<>();

    /// @param query the raw query string of the URL; null if there is none
    PlaygroundActions(Playground playground, int nodeCount, @Nullable String query) {
        this.playground = playground;
        this.nodeCount = nodeCount;
        for (String pair : Objects.requireNonNullElse(query, "").split("&", -1)) {
            String[] parts = pair.split("=", 2);
            parameters.put(parts[0], parts.length == 1 ? "" : URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
    }

    ActionResult run(String action) throws Refusal, IOException, InterruptedException {
        switch (action) {
            case "write", "read" -> {
                return new ActionResult(playground.send(node("node"), protocol(), action.equals("write")), null);
            }
            case "kill-coordinator" -> {
                return new ActionResult(null, playground.killCoordinator());
            }
            case "set-up" -> playground.setUp();
            case "key" -> playground.renameKey(parameters.getOrDefault("name", ""));
            case "cut" -> setLink(0, true);
            case "connect" -> setLink(intParameter("delay", 0, DELAY_MILLIS_MAX), false);
            case "limit" ->
                playground.limitLink(
                        node("one"), otherNodeParameter(), intParameter("kilobits", KILOBITS_MIN, KILOBITS_MAX));
            case "isolate" -> playground.isolate(node("node"));
            case "kill" -> playground.kill(node("node"));
            case "lose-disk" -> playground.loseDisk(node("node"));
            case "start" -> playground.start(node("node"));
            case "heal" -> playground.heal();
            case PlaygroundServer.CUT_REGIONS ->
                throw new Refusal("--cut needs 'bin/murmur dev --two-regions'; in one cluster, use --isolate");
            default -> throw new Refusal("The playground has no such action.");
        }
        return new ActionResult(null, null);
    }

    private void setLink(int delayMillis, boolean isCut) throws Refusal, IOException, InterruptedException {
        int one = node("one");
        int other = otherNodeParameter();
        playground.setLink(
                one, other, playground.connectedLink(one, other, delayMillis).cut(isCut));
    }

    private int node(String name) throws Refusal {
        return intParameter(name, 0, nodeCount - 1);
    }

    private int otherNodeParameter() throws Refusal {
        if (node("other") == node("one")) {
            throw new Refusal("A link needs two different nodes.");
        }
        return node("other");
    }

    private int intParameter(String name, int min, int max) throws Refusal {
        String text = parameters.getOrDefault(name, "");
        if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) < min || Integer.parseInt(text) > max) {
            throw new Refusal("The parameter " + name + " must be from " + min + " to " + max + ".");
        }
        return Integer.parseInt(text);
    }

    private Protocol protocol() throws Refusal {
        return Stream.of(Protocol.values())
                .filter(protocol -> protocol.displayName().equals(parameters.get("protocol")))
                .findFirst()
                .orElseThrow(() -> new Refusal("The parameter protocol must be one of the six protocols."));
    }
}
