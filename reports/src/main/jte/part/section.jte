@import dsqlsim.report.ComposedReport.ReportBlock
@import dsqlsim.report.ComposedReport.Section
@param Section section
<section id="${section.id()}" aria-label="${section.label()}" class="${section.folded() ? "folded" : ""}">
@if(section.folded())$unsafe{"<details>"}<summary><h2>${section.title()}</h2></summary>
@elseif(!section.title().isEmpty())<h2>${section.title()}</h2>@endif
@if(!section.lead().isEmpty())<p>${section.lead()}</p>@endif
@for(ReportBlock block : section.blocks())
@if(block instanceof Section inner)
<article>
<h3>${inner.title()}</h3>
<p class="soft">${inner.lead()}</p>
@for(ReportBlock each : inner.blocks())
@template.part.block(block = each)
@endfor
</article>
@else
@template.part.block(block = block)
@endif
@endfor
@if(section.folded())$unsafe{"</details>"}@endif
</section>
