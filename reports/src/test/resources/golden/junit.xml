<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
<testsuite name="dsqlsim region-isolation" tests="16" failures="0" errors="0" skipped="0" time="0">
<properties>
<property name="architecture" value="dsql-multi-region"/>
<property name="seed" value="1"/>
<property name="fingerprint" value="9f2c61d0a1b2c3d4"/>
<property name="version" value="0.1.0"/>
<property name="reproduce" value="dsqlsim run region-isolation --seed 1"/>
</properties>
<testcase classname="dsqlsim.region-isolation.expectations" name="rpo == 0s" time="0"><system-out>measured 0 s</system-out>
</testcase>
<testcase classname="dsqlsim.region-isolation.expectations" name="rto(us-east-1, write) &lt; 15s" time="0"><system-out>measured 4.01 s</system-out>
</testcase>
<testcase classname="dsqlsim.region-isolation.expectations" name="availability(us-east-1) &gt;= 95% during ohio-cut-off" time="0"><system-out>measured 96.6 %</system-out>
</testcase>
<testcase classname="dsqlsim.region-isolation.expectations" name="abort-rate &lt; 2% during before" time="0"><system-out>measured 0.486 %</system-out>
</testcase>
<testcase classname="dsqlsim.region-isolation.expectations" name="violations == 0" time="0"><system-out>measured 0</system-out>
</testcase>
<testcase classname="dsqlsim.region-isolation.objectives" name="RTO of ohio-cut-off at most 30 s (region)" time="0"><system-out>No data was lost. Clients in us-east-1: reads were unavailable for 3.41 s, writes were unavailable for 4.01 s, new connections were not interrupted. Clients in us-east-2: reads were unavailable for 11.2 s, writes were unavailable for 11.2 s, new connections were unavailable for 10.9 s.</system-out>
</testcase>
<testcase classname="dsqlsim.region-isolation.objectives" name="RPO of ohio-cut-off at most 0 s (region)" time="0"><system-out>No data was lost. Clients in us-east-1: reads were unavailable for 3.41 s, writes were unavailable for 4.01 s, new connections were not interrupted. Clients in us-east-2: reads were unavailable for 11.2 s, writes were unavailable for 11.2 s, new connections were unavailable for 10.9 s.</system-out>
</testcase>
<testcase classname="dsqlsim.region-isolation.safety" name="durability" time="0"><system-out>162,460 examined</system-out>
</testcase>
<testcase classname="dsqlsim.region-isolation.safety" name="atomicity" time="0"><system-out>162,460 examined</system-out>
</testcase>
<testcase classname="dsqlsim.region-isolation.safety" name="snapshot-isolation" time="0"><system-out>162,460 examined</system-out>
</testcase>
<testcase classname="dsqlsim.region-isolation.safety" name="linearizable-reads" time="0"><system-out>162,460 examined</system-out>
</testcase>
<testcase classname="dsqlsim.region-isolation.safety" name="one-leader-per-epoch" time="0"><system-out>162,460 examined</system-out>
</testcase>
<testcase classname="dsqlsim.region-isolation.safety" name="monotone-commits" time="0"><system-out>162,460 examined</system-out>
</testcase>
<testcase classname="dsqlsim.region-isolation.safety" name="promise-kept" time="0"><system-out>162,460 examined</system-out>
</testcase>
<testcase classname="dsqlsim.region-isolation.safety" name="convergence" time="0"><system-out>162,460 examined</system-out>
</testcase>
<testcase classname="dsqlsim.region-isolation.safety" name="clock-bound" time="0"><system-out>162,460 examined</system-out>
</testcase>
</testsuite>
</testsuites>
