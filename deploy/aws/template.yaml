AWSTemplateFormatVersion: "2010-09-09"
Description: An Otento cluster of replaceable Fargate tasks behind a load balancer, reconciled by a Lambda function

Parameters:
  Vpc:
    Type: AWS::EC2::VPC::Id
    Description: VPC in which the nodes, the load balancer and the Lambda function run
  Subnets:
    Type: List<AWS::EC2::Subnet::Id>
    Description: Private subnets for the nodes in three Availability Zones. Each zone needs its own route to the container registry and to the AWS APIs
  BalancerSubnets:
    Type: List<AWS::EC2::Subnet::Id>
    Description: Subnets for the internal load balancer, to which clients connect
  ClientRange:
    Type: String
    Default: ""
    Description: CIDR range that may connect to the load balancer in addition to the members of the output ClientGroup; normally empty
  Image:
    Type: String
    Description: URI of the node image built from deploy/container/Containerfile, pinned by digest
  Files:
    Type: String
    Description: Name of the S3 bucket that holds the Lambda package (otento-fleet.zip) and the genesis file (genesis.json)
  JoinToken:
    Type: String
    NoEcho: true
    Default: ""
    AllowedPattern: "^$|^.{16,}$"
    Description: Secret that a new node presents to join the cluster, of at least 16 characters; leave empty to have one generated
  TokenVersion:
    Type: String
    Default: "1"
    AllowedPattern: "[0-9]{1,4}"
    Description: Raise this number to generate a new join token and to replace all tasks, one at a time
  Nodes:
    Type: Number
    Default: 3
    AllowedValues: [1, 2, 3, 4, 5, 6, 7, 8, 9]
    Description: Number of nodes. Three survive the loss of one node, and five the loss of two. One or two survive no loss
  Cpu:
    Type: String
    Default: "1024"
    AllowedValues: ["512", "1024", "2048", "4096", "8192", "16384"]
    Description: CPU units of each node; 1024 is one vCPU
  Memory:
    Type: String
    Default: "4096"
    AllowedPattern: "[0-9]+"
    Description: Memory of each node in MiB; Fargate must allow it together with Cpu
  NodeFlags:
    Type: String
    Default: ""
    AllowedPattern: '^$|^\S+( \S+)*$'
    Description: Additional flags for the nodes, separated by single spaces, such as --cache 1024
  StartupSeconds:
    Type: Number
    Default: 1800
    MinValue: 0
    Description: Time that a new task has to join and fetch all blocks before ECS replaces it. A restore has no time limit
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
    Description: Number of the archive's last block, with which a new stack starts from ExistingArchive. Ignored while a member runs, and once the archive has newer blocks
  ExistingArchive:
    Type: String
    Default: ""
    Description: Name of an S3 bucket with an archive under ledger/, which the stack continues instead of creating a bucket. Set it only when you create the stack
  ObjectLockDays:
    Type: Number
    Default: 0
    MinValue: 0
    MaxValue: 36500
    Description: Days for which S3 Object Lock keeps every new object version of the archive, in compliance mode, which no account can shorten. 0 locks nothing. Ignored with ExistingArchive
  AttestDomain:
    Type: String
    Default: ""
    AllowedPattern: "[A-Za-z0-9._-]{0,253}"
    Description: DNS name with which the name of the ledger's transparency log begins. If it is set, clients can request proofs. Never change it afterwards
  LogKeySecret:
    Type: String
    Default: ""
    Description: Full ARN of the Secrets Manager secret that holds the file from 'otento attest key'. If it is set, a separate task publishes checkpoints. Needs AttestDomain
  Witnesses:
    Type: String
    Default: ""
    AllowedPattern: '^$|^[^\s,]+ https?://[^\s,]+(,[^\s,]+ https?://[^\s,]+)*$'
    Description: Outside witnesses, separated by commas, each as its verifier key, a space and its URL. A majority of them must cosign each checkpoint
  Certificate:
    Type: String
    Default: ""
    Description: ARN of the certificate with which the load balancer serves HTTPS; leave empty to serve plain HTTP
  Domain:
    Type: String
    Default: ""
    Description: DNS name that Certificate covers and that clients use, such as ledger.example.com
  HostedZone:
    Type: String
    Default: ""
    Description: ID of the Route 53 hosted zone in which the stack points Domain at the load balancer; leave empty to do that yourself
  AlarmEmail:
    Type: String
    Default: ""
    Description: Email address that the stack subscribes to its alarms
  StopEventSource:
    Type: String
    Default: aws.ecs
    Description: EventBridge source of the events that report stopped tasks; change it only for an AWS emulator

