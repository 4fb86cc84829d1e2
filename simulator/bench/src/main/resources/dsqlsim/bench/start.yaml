dsqlsim: 1
name: start
question: What is the start-up cost of a run?
duration: 1s
topology: {architecture: dsql-single-region, regions: [us-east-1]}
workload:
  - name: nobody
    region: us-east-1
    schedule: [{at: 100ms, reads: [1]}]
