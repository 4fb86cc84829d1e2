<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.dsqlsim</groupId><artifactId>dsqlsim-parent</artifactId><version>${revision}</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>dsqlsim-results</artifactId>
  <name>dsqlsim results</name>
  <description>The result records, and the rules of verdicts. Internal: depend on dsqlsim-simulator or dsqlsim-kit.</description>
  <properties>
    <groups>${tests.selected}</groups>
  </properties>
  <dependencies>
    <dependency><groupId>io.dsqlsim</groupId><artifactId>dsqlsim-kernel</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
  </dependencies>
  <profiles>
    <profile>
      <id>test-libraries</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>io.dsqlsim</groupId><artifactId>dsqlsim-testing</artifactId><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
        <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