Mappings:
  # MaximumPercent allows exactly one extra task, because ECS rounds down. Bootstrap is the number of initial members. It is the
  # same for three to five nodes, so that scaling between them replaces no task. Tolerance is the number of voters that may fail.
  Sizes:
    "1": { MaximumPercent: 200, Bootstrap: "1", Majority: 1, Tolerance: 0 }
    "2": { MaximumPercent: 150, Bootstrap: "2", Majority: 2, Tolerance: 0 }
    "3": { MaximumPercent: 134, Bootstrap: "3", Majority: 2, Tolerance: 1 }
    "4": { MaximumPercent: 125, Bootstrap: "3", Majority: 2, Tolerance: 1 }
    "5": { MaximumPercent: 120, Bootstrap: "3", Majority: 3, Tolerance: 2 }
    "6": { MaximumPercent: 117, Bootstrap: "5", Majority: 3, Tolerance: 2 }
    "7": { MaximumPercent: 115, Bootstrap: "5", Majority: 3, Tolerance: 2 }
    "8": { MaximumPercent: 113, Bootstrap: "5", Majority: 3, Tolerance: 2 }
    "9": { MaximumPercent: 112, Bootstrap: "5", Majority: 3, Tolerance: 2 }

Rules:
  PublisherNeedsDomain:
    RuleCondition: !Not [!Equals [!Ref LogKeySecret, ""]]
    Assertions: [{ Assert: !Not [!Equals [!Ref AttestDomain, ""]], AssertDescription: LogKeySecret needs AttestDomain }]

Conditions:
  Encrypted: !Not [!Equals [!Ref Certificate, ""]]
  Restores: !Not [!Equals [!Ref RestoreBlock, ""]]
  OwnsArchive: !Equals [!Ref ExistingArchive, ""]
  Locks: !Not [!Equals [!Ref ObjectLockDays, "0"]]
  Attests: !Not [!Equals [!Ref AttestDomain, ""]]
  Publishes: !Not [!Equals [!Ref LogKeySecret, ""]]
  LacksWitnesses: !And [!Condition Publishes, !Equals [!Ref Witnesses, ""]]
  HasClientRange: !Not [!Equals [!Ref ClientRange, ""]]
  HasJoinToken: !Not [!Equals [!Ref JoinToken, ""]]
  HasNodeFlags: !Not [!Equals [!Ref NodeFlags, ""]]
  HasDomain: !Not [!Equals [!Ref Domain, ""]]
  HasRecord: !And [!Condition HasDomain, !Not [!Equals [!Ref HostedZone, ""]]]
  HasAlarmEmail: !Not [!Equals [!Ref AlarmEmail, ""]]
  LacksDomain: !And [!Condition Encrypted, !Not [!Condition HasDomain]]
  TooFewNodes: !Or [!Equals [!Ref Nodes, "1"], !Equals [!Ref Nodes, "2"]]
  Redundant: !Not [!Condition TooFewNodes]

