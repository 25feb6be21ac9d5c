<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="etcd-leader-kill" tests="9" failures="0" errors="0" skipped="0" time="30.194" timestamp="2026-12-28T04:35:46" hostname="lab">
  <properties>
    <property name="run" value="etcd-leader-kill/2026-12-28T04-35-46Z"/>
    <property name="servers" value="etcd 3.4.23"/>
    <property name="muster" value="0.2.0+80135dc8"/>
    <property name="exit" value="0"/>
  </properties>
  <testcase name="write-gap" classname="muster.etcd-leader-kill" time="0">
  </testcase>
  <testcase name="lost-writes" classname="muster.etcd-leader-kill" time="0">
  </testcase>
  <testcase name="linearizable" classname="muster.etcd-leader-kill" time="0">
  </testcase>
  <testcase name="elections" classname="muster.etcd-leader-kill" time="0">
  </testcase>
  <testcase name="fault-effective" classname="muster.etcd-leader-kill" time="0">
  </testcase>
  <testcase name="redundancy-returns" classname="muster.etcd-leader-kill" time="0">
  </testcase>
  <testcase name="service-returns" classname="muster.etcd-leader-kill" time="0">
  </testcase>
  <testcase name="everything-healed" classname="muster.etcd-leader-kill" time="0">
  </testcase>
  <testcase name="run-ended-in-order" classname="muster.etcd-leader-kill" time="0">
  </testcase>
  <system-out>For 1.38 s nothing could be written; every acknowledged write survived.</system-out>
  <system-err></system-err>
</testsuite>
