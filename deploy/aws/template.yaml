AWSTemplateFormatVersion: "2010-09-09"
Description: An Otento cluster of replaceable Fargate tasks behind a load balancer, reconciled by a Lambda function

Parameters:
  Vpc:
    Type: AWS::EC2::VPC::Id
    Description: VPC in which the nodes, the load balancer and the Lambda function run
  Subnets:
    Type: List<AWS::EC2::Subnet::Id>
    Description: Private subnets for the nodes, one Availability Zone per node, with a route to the container registry and to the AWS APIs
  BalancerSubnets:
    Type: List<AWS::EC2::Subnet::Id>
    Description: Subnets for the internal load balancer, to which clients connect
  ClientRange:
    Type: String
    Description: CIDR range of the clients that may connect to the load balancer, such as 10.0.0.0/8
  Image:
    Type: String
    Description: URI of the node image built from deploy/container/Containerfile, pinned by digest
  Files:
    Type: String
    Description: Name of the S3 bucket that holds the Lambda package (otento-fleet.zip) and the genesis file (genesis.json)
  JoinToken:
    Type: String
    NoEcho: true
    MinLength: 16
    Description: Secret that a new node presents to join the cluster; use a random string of at least 16 characters
  Nodes:
    Type: Number
    Default: 3
    MinValue: 1
    MaxValue: 9
    Description: Number of nodes in the cluster
  StorageGiB:
    Type: Number
    Default: 50
    MinValue: 21
    MaxValue: 200
    Description: Ephemeral disk size of each node, in GiB
  RestoreBlock:
    Type: String
    Default: ""
    AllowedPattern: "[0-9]*"
    Description: To recover from the loss of all nodes, set this to the number of the archive's last block. New nodes then restore the archive. Ignored once the archive has newer blocks
  Certificate:
    Type: String
    Default: ""
    Description: ARN of the certificate with which the load balancer serves HTTPS; leave empty to serve plain HTTP
  StopEventSource:
    Type: String
    Default: aws.ecs
    Description: EventBridge source of the events that report stopped tasks; change it only for an AWS emulator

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

  # Nodes accept connections from other nodes, the load balancer and the Lambda function. The load balancer accepts clients.
  # The group Members has no rules: it only identifies nodes in the rules of NodeGroup.
  # Changing a GroupDescription makes CloudFormation replace the security group.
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

  # The service does not register its tasks with the load balancer. The Lambda function does so once a node is in sync.
  Service:
    Type: AWS::ECS::Service
    DependsOn: [Listener, Workflow]
    Properties:
      ServiceName: !Sub "${AWS::StackName}-nodes"
      Cluster: !Ref Cluster
      TaskDefinition: !Ref Task
      DesiredCount: !Ref Nodes
      LaunchType: FARGATE
      # ECS rounds down, so 134 % allows one extra task for three to five nodes, and more for larger clusters.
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
          # A healthy node is a member and in sync. A new node must also fetch all old blocks, and has 15 minutes to do so.
          HealthCheck:
            Command: [CMD, otento-fleet, health, /var/lib/otento/data]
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

  # The role of the reconciling Lambda function. Only this role may change the registry and the target group.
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
            # The log delivery actions do not support resource-level permissions.
            Statement: [{ Effect: Allow, Resource: "*", Action: ["logs:CreateLogDelivery", "logs:GetLogDelivery", "logs:UpdateLogDelivery", "logs:DeleteLogDelivery", "logs:ListLogDeliveries", "logs:PutResourcePolicy", "logs:DescribeResourcePolicies", "logs:DescribeLogGroups"] }]
  Workflow:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      StateMachineType: EXPRESS
      # This log records each action and its reason. An Express workflow has no other execution history.
      LoggingConfiguration:
        Level: ALL
        IncludeExecutionData: true
        Destinations: [{ CloudWatchLogsLogGroup: { LogGroupArn: !GetAtt Story.Arn } }]
      RoleArn: !GetAtt WorkflowRole.Arn
      DefinitionSubstitutions: { Function: !GetAtt Function.Arn }
      DefinitionString: |
        {
          "Comment": "Reconciles the registry, the load balancer and the cluster's members with the running tasks, one step at a time",
          "StartAt": "Reconcile",
          "TimeoutSeconds": 285,
          "States": {
            "Reconcile": {
              "Type": "Task",
              "Resource": "arn:aws:states:::lambda:invoke",
              "Parameters": { "FunctionName": "${Function}", "Payload": {} },
              "ResultSelector": { "done.$": "$.Payload.done", "waitSeconds.$": "$.Payload.waitSeconds", "told.$": "$.Payload.told" },
              "Retry": [{ "ErrorEquals": ["States.ALL"], "IntervalSeconds": 1, "MaxAttempts": 5, "BackoffRate": 2, "MaxDelaySeconds": 20, "JitterStrategy": "FULL" }],
              "Next": "Is the fleet consistent?"
            },
            "Is the fleet consistent?": {
              "Type": "Choice",
              "Choices": [{ "Variable": "$.done", "BooleanEquals": true, "Next": "Done" }],
              "Default": "Wait"
            },
            "Wait": { "Type": "Wait", "SecondsPath": "$.waitSeconds", "Next": "Reconcile" },
            "Done": { "Type": "Succeed" }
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
      Description: Starts the reconciliation workflow when a node reports a new state
      EventPattern: { source: [otento], detail: { env: [!Ref AWS::StackName] } }
      Targets: [{ Id: workflow, Arn: !Ref Workflow, RoleArn: !GetAtt RuleRole.Arn, DeadLetterConfig: { Arn: !GetAtt Undelivered.Arn } }]
  StopRule:
    Type: AWS::Events::Rule
    Properties:
      Description: Starts the reconciliation workflow when an ECS task stops
      EventPattern: { source: [!Ref StopEventSource], detail-type: [ECS Task State Change], detail: { lastStatus: [STOPPED], clusterArn: [!GetAtt Cluster.Arn] } }
      Targets: [{ Id: workflow, Arn: !Ref Workflow, RoleArn: !GetAtt RuleRole.Arn, DeadLetterConfig: { Arn: !GetAtt Undelivered.Arn } }]
  Sweep:
    Type: AWS::Events::Rule
    Properties:
      Description: Starts the reconciliation workflow every minute, in case an event was lost
      ScheduleExpression: rate(1 minute)
      Targets: [{ Id: workflow, Arn: !Ref Workflow, RoleArn: !GetAtt RuleRole.Arn }]
  UndeliveredAlarm:
    Type: AWS::CloudWatch::Alarm
    Properties:
      AlarmDescription: EventBridge could not deliver events to the reconciliation workflow. Inspect the stack's Undelivered queue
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
      AlarmDescription: Fewer than two nodes pass the load balancer's health check. Inspect the ECS service's events and the nodes' logs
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
    Description: JSON-RPC URL for clients; it accepts both HTTP and WebSocket
    Value: !If [Encrypted, !Sub "https://${Balancer.DNSName}:8545", !Sub "http://${Balancer.DNSName}:8545"]
  ArchiveBucket:
    Description: S3 bucket that holds the chain's archive; it is kept when the stack is deleted
    Value: !Ref Archive
