# Builds the image from the sources, for amd64 or arm64. See src/docs/operate/installation.md, "Container image".
# It needs BuildKit, the default builder since Docker 23, or Buildah.

# An image with JDK 25, Maven 3.10 and glibc.
ARG BUILDER=maven:3.10-eclipse-temurin-25
# For a shell and tools in the result, use an image with glibc, such as debian:12-slim.
ARG BASE=scratch

# The jar is the same for all platforms, so Maven never needs emulation.
FROM --platform=$BUILDPLATFORM ${BUILDER} AS jar
WORKDIR /murmur
# A build without sources downloads all libraries, into a layer that stays valid when the sources change.
COPY pom.xml ./
RUN mvn -q -B -Dmaven.test.skip=true -Darchive.skip=true package && rm -r target
COPY . .
# In a worktree or a submodule, .git is a file that points outside this build. The commit is then unknown.
RUN test -d .git || rm -f .git
RUN mvn -q -B -Dmaven.test.skip=true -Darchive.skip=true package

# The Java runtime and the C libraries are those of the target platform.
FROM ${BUILDER} AS files
ARG BASE
WORKDIR /murmur
COPY src/main/image/make-root src/main/image/murmur.cfg ./
COPY --from=jar /murmur/target/murmur.jar ./
RUN sh make-root /image /murmur/murmur.jar "${BASE}"

FROM ${BASE}
COPY --from=files /image/ /
ENV PATH=/opt/murmur/bin:/opt/java/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
    LC_ALL=C.UTF-8 \
    MALLOC_ARENA_MAX=2 \
    MALLOC_MMAP_THRESHOLD_=1048576
USER 10001:10001
# Run a node and the launcher in the finished image, so that a missing library, module or locale fails the build.
RUN ["/opt/java/bin/java", "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", \
    "-XX:-UsePerfData", "-XX:TieredStopAtLevel=1", "-jar", "/opt/murmur/lib/murmur.jar", "self-test"]
RUN ["/opt/murmur/bin/murmur", "--version"]
VOLUME /data
EXPOSE 7355 7378 7379 7380
# The heap size is derived from the container's memory. Add further options with JDK_JAVA_OPTIONS.
ENTRYPOINT ["/opt/java/bin/java", \
    "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", \
    "-XX:+ExitOnOutOfMemoryError", "-XX:+UseSerialGC", "-XX:+UseCompactObjectHeaders", \
    "-XX:InlineSmallCode=1000", "-XX:MaxInlineLevel=9", "-XX:FreqInlineSize=80", "-XX:SweeperThreshold=50", \
    "-XX:InitialRAMPercentage=50", "-XX:MaxRAMPercentage=50", \
    "-jar", "/opt/murmur/lib/murmur.jar"]
