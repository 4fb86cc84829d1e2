@param boolean nested = false
@template.part.frame(id = "limits", title = "Limitations", nested = nested, content = @`
<ul class="limits">
<li>The model is based on published information. The internals of the real service are only partly known. Parameters marked "inferred" are estimates, and they determine most recovery times.</li>
<li>The simulator does not parse, plan or execute SQL. A statement is a set of rows that are read or written, with a latency sampled from a distribution.</li>
<li>Query plans, buffer caches and authentication are not modelled, and all rows have the same size. The network has delay, packet loss and partitions. Only replication streams and restores have a bandwidth limit.</li>
<li>Only the faults in the scenario occur, exactly as defined. Real incidents often combine several partial failures with operator errors.</li>
<li>One run is one random sample. Use other seeds or <code>--set repeat=100</code> before you quote a figure.</li>
<li>dsqlsim is not an AWS product, and its results are not a service guarantee.</li>
</ul>
`)