Resources:
  Cluster:
    Type: AWS::ECS::Cluster

  Logs:
    Type: AWS::Logs::LogGroup
    Properties:
      RetentionInDays: 30

  Archive:
    Type: AWS::S3::Bucket
    Condition: OwnsArchive
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain
    Properties:
      VersioningConfiguration: { Status: Enabled }
      # In a locked bucket, a deletion or an overwrite only hides the old version, which expires when its retention has ended.
      ObjectLockEnabled: !If [Locks, true, !Ref AWS::NoValue]
      ObjectLockConfiguration: !If
        - Locks
        - { ObjectLockEnabled: Enabled, Rule: { DefaultRetention: { Mode: COMPLIANCE, Days: !Ref ObjectLockDays } } }
        - !Ref AWS::NoValue
      # The archiver deletes small files after merging them, and every task rewrites its report once a minute.
      LifecycleConfiguration:
        Rules:
          - { Id: old-versions, Status: Enabled, NoncurrentVersionExpiration: { NoncurrentDays: 7 }, ExpiredObjectDeleteMarker: true }
          - { Id: reports, Status: Enabled, Prefix: control/tasks/, ExpirationInDays: 7 }
      PublicAccessBlockConfiguration: { BlockPublicAcls: true, BlockPublicPolicy: true, IgnorePublicAcls: true, RestrictPublicBuckets: true }

  # Nodes accept connections from other nodes, the load balancer and the Lambda function. The load balancer accepts clients.
  # The groups Members and Clients have no rules: they only identify nodes and clients in the rules of other groups.
  # Changing a GroupDescription makes CloudFormation replace the security group.
  Members:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: Marks nodes of the ledger for each other
      VpcId: !Ref Vpc
  Clients:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: Clients that may connect to the ledger
      VpcId: !Ref Vpc
  NodeGroup:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: Nodes of the ledger
      VpcId: !Ref Vpc
      SecurityGroupIngress:
        - { SourceSecurityGroupId: !Ref Members, IpProtocol: tcp, FromPort: 30303, ToPort: 30303 }
        - { SourceSecurityGroupId: !Ref Members, IpProtocol: tcp, FromPort: 50400, ToPort: 50400 }
        - { SourceSecurityGroupId: !Ref Members, IpProtocol: tcp, FromPort: 8551, ToPort: 8551 }
        - { SourceSecurityGroupId: !Ref BalancerGroup, IpProtocol: tcp, FromPort: 8545, ToPort: 8545 }
        - { SourceSecurityGroupId: !Ref FunctionGroup, IpProtocol: tcp, FromPort: 8551, ToPort: 8551 }
  BalancerGroup:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: Load balancer of the ledger
      VpcId: !Ref Vpc
      SecurityGroupIngress:
        - { SourceSecurityGroupId: !Ref Clients, IpProtocol: tcp, FromPort: 8545, ToPort: 8545 }
        - !If [HasClientRange, { IpProtocol: tcp, FromPort: 8545, ToPort: 8545, CidrIp: !Ref ClientRange }, !Ref AWS::NoValue]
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
      # A node closes an idle connection after 120 seconds. The load balancer must do so first, or clients would get 502.
      LoadBalancerAttributes: [{ Key: idle_timeout.timeout_seconds, Value: "110" }]
  Record:
    Type: AWS::Route53::RecordSet
    Condition: HasRecord
    Properties:
      HostedZoneId: !Ref HostedZone
      Name: !Ref Domain
      Type: A
      AliasTarget: { DNSName: !GetAtt Balancer.DNSName, HostedZoneId: !GetAtt Balancer.CanonicalHostedZoneID }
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
    DependsOn: [Listener, Workflow, Lifecycle, NodeRule, StopRule, Sweep]
    Properties:
      ServiceName: !Sub "${AWS::StackName}-nodes"
      Cluster: !Ref Cluster
      TaskDefinition: !Ref Task
      DesiredCount: !Ref Nodes
      LaunchType: FARGATE
      DeploymentConfiguration:
        MinimumHealthyPercent: 100
        MaximumPercent: !FindInMap [Sizes, !Ref Nodes, MaximumPercent]
        DeploymentCircuitBreaker: { Enable: true, Rollback: true }
      HealthCheckGracePeriodSeconds: !Ref StartupSeconds
      AvailabilityZoneRebalancing: ENABLED
      NetworkConfiguration:
        AwsvpcConfiguration: { Subnets: !Ref Subnets, SecurityGroups: [!Ref NodeGroup, !Ref Members], AssignPublicIp: DISABLED }
  Task:
    Type: AWS::ECS::TaskDefinition
    Properties:
      Family: !Sub "${AWS::StackName}-node"
      RequiresCompatibilities: [FARGATE]
      NetworkMode: awsvpc
      Cpu: !Ref Cpu
      Memory: !Ref Memory
      EphemeralStorage: { SizeInGiB: !Ref StorageGiB }
      ExecutionRoleArn: !GetAtt StartRole.Arn
      TaskRoleArn: !GetAtt NodeRole.Arn
      ContainerDefinitions:
        - Name: node
          Image: !Ref Image
          EntryPoint: [otento-fleet, task]
          Command: !If [HasNodeFlags, !Split [" ", !Sub "-- ${NodeFlags}"], !Ref AWS::NoValue]
          StopTimeout: 120
          PortMappings: [{ ContainerPort: 8545 }, { ContainerPort: 8551 }, { ContainerPort: 30303 }, { ContainerPort: 50400 }]
          Environment:
            - { Name: OTENTO_ENVIRONMENT, Value: !Ref AWS::StackName }
            - { Name: OTENTO_REGISTRY, Value: !Ref Registry }
            - { Name: OTENTO_NODES, Value: !FindInMap [Sizes, !Ref Nodes, Bootstrap] }
            - { Name: OTENTO_GENESIS, Value: !Sub "s3://${Files}/genesis.json" }
            - { Name: OTENTO_ARCHIVE, Value: !Sub ["s3://${Bucket}/ledger", { Bucket: !If [OwnsArchive, !Ref Archive, !Ref ExistingArchive] }] }
            - { Name: OTENTO_CONTROL, Value: !Sub ["s3://${Bucket}/control", { Bucket: !If [OwnsArchive, !Ref Archive, !Ref ExistingArchive] }] }
            - { Name: OTENTO_CLUSTER, Value: !Ref Cluster }
            - { Name: OTENTO_SERVICE, Value: !Sub "${AWS::StackName}-nodes" }
            - { Name: OTENTO_TOKEN_SECRET, Value: !Ref Token }
            # No program reads this variable. A new value makes ECS replace the tasks, and new tasks accept the new token.
            - { Name: OTENTO_TOKEN_VERSION, Value: !Ref TokenVersion }
            - !If [Restores, { Name: OTENTO_RESTORE, Value: !Ref RestoreBlock }, !Ref AWS::NoValue]
            - !If [Attests, { Name: OTENTO_ATTEST_DOMAIN, Value: !Ref AttestDomain }, !Ref AWS::NoValue]
          Secrets: [{ Name: OTENTO_JOIN_TOKEN, ValueFrom: !Ref Token }]
          # A new node is healthy once it is in sync and has all old blocks. It stays healthy while the cluster has no leader.
          # Images of release ec390ea have no `health` command and exit with code 2, so they are checked with `otento status`.
          HealthCheck:
            Command:
              - CMD-SHELL
              - 'data=${OTENTO_FOLDER:-/var/lib/otento}/data; otento-fleet health $data; code=$?; [ $code = 2 ] || exit $code; otento status $data'
            Interval: 30
            Timeout: 10
            Retries: 10
            StartPeriod: 300
          LogConfiguration:
            LogDriver: awslogs
            Options: { awslogs-group: !Ref Logs, awslogs-region: !Ref AWS::Region, awslogs-stream-prefix: node }
  Token:
    Type: AWS::SecretsManager::Secret
    Properties:
      SecretString: !If [HasJoinToken, !Ref JoinToken, !Ref AWS::NoValue]
      # CloudFormation generates a new value whenever this property changes. TokenVersion is in it only for that reason.
      GenerateSecretString: !If [HasJoinToken, !Ref AWS::NoValue, { PasswordLength: 48, ExcludePunctuation: true, ExcludeCharacters: !Ref TokenVersion }]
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
              - Effect: Allow
                Action: ["s3:GetObject", "s3:PutObject", "s3:DeleteObject", "s3:ListBucket"]
                Resource:
                  - !Sub ["arn:${AWS::Partition}:s3:::${Bucket}", { Bucket: !If [OwnsArchive, !Ref Archive, !Ref ExistingArchive] }]
                  - !Sub ["arn:${AWS::Partition}:s3:::${Bucket}/*", { Bucket: !If [OwnsArchive, !Ref Archive, !Ref ExistingArchive] }]
              - { Effect: Allow, Action: "ecs:DescribeServices", Resource: !Sub "arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:service/${Cluster}/${AWS::StackName}-nodes" }
              - { Effect: Allow, Action: "ecs:UpdateTaskProtection", Resource: !Sub "arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/${Cluster}/*" }
              - { Effect: Allow, Action: ["secretsmanager:ListSecretVersionIds", "secretsmanager:GetSecretValue"], Resource: !Ref Token }
              - { Effect: Allow, Action: "s3:GetObject", Resource: !Sub "arn:${AWS::Partition}:s3:::${Files}/genesis.json" }

  # The publisher of checkpoints has its own task and roles, so that no node can read the log key.
  PublisherService:
    Type: AWS::ECS::Service
    Condition: Publishes
    DependsOn: Service
    Properties:
      ServiceName: !Sub "${AWS::StackName}-publisher"
      Cluster: !Ref Cluster
      TaskDefinition: !Ref PublisherTask
      DesiredCount: 1
      LaunchType: FARGATE
      DeploymentConfiguration: { DeploymentCircuitBreaker: { Enable: true, Rollback: true } }
      NetworkConfiguration:
        AwsvpcConfiguration: { Subnets: !Ref Subnets, SecurityGroups: [!Ref Clients], AssignPublicIp: DISABLED }
  PublisherTask:
    Type: AWS::ECS::TaskDefinition
    Condition: Publishes
    Properties:
      Family: !Sub "${AWS::StackName}-publisher"
      RequiresCompatibilities: [FARGATE]
      NetworkMode: awsvpc
      Cpu: "256"
      Memory: "1024"
      ExecutionRoleArn: !GetAtt PublisherStartRole.Arn
      TaskRoleArn: !GetAtt PublisherRole.Arn
      ContainerDefinitions:
        - Name: publisher
          Image: !Ref Image
          EntryPoint: [sh, -ec]
          # The endpoint is listed three times, so that the load balancer passes the requests to several members. The nodes take
          # each checkpoint from the archive, because the publisher has no operator token.
          Command:
            - >-
              cd "$(mktemp -d)"; printenv LOG_KEY >log.key; unset LOG_KEY;
              otento attest policy --log-key log.key ${WITNESSES:+--witness "$WITNESSES"} >policy; cat policy;
              exec otento archive --json --from "$ENDPOINT,$ENDPOINT,$ENDPOINT" --to "$ARCHIVE" --snapshot-bytes 0
              --attest policy --log-key log.key --attest.deliver=false
          Environment:
            - { Name: ENDPOINT, Value: !Sub ["${Scheme}://${Host}:8545", { Scheme: !If [Encrypted, https, http], Host: !If [HasDomain, !Ref Domain, !GetAtt Balancer.DNSName] }] }
            - { Name: ARCHIVE, Value: !Sub ["s3://${Bucket}/ledger", { Bucket: !If [OwnsArchive, !Ref Archive, !Ref ExistingArchive] }] }
            - { Name: WITNESSES, Value: !Ref Witnesses }
          Secrets: [{ Name: LOG_KEY, ValueFrom: !Ref LogKeySecret }]
          LogConfiguration:
            LogDriver: awslogs
            Options: { awslogs-group: !Ref Logs, awslogs-region: !Ref AWS::Region, awslogs-stream-prefix: publisher }
  PublisherStartRole:
    Type: AWS::IAM::Role
    Condition: Publishes
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { Service: ecs-tasks.amazonaws.com }, Action: sts:AssumeRole }]
      ManagedPolicyArns: [!Sub "arn:${AWS::Partition}:iam::aws:policy/service-role/AmazonECSTaskExecutionRolePolicy"]
      Policies:
        - PolicyName: log-key
          PolicyDocument:
            Version: "2012-10-17"
            Statement: [{ Effect: Allow, Action: "secretsmanager:GetSecretValue", Resource: !Ref LogKeySecret }]
  PublisherRole:
    Type: AWS::IAM::Role
    Condition: Publishes
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { Service: ecs-tasks.amazonaws.com }, Action: sts:AssumeRole }]
      Policies:
        - PolicyName: archive
          PolicyDocument:
            Version: "2012-10-17"
            Statement:
              - Effect: Allow
                Action: ["s3:GetObject", "s3:PutObject", "s3:DeleteObject", "s3:ListBucket"]
                Resource:
                  - !Sub ["arn:${AWS::Partition}:s3:::${Bucket}", { Bucket: !If [OwnsArchive, !Ref Archive, !Ref ExistingArchive] }]
                  - !Sub ["arn:${AWS::Partition}:s3:::${Bucket}/ledger/*", { Bucket: !If [OwnsArchive, !Ref Archive, !Ref ExistingArchive] }]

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
              - { Effect: Allow, Action: ["secretsmanager:ListSecretVersionIds", "secretsmanager:GetSecretValue"], Resource: !Ref Token }
  FunctionLogs:
    Type: AWS::Logs::LogGroup
    Properties:
      RetentionInDays: 30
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
      LoggingConfig: { LogGroup: !Ref FunctionLogs }
      VpcConfig: { SubnetIds: !Ref Subnets, SecurityGroupIds: [!Ref FunctionGroup] }
      Environment:
        Variables:
          OTENTO_CLUSTER: !Ref Cluster
          OTENTO_SERVICE: !Sub "${AWS::StackName}-nodes"
          OTENTO_REGISTRY: !Ref Registry
          OTENTO_TARGET_GROUP: !Ref Targets
          OTENTO_ENVIRONMENT: !Ref AWS::StackName
          OTENTO_TOKEN_SECRET: !Ref Token

  # Before any task starts or changes, Lifecycle checks that the Lambda package works with this template. When the stack is
  # deleted, it empties the registry, because Cloud Map does not delete a service that has instances. It runs outside the VPC,
  # so that it also works when the stack is rolled back because its subnets have no route to AWS.
  Lifecycle:
    Type: AWS::CloudFormation::CustomResource
    Properties:
      ServiceToken: !GetAtt LifecycleFunction.Arn
      ServiceTimeout: 900
      Function: !Ref Function
      Registry: !Ref Registry
  LifecycleRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { Service: lambda.amazonaws.com }, Action: sts:AssumeRole }]
      ManagedPolicyArns: [!Sub "arn:${AWS::Partition}:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole"]
      Policies:
        - PolicyName: lifecycle
          PolicyDocument:
            Version: "2012-10-17"
            Statement:
              - { Effect: Allow, Action: "lambda:InvokeFunction", Resource: !GetAtt Function.Arn }
              - { Effect: Allow, Action: "cloudformation:DescribeStacks", Resource: !Ref AWS::StackId }
              - { Effect: Allow, Action: ["servicediscovery:ListInstances", "servicediscovery:DeregisterInstance"], Resource: !GetAtt Registry.Arn }
  LifecycleFunction:
    Type: AWS::Lambda::Function
    Properties:
      Runtime: python3.13
      Handler: index.handler
      Role: !GetAtt LifecycleRole.Arn
      Timeout: 600
      LoggingConfig: { LogGroup: !Ref FunctionLogs }
      Code:
        ZipFile: |
          import json, time, urllib.request
          import botocore.config, botocore.session

          def client(name):
              config = botocore.config.Config(read_timeout=130, retries={"total_max_attempts": 3})
              return botocore.session.get_session().create_client(name, config=config)

          def check_package(function):
              result = client("lambda").invoke(FunctionName=function, Payload=b"{}")
              if "FunctionError" in result:
                  raise RuntimeError("The stack's function does not run. Upload this release's otento-fleet.zip, run "
                      "'aws lambda update-function-code' if the stack exists, and check that the subnets can reach AWS: "
                      + result["Payload"].read().decode())

          def empty_registry(stack, registry):
              status = client("cloudformation").describe_stacks(StackName=stack)["Stacks"][0]["StackStatus"]
              if status.startswith("UPDATE"):
                  return  # Only this resource is being deleted, and the cluster keeps running.
              cloud_map = client("servicediscovery")
              deadline = time.monotonic() + 300
              while instances := cloud_map.list_instances(ServiceId=registry)["Instances"]:
                  if time.monotonic() > deadline:
                      raise RuntimeError("The registry still has instances. Delete the stack again.")
                  for instance in instances:
                      try:
                          cloud_map.deregister_instance(ServiceId=registry, InstanceId=instance["Id"])
                      except (cloud_map.exceptions.DuplicateRequest, cloud_map.exceptions.InstanceNotFound):
                          pass  # An earlier request removes it.
                  time.sleep(2)

          def handler(event, context):
              response = {key: event[key] for key in ("StackId", "RequestId", "LogicalResourceId")}
              response.update(Status="SUCCESS", PhysicalResourceId=event.get("PhysicalResourceId", "lifecycle"))
              try:
                  if event["RequestType"] == "Create":
                      check_package(event["ResourceProperties"]["Function"])
                  elif event["RequestType"] == "Delete":
                      empty_registry(event["StackId"], event["ResourceProperties"]["Registry"])
              except Exception as error:
                  response.update(Status="FAILED", Reason=str(error)[:1000])
              urllib.request.urlopen(urllib.request.Request(
                  event["ResponseURL"], json.dumps(response).encode(), {"Content-Type": ""}, method="PUT"), timeout=30)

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
        Statement:
          - Effect: Allow
            Principal: { Service: events.amazonaws.com }
            Action: "sqs:SendMessage"
            Resource: !GetAtt Undelivered.Arn
            Condition: { ArnEquals: { "aws:SourceArn": [!GetAtt NodeRule.Arn, !GetAtt StopRule.Arn] } }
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

  AlarmTopic:
    Type: AWS::SNS::Topic
  AlarmSubscription:
    Type: AWS::SNS::Subscription
    Condition: HasAlarmEmail
    Properties: { TopicArn: !Ref AlarmTopic, Protocol: email, Endpoint: !Ref AlarmEmail }
  # Each task logs a JSON report once a minute, and the function logs one for each step. These filters turn them into metrics.
  ArchiveLagMetric:
    Type: AWS::Logs::MetricFilter
    Properties:
      LogGroupName: !Ref Logs
      FilterPattern: "{ $.archiveLagSeconds >= -1 }"
      MetricTransformations: [{ MetricNamespace: !Sub "Otento/${AWS::StackName}", MetricName: ArchiveLagSeconds, MetricValue: $.archiveLagSeconds }]
  WitnessedCheckpointMetric:
    Type: AWS::Logs::MetricFilter
    Condition: Publishes
    Properties:
      LogGroupName: !Ref Logs
      FilterPattern: '{ $.attestation.state = "published" && $.attestation.witnessesDown = 0 }'
      MetricTransformations: [{ MetricNamespace: !Sub "Otento/${AWS::StackName}", MetricName: WitnessedCheckpoints, MetricValue: "1" }]
  HistoryConflictMetric:
    Type: AWS::Logs::MetricFilter
    Condition: Publishes
    Properties:
      LogGroupName: !Ref Logs
      FilterPattern: '{ $.attestation.state = "conflict" }'
      MetricTransformations: [{ MetricNamespace: !Sub "Otento/${AWS::StackName}", MetricName: HistoryConflicts, MetricValue: "1" }]
  DiskMetric:
    Type: AWS::Logs::MetricFilter
    Properties:
      LogGroupName: !Ref Logs
      FilterPattern: "{ $.diskPercent >= -1 }"
      MetricTransformations: [{ MetricNamespace: !Sub "Otento/${AWS::StackName}", MetricName: DiskPercent, MetricValue: $.diskPercent }]
  BlockMetric:
    Type: AWS::Logs::MetricFilter
    Properties:
      LogGroupName: !Ref Logs
      FilterPattern: "{ $.block >= -1 }"
      MetricTransformations: [{ MetricNamespace: !Sub "Otento/${AWS::StackName}", MetricName: Block, MetricValue: $.block }]
  ToleranceMetric:
    Type: AWS::Logs::MetricFilter
    Properties:
      LogGroupName: !Ref FunctionLogs
      FilterPattern: "{ $.failureTolerance >= -1 }"
      MetricTransformations: [{ MetricNamespace: !Sub "Otento/${AWS::StackName}", MetricName: FailureTolerance, MetricValue: $.failureTolerance }]
  ZoneToleranceMetric:
    Type: AWS::Logs::MetricFilter
    Properties:
      LogGroupName: !Ref FunctionLogs
      FilterPattern: "{ $.zoneTolerance >= -1 }"
      MetricTransformations: [{ MetricNamespace: !Sub "Otento/${AWS::StackName}", MetricName: ZoneTolerance, MetricValue: $.zoneTolerance }]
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
      AlarmActions: [!Ref AlarmTopic]
      OKActions: [!Ref AlarmTopic]
  UnhealthyAlarm:
    Type: AWS::CloudWatch::Alarm
    Properties:
      AlarmDescription: Fewer nodes than a majority pass the load balancer's health check. Run otento-fleet explain
      Namespace: AWS/ApplicationELB
      MetricName: HealthyHostCount
      Dimensions:
        - { Name: TargetGroup, Value: !GetAtt Targets.TargetGroupFullName }
        - { Name: LoadBalancer, Value: !GetAtt Balancer.LoadBalancerFullName }
      Statistic: Minimum
      Period: 60
      EvaluationPeriods: 2
      Threshold: !FindInMap [Sizes, !Ref Nodes, Majority]
      ComparisonOperator: LessThanThreshold
      TreatMissingData: breaching
      AlarmActions: [!Ref AlarmTopic]
      OKActions: [!Ref AlarmTopic]
  ToleranceAlarm:
    Type: AWS::CloudWatch::Alarm
    Properties:
      AlarmDescription: The cluster survives fewer failures than it should, or the stack's function does not run. Run otento-fleet explain
      Namespace: !Sub "Otento/${AWS::StackName}"
      MetricName: FailureTolerance
      Statistic: Maximum
      Period: 60
      EvaluationPeriods: 10
      Threshold: !FindInMap [Sizes, !Ref Nodes, Tolerance]
      ComparisonOperator: LessThanThreshold
      TreatMissingData: breaching
      AlarmActions: [!Ref AlarmTopic]
      OKActions: [!Ref AlarmTopic]
  ZoneAlarm:
    Type: AWS::CloudWatch::Alarm
    Condition: Redundant
    Properties:
      AlarmDescription: The loss of one Availability Zone would end the majority. Check that Subnets covers three working zones
      Namespace: !Sub "Otento/${AWS::StackName}"
      MetricName: ZoneTolerance
      Statistic: Maximum
      Period: 60
      EvaluationPeriods: 30
      Threshold: 1
      ComparisonOperator: LessThanThreshold
      TreatMissingData: notBreaching
      AlarmActions: [!Ref AlarmTopic]
      OKActions: [!Ref AlarmTopic]
  ArchiveLagAlarm:
    Type: AWS::CloudWatch::Alarm
    Properties:
      AlarmDescription: The archive lacks blocks that are over a minute old, or no task reports. Read the archiver's errors in the nodes' logs
      Namespace: !Sub "Otento/${AWS::StackName}"
      MetricName: ArchiveLagSeconds
      Statistic: Maximum
      Period: 60
      EvaluationPeriods: 3
      Threshold: 60
      ComparisonOperator: GreaterThanOrEqualToThreshold
      TreatMissingData: breaching
      AlarmActions: [!Ref AlarmTopic]
      OKActions: [!Ref AlarmTopic]
  CheckpointAlarm:
    Type: AWS::CloudWatch::Alarm
    Condition: Publishes
    Properties:
      AlarmDescription: A witness is down or slow, or no checkpoint is being published. Payments are not affected. Read the publisher's log
      Namespace: !Sub "Otento/${AWS::StackName}"
      MetricName: WitnessedCheckpoints
      Statistic: Sum
      Period: 60
      EvaluationPeriods: 10
      Threshold: 1
      ComparisonOperator: LessThanThreshold
      TreatMissingData: breaching
      AlarmActions: [!Ref AlarmTopic]
      OKActions: [!Ref AlarmTopic]
  HistoryConflictAlarm:
    Type: AWS::CloudWatch::Alarm
    Condition: Publishes
    Properties:
      AlarmDescription: A member, a witness or the archive has another history than the others. Read the publisher's log
      Namespace: !Sub "Otento/${AWS::StackName}"
      MetricName: HistoryConflicts
      Statistic: Sum
      Period: 60
      EvaluationPeriods: 1
      Threshold: 1
      ComparisonOperator: GreaterThanOrEqualToThreshold
      TreatMissingData: notBreaching
      AlarmActions: [!Ref AlarmTopic]
      OKActions: [!Ref AlarmTopic]
  DiskAlarm:
    Type: AWS::CloudWatch::Alarm
    Properties:
      AlarmDescription: A node's disk is at least 80 % full. Raise StorageGiB
      Namespace: !Sub "Otento/${AWS::StackName}"
      MetricName: DiskPercent
      Statistic: Maximum
      Period: 60
      EvaluationPeriods: 3
      Threshold: 80
      ComparisonOperator: GreaterThanOrEqualToThreshold
      TreatMissingData: notBreaching
      AlarmActions: [!Ref AlarmTopic]
      OKActions: [!Ref AlarmTopic]
  WorkflowAlarm:
    Type: AWS::CloudWatch::Alarm
    Properties:
      AlarmDescription: The reconciliation workflow has kept timing out for 45 minutes. The log of the stack's function names what it waits for
      Namespace: AWS/States
      MetricName: ExecutionsTimedOut
      Dimensions: [{ Name: StateMachineArn, Value: !Ref Workflow }]
      Statistic: Sum
      Period: 300
      EvaluationPeriods: 9
      Threshold: 0
      ComparisonOperator: GreaterThanThreshold
      TreatMissingData: notBreaching
      AlarmActions: [!Ref AlarmTopic]
      OKActions: [!Ref AlarmTopic]
  Dashboard:
    Type: AWS::CloudWatch::Dashboard
    Properties:
      DashboardName: !Sub "${AWS::StackName}-${AWS::Region}"
      DashboardBody: !Sub |
        { "widgets": [
          { "type": "metric", "x": 0, "y": 0, "width": 8, "height": 6, "properties": { "region": "${AWS::Region}", "period": 60,
            "title": "Voters and zones that may fail", "stat": "Minimum", "metrics": [["Otento/${AWS::StackName}", "FailureTolerance"], ["Otento/${AWS::StackName}", "ZoneTolerance"]] } },
          { "type": "metric", "x": 8, "y": 0, "width": 8, "height": 6, "properties": { "region": "${AWS::Region}", "period": 60,
            "title": "Archive lag in seconds", "stat": "Maximum", "metrics": [["Otento/${AWS::StackName}", "ArchiveLagSeconds"]] } },
          { "type": "metric", "x": 16, "y": 0, "width": 8, "height": 6, "properties": { "region": "${AWS::Region}", "period": 60,
            "title": "Disk usage in percent", "stat": "Maximum", "metrics": [["Otento/${AWS::StackName}", "DiskPercent"]] } },
          { "type": "metric", "x": 0, "y": 6, "width": 8, "height": 6, "properties": { "region": "${AWS::Region}", "period": 60,
            "title": "Latest block", "stat": "Maximum", "metrics": [["Otento/${AWS::StackName}", "Block"]] } },
          { "type": "metric", "x": 8, "y": 6, "width": 8, "height": 6, "properties": { "region": "${AWS::Region}", "period": 60,
            "title": "Requests and errors", "stat": "Sum", "metrics": [["AWS/ApplicationELB", "RequestCount", "LoadBalancer", "${Balancer.LoadBalancerFullName}"], [".", "HTTPCode_ELB_5XX_Count", ".", "."]] } },
          { "type": "metric", "x": 16, "y": 6, "width": 8, "height": 6, "properties": { "region": "${AWS::Region}", "period": 60,
            "title": "CPU and memory in percent", "stat": "Maximum", "metrics": [["AWS/ECS", "CPUUtilization", "ClusterName", "${Cluster}", "ServiceName", "${AWS::StackName}-nodes"], [".", "MemoryUtilization", ".", ".", ".", "."]] } }
        ] }

