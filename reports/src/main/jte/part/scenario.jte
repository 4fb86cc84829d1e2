@import dsqlsim.report.RunResult
@param RunResult result
@template.part.frame(id = "scenario", title = "Scenario file and overrides", folded = true, content = @`
<p>Save the scenario as <code>${result.scenario().path()}</code> to reproduce the run.</p>
<pre tabindex="0"><code>${result.scenario().inputs().yaml()}</code></pre>
@if(result.scenario().inputs().overrides().isEmpty())<p>There are no overrides.</p>
@else<p>These overrides (<code>--set</code>) replace values of the file:</p>
<pre tabindex="0">${String.join("\n", result.scenario().inputs().overrides())}</pre>@endif
`)
