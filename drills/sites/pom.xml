<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>muster</groupId>
    <artifactId>muster-drills</artifactId>
    <version>0.2.0</version>
  </parent>

  <artifactId>muster-sites</artifactId>
  <name>Muster: sites</name>

  <dependencies>
    <dependency>
      <groupId>muster</groupId>
      <artifactId>muster-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>muster</groupId>
      <artifactId>muster-applications</artifactId>
    </dependency>
    <dependency>
      <groupId>muster</groupId>
      <artifactId>muster-etcd</artifactId>
    </dependency>
    <dependency>
      <groupId>muster</groupId>
      <artifactId>muster-postgres</artifactId>
    </dependency>
    <dependency>
      <groupId>muster</groupId>
      <artifactId>muster-kubernetes</artifactId>
    </dependency>
    <dependency>
      <groupId>muster</groupId>
      <artifactId>muster-lab</artifactId>
    </dependency>
    <!-- Only its StoreDriver is needed, and ServiceLoader finds that. -->
    <dependency>
      <groupId>muster</groupId>
      <artifactId>muster-nodes</artifactId>
      <scope>runtime</scope>
    </dependency>

    <!-- The fakes of nodes. -->
    <dependency>
      <groupId>muster</groupId>
      <artifactId>muster-kubernetes</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>muster</groupId>
      <artifactId>muster-engine</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
