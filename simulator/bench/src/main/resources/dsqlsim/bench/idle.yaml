dsqlsim: 1
name: idle
question: What is the simulation cost of an idle hour?
duration: 1h
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
workload:
  - name: nobody
    region: us-east-1
    schedule: [{at: 1s, reads: [1]}]