# otento-fleet reads the outputs Cluster, Service and ArchiveBucket, and prints those whose names start with Warning.
Outputs:
  Endpoint:
    Description: JSON-RPC URL for clients; it accepts both HTTP and WebSocket
    Value: !Sub ["${Scheme}://${Host}:8545", { Scheme: !If [Encrypted, https, http], Host: !If [HasDomain, !Ref Domain, !GetAtt Balancer.DNSName] }]
  Balancer:
    Description: DNS name of the load balancer, to which Domain must point
    Value: !GetAtt Balancer.DNSName
  ClientGroup:
    Description: Security group that a client needs in order to connect to the load balancer
    Value: !Ref Clients
  ArchiveBucket:
    Description: S3 bucket that holds the chain's archive; it is kept when the stack is deleted
    Value: !If [OwnsArchive, !Ref Archive, !Ref ExistingArchive]
  AlarmTopic:
    Description: SNS topic that receives all alarms
    Value: !Ref AlarmTopic
  Cluster:
    Description: Name of the ECS cluster
    Value: !Ref Cluster
  Service:
    Description: Name of the ECS service
    Value: !Sub "${AWS::StackName}-nodes"
  TokenSecret:
    Description: Secrets Manager secret that holds the join token
    Value: !Ref Token
  WarningClientRange:
    Condition: HasClientRange
    Value: !Sub "Every host in ${ClientRange} can read the chain and fill its disks. Give the clients the output ClientGroup and empty ClientRange."
  WarningJoinToken:
    Condition: HasJoinToken
    Value: The join token is a parameter, and running tasks keep accepting an old value. Empty JoinToken and raise TokenVersion.
  WarningWitnesses:
    Condition: LacksWitnesses
    Value: The checkpoints have no outside witness, so they do not exclude a second history. Set Witnesses.
  WarningNodes:
    Condition: TooFewNodes
    Value: With fewer than three nodes, the loss of one task stops the ledger. Set Nodes to 3 or 5.
  WarningCertificate:
    Condition: LacksDomain
    Value: The certificate does not cover the load balancer's own name, so clients reject Endpoint. Set Domain.
