AWSTemplateFormatVersion: "2010-09-09"
Description: The company's coin on an Otento ledger, with log-in, keys, database and a GraphQL API

Parameters:
  Vpc:
    Type: AWS::EC2::VPC::Id
  Subnets:
    Type: List<AWS::EC2::Subnet::Id>
    Description: Private subnets in two zones or more, with a way to the image and to AWS's services
  BalancerSubnets:
    Type: List<AWS::EC2::Subnet::Id>
    Description: Public subnets, where people reach the wallet
  Image:
    Type: String
    Description: The image of deploy/container/Containerfile.wallet, by its digest
  Ledger:
    Type: String
    Description: Endpoint of the ledger, an output of its stack
  Domain:
    Type: String
    Description: Name by which people reach the wallet, such as coin.example.com; it leads to the output Balancer
  Certificate:
    Type: String
    Description: ARN of a certificate for that name
  LogInPrefix:
    Type: String
    Description: Begins the address of the log-in page; nobody else in the region may have it
  CoinName:
    Type: String
    Default: Sun
  CoinSymbol:
    Type: String
    Default: SUN
  Wallets:
    Type: Number
    Default: 2
    MinValue: 1
    MaxValue: 20

Mappings:
  Resolver:
    Code:
      Text: resolver.js

Resources:
  # Without these two, and without the database, nobody pays any more: they stay when the stack goes.
  OfficeKey:
    Type: AWS::KMS::Key
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain
    Properties:
      Description: Signs what officials of the coin do
      KeySpec: ECC_SECG_P256K1
      KeyUsage: SIGN_VERIFY
      KeyPolicy:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { AWS: !Sub "arn:${AWS::Partition}:iam::${AWS::AccountId}:root" }, Action: "kms:*", Resource: "*" }]
  MasterKey:
    Type: AWS::KMS::Key
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain
    Properties:
      Description: Seals the keys of everybody who has coins
      KeyPolicy:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { AWS: !Sub "arn:${AWS::Partition}:iam::${AWS::AccountId}:root" }, Action: "kms:*", Resource: "*" }]

  BalancerGroup:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: Load balancer of the wallet
      VpcId: !Ref Vpc
      SecurityGroupIngress: [{ IpProtocol: tcp, FromPort: 443, ToPort: 443, CidrIp: 0.0.0.0/0 }]
  WalletGroup:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: Wallets
      VpcId: !Ref Vpc
      SecurityGroupIngress: [{ SourceSecurityGroupId: !Ref BalancerGroup, IpProtocol: tcp, FromPort: 8600, ToPort: 8600 }]
  DatabaseGroup:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: Database of the wallets
      VpcId: !Ref Vpc
      SecurityGroupIngress: [{ SourceSecurityGroupId: !Ref WalletGroup, IpProtocol: tcp, FromPort: 5432, ToPort: 5432 }]

  DatabasePassword:
    Type: AWS::SecretsManager::Secret
    Properties:
      GenerateSecretString: { PasswordLength: 40, ExcludePunctuation: true }
  DatabaseSubnets:
    Type: AWS::RDS::DBSubnetGroup
    Properties:
      DBSubnetGroupDescription: Where the wallets are
      SubnetIds: !Ref Subnets
  Database:
    Type: AWS::RDS::DBInstance
    DeletionPolicy: Snapshot
    UpdateReplacePolicy: Snapshot
    Properties:
      Engine: postgres
      DBInstanceClass: db.t4g.small
      AllocatedStorage: "20"
      MaxAllocatedStorage: 200
      StorageType: gp3
      StorageEncrypted: true
      MultiAZ: true
      BackupRetentionPeriod: 14
      DeletionProtection: true
      DBName: wallet
      MasterUsername: wallet
      MasterUserPassword: !Sub "{{resolve:secretsmanager:${DatabasePassword}}}"
      DBSubnetGroupName: !Ref DatabaseSubnets
      VPCSecurityGroups: [!Ref DatabaseGroup]

  # Who may log in. A company's own directory can be added to it as a provider.
  People:
    Type: AWS::Cognito::UserPool
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain
    Properties:
      UsernameAttributes: [email]
      AutoVerifiedAttributes: [email]
      AdminCreateUserConfig: { AllowAdminCreateUserOnly: true }
      MfaConfiguration: OPTIONAL
      EnabledMfas: [SOFTWARE_TOKEN_MFA]
  LogIn:
    Type: AWS::Cognito::UserPoolDomain
    Properties:
      Domain: !Ref LogInPrefix
      UserPoolId: !Ref People
  Client:
    Type: AWS::Cognito::UserPoolClient
    Properties:
      UserPoolId: !Ref People
      SupportedIdentityProviders: [COGNITO]
      AllowedOAuthFlowsUserPoolClient: true
      AllowedOAuthFlows: [code]
      AllowedOAuthScopes: [openid, email, profile]
      CallbackURLs: [!Sub "https://${Domain}/callback"]
      PreventUserExistenceErrors: ENABLED
  Office:
    Type: AWS::Cognito::UserPoolGroup
    Properties: { UserPoolId: !Ref People, GroupName: coin-office, Description: Administrators of the coin }
  Auditors:
    Type: AWS::Cognito::UserPoolGroup
    Properties: { UserPoolId: !Ref People, GroupName: coin-audit, Description: They see every balance }

  Balancer:
    Type: AWS::ElasticLoadBalancingV2::LoadBalancer
    Properties:
      Scheme: internet-facing
      Subnets: !Ref BalancerSubnets
      SecurityGroups: [!Ref BalancerGroup]
  Targets:
    Type: AWS::ElasticLoadBalancingV2::TargetGroup
    Properties:
      VpcId: !Ref Vpc
      TargetType: ip
      Protocol: HTTP
      Port: 8600
      HealthCheckPath: /api/start
      HealthCheckIntervalSeconds: 10
      HealthyThresholdCount: 2
      TargetGroupAttributes: [{ Key: deregistration_delay.timeout_seconds, Value: "30" }]
  Listener:
    Type: AWS::ElasticLoadBalancingV2::Listener
    Properties:
      LoadBalancerArn: !Ref Balancer
      Port: 443
      Protocol: HTTPS
      Certificates: [{ CertificateArn: !Ref Certificate }]
      SslPolicy: ELBSecurityPolicy-TLS13-1-2-2021-06
      DefaultActions: [{ Type: forward, TargetGroupArn: !Ref Targets }]

  Cluster:
    Type: AWS::ECS::Cluster
  Logs:
    Type: AWS::Logs::LogGroup
    Properties:
      RetentionInDays: 30
  Service:
    Type: AWS::ECS::Service
    DependsOn: Listener
    Properties:
      Cluster: !Ref Cluster
      TaskDefinition: !Ref Task
      DesiredCount: !Ref Wallets
      LaunchType: FARGATE
      HealthCheckGracePeriodSeconds: 120
      DeploymentConfiguration: { MinimumHealthyPercent: 100, MaximumPercent: 200 }
      LoadBalancers: [{ ContainerName: wallet, ContainerPort: 8600, TargetGroupArn: !Ref Targets }]
      NetworkConfiguration:
        AwsvpcConfiguration: { Subnets: !Ref Subnets, SecurityGroups: [!Ref WalletGroup], AssignPublicIp: DISABLED }
  Task:
    Type: AWS::ECS::TaskDefinition
    Properties:
      Family: !Sub "${AWS::StackName}-wallet"
      RequiresCompatibilities: [FARGATE]
      NetworkMode: awsvpc
      Cpu: "512"
      Memory: "1024"
      ExecutionRoleArn: !GetAtt StartRole.Arn
      TaskRoleArn: !GetAtt WalletRole.Arn
      ContainerDefinitions:
        - Name: wallet
          Image: !Ref Image
          PortMappings: [{ ContainerPort: 8600 }]
          # The first one makes the coin.
          Command:
            - serve
            - --init
            - --name
            - !Ref CoinName
            - --symbol
            - !Ref CoinSymbol
            - --office-key
            - !Sub "kms:${OfficeKey}"
            - --master-key
            - !Sub "kms:${MasterKey}"
            - --database
            - !Sub "postgres://wallet@${Database.Endpoint.Address}/wallet?sslmode=require"
            - --nodes
            - !Ref Ledger
            - --listen
            - 0.0.0.0:8600
            - --url
            - !Sub "https://${Domain}"
            - --issuer
            - !Sub "https://cognito-idp.${AWS::Region}.${AWS::URLSuffix}/${People}"
            - --client
            - !Ref Client
            - --groups-claim
            - cognito:groups
            - --admins
            - !Ref Office
            - --auditors
            - !Ref Auditors
          Secrets: [{ Name: PGPASSWORD, ValueFrom: !Ref DatabasePassword }]
          LogConfiguration:
            LogDriver: awslogs
            Options: { awslogs-group: !Ref Logs, awslogs-region: !Ref AWS::Region, awslogs-stream-prefix: wallet }
  StartRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { Service: ecs-tasks.amazonaws.com }, Action: sts:AssumeRole }]
      ManagedPolicyArns: [!Sub "arn:${AWS::Partition}:iam::aws:policy/service-role/AmazonECSTaskExecutionRolePolicy"]
      Policies:
        - PolicyName: password
          PolicyDocument:
            Version: "2012-10-17"
            Statement: [{ Effect: Allow, Action: "secretsmanager:GetSecretValue", Resource: !Ref DatabasePassword }]
  WalletRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { Service: ecs-tasks.amazonaws.com }, Action: sts:AssumeRole }]
      Policies:
        - PolicyName: keys
          PolicyDocument:
            Version: "2012-10-17"
            Statement:
              - { Effect: Allow, Action: ["kms:GetPublicKey", "kms:Sign"], Resource: !GetAtt OfficeKey.Arn }
              - { Effect: Allow, Action: ["kms:Encrypt", "kms:Decrypt"], Resource: !GetAtt MasterKey.Arn }

  # The same API as GraphQL, for apps that speak it. Whoever asks brings a token of the log-in, which the wallet proves once more.
  Api:
    Type: AWS::AppSync::GraphQLApi
    Properties:
      Name: !Ref AWS::StackName
      AuthenticationType: AMAZON_COGNITO_USER_POOLS
      UserPoolConfig: { UserPoolId: !Ref People, AwsRegion: !Ref AWS::Region, DefaultAction: ALLOW, AppIdClientRegex: !Ref Client }
  Schema:
    Type: AWS::AppSync::GraphQLSchema
    Properties:
      ApiId: !GetAtt Api.ApiId
      Definition: schema.graphql
  Wallet:
    Type: AWS::AppSync::DataSource
    Properties:
      ApiId: !GetAtt Api.ApiId
      Name: wallet
      Type: HTTP
      HttpConfig: { Endpoint: !Sub "https://${Domain}" }
  # The resolvers.

Outputs:
  Balancer:
    Description: Where the name of the wallet has to lead, by an alias or a CNAME
    Value: !GetAtt Balancer.DNSName
  People:
    Description: The user pool, for 'aws cognito-idp admin-create-user'
    Value: !Ref People
  GraphQL:
    Description: Where AppSync answers
    Value: !GetAtt Api.GraphQLUrl
