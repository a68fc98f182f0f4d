<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.murmur</groupId>
  <artifactId>murmur-client</artifactId>
  <version>0.8.0-SNAPSHOT</version>
  <name>Murmur client</name>
  <description>The Java client of the Murmur key-value store.</description>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- These versions must match the server's build, which runs the client's tests. ClientPomTest checks that. -->
    <netty.version>4.2.22.Final</netty.version>
    <caffeine.version>3.3.1</caffeine.version>
    <jackson2.version>2.23.1</jackson2.version>
    <config.version>1.4.10</config.version>
    <jspecify.version>1.0.1</jspecify.version>
    <micrometer.version>1.18.1</micrometer.version>
    <maven-resources.version>3.5.0</maven-resources.version>
    <maven-compiler.version>3.16.0</maven-compiler.version>
    <maven-surefire.version>3.7.0</maven-surefire.version>
    <maven-jar.version>3.5.1</maven-jar.version>
    <maven-install.version>3.2.0</maven-install.version>

    <maven-shade.version>3.6.2</maven-shade.version>
    <maven-source.version>3.5.0</maven-source.version>
    <maven-javadoc.version>3.12.0</maven-javadoc.version>
    <maven-dependency.version>3.11.0</maven-dependency.version>
  </properties>

  <dependencies>
    <!-- The jar contains its own copies of Netty and Caffeine. "optional" keeps these artifacts off the application's
         class path. -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-buffer</artifactId>
      <version>${netty.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-base</artifactId>
      <version>${netty.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-common</artifactId>
      <version>${netty.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
      <version>${netty.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport</artifactId>
      <version>${netty.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.github.ben-manes.caffeine</groupId>
      <artifactId>caffeine</artifactId>
      <version>${caffeine.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <version>${jackson2.version}</version>
    </dependency>
    <dependency>
      <groupId>com.typesafe</groupId>
      <artifactId>config</artifactId>
      <version>${config.version}</version>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>${jspecify.version}</version>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
      <version>${micrometer.version}</version>
      <optional>true</optional>
    </dependency>
  </dependencies>

  <build>
    <finalName>murmur-client</finalName>
    <directory>../../target/client</directory>
    <outputDirectory>${project.build.directory}/classes</outputDirectory>
    <sourceDirectory>java</sourceDirectory>
    <resources>
      <resource>
        <directory>resources</directory>
      </resource>
      <resource>
        <directory>../main/resources</directory>
        <includes>
          <include>io/murmur/resp/commands.txt</include>
        </includes>
      </resource>
    </resources>
    <!-- The examples are configured as test sources, so they compile against only the client and stay out of its
         jars. -->
    <testSourceDirectory>../examples/java</testSourceDirectory>
    <testOutputDirectory>${project.build.directory}/examples</testOutputDirectory>

    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>${maven-resources.version}</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>${maven-compiler.version}</version>
        <configuration>
          <parameters>true</parameters>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-classfile</arg>
            <arg>-Werror</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <!-- The client's tests need running nodes, so the server's build runs them. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>${maven-surefire.version}</version>
        <configuration>
          <skip>true</skip>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>${maven-jar.version}</version>
        <configuration>
          <!-- Otherwise a second build would add Netty to a jar that already has it. -->
          <forceCreation>true</forceCreation>
          <archive>
            <manifest>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
            <manifestEntries>
              <Automatic-Module-Name>io.murmur.client</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <!-- Netty is shaded because frameworks pin their own version, and 4.1 and 4.2 cannot share a class path.
             Caffeine is shaded because Spring Boot makes it the cache of the application if it finds the classes. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <version>${maven-shade.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <!-- The server's build installs this file unchanged. Without a reduced POM, both builds declare the same
               dependencies. -->
          <createDependencyReducedPom>false</createDependencyReducedPom>
          <artifactSet>
            <includes>
              <include>io.netty:*</include>
              <include>com.github.ben-manes.caffeine:caffeine</include>
            </includes>
          </artifactSet>
          <relocations>
            <relocation>
              <!-- Netty requires that the new name ends with the original one. -->
              <pattern>io.netty</pattern>
              <shadedPattern>io.murmur.client.internal.shaded.io.netty</shadedPattern>
            </relocation>
            <relocation>
              <pattern>com.github.benmanes.caffeine</pattern>
              <shadedPattern>io.murmur.client.internal.shaded.caffeine</shadedPattern>
            </relocation>
          </relocations>
          <filters>
            <filter>
              <!-- Keep META-INF/maven for vulnerability scanners. Drop Netty's other metadata, which names the
                   unshaded classes. -->
              <artifact>io.netty:*</artifact>
              <includes>
                <include>io/netty/**</include>
                <include>META-INF/maven/**</include>
              </includes>
            </filter>
            <filter>
              <artifact>com.github.ben-manes.caffeine:caffeine</artifact>
              <includes>
                <include>com/github/benmanes/**</include>
              </includes>
            </filter>
          </filters>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
        <version>${maven-source.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>jar-no-fork</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-install-plugin</artifactId>
        <version>${maven-install.version}</version>
      </plugin>
      <plugin>
        <!-- src/examples/run uses the goal dependency:build-classpath. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>${maven-dependency.version}</version>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The javadoc of JDK 17 cannot read Markdown comments, so only JDK 25 builds the Javadoc jar. -->
      <id>javadoc</id>
      <activation>
        <jdk>[25,)</jdk>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>${maven-javadoc.version}</version>
            <executions>
              <execution>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <excludePackageNames>io.murmur.client.internal:io.murmur.client.internal.*</excludePackageNames>
              <doclint>all,-missing</doclint>
              <legacyMode>true</legacyMode>
              <detectJavaApiLink>false</detectJavaApiLink>
              <bottom>Murmur ${project.version}</bottom>
              <quiet>true</quiet>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
