dsqlsim: 1
name: believes-a-disrupted-clock
duration: 1200ms
seed: 2
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
clocks:
  - {role: query-processor, zone: us-east-1a, offset: 9500us, bound: 10ms}
  - {role: query-processor, zone: us-east-1b, offset: -9500us, bound: 10ms}
  - {role: query-processor, zone: us-east-1c, offset: -9500us, bound: 10ms}
workload:
  - name: w1
    retry: none
    keys: {space: 1}
    schedule:
      - {at: 500ms, reads: [0]}
      - {at: 500ms, reads: [0]}
      - {at: 500ms, reads: [0]}
      - {at: 500ms, reads: [0]}
      - {at: 500ms, reads: [0]}
      - {at: 500ms, reads: [0]}
      - {at: 500ms, reads: [0]}
      - {at: 500ms, reads: [0]}
      - {at: 500ms, reads: [0]}
      - {at: 500ms, reads: [0]}
      - {at: 500ms, reads: [0]}
      - {at: 500ms, reads: [0]}
      - {at: 1000ms, writes: [0]}
      - {at: 1009000us, reads: [0]}
      - {at: 1009200us, reads: [0]}
      - {at: 1009400us, reads: [0]}
      - {at: 1009600us, reads: [0]}
      - {at: 1009800us, reads: [0]}
      - {at: 1010000us, reads: [0]}
      - {at: 1010200us, reads: [0]}
      - {at: 1010400us, reads: [0]}
      - {at: 1010600us, reads: [0]}
      - {at: 1010800us, reads: [0]}
      - {at: 1011000us, reads: [0]}
      - {at: 1011200us, reads: [0]}
      - {at: 1011400us, reads: [0]}
      - {at: 1011600us, reads: [0]}
      - {at: 1011800us, reads: [0]}
      - {at: 1012000us, reads: [0]}
      - {at: 1012200us, reads: [0]}
      - {at: 1012400us, reads: [0]}
      - {at: 1012600us, reads: [0]}
      - {at: 1012800us, reads: [0]}
      - {at: 1013000us, reads: [0]}
      - {at: 1013200us, reads: [0]}
      - {at: 1013400us, reads: [0]}
      - {at: 1013600us, reads: [0]}
faults:
  - {id: moved, at: 1010ms, for: 100ms, clock: {role: query-processor, zone: us-east-1a, disrupt: true}}
settings: {adjudicator.lead: 20ms, adjudicator.lease: 200ms, faults.planted-bug: believes-a-disrupted-clock}
