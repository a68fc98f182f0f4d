package io.murmur.protection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.access.Users;
import io.murmur.cluster.features.CommonFeatures;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Starts a node on the file `users` of each release that had one. `src/test/resources/golden/users/make` has created
/// the files.
final class GoldenUsersTest {

    private static final Path GOLDEN = Path.of("src/test/resources/golden/users");

    private static final List<String> LOGINS = List.of(
            "default root-password",
            "default wrong",
            "reader reader-password",
            "writer first",
            "writer second",
            "writer revoked",
            "sleeping sleeping-password",
            "gone any");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"0.2", "0.3", "0.4", "0.5", "0.6", "0.7"})
    void usersLogInAndCanBeRevoked(String release) throws Exception {
        ThreeUserNodes nodes = new ThreeUserNodes(folder, CommonFeatures.ALL);
        try {
            Path file = GOLDEN.resolve(release + ".users");
            Files.copy(file, nodes.file(0));
            nodes.start(0);
            Users users = nodes.users(0);
            assertEquals(
                    Files.readAllLines(GOLDEN.resolve(release + ".txt")),
                    users.all().stream()
                            .map(user -> "user " + user.name() + " " + user.text())
                            .toList());
            assertEquals(
                    List.of("default root-password", "reader reader-password", "writer first", "writer second"),
                    acceptedBy(users));

            users.edit("writer", List.of("<first"));
            users.delete("reader");
            // This node has missed the changes, and still has the file of the release.
            Files.copy(file, nodes.file(1));
            nodes.start(1);
            assertEquals(List.of("default root-password", "writer second"), acceptedBy(nodes.users(1)));
        } finally {
            nodes.close();
        }
    }

    private static List<String> acceptedBy(Users users) throws Exception {
        Stream.Builder<String> accepted = Stream.builder();
        for (String login : LOGINS) {
            String[] words = login.split(" ", 2);
            byte[] password = words[1].getBytes(StandardCharsets.UTF_8);
            if (users.login(words[0], password).toCompletableFuture().get(1, TimeUnit.MINUTES) != null) {
                accepted.add(login);
            }
        }
        return accepted.build().toList();
    }
}
