AWSTemplateFormatVersion: "2010-09-09"
Description: An Otento ledger of short-lived tasks behind a load balancer, kept in step by one function

Parameters:
  Vpc:
    Type: AWS::EC2::VPC::Id
  Subnets:
    Type: List<AWS::EC2::Subnet::Id>
    Description: Private subnets in as many zones as there are nodes, with a way to the image and to AWS's services
  BalancerSubnets:
    Type: List<AWS::EC2::Subnet::Id>
    Description: Where clients reach the load balancer
  ClientRange:
    Type: String
    Description: Who may ask the ledger, as a range of addresses such as 10.0.0.0/8
  Image:
    Type: String
    Description: The image of deploy/container, by its digest
  Files:
    Type: String
    Description: The S3 bucket that holds the function's package (otento-fleet.zip) and the ledger's genesis document (genesis.json)
  JoinToken:
    Type: String
    NoEcho: true
    MinLength: 16
    Description: By which a new node is let in; any long secret
  Nodes:
    Type: Number
    Default: 3
    MinValue: 1
    MaxValue: 9
  StorageGiB:
    Type: Number
    Default: 50
    MinValue: 21
    MaxValue: 200
  RestoreBlock:
    Type: String
    Default: ""
    AllowedPattern: "[0-9]*"
    Description: After all nodes were lost, the last block of the archive; new nodes begin with it. Ignored once the ledger has gone on
  Certificate:
    Type: String
    Default: ""
    Description: ARN of a certificate for clients to come over HTTPS; empty, they come over HTTP
  StopEventSource:
    Type: String
    Default: aws.ecs
    Description: Who tells that a task has ended; another name only where AWS is emulated

Conditions:
  Encrypted: !Not [!Equals [!Ref Certificate, ""]]
  Restores: !Not [!Equals [!Ref RestoreBlock, ""]]

