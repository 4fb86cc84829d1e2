dsqlsim: 1
name: old-snapshot-returns
question: A region is back whose snapshot is older than what journals dropped while it was voted out; is that allowed?
duration: 10s
seed: 919220
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 3
  partitions: 1
workload:
  - name: w1
    region: us-east-2
    keys: {space: 77}
    retry: {attempts: 5, base: 4ms, cap: 1s, jitter: none}
    routing: {home: us-east-2, failover: [us-east-1]}
    schedule:
      - {at: 184.019158ms, number: 10, reads: [11], writes: [24, 7], blind: true, work: 6.674206ms}
      - {at: 208.656279ms, number: 11, reads: [23], writes: [75, 11], blind: true, work: 6.521794ms}
      - {at: 229.457725ms, number: 13, reads: [3], writes: [35, 19], blind: true, work: 7.339561ms}
      - {at: 253.0338ms, number: 14, reads: [24], writes: [44, 51], blind: true, work: 13.873265ms}
      - {at: 263.906058ms, number: 15, reads: [6], writes: [73, 18], blind: true, work: 8.953289ms}
      - {at: 269.481893ms, number: 16, reads: [23], writes: [50, 73], blind: true, work: 1.241271ms}
      - {at: 442.980018ms, number: 21, reads: [32], writes: [29, 65], blind: true, work: 27.071932ms}
      - {at: 463.158627ms, number: 22, reads: [25], writes: [4, 35], blind: true, work: 14.739672ms}
      - {at: 504.629921ms, number: 23, reads: [47], writes: [49, 69], blind: true, work: 41.679847ms}
      - {at: 708.309356ms, number: 31, reads: [28], writes: [52, 3], blind: true, work: 0.08741ms}
      - {at: 716.121497ms, number: 32, reads: [48], writes: [75, 0], blind: true, work: 30.353953ms}
      - {at: 771.709853ms, number: 34, reads: [41], writes: [63, 4], blind: true, work: 17.572214ms}
      - {at: 773.799325ms, number: 35, reads: [37], writes: [40, 1], blind: true, work: 8.572837ms}
      - {at: 776.568706ms, number: 36, reads: [29], writes: [2, 33], blind: true, work: 18.778729ms}
      - {at: 804.254473ms, number: 37, reads: [23], writes: [6, 70], blind: true, work: 15.083048ms}
      - {at: 829.216437ms, number: 38, reads: [49], writes: [25, 51], blind: true, work: 19.61936ms}
      - {at: 846.889504ms, number: 40, reads: [13], writes: [1, 17], blind: true, work: 79.999251ms}
      - {at: 848.765329ms, number: 41, reads: [69], writes: [22, 6], blind: true, work: 17.725224ms}
      - {at: 849.652486ms, number: 42, reads: [32], writes: [18, 27], blind: true, work: 16.144614ms}
      - {at: 852.867318ms, number: 43, reads: [51], writes: [10, 45], blind: true, work: 35.548899ms}
      - {at: 859.256852ms, number: 44, reads: [8], writes: [13, 27], blind: true, work: 14.085829ms}
      - {at: 875.736855ms, number: 45, reads: [71], writes: [64, 33], blind: true, work: 43.783072ms}
      - {at: 938.376275ms, number: 47, reads: [66], writes: [60, 29], blind: true, work: 129.258547ms}
      - {at: 956.542213ms, number: 48, reads: [34], writes: [39, 6], blind: true, work: 19.211286ms}
      - {at: 1030.501286ms, number: 52, reads: [34], writes: [33, 60], blind: true, work: 60.344311ms}
      - {at: 1035.169206ms, number: 53, reads: [62], writes: [41, 32], blind: true, work: 40.613249ms}
      - {at: 1051.81108ms, number: 55, reads: [1], writes: [47, 36], blind: true, work: 9.247034ms}
      - {at: 1052.207968ms, number: 56, reads: [48], writes: [31, 50], blind: true, work: 74.940335ms}
      - {at: 1067.789868ms, number: 57, reads: [59], writes: [57, 22], blind: true, work: 14.638791ms}
      - {at: 1089.006445ms, number: 58, reads: [61], writes: [36, 37], blind: true, work: 0.143826ms}
      - {at: 1108.40561ms, number: 59, reads: [44], writes: [16, 46], blind: true, work: 36.697851ms}
      - {at: 1176.420418ms, number: 60, reads: [29], writes: [20, 51], blind: true, work: 14.3456ms}
      - {at: 1190.84195ms, number: 62, reads: [47], writes: [27, 13], blind: true, work: 4.877257ms}
      - {at: 1208.965848ms, number: 63, reads: [54], writes: [12, 62], blind: true, work: 37.946084ms}
      - {at: 1223.443928ms, number: 64, reads: [14], writes: [30, 36], blind: true, work: 18.780456ms}
      - {at: 1272.591143ms, number: 65, reads: [22], writes: [33, 26], blind: true, work: 37.818936ms}
      - {at: 1316.064908ms, number: 67, reads: [55], writes: [69, 11], blind: true, work: 9.835753ms}
      - {at: 1361.327307ms, number: 70, reads: [14], writes: [4, 22], blind: true, work: 53.155754ms}
      - {at: 1393.747425ms, number: 72, reads: [40], writes: [55, 31], blind: true, work: 41.816877ms}
      - {at: 1459.311518ms, number: 74, reads: [8, 12, 22], writes: [71, 63, 43], statements: 2}
      - {at: 1535.782192ms, number: 75, reads: [71], writes: [8, 13], blind: true, work: 82.501182ms}
      - {at: 1564.740933ms, number: 76, reads: [34], writes: [53, 12], blind: true, work: 44.775731ms}
      - {at: 1670.193171ms, number: 79, reads: [4], writes: [7, 16], blind: true, work: 0.040206ms}
      - {at: 1681.995932ms, number: 80, reads: [22, 61, 66], writes: [72, 64, 23], statements: 2}
      - {at: 1682.8289ms, number: 81, reads: [8, 72, 62], writes: [0, 34, 50], statements: 2}
      - {at: 1729.071269ms, number: 82, reads: [20], writes: [73, 36], blind: true, work: 39.140627ms}
      - {at: 1757.895446ms, number: 83, reads: [15], writes: [16, 58], blind: true, work: 42.970651ms}
      - {at: 1759.053588ms, number: 84, reads: [76], writes: [70, 9], blind: true, work: 16.329977ms}
      - {at: 1759.105472ms, number: 85, reads: [61], writes: [5, 9], blind: true, work: 20.569853ms}
      - {at: 1849.928473ms, number: 88, reads: [49], writes: [55, 43], blind: true, work: 27.582501ms}
      - {at: 1852.341999ms, number: 89, reads: [54], writes: [28, 21], blind: true, work: 2.604129ms}
      - {at: 2027.538243ms, number: 96, reads: [6], writes: [66, 48], blind: true, work: 95.906078ms}
      - {at: 2039.322908ms, number: 97, reads: [28], writes: [58, 48], blind: true, work: 63.288513ms}
      - {at: 2039.716876ms, number: 98, reads: [3], writes: [61, 14], blind: true, work: 22.947457ms}
      - {at: 2066.51462ms, number: 100, reads: [17], writes: [20, 19], blind: true, work: 31.727116ms}
      - {at: 2069.944399ms, number: 101, reads: [3], writes: [72, 71], blind: true, work: 3.352177ms}
      - {at: 2091.982354ms, number: 102, reads: [40], writes: [75, 32], blind: true, work: 19.944298ms}
      - {at: 2117.87591ms, number: 103, reads: [9], writes: [8, 3], blind: true, work: 39.73593ms}
      - {at: 2126.036005ms, number: 104, reads: [76], writes: [20, 19], blind: true, work: 8.313554ms}
      - {at: 2252.967859ms, number: 107, reads: [71, 63, 11], writes: [34, 59, 36], statements: 2}
      - {at: 2259.427454ms, number: 108, reads: [33, 70, 23], writes: [48, 59, 76], statements: 2}
      - {at: 2295.896336ms, number: 109, reads: [74, 24, 62], writes: [17, 54, 52], statements: 2}
      - {at: 2298.085619ms, number: 110, reads: [4, 75, 40], writes: [61, 3, 26], statements: 2}
      - {at: 2442.054791ms, number: 114, reads: [4], writes: [32, 58], blind: true, work: 4.248723ms}
      - {at: 2468.844837ms, number: 116, reads: [46], writes: [19, 14], blind: true, work: 0.306485ms}
      - {at: 2499.798939ms, number: 118, reads: [8], writes: [0, 50], blind: true, work: 0.654472ms}
      - {at: 2502.738261ms, number: 119, reads: [2], writes: [72, 65], blind: true, work: 38.372717ms}
      - {at: 8335.179203ms, number: 396, reads: [16], writes: [22, 67], blind: true, work: 7.681894ms}
      - {at: 8339.877784ms, number: 397, reads: [34], writes: [68, 73], blind: true, work: 41.570032ms}
faults:
  - {id: f2, at: 2200ms, for: 3460ms, partition: {isolate: [us-east-2], direction: inbound}}
  - id: f3
    at: 3100ms
    for: 20ms
    every: 130ms
    count: 12
    partition: {isolate: [us-east-1], direction: inbound}
settings:
  adjudicator.leader-placement: us-east-2
  query-processor.read-give-up: 1s
  storage.replacement-time: 2s
  membership.heartbeat: 100ms
  membership.detect: 700ms
  membership.stable-time: 500ms
  journal.retention: 2s
  query-processor.commit-retry-for: 900ms
