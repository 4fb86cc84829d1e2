# A harmless fault fails, because the usual latency comes from the first second. At 60 s, it passes.
# kind: A harmless fault in the first seconds fails.
# check: run
# symptom: FAIL
# symptom: stalled for 24.1 s
# check: run --set faults.0.at=60s
# symptom: PASS
# symptom: There was no outage.
dsqlsim: 1
duration: 120s
topology: {architecture: dsql-single-region}
workload: [{name: app, clients: {count: 30, think: exponential(2s)}, retry: none, connections: {pool: 1}, transactions: {writes: 1, work: 80ms}}]
faults: [{at: 1s, crash: {role: adjudicator-standby}}]
objectives: {rto: 5s}
