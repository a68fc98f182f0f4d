<?xml version="1.0" encoding="UTF-8"?>
<!-- Builds the libraries together, so that the test kit finds a client that is not installed. The server's build runs
     this file after it has packaged the server. It is not published. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.murmur</groupId>
  <artifactId>murmur-libraries</artifactId>
  <version>0</version>
  <packaging>pom</packaging>

  <modules>
    <module>client</module>
    <module>testkit</module>
  </modules>
</project>
