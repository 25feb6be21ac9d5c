<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>muster</groupId>
    <artifactId>muster</artifactId>
    <version>0.2.0</version>
  </parent>

  <artifactId>muster-drills</artifactId>
  <packaging>pom</packaging>
  <name>Muster: drills</name>

  <modules>
    <module>checker</module>
    <module>engine</module>
    <module>workloads</module>
    <module>catalog</module>
    <module>etcd</module>
    <module>postgres</module>
    <module>kubernetes</module>
    <module>applications</module>
    <module>lab</module>
    <module>backups</module>
    <module>nodes</module>
    <module>sites</module>
    <module>pages</module>
    <module>telemetry</module>
    <module>study</module>
  </modules>
</project>
