<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
<testsuite name="dsqlsim &lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt;?&lt;img src=x onerror=alert(1)&gt; &amp; &quot;quotes&quot; 'n `ticks`" tests="7" failures="5" errors="0" skipped="1" time="0">
<properties>
<property name="architecture" value="dsql-multi-region"/>
<property name="seed" value="1"/>
<property name="fingerprint" value="9f2c61d0a1b2c3d4"/>
<property name="version" value="0.1.0"/>
<property name="reproduce" value="dsqlsim run region-isolation --seed 1"/>
</properties>
<testcase classname="dsqlsim.&lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt;?&lt;img src=x onerror=alert(1)&gt; &amp; &quot;quotes&quot; 'n `ticks`.expectations" name="rpo == 0s" time="0"><failure message="measured 412 ms">measured 412 ms
line 38
When a partition left &lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt; &lt;img src=x onerror=alert(1)&gt; &amp; "quotes" 'n `ticks`, the safety checks found 3 'durability' violations. The data loss was 412 ms (limit 0 s). 3 acknowledged commits were lost. Writes in us-east-2 were unavailable from 60 s until the run ended 240 s later (limit 30 s). The same holds for reads. Another 4 writes were silently overwritten in normal operation.
Cause: The check 'durability' failed.
Safety: Anomalies without a client error: 9 conflicts, 4 lost updates.
At 63.404 s: us-east-2 is evicted
At 63.668 s: 2 shards elect leaders
At 101.25 s: the load in us-east-1 recovers after 41.3 s of downtime
At 210.9 s: us-east-2 is readmitted
At 211.612 s: 2 shards elect leaders
Requests from 20 s to 300 s
Workload         Requests  Failed  Abort rate (95 % CI)
virginia-orders    84,000   1,258  0.49 % (0.44-0.55 %)
ohio-orders        84,000   4,275  0.48 % (0.43-0.54 %)
Latency of commits, and of whole transactions that succeeded
Workload         Commit mean  Commit p99  Transaction mean  Transaction p99
virginia-orders      16.4 ms     44.1 ms           26.2 ms          70.5 ms
ohio-orders          16.4 ms     44.1 ms           26.2 ms          70.5 ms
warning: &lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt; &lt;img src=x onerror=alert(1)&gt; &amp; "quotes" 'n `ticks`
Reproduce: dsqlsim run region-isolation --seed 1</failure>
</testcase>
<testcase classname="dsqlsim.&lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt;?&lt;img src=x onerror=alert(1)&gt; &amp; &quot;quotes&quot; 'n `ticks`.expectations" name="abort-rate &lt; 2% during &lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt;?&lt;img src=x onerror=alert(1)&gt; &amp; &quot;quotes&quot; 'n `ticks`" time="0"><failure message="unknown: no samples">unknown: no samples
line 41
When a partition left &lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt; &lt;img src=x onerror=alert(1)&gt; &amp; "quotes" 'n `ticks`, the safety checks found 3 'durability' violations. The data loss was 412 ms (limit 0 s). 3 acknowledged commits were lost. Writes in us-east-2 were unavailable from 60 s until the run ended 240 s later (limit 30 s). The same holds for reads. Another 4 writes were silently overwritten in normal operation.
Cause: The check 'durability' failed.
Safety: Anomalies without a client error: 9 conflicts, 4 lost updates.
At 63.404 s: us-east-2 is evicted
At 63.668 s: 2 shards elect leaders
At 101.25 s: the load in us-east-1 recovers after 41.3 s of downtime
At 210.9 s: us-east-2 is readmitted
At 211.612 s: 2 shards elect leaders
Requests from 20 s to 300 s
Workload         Requests  Failed  Abort rate (95 % CI)
virginia-orders    84,000   1,258  0.49 % (0.44-0.55 %)
ohio-orders        84,000   4,275  0.48 % (0.43-0.54 %)
Latency of commits, and of whole transactions that succeeded
Workload         Commit mean  Commit p99  Transaction mean  Transaction p99
virginia-orders      16.4 ms     44.1 ms           26.2 ms          70.5 ms
ohio-orders          16.4 ms     44.1 ms           26.2 ms          70.5 ms
warning: &lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt; &lt;img src=x onerror=alert(1)&gt; &amp; "quotes" 'n `ticks`
Reproduce: dsqlsim run region-isolation --seed 1</failure>
</testcase>
<testcase classname="dsqlsim.&lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt;?&lt;img src=x onerror=alert(1)&gt; &amp; &quot;quotes&quot; 'n `ticks`.expectations" name="safety(durability) == violated" time="0"><system-out>measured violated</system-out>
</testcase>
<testcase classname="dsqlsim.&lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt;?&lt;img src=x onerror=alert(1)&gt; &amp; &quot;quotes&quot; 'n `ticks`.objectives" name="RTO of cut &lt;b&gt;off&lt;/b&gt; at most 30 s (region)" time="0"><failure message="RTO (downtime): not recovered (limit 30 s)">RTO (downtime): not recovered (limit 30 s)
When a partition left &lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt; &lt;img src=x onerror=alert(1)&gt; &amp; "quotes" 'n `ticks`, the safety checks found 3 'durability' violations. The data loss was 412 ms (limit 0 s). 3 acknowledged commits were lost. Writes in us-east-2 were unavailable from 60 s until the run ended 240 s later (limit 30 s). The same holds for reads. Another 4 writes were silently overwritten in normal operation.
Cause: The check 'durability' failed.
Safety: Anomalies without a client error: 9 conflicts, 4 lost updates.
At 63.404 s: us-east-2 is evicted
At 63.668 s: 2 shards elect leaders
At 101.25 s: the load in us-east-1 recovers after 41.3 s of downtime
At 210.9 s: us-east-2 is readmitted
At 211.612 s: 2 shards elect leaders
Requests from 20 s to 300 s
Workload         Requests  Failed  Abort rate (95 % CI)
virginia-orders    84,000   1,258  0.49 % (0.44-0.55 %)
ohio-orders        84,000   4,275  0.48 % (0.43-0.54 %)
Latency of commits, and of whole transactions that succeeded
Workload         Commit mean  Commit p99  Transaction mean  Transaction p99
virginia-orders      16.4 ms     44.1 ms           26.2 ms          70.5 ms
ohio-orders          16.4 ms     44.1 ms           26.2 ms          70.5 ms
warning: &lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt; &lt;img src=x onerror=alert(1)&gt; &amp; "quotes" 'n `ticks`
Reproduce: dsqlsim run region-isolation --seed 1</failure>
</testcase>
<testcase classname="dsqlsim.&lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt;?&lt;img src=x onerror=alert(1)&gt; &amp; &quot;quotes&quot; 'n `ticks`.objectives" name="RPO of cut &lt;b&gt;off&lt;/b&gt; at most 0 s (region)" time="0"><failure message="RPO (data loss): 412 ms (limit 0 s); 3 commits lost">RPO (data loss): 412 ms (limit 0 s); 3 commits lost
When a partition left &lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt; &lt;img src=x onerror=alert(1)&gt; &amp; "quotes" 'n `ticks`, the safety checks found 3 'durability' violations. The data loss was 412 ms (limit 0 s). 3 acknowledged commits were lost. Writes in us-east-2 were unavailable from 60 s until the run ended 240 s later (limit 30 s). The same holds for reads. Another 4 writes were silently overwritten in normal operation.
Cause: The check 'durability' failed.
Safety: Anomalies without a client error: 9 conflicts, 4 lost updates.
At 63.404 s: us-east-2 is evicted
At 63.668 s: 2 shards elect leaders
At 101.25 s: the load in us-east-1 recovers after 41.3 s of downtime
At 210.9 s: us-east-2 is readmitted
At 211.612 s: 2 shards elect leaders
Requests from 20 s to 300 s
Workload         Requests  Failed  Abort rate (95 % CI)
virginia-orders    84,000   1,258  0.49 % (0.44-0.55 %)
ohio-orders        84,000   4,275  0.48 % (0.43-0.54 %)
Latency of commits, and of whole transactions that succeeded
Workload         Commit mean  Commit p99  Transaction mean  Transaction p99
virginia-orders      16.4 ms     44.1 ms           26.2 ms          70.5 ms
ohio-orders          16.4 ms     44.1 ms           26.2 ms          70.5 ms
warning: &lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt; &lt;img src=x onerror=alert(1)&gt; &amp; "quotes" 'n `ticks`
Reproduce: dsqlsim run region-isolation --seed 1</failure>
</testcase>
<testcase classname="dsqlsim.&lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt;?&lt;img src=x onerror=alert(1)&gt; &amp; &quot;quotes&quot; 'n `ticks`.safety" name="durability" time="0"><failure message="167,980 examined, found {lost-commit=3}">167,980 examined, found {lost-commit=3}
transaction ohio-orders/17/204 was acknowledged at 60.2 s and is in no surviving journal
&lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt; &lt;img src=x onerror=alert(1)&gt; &amp; "quotes" 'n `ticks`
When a partition left &lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt; &lt;img src=x onerror=alert(1)&gt; &amp; "quotes" 'n `ticks`, the safety checks found 3 'durability' violations. The data loss was 412 ms (limit 0 s). 3 acknowledged commits were lost. Writes in us-east-2 were unavailable from 60 s until the run ended 240 s later (limit 30 s). The same holds for reads. Another 4 writes were silently overwritten in normal operation.
Cause: The check 'durability' failed.
Safety: Anomalies without a client error: 9 conflicts, 4 lost updates.
At 63.404 s: us-east-2 is evicted
At 63.668 s: 2 shards elect leaders
At 101.25 s: the load in us-east-1 recovers after 41.3 s of downtime
At 210.9 s: us-east-2 is readmitted
At 211.612 s: 2 shards elect leaders
Requests from 20 s to 300 s
Workload         Requests  Failed  Abort rate (95 % CI)
virginia-orders    84,000   1,258  0.49 % (0.44-0.55 %)
ohio-orders        84,000   4,275  0.48 % (0.43-0.54 %)
Latency of commits, and of whole transactions that succeeded
Workload         Commit mean  Commit p99  Transaction mean  Transaction p99
virginia-orders      16.4 ms     44.1 ms           26.2 ms          70.5 ms
ohio-orders          16.4 ms     44.1 ms           26.2 ms          70.5 ms
warning: &lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt; &lt;img src=x onerror=alert(1)&gt; &amp; "quotes" 'n `ticks`
Reproduce: dsqlsim run region-isolation --seed 1</failure>
</testcase>
<testcase classname="dsqlsim.&lt;/script&gt;&lt;script&gt;document.title='owned'&lt;/script&gt;?&lt;img src=x onerror=alert(1)&gt; &amp; &quot;quotes&quot; 'n `ticks`.safety" name="snapshot-isolation" time="0"><skipped message="0 examined">0 examined
Reproduce: dsqlsim run region-isolation --seed 1</skipped>
</testcase>
</testsuite>
</testsuites>
