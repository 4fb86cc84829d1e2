dsqlsim: 1
name: vector-clock-total-order
duration: 500ms
seed: 1
topology:
  architecture: active-active-lww
  regions: [us-east-1, us-east-2]
workload:
  - name: of-us-east-1
    region: us-east-1
    keys: {space: 1}
    schedule:
      - {at: 90ms, writes: [0]}
    retry: none
  - name: of-us-east-2
    region: us-east-2
    keys: {space: 1}
    schedule:
      - {at: 200ms, writes: [0]}
    retry: none
settings:
  active-active-lww.resolver: vector-clock
  faults.planted-bug: vector-clock-total-order
