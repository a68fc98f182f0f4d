<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.murmur</groupId>
  <artifactId>murmur-testkit</artifactId>
  <version>0.8.0-SNAPSHOT</version>
  <name>Murmur test kit</name>
  <description>A JUnit 5 extension that starts real Murmur nodes, kills them and cuts their links.</description>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <junit.version>5.14.5</junit.version>
    <maven-enforcer.version>3.8.0</maven-enforcer.version>
    <maven-resources.version>3.5.0</maven-resources.version>
    <maven-compiler.version>3.16.0</maven-compiler.version>
    <maven-surefire.version>3.7.0</maven-surefire.version>
    <maven-jar.version>3.5.1</maven-jar.version>
    <maven-source.version>3.5.0</maven-source.version>
    <maven-javadoc.version>3.12.0</maven-javadoc.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.murmur</groupId>
      <artifactId>murmur-client</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- The application chooses its version of JUnit. -->
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <version>${junit.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>murmur-testkit</finalName>
    <directory>../../target/testkit</directory>
    <outputDirectory>${project.build.directory}/classes</outputDirectory>
    <sourceDirectory>java</sourceDirectory>
    <resources>
      <resource>
        <directory>../../bin</directory>
        <includes>
          <include>murmur</include>
        </includes>
        <targetPath>io/murmur/testkit/bin</targetPath>
      </resource>
      <resource>
        <directory>../../target</directory>
        <includes>
          <include>murmur.jar</include>
          <include>THIRD-PARTY.txt</include>
        </includes>
        <targetPath>io/murmur/testkit/lib</targetPath>
      </resource>
    </resources>

    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>${maven-enforcer.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <rules>
            <!-- The rule requireFilesExist does not accept ".." in a path. -->
            <requireFilesSize>
              <maxsize>1000000000</maxsize>
              <files>
                <file>${project.basedir}/../../target/murmur.jar</file>
              </files>
              <message>The test kit contains the server. Run "mvn install -DskipTests" in the top directory.</message>
            </requireFilesSize>
          </rules>
        </configuration>
      </plugin>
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
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>${maven-surefire.version}</version>
        <configuration>
          <!-- The server's build runs the tests. -->
          <skip>true</skip>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>${maven-jar.version}</version>
        <configuration>
          <archive>
            <!-- Nearly all of it is the server's jar, which is compressed already. -->
            <compress>false</compress>
            <manifestEntries>
              <Automatic-Module-Name>io.murmur.testkit</Automatic-Module-Name>
            </manifestEntries>
          </archive>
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
        <configuration>
          <excludeResources>true</excludeResources>
        </configuration>
      </plugin>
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
          <doclint>all,-missing</doclint>
          <legacyMode>true</legacyMode>
          <detectJavaApiLink>false</detectJavaApiLink>
          <detectOfflineLinks>false</detectOfflineLinks>
          <bottom>Murmur ${project.version}</bottom>
          <quiet>true</quiet>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
