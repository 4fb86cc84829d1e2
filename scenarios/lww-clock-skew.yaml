# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: lww-clock-skew
question: One region's clocks fall three seconds behind. Does last-writer-wins discard updates that causally follow others?
duration: 90s
warmup: 10s

topology:
  architecture: active-active-lww
  regions: [us-east-1, us-east-2]

workload:
  - name: virginia
    region: us-east-1
    arrivals: 100/s
    transactions: &mix
      - {name: order, weight: 8, reads: 1, writes: 2, statements: 3}
      - {name: lookup, weight: 2, reads: 4}
    keys: &rows {space: 2000}
    retry: &patience {attempts: 6, base: 20ms, cap: 2s, jitter: full}
    timeout: 2s
  - name: ohio
    region: us-east-2
    arrivals: 100/s
    transactions: *mix
    keys: *rows
    retry: *patience
    timeout: 2s

settings:
  active-active-lww.clock: wall        # `hybrid` prevents inversions, but loses as many updates

faults:
  - id: ohio-behind
    at: 30s
    for: 30s
    clock: {role: replica, region: us-east-2, lie: -3s}

expect:
  - causal-inversions == 0 during before             # replication lag hides small clock errors
  - causal-inversions > 50 during ohio-behind
  - lost-updates > 100 during ohio-behind
