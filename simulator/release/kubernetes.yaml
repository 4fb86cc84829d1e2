# A study on Kubernetes without Spark: each pod of an indexed job does a part of the batches, in one folder that all of them see. It takes the image of
# the Dockerfile beside this, and a volume claim "studies" that many pods can write to. When the first job is complete the second puts the answer together:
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
  podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [1, 2, 3, 70]}}]} # What the answer says, or refuses.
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
