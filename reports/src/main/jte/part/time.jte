@import dsqlsim.report.HtmlReport
@param HtmlReport page
<div id="time">
<ul class="marks" id="time-title">@if(!page.result().faults().isEmpty())<li><i class="fault"></i>${page.isMeasured() ? "Since the fault began" : "Fault active"}</li><li><i class="outage"></i>Longest outage</li>@endif@if(page.hasDegradation())<li><i class="degraded"></i>Degraded service</li>@endif<li class="live" hidden><i class="event"></i>System event (point at the line for its name)</li></ul>
<div id="charts" hidden>
<figure><figcaption><span>Throughput, transactions per second <span class="hint" id="clipped"></span></span> <span class="controls" id="choice"></span></figcaption><div class="chart" id="throughput" role="img" aria-label="Chart: transactions offered, committed, aborted and failed per second"></div></figure>
<figure><figcaption><span><a href="#def-abort-rate">Abort rate</a> <span class="hint" id="abort-peak"></span></span></figcaption><div class="chart" id="abort-rate" role="img" aria-label="Chart: abort rate per workload"></div></figure>
<figure><figcaption><span>Transaction <a href="#def-latency">latency</a>: p50 solid, p99 dashed (log scale)</span></figcaption><div class="chart tall" id="latency" role="img" aria-label="Chart: transaction latency per workload"></div></figure>
<p class="controls" id="zoom" role="group" aria-label="Time range"></p>
<details id="more-charts"><summary>More charts: availability${page.isMeasured() ? " and latency distribution" : ", latency distribution and internal state"}</summary>
<figure><figcaption><span><a href="#def-availability">${page.availabilityTitle()}</a></span></figcaption><div class="chart" id="availability" role="img" aria-label="Chart: ${page.availabilityTitle()} per workload"></div></figure>
<figure><figcaption><span><a href="#def-latency">Latency</a> distribution: a stronger colour means more transactions (log scale)</span> <span class="controls" id="heat-choice"></span></figcaption><div class="chart" id="heat" role="img" aria-label="Heat map: transaction latency over time"></div></figure>
<figure><figcaption><span>Shard leaders, coloured by region. Red: no leader, region evicted, or part drained</span></figcaption><div class="chart tall" id="lanes" role="img" aria-label="Chart: shard leaders, evicted regions and drained parts over time"></div></figure>
<figure><figcaption><span>Storage <a href="#def-watermark">watermark lag</a>, slowest zone of each region</span></figcaption><div class="chart" id="lag" role="img" aria-label="Chart: watermark lag of each region"></div></figure>
<figure><figcaption><span><a href="#def-clock-bound">Clock error bound</a>, largest in each region</span></figcaption><div class="chart" id="bound" role="img" aria-label="Chart: largest clock error bound of each region"></div></figure>
</details>
</div>
<p class="hint">Resolution: ${page.bucket()}.<span class="live" hidden> Wide time ranges are averaged. To zoom, use the buttons, drag the handles below the latency chart, or hold Ctrl and scroll.</span></p>
<figure id="picture"><div class="scroll" tabindex="0" role="region" aria-label="Charts of the run over time">$unsafe{page.picture()}</div></figure>
<details><summary>Timeline as a table</summary>
@template.part.table(table = page.timeTable())
</details>
</div>
