# One template for the systems of RemedyImportTest. Angle brackets hold the name and the default of a value that a case can set.
Conditions:
  Home: !Equals [!Ref AWS::Region, us-east-1]
  Away: !Not [!Condition Home]
  Always: !Equals [a, a]
  Never: !Equals [a, b]
  # A routing control has no interval and no threshold.
  Probes: !Equals [<checks=HTTPS>, HTTPS]
Resources:
  Dsql: {Type: 'AWS::DSQL::Cluster', Condition: <Dsql=Never>}
  Rds:
    Type: AWS::RDS::DBInstance
    Condition: <Rds=Never>
    Properties:
      Engine: postgres
      DBInstanceClass: <DBInstanceClass=db.r6g.large>
      MultiAZ: <MultiAZ=true>
      BackupRetentionPeriod: <BackupRetentionPeriod=7>
      AutomaticBackupReplicationRegion: <AutomaticBackupReplicationRegion=!Ref AWS::NoValue>
  Global:
    Type: AWS::RDS::GlobalCluster
    Condition: <Global=Never>
    Properties: {GlobalClusterIdentifier: all, SourceDBClusterIdentifier: !Ref Aurora}
  Aurora:
    Type: AWS::RDS::DBCluster
    Condition: <Aurora=Never>
    Properties:
      Engine: aurora-postgresql
      ServerlessV2ScalingConfiguration: {MinCapacity: 0.5, MaxCapacity: <MaxCapacity=8>}
      GlobalClusterIdentifier: !If [Home, !Ref AWS::NoValue, all]
      DBClusterParameterGroupName: !Ref Parameters
  Parameters:
    Type: AWS::RDS::DBClusterParameterGroup
    Properties: {Parameters: {rds.global_db_rpo: <rds.global_db_rpo=-1>}}
  First:
    Type: AWS::RDS::DBInstance
    Condition: <instance=Never>
    Properties: {DBClusterIdentifier: !Ref Aurora, DBInstanceClass: <DBInstanceClass=db.r6g.large>}
  Second:
    Type: AWS::RDS::DBInstance
    Condition: <second=Never>
    Properties: {DBClusterIdentifier: !Ref Aurora, DBInstanceClass: db.r6g.large}
  Third:
    Type: AWS::RDS::DBInstance
    Condition: <third=Never>
    Properties: {DBClusterIdentifier: !Ref Aurora, DBInstanceClass: db.r6g.large}
  Proxy: {Type: 'AWS::RDS::DBProxy', Condition: <Proxy=Never>}
  ProxyTargets:
    Type: AWS::RDS::DBProxyTargetGroup
    Condition: <Proxy=Never>
    Properties: {DBProxyName: !Ref Proxy, DBClusterIdentifiers: [!Ref Aurora]}
  ProxyEndpoint:
    Type: AWS::RDS::DBProxyEndpoint
    Condition: <Proxy=Never>
    Properties: {DBProxyName: !Ref Proxy, TargetRole: <TargetRole=READ_WRITE>}
  Plan:
    Type: AWS::Backup::BackupPlan
    Condition: <Backup=Never>
    Properties:
      BackupPlan:
        BackupPlanRule:
          - ScheduleExpression: cron(0 <ScheduleExpression=0> ? * * *)
            StartWindowMinutes: <StartWindowMinutes=!Ref AWS::NoValue>
            Lifecycle: {DeleteAfterDays: <DeleteAfterDays=35>}
            CopyActions: !If
              - <CopyActions=Never>
              - [{DestinationBackupVaultArn: 'arn:aws:backup:us-east-2:111111111111:backup-vault:copies'}]
              - !Ref AWS::NoValue
  Selection:
    Type: AWS::Backup::BackupSelection
    Condition: <Backup=Never>
    Properties: {BackupPlanId: !Ref Plan, BackupSelection: {Resources: ['*']}}
  Balancer:
    Type: AWS::ElasticLoadBalancingV2::LoadBalancer
    Condition: <application=Never>
    Properties:
      LoadBalancerAttributes: [{Key: client_keep_alive.seconds, Value: <client_keep_alive.seconds=3600>}]
  Targets:
    Type: AWS::ElasticLoadBalancingV2::TargetGroup
    Condition: <application=Never>
    Properties:
      HealthCheckIntervalSeconds: <HealthCheckIntervalSeconds=30>
      HealthCheckTimeoutSeconds: <HealthCheckTimeoutSeconds=5>
      UnhealthyThresholdCount: <UnhealthyThresholdCount=3>
  Servers:
    Type: AWS::AutoScaling::AutoScalingGroup
    Condition: <application=Never>
    Properties: {MinSize: !If [Home, 4, <MinSize=4>]}
  Check:
    Type: AWS::Route53::HealthCheck
    Condition: <Route=Never>
    Properties:
      HealthCheckConfig:
        Type: <checks=HTTPS>
        FullyQualifiedDomainName: !GetAtt Balancer.DNSName
        RequestInterval: !If [Probes, <RequestInterval=30>, !Ref AWS::NoValue]
        FailureThreshold: !If [Probes, <FailureThreshold=3>, !Ref AWS::NoValue]
  Record:
    Type: AWS::Route53::RecordSet
    Condition: <Route=Never>
    Properties:
      Name: app.example.com.
      Type: CNAME
      TTL: <TTL=60>
      Failover: !If [Home, PRIMARY, SECONDARY]
      HealthCheckId: !Ref Check
      ResourceRecords: [!GetAtt Balancer.DNSName]
  Accelerator:
    Type: AWS::GlobalAccelerator::EndpointGroup
    Condition: <Accelerator=Never>
    Properties: {EndpointGroupRegion: !Ref AWS::Region, HealthCheckProtocol: HTTPS}
  Alarm:
    Type: AWS::CloudWatch::Alarm
    Condition: <alarm=Never>
    Properties:
      Namespace: Shop/Database
      MetricName: Healthy
      Dimensions: [{Name: Region, Value: us-east-1}]
      ComparisonOperator: LessThanThreshold
      Period: <Period=60>
      EvaluationPeriods: <EvaluationPeriods=1>
