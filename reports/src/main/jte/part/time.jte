@import dsqlsim.render.narrative.TimeAway
@import dsqlsim.render.page.HtmlReport
@param HtmlReport page
<div id="time">
<ul class="marks" id="time-title">@if(!page.result().faults().isEmpty())<li><i class="fault"></i>${page.isMeasured() ? "Since the fault began" : "Fault active"}</li>@endif@if(TimeAway.hasOutage(page.result()))<li><i class="outage"></i>Longest outage</li>@endif@if(page.result().faults().stream().anyMatch(each -> each.healed() != null && each.healed() > each.at()))<li><i class="repair"></i>Fault ends</li>@endif@if(page.hasDegradation())<li><i class="degraded"></i>Degraded service</li>@endif<li class="live" hidden><i class="event"></i>System event (point at it)</li></ul>
<div id="charts" hidden>
@for(var chart : page.charts())@if(chart.main())@template.part.chart(chart = chart)@endif@endfor
<p class="controls" id="zoom" role="group" aria-label="Time range"></p>
<details id="more-charts"><summary>More charts</summary>
@for(var chart : page.charts())@if(!chart.main())@template.part.chart(chart = chart)@endif@endfor
</details>
</div>
<p class="hint">Resolution: ${page.bucket()}. A longer range shows the mean of these intervals, but their highest p99, lag and clock bound.<span class="live" hidden> To zoom, use the buttons, drag the handles below the latency chart, or hold Ctrl and scroll.</span></p>
<figure id="picture"><div class="scroll" tabindex="0" role="region" aria-label="Charts of the run over time">$unsafe{page.picture()}</div></figure>
<details><summary>Timeline as a table</summary>
@template.part.table(table = page.timeTable())
</details>
</div>
