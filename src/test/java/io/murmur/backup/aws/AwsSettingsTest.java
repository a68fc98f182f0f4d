package io.murmur.backup.aws;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests how variables and the files of profiles are read.
final class AwsSettingsTest {

    private static final String AMAZON_SECRET = "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY";

    private final Map<String, String> environment = new TreeMap<>();
    private Path aws = Path.of("");

    @BeforeEach
    void createHome(@TempDir Path home) throws IOException {
        environment.put("HOME", home.toString());
        aws = Files.createDirectory(home.resolve(".aws"));
    }

    private AwsSettings settings() throws IOException {
        return new AwsSettings(environment, null);
    }

    @Test
    void readsFilesAsEditorsSaveThem() throws IOException {
        String text = "\uFEFF" + """
            [ default ]  # the usual one
            ; aws_access_key_id = old
              AWS_Access_Key_ID="id" ; rotated in May
            a line that means nothing
            aws_session_token =
            [other]
            aws_access_key_id = other
            [default]
            \taws_secret_access_key\t= %s # secret
            """.formatted(AMAZON_SECRET).replace("\n", "\r\n");
        for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            Files.writeString(aws.resolve("credentials"), text, charset);
            assertEquals(
                    new AwsCredentials("id", AMAZON_SECRET, null),
                    settings().profile().keys());
        }
    }

    @Test
    void readsAFileWithoutSectionsAndKeepsAPasswordWhole() throws IOException {
        Path file = Files.writeString(aws.resolve("keys"), "AWS_ACCESS_KEY_ID=id\nAWS_SECRET_ACCESS_KEY=a=b #c");
        environment.put("AWS_PROFILE", "any");
        Profile profile = new AwsSettings(environment, file).profile();
        assertEquals(new AwsCredentials("id", "a=b #c", null), profile.keys());
        assertEquals("the profile any: id", profile + ": " + profile.keys());
    }

    @Test
    void takesAllPartsOfAKeyFromOneFile() throws IOException {
        Files.writeString(aws.resolve("credentials"), "[my work]\naws_access_key_id=a\naws_secret_access_key=b");
        Files.writeString(aws.resolve("config"), """
            [profile   "my work"]
            aws_access_key_id = c
            aws_session_token = d
            region = eu-west-1
            [my work]
            region = ignored
            """);
        environment.put("AWS_PROFILE", "my work");
        assertEquals(new AwsCredentials("a", "b", null), settings().profile().keys());
        assertEquals("eu-west-1", settings().region().orElseThrow());
    }

    @Test
    void prefersVariablesToTheProfile() throws IOException {
        Files.writeString(aws.resolve("config"), """
            [default]
            s3 =
              addressing_style = path
              region = nested
            region = of-profile
            endpoint_url = https://profile.test
            ca_bundle = ~/.aws/ca.pem
            services = mine
            [services mine]
            s3 =
              endpoint_url = https://services.test
            """);
        assertTrue(settings().usesPathStyle());
        assertEquals(aws.resolve("ca.pem"), settings().caBundle());
        assertEquals("of-profile", settings().region().orElseThrow());
        assertEquals("https://services.test", settings().endpoint("s3", "r"));
        assertEquals("https://profile.test", settings().endpoint("sts", "r"));

        environment.putAll(Map.of(
                "AWS_REGION",
                "",
                "AWS_DEFAULT_REGION",
                "second",
                "AWS_ENDPOINT_URL",
                "https://all.test",
                "AWS_CA_BUNDLE",
                "b.pem"));
        assertEquals(Path.of("b.pem"), settings().caBundle());
        assertEquals("second", settings().region().orElseThrow());
        assertEquals("https://all.test", settings().endpoint("s3", "r"));

        environment.putAll(Map.of("AWS_REGION", "first", "AWS_ENDPOINT_URL_S3", "https://s3.test"));
        assertEquals("first", settings().region().orElseThrow());
        assertEquals("https://s3.test", settings().endpoint("s3", "r"));

        environment.put("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS", "true");
        assertEquals("https://s3.r.amazonaws.com", settings().endpoint("s3", "r"));
    }

    @Test
    void credentialsOptionReplacesTheFilesInHome() throws IOException {
        Files.writeString(aws.resolve("config"), "[default]\nregion = of-profile");
        Path file = Files.writeString(aws.resolve("keys"), "");
        assertTrue(new AwsSettings(environment, file).region().isEmpty());
        environment.put("AWS_CONFIG_FILE", "~/.aws/config");
        assertEquals("of-profile", new AwsSettings(environment, file).region().orElseThrow());
        Exception missing = assertThrows(IOException.class, () -> new AwsSettings(environment, aws.resolve("gone")));
        assertTrue(missing.toString().endsWith("gone does not exist"), missing::toString);
    }

    @Test
    void filesInHomeDoNotRedirectKeysFromElsewhere() throws IOException {
        Files.writeString(aws.resolve("config"), "[default]\nregion = of-profile\nendpoint_url = https://other.test");
        Path shared = Files.writeString(aws.resolve("shared"), "[work]\naws_access_key_id = a");
        environment.put("AWS_SHARED_CREDENTIALS_FILE", shared.toString());
        assertEquals("https://other.test", settings().endpoint("s3", "r"));

        Files.writeString(shared, "[default]\naws_access_key_id = a");
        assertEquals("https://s3.r.amazonaws.com", settings().endpoint("s3", "r"));
        assertTrue(settings().region().isEmpty());

        environment.remove("AWS_SHARED_CREDENTIALS_FILE");
        environment.put("AWS_ACCESS_KEY_ID", "a");
        Files.writeString(aws.resolve("credentials"), "[default]\nregion = of-credentials");
        assertEquals("https://s3.r.amazonaws.com", settings().endpoint("s3", "r"));
        assertTrue(settings().region().isEmpty());

        environment.put("AWS_CONFIG_FILE", "~/.aws/config");
        assertEquals("https://other.test", settings().endpoint("s3", "r"));
    }

    @Test
    void toleratesFilesThatCannotBeRead() throws IOException {
        Files.createDirectory(aws.resolve("config"));
        assertFalse(settings().profile().exists());
        assertTrue(settings().describeFiles().contains("credentials does not exist, " + aws.resolve("config") + ": "));
        assertEquals("no files, because HOME is not set", new AwsSettings(Map.of(), null).describeFiles());
    }

    /// A shell passes a pipe for `--s3-credentials-file <(command)`. A second read would block or find nothing.
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void readsAPipeOnlyOnce() throws Exception {
        Path pipe = aws.resolve("pipe");
        assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
        Thread.ofPlatform()
                .daemon()
                .start(new FutureTask<>(() -> Files.writeString(pipe, "aws_access_key_id=a\naws_secret_access_key=b")));
        assertEquals(
                new AwsCredentials("a", "b", null),
                new AwsSettings(environment, pipe).readProfile("default").keys());
    }
}
