<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="etcd-leader-kill" tests="9" failures="1" errors="4" skipped="0" time="3.600" timestamp="2026-11-21T02:03:04" hostname="lab">
  <properties>
    <property name="run" value="etcd-leader-kill/2026-11-21T02-03-04Z"/>
    <property name="servers" value="etcd 3.4.23"/>
    <property name="muster" value="1.0.0"/>
    <property name="exit" value="1"/>
  </properties>
  <testcase name="write-gap" classname="muster.etcd-leader-kill" time="0">
  </testcase>
  <testcase name="lost-writes" classname="muster.etcd-leader-kill" time="0">
    <failure type="broken" message="lost-writes: 297 of 300; allowed: 0">297 of 300 acknowledged writes are not in the store.
write 0 of client 0 (k0 = v0) was acknowledged by m1 at -0.999 s and is not in the store
write 4 of client 4 (k0 = v4) was acknowledged by m1 at -0.959 s and is not in the store
write 5 of client 5 (k1 = v5) was acknowledged by m1 at -0.949 s and is not in the store
write 6 of client 6 (k2 = v6) was acknowledged by m1 at -0.939 s and is not in the store
write 7 of client 7 (k3 = v7) was acknowledged by m1 at -0.929 s and is not in the store
write 8 of client 0 (k0 = v8) was acknowledged by m1 at -0.919 s and is not in the store
write 9 of client 1 (k1 = v9) was acknowledged by m1 at -0.909 s and is not in the store
write 10 of client 2 (k2 = v10) was acknowledged by m1 at -0.899 s and is not in the store
write 11 of client 3 (k3 = v11) was acknowledged by m1 at -0.889 s and is not in the store
write 12 of client 4 (k0 = v12) was acknowledged by m1 at -0.879 s and is not in the store
write 13 of client 5 (k1 = v13) was acknowledged by m1 at -0.869 s and is not in the store
write 14 of client 6 (k2 = v14) was acknowledged by m1 at -0.859 s and is not in the store
write 15 of client 7 (k3 = v15) was acknowledged by m1 at -0.849 s and is not in the store
write 16 of client 0 (k0 = v16) was acknowledged by m1 at -0.839 s and is not in the store
write 17 of client 1 (k1 = v17) was acknowledged by m1 at -0.829 s and is not in the store
write 18 of client 2 (k2 = v18) was acknowledged by m1 at -0.819 s and is not in the store
write 19 of client 3 (k3 = v19) was acknowledged by m1 at -0.809 s and is not in the store
write 20 of client 4 (k0 = v20) was acknowledged by m1 at -0.799 s and is not in the store
write 21 of client 5 (k1 = v21) was acknowledged by m1 at -0.789 s and is not in the store
write 22 of client 6 (k2 = v22) was acknowledged by m1 at -0.779 s and is not in the store
and 277 more, with the IDs 23, 24, 25, 26, 27, 28, 29, 30, 31, 32, 33, 34, 35, 36, 37, 38, 39, 40, 41, 42, 43, 44, 45, 46, 47, 48, 49, 50, 51, 52, 53, 54, 55, 56, 57, 58, 59, 60, 61, 62, 63, 64, 65, 66, 67, 68, 69, 70, 71, 72, 73, 74, 75, 76, 77, 78, 79, 80, 81, 82, 83, 84, 85, 86, 87, 88, 89, 90, 91, 92, 93, 94, 95, 96, 97, 98, 99, 100, 101, 102, 103, 104, 105, 106, 107, 108, 109, 110, 111, 112, 113, 114, 115, 116, 117, 118, 119, 120, 121, 122, 123, 124, 125, 126, 127, 128, 129, 130, 131, 132, 133, 134, 135, 136, 137, 138, 139, 140, 141, 142, 143, 144, 145, 146, 147, 148, 149, 150, 151, 152, 153, 154, 155, 156, 157, 158, 159, 160, 161, 162, 163, 164, 165, 166, 167, 168, 169, 170, 171, 172, 173, 174, 175, 176, 177, 178, 179, 180, 181, 182, 183, 184, 185, 186, 187, 188, 189, 190, 191, 192, 193, 194, 195, 196, 197, 198, 199, 200, 201, 202, 203, 204, 205, 206, 207, 208, 209, 210, 211, 212, 213, 214, 215, 216, 217, 218, 219, 220, 221, 222, 223, 224, 225, 226, 227, 228, 229, 230, 231, 232, 233, 234, 235, 236, 237, 238, 239, 240, 241, 242, 243, 244, 245, 246, 247, 248, 249, 250, 251, 252, 253, 254, 255, 256, 257, 258, 259, 260, 261, 262, 263, 264, 265, 266, 267, 268, 269, 270, 271, 272, 273, 274, 275, 276, 277, 278, 279, 280, 281, 282, 283, 284, 285, 286, 287, 288, 289, 290, 291, 292, 293, 294, 295, 296, 297, 298, 299</failure>
  </testcase>
  <testcase name="linearizable" classname="muster.etcd-leader-kill" time="0">
    <error type="undecided" message="linearizable: not measured; allowed: no violation">No read was answered, so no write could be missed.</error>
  </testcase>
  <testcase name="elections" classname="muster.etcd-leader-kill" time="0">
    <error type="undecided" message="elections: not measured; allowed: at most 2">No member reported a leader.</error>
  </testcase>
  <testcase name="fault-effective" classname="muster.etcd-leader-kill" time="0">
  </testcase>
  <testcase name="redundancy-returns" classname="muster.etcd-leader-kill" time="0">
    <error type="undecided" message="redundancy-returns: not measured; allowed: within the drill&#39;s timeout">The run ended before it waited for redundancy.</error>
  </testcase>
  <testcase name="service-returns" classname="muster.etcd-leader-kill" time="0">
    <error type="undecided" message="service-returns: not measured; allowed: 5% of failed calls">No steady step followed a fault or an action.</error>
  </testcase>
  <testcase name="everything-healed" classname="muster.etcd-leader-kill" time="0">
  </testcase>
  <testcase name="run-ended-in-order" classname="muster.etcd-leader-kill" time="0">
  </testcase>
  <system-out>297 acknowledged writes were lost; writes continued (longest pause 8.0 ms to 13 ms).</system-out>
  <system-err></system-err>
</testsuite>
