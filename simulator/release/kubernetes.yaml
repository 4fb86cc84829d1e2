# Runs a study on Kubernetes without Spark. Each pod of the first job runs part of the batches, and the second job combines the results.
# Requires the image built from the release's Dockerfile, and a ReadWriteMany volume claim named "studies".
#   kubectl apply -f kubernetes.yaml -l part=runs
#   kubectl wait --for=condition=complete --timeout=24h job/study-runs && kubectl apply -f kubernetes.yaml -l part=answer
apiVersion: batch/v1
kind: Job
metadata:
  name: study-runs
  labels: {part: runs}
spec:
  completionMode: Indexed
  completions: 20
  parallelism: 20
  backoffLimitPerIndex: 5
  podReplacementPolicy: Failed
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: dsqlsim
          image: dsqlsim
          args: [sweep, detection-time, --repeat, "100", --out, /data/study, --batches, $(JOB_COMPLETION_INDEX)/20]
          env: [{name: JAVA_TOOL_OPTIONS, value: "-XX:MaxRAMPercentage=75"}] # The default heap is a quarter of the limit.
          resources: {requests: {cpu: "2", memory: 2Gi}, limits: {memory: 2Gi}}
          volumeMounts: [{name: studies, mountPath: /data}]
      volumes: [{name: studies, persistentVolumeClaim: {claimName: studies}}]
---
apiVersion: batch/v1
kind: Job
metadata:
  name: study-answer
  labels: {part: answer}
spec:
  backoffLimit: 5
  podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [1, 2, 3, 70]}}]} # A retry cannot change these results.
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: dsqlsim
          image: dsqlsim
          args: [sweep, detection-time, --repeat, "100", --out, /data/study]
          env: [{name: JAVA_TOOL_OPTIONS, value: "-XX:MaxRAMPercentage=75"}] # The default heap is a quarter of the limit.
          resources: {requests: {cpu: "2", memory: 2Gi}, limits: {memory: 2Gi}}
          volumeMounts: [{name: studies, mountPath: /data}]
      volumes: [{name: studies, persistentVolumeClaim: {claimName: studies}}]