Resources:
  Cluster:
    Type: AWS::ECS::Cluster

  Logs:
    Type: AWS::Logs::LogGroup
    Properties:
      RetentionInDays: 30

  Archive:
    Type: AWS::S3::Bucket
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain
    Properties:
      VersioningConfiguration: { Status: Enabled }
      PublicAccessBlockConfiguration: { BlockPublicAcls: true, BlockPublicPolicy: true, IgnorePublicAcls: true, RestrictPublicBuckets: true }

  # Nodes reach each other, the balancer and the function reach nodes, clients reach the balancer.
  Members:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: Marks nodes of the ledger for each other
      VpcId: !Ref Vpc
  NodeGroup:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: Nodes of the ledger
      VpcId: !Ref Vpc
      SecurityGroupIngress:
        - { SourceSecurityGroupId: !Ref Members, IpProtocol: tcp, FromPort: 30303, ToPort: 30303 }
        - { SourceSecurityGroupId: !Ref Members, IpProtocol: tcp, FromPort: 50400, ToPort: 50400 }
        - { SourceSecurityGroupId: !Ref BalancerGroup, IpProtocol: tcp, FromPort: 8545, ToPort: 8545 }
        - { SourceSecurityGroupId: !Ref FunctionGroup, IpProtocol: tcp, FromPort: 8551, ToPort: 8551 }
  BalancerGroup:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: Load balancer of the ledger
      VpcId: !Ref Vpc
      SecurityGroupIngress: [{ IpProtocol: tcp, FromPort: 8545, ToPort: 8545, CidrIp: !Ref ClientRange }]
  FunctionGroup:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: The function that keeps the fleet in step
      VpcId: !Ref Vpc

  Namespace:
    Type: AWS::ServiceDiscovery::HttpNamespace
    Properties:
      Name: !Ref AWS::StackName
  Registry:
    Type: AWS::ServiceDiscovery::Service
    Properties:
      Name: nodes
      NamespaceId: !Ref Namespace

  Balancer:
    Type: AWS::ElasticLoadBalancingV2::LoadBalancer
    Properties:
      Scheme: internal
      Subnets: !Ref BalancerSubnets
      SecurityGroups: [!Ref BalancerGroup]
      LoadBalancerAttributes: [{ Key: idle_timeout.timeout_seconds, Value: "600" }]
  Targets:
    Type: AWS::ElasticLoadBalancingV2::TargetGroup
    Properties:
      VpcId: !Ref Vpc
      TargetType: ip
      Protocol: HTTP
      Port: 8545
      HealthCheckPath: /readyz
      HealthCheckIntervalSeconds: 5
      HealthCheckTimeoutSeconds: 2
      HealthyThresholdCount: 2
      UnhealthyThresholdCount: 2
      TargetGroupAttributes: [{ Key: deregistration_delay.timeout_seconds, Value: "30" }]
  Listener:
    Type: AWS::ElasticLoadBalancingV2::Listener
    Properties:
      LoadBalancerArn: !Ref Balancer
      Port: 8545
      Protocol: !If [Encrypted, HTTPS, HTTP]
      Certificates: !If [Encrypted, [{ CertificateArn: !Ref Certificate }], !Ref AWS::NoValue]
      SslPolicy: !If [Encrypted, ELBSecurityPolicy-TLS13-1-2-2021-06, !Ref AWS::NoValue]
      DefaultActions: [{ Type: forward, TargetGroupArn: !Ref Targets }]

  # Registers nothing by itself: a node is asked only once it is in sync, and the function sees to that.
  Service:
    Type: AWS::ECS::Service
    DependsOn: [Listener, Workflow]
    Properties:
      ServiceName: !Sub "${AWS::StackName}-nodes"
      Cluster: !Ref Cluster
      TaskDefinition: !Ref Task
      DesiredCount: !Ref Nodes
      LaunchType: FARGATE
      # The share is rounded down: 134 % of three nodes is one more, of four to nine it is more.
      DeploymentConfiguration: { MinimumHealthyPercent: 100, MaximumPercent: 134 }
      AvailabilityZoneRebalancing: DISABLED
      NetworkConfiguration:
        AwsvpcConfiguration: { Subnets: !Ref Subnets, SecurityGroups: [!Ref NodeGroup, !Ref Members], AssignPublicIp: DISABLED }
  Task:
    Type: AWS::ECS::TaskDefinition
    Properties:
      Family: !Sub "${AWS::StackName}-node"
      RequiresCompatibilities: [FARGATE]
      NetworkMode: awsvpc
      Cpu: "1024"
      Memory: "4096"
      EphemeralStorage: { SizeInGiB: !Ref StorageGiB }
      ExecutionRoleArn: !GetAtt StartRole.Arn
      TaskRoleArn: !GetAtt NodeRole.Arn
      ContainerDefinitions:
        - Name: node
          Image: !Ref Image
          EntryPoint: [otento-fleet, task]
          StopTimeout: 120
          PortMappings: [{ ContainerPort: 8545 }, { ContainerPort: 8551 }, { ContainerPort: 30303 }, { ContainerPort: 50400 }]
          Environment:
            - { Name: OTENTO_ENVIRONMENT, Value: !Ref AWS::StackName }
            - { Name: OTENTO_REGISTRY, Value: !Ref Registry }
            - { Name: OTENTO_NODES, Value: !Ref Nodes }
            - { Name: OTENTO_GENESIS, Value: !Sub "s3://${Files}/genesis.json" }
            - { Name: OTENTO_ARCHIVE, Value: !Sub "s3://${Archive}/ledger" }
            - !If [Restores, { Name: OTENTO_RESTORE, Value: !Ref RestoreBlock }, !Ref AWS::NoValue]
          Secrets: [{ Name: OTENTO_JOIN_TOKEN, ValueFrom: !Ref Token }]
          # In sync, and a member. A new one has 15 minutes for that.
          HealthCheck:
            Command: [CMD, otento, status, /var/lib/otento/data]
            Interval: 60
            Retries: 10
            StartPeriod: 300
          LogConfiguration:
            LogDriver: awslogs
            Options: { awslogs-group: !Ref Logs, awslogs-region: !Ref AWS::Region, awslogs-stream-prefix: node }
  Token:
    Type: AWS::SecretsManager::Secret
    Properties:
      SecretString: !Ref JoinToken
  StartRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { Service: ecs-tasks.amazonaws.com }, Action: sts:AssumeRole }]
      ManagedPolicyArns: [!Sub "arn:${AWS::Partition}:iam::aws:policy/service-role/AmazonECSTaskExecutionRolePolicy"]
      Policies:
        - PolicyName: token
          PolicyDocument:
            Version: "2012-10-17"
            Statement: [{ Effect: Allow, Action: "secretsmanager:GetSecretValue", Resource: !Ref Token }]
  NodeRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { Service: ecs-tasks.amazonaws.com }, Action: sts:AssumeRole }]
      Policies:
        - PolicyName: node
          PolicyDocument:
            Version: "2012-10-17"
            Statement:
              - { Effect: Allow, Action: "events:PutEvents", Resource: !Sub "arn:${AWS::Partition}:events:${AWS::Region}:${AWS::AccountId}:event-bus/default" }
              - { Effect: Allow, Action: "servicediscovery:ListInstances", Resource: !GetAtt Registry.Arn }
              - { Effect: Allow, Action: ["s3:GetObject", "s3:PutObject", "s3:DeleteObject", "s3:ListBucket"], Resource: [!GetAtt Archive.Arn, !Sub "${Archive.Arn}/*"] }
              - { Effect: Allow, Action: "s3:GetObject", Resource: !Sub "arn:${AWS::Partition}:s3:::${Files}/genesis.json" }

  # What keeps the fleet in step: only this role may write to registry and balancer.
  FunctionRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { Service: lambda.amazonaws.com }, Action: sts:AssumeRole }]
      ManagedPolicyArns: [!Sub "arn:${AWS::Partition}:iam::aws:policy/service-role/AWSLambdaVPCAccessExecutionRole"]
      Policies:
        - PolicyName: fleet
          PolicyDocument:
            Version: "2012-10-17"
            Statement:
              - { Effect: Allow, Action: ["ecs:ListTasks", "ecs:DescribeTasks"], Resource: "*", Condition: { ArnEquals: { "ecs:cluster": !GetAtt Cluster.Arn } } }
              - { Effect: Allow, Action: ["servicediscovery:ListInstances", "servicediscovery:RegisterInstance", "servicediscovery:DeregisterInstance"], Resource: !GetAtt Registry.Arn }
              - { Effect: Allow, Action: ["servicediscovery:GetOperation", "elasticloadbalancing:DescribeTargetHealth"], Resource: "*" }
              - { Effect: Allow, Action: ["elasticloadbalancing:RegisterTargets", "elasticloadbalancing:DeregisterTargets"], Resource: !Ref Targets }
  Function:
    Type: AWS::Lambda::Function
    Properties:
      Runtime: provided.al2023
      Architectures: [x86_64]
      Handler: lambda
      Code: { S3Bucket: !Ref Files, S3Key: otento-fleet.zip }
      Role: !GetAtt FunctionRole.Arn
      MemorySize: 256
      Timeout: 120
      VpcConfig: { SubnetIds: !Ref Subnets, SecurityGroupIds: [!Ref FunctionGroup] }
      Environment:
        Variables:
          OTENTO_CLUSTER: !Ref Cluster
          OTENTO_SERVICE: !Sub "${AWS::StackName}-nodes"
          OTENTO_REGISTRY: !Ref Registry
          OTENTO_TARGET_GROUP: !Ref Targets
          OTENTO_ENVIRONMENT: !Ref AWS::StackName
          OTENTO_JOIN_TOKEN: !Ref JoinToken

  Story:
    Type: AWS::Logs::LogGroup
    Properties:
      LogGroupName: !Sub "/aws/vendedlogs/states/${AWS::StackName}"
      RetentionInDays: 30
  WorkflowRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { Service: states.amazonaws.com }, Action: sts:AssumeRole }]
      Policies:
        - PolicyName: step
          PolicyDocument:
            Version: "2012-10-17"
            Statement: [{ Effect: Allow, Action: "lambda:InvokeFunction", Resource: !GetAtt Function.Arn }]
        - PolicyName: story
          PolicyDocument:
            Version: "2012-10-17"
            # Log delivery knows no resources.
            Statement: [{ Effect: Allow, Resource: "*", Action: ["logs:CreateLogDelivery", "logs:GetLogDelivery", "logs:UpdateLogDelivery", "logs:DeleteLogDelivery", "logs:ListLogDeliveries", "logs:PutResourcePolicy", "logs:DescribeResourcePolicies", "logs:DescribeLogGroups"] }]
  Workflow:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      StateMachineType: EXPRESS
      # What was done and why: an express workflow has no other history.
      LoggingConfiguration:
        Level: ALL
        IncludeExecutionData: true
        Destinations: [{ CloudWatchLogsLogGroup: { LogGroupArn: !GetAtt Story.Arn } }]
      RoleArn: !GetAtt WorkflowRole.Arn
      DefinitionSubstitutions: { Function: !GetAtt Function.Arn }
      DefinitionString: |
        {
          "Comment": "Makes tasks, registry and balancer agree with the ledger, one step at a time",
          "StartAt": "Take a step",
          "TimeoutSeconds": 285,
          "States": {
            "Take a step": {
              "Type": "Task",
              "Resource": "arn:aws:states:::lambda:invoke",
              "Parameters": { "FunctionName": "${Function}", "Payload": {} },
              "ResultSelector": { "done.$": "$.Payload.done", "waitSeconds.$": "$.Payload.waitSeconds", "told.$": "$.Payload.told" },
              "Retry": [{ "ErrorEquals": ["States.ALL"], "IntervalSeconds": 1, "MaxAttempts": 5, "BackoffRate": 2, "MaxDelaySeconds": 20, "JitterStrategy": "FULL" }],
              "Next": "Do all agree?"
            },
            "Do all agree?": {
              "Type": "Choice",
              "Choices": [{ "Variable": "$.done", "BooleanEquals": true, "Next": "All agree" }],
              "Default": "Wait"
            },
            "Wait": { "Type": "Wait", "SecondsPath": "$.waitSeconds", "Next": "Take a step" },
            "All agree": { "Type": "Succeed" }
          }
        }

  RuleRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { Service: events.amazonaws.com }, Action: sts:AssumeRole }]
      Policies:
        - PolicyName: start
          PolicyDocument:
            Version: "2012-10-17"
            Statement: [{ Effect: Allow, Action: "states:StartExecution", Resource: !Ref Workflow }]
  Undelivered:
    Type: AWS::SQS::Queue
    Properties:
      MessageRetentionPeriod: 1209600
  UndeliveredPolicy:
    Type: AWS::SQS::QueuePolicy
    Properties:
      Queues: [!Ref Undelivered]
      PolicyDocument:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { Service: events.amazonaws.com }, Action: "sqs:SendMessage", Resource: !GetAtt Undelivered.Arn }]
  NodeRule:
    Type: AWS::Events::Rule
    Properties:
      Description: A node has changed its state
      EventPattern: { source: [otento], detail: { env: [!Ref AWS::StackName] } }
      Targets: [{ Id: workflow, Arn: !Ref Workflow, RoleArn: !GetAtt RuleRole.Arn, DeadLetterConfig: { Arn: !GetAtt Undelivered.Arn } }]
  StopRule:
    Type: AWS::Events::Rule
    Properties:
      Description: A task has ended
      EventPattern: { source: [!Ref StopEventSource], detail-type: [ECS Task State Change], detail: { lastStatus: [STOPPED], clusterArn: [!GetAtt Cluster.Arn] } }
      Targets: [{ Id: workflow, Arn: !Ref Workflow, RoleArn: !GetAtt RuleRole.Arn, DeadLetterConfig: { Arn: !GetAtt Undelivered.Arn } }]
  Sweep:
    Type: AWS::Events::Rule
    Properties:
      Description: An event that was lost costs a minute
      ScheduleExpression: rate(1 minute)
      Targets: [{ Id: workflow, Arn: !Ref Workflow, RoleArn: !GetAtt RuleRole.Arn }]
  UndeliveredAlarm:
    Type: AWS::CloudWatch::Alarm
    Properties:
      AlarmDescription: Events of the fleet did not reach its workflow
      Namespace: AWS/SQS
      MetricName: ApproximateNumberOfMessagesVisible
      Dimensions: [{ Name: QueueName, Value: !GetAtt Undelivered.QueueName }]
      Statistic: Maximum
      Period: 60
      EvaluationPeriods: 1
      Threshold: 0
      ComparisonOperator: GreaterThanThreshold
  UnhealthyAlarm:
    Type: AWS::CloudWatch::Alarm
    Properties:
      AlarmDescription: Fewer nodes than a majority serve
      Namespace: AWS/ApplicationELB
      MetricName: HealthyHostCount
      Dimensions:
        - { Name: TargetGroup, Value: !GetAtt Targets.TargetGroupFullName }
        - { Name: LoadBalancer, Value: !GetAtt Balancer.LoadBalancerFullName }
      Statistic: Minimum
      Period: 60
      EvaluationPeriods: 2
      Threshold: 2
      ComparisonOperator: LessThanThreshold
      TreatMissingData: breaching

Outputs:
  Endpoint:
    Description: For clients, HTTP and WebSocket
    Value: !If [Encrypted, !Sub "https://${Balancer.DNSName}:8545", !Sub "http://${Balancer.DNSName}:8545"]
  ArchiveBucket:
    Value: !Ref Archive
