dsqlsim: 1
name: snapshot-through-a-cut
duration: 12s
seed: 1
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 1, partitions: 1}
workload:
  - {name: ohio, region: us-east-2, keys: {space: 10, table: t}, schedule: [{at: 1s, writes: [0]}, {at: 7800ms, writes: [0], blind: true}, {at: 8s, writes: [0], blind: true}]}
  - {name: virginia, region: us-east-1, keys: {space: 10, table: t}, retry: none, schedule: [{at: 2s, reads: [0]}, {at: 8200ms, reads: [0]}, {at: 8300ms, reads: [0]}, {at: 8400ms, reads: [0]}]}
faults:
  - {id: cut, at: 3s, for: 9s, partition: {isolate: [us-east-1]}}
  - {id: disks, at: 8100ms, disk: {role: storage, region: us-east-1, lose: true}}
settings: {storage.replacement-time: 500ms, storage.snapshot-age: 0ms, control-plane.refuse-after: 30s, faults.planted-bug: snapshot-through-a-cut}
