@param boolean nested = false
@template.part.frame(id = "definitions", title = "Definitions", folded = true, nested = nested, content = @`
<dl>
<dt id="def-rto">RTO (downtime)</dt><dd>The longest outage that a fault causes, as clients see it, with retries and failover. An outage is a period in which more than the tolerated share of requests (1 % by default) fails or stalls. It is measured separately for each workload and for reads, writes and new connections; the summary shows the worst. If service returns but some requests keep failing, the report shows the time until service was back and the degradation that remained. If the run ended too early, the RTO is a lower bound ("at least"). It is unknown if no request was sent. An outage can start long after the fault, because existing connections may keep working.</dd>
<dt id="def-slower">p95 before / during</dt><dd>The 95th percentile latency of successful operations before the first fault, and during this fault outside its outages.</dd>
<dt id="def-rpo">RPO (data loss)</dt><dd>Every acknowledged commit is checked against the surviving components. Lost commits exist nowhere. Unavailable commits exist only in a failed component. Overwritten writes were discarded by conflict resolution. The RPO is the time span of the affected commits. An objective must also cover the commits at risk: the replication lag, or the greatest age of a backup.</dd>
<dt id="def-availability">Availability by time</dt><dd>The share of time in which transactions were served promptly. A transaction that succeeds only after an outage does not make that time available.</dd>
<dt id="def-success">Success after retries</dt><dd>The share of transactions that eventually succeeded, however late. This is the metric <code>availability</code>.</dd>
<dt id="def-transaction">Transaction</dt><dd>A unit of work that a client submits. It can take several attempts. It has failed when the client stops retrying.</dd>
<dt id="def-attempt">Attempt</dt><dd>One execution of a transaction. It is committed, aborted (rejected by the database), failed (before COMMIT was sent) or unknown.</dd>
<dt id="def-unknown">Commit outcome unknown</dt><dd>The client sent COMMIT and received no definite answer. The attempt may have committed.</dd>
<dt id="def-abandoned">Abandoned</dt><dd>A multi-shard commit that the database cancelled and retried internally. The client sees only higher latency.</dd>
<dt id="def-abort-rate">Abort rate</dt><dd>Aborted attempts as a share of committed and aborted attempts. Aurora DSQL reports a write conflict as SQLSTATE 40001 (OC000) and a conflict with a schema change as 40001 (OC001).</dd>
<dt id="def-retries">Attempts per transaction</dt><dd>The extra load from retries. A value of 1 means no retries.</dd>
<dt id="def-latency">Latency</dt><dd>Time measured at the client. Commit latency covers transactions that write. Transaction latency runs from arrival to success and includes retries and backoff. Percentiles are accurate to three digits.</dd>
<dt id="def-cost">Monthly cost</dt><dd>The usage before the first fault, extrapolated to 30 days at list prices. The result file lists the cost items.</dd>
<dt id="def-phase">Phase</dt><dd>A period of the run, with the transactions that started in it. The phase of a fault lasts until the fault ends, and its recovery phase at most 30 s longer. Phases can overlap.</dd>
<dt id="def-settled">Settled state</dt><dd>The time after service and the backlog have recovered from a fault, until its repair or the next fault. "Served" is the share of transactions that succeed within their deadline. "Connections needed" is the mean number that the load keeps busy, beside the size of the pool.</dd>
<dt id="def-gap">Leader change</dt><dd>The time from the failure or leadership transfer of a shard leader to the election of its successor, and to the successor's first acknowledged commit. This also shows stalls that are too short to count as outages.</dd>
<dt id="def-safety">Safety checks</dt><dd>Invariants that are checked throughout the run, such as durability, atomicity and snapshot isolation. "Not guaranteed" means that the architecture does not claim the property. "Unknown" means that the check was inconclusive. "Not exercised" means that the run gave the check nothing to examine.</dd>
<dt id="def-watermark">Watermark lag</dt><dd>The watermark is the timestamp up to which storage has applied all commits. The lag is its age. A read waits if its start timestamp is newer than the watermark.</dd>
<dt id="def-clock-bound">Clock error bound</dt><dd>Half the width of the interval that contains true time according to a node's clock. A commit is acknowledged only when its timestamp is certainly in the past.</dd>
<dt id="def-conflict-window">Conflict window</dt><dd>The interval from a transaction's start timestamp to its commit timestamp or its abort. The transaction aborts if another one commits a write to one of its written rows in this interval.</dd>
</dl>
`)
