@import gg.jte.Content
@param String id
@param String title
@param String label = null
@param boolean folded = false
@param boolean nested = true
@param Content content
!{Content body = @`
@if(folded)<details><summary>@if(nested)<h3 id="${id}-title">${title}</h3>@else<h2 id="${id}-title">${title}</h2>@endif</summary>${content}</details>
@elseif(title.isEmpty())${content}
@elseif(nested)<h3 id="${id}-title">${title}</h3>${content}
@else<h2 id="${id}-title">${title}</h2>${content}@endif`;}
@if(nested)<div id="${id}" class="${folded ? "folded" : "topic"}">${body}</div>
@else<section id="${id}" aria-label="${label == null ? title : label}" class="${folded ? "folded" : ""}">${body}</section>@endif
