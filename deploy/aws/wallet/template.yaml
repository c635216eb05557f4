AWSTemplateFormatVersion: "2010-09-09"
Description: Company coin wallet for an Otento cluster, with Cognito login, KMS keys, a PostgreSQL database and a GraphQL API

Parameters:
  Vpc:
    Type: AWS::EC2::VPC::Id
    Description: VPC in which the wallet and its database run
  Subnets:
    Type: List<AWS::EC2::Subnet::Id>
    Description: Private subnets in at least two Availability Zones, with access to the image registry and to AWS services
  BalancerSubnets:
    Type: List<AWS::EC2::Subnet::Id>
    Description: Public subnets for the load balancer through which users reach the wallet
  Image:
    Type: String
    Description: Container image built from deploy/container/Containerfile.wallet, referenced by digest
  Ledger:
    Type: String
    Description: JSON-RPC URL of the Otento cluster (the Endpoint output of the cluster's stack)
  LedgerClientGroup:
    Type: String
    Default: ""
    Description: Security group that lets the wallet connect to the cluster (the ClientGroup output of the cluster's stack)
  Domain:
    Type: String
    Description: Public DNS name of the wallet, such as coin.example.com; point it at this stack's Balancer output
  Certificate:
    Type: String
    Description: ARN of the TLS certificate for the wallet's domain name
  LogInPrefix:
    Type: String
    Description: Domain prefix of the Cognito login page; it must be unique within the AWS Region
  CoinName:
    Type: String
    Default: Sun
    Description: Name of the coin to deploy
  CoinSymbol:
    Type: String
    Default: SUN
    Description: Symbol of the coin, shown after amounts
  Wallets:
    Type: Number
    Default: 2
    MinValue: 1
    MaxValue: 20
    Description: Number of wallet instances to run
  LoginSecurity:
    Type: String
    Default: auto
    AllowedValues: [auto, strict, relaxed]
    Description: With strict, every user needs an authenticator app, logs in only on the login page and can change only WritableAttributes. With relaxed, none of this applies. With auto, a new stack is strict, and an existing stack keeps its rules
  WritableAttributes:
    Type: CommaDelimitedList
    Default: locale
    Description: User attributes that a user or a connected identity provider may change
  IgnoreEmailCase:
    Type: String
    Default: "false"
    AllowedValues: ["true", "false"]
    Description: Whether logins ignore the case of email addresses. Set it to true for a new user pool; Cognito cannot change it later
  DatabaseCaUrl:
    Type: String
    Default: https://truststore.pki.rds.amazonaws.com/global/global-bundle.pem
    AllowedPattern: "^$|^https://.+"
    Description: URL of the CA certificates that verify the database; if it is empty, the connection is encrypted but not verified
  DatabasePasswordVersion:
    Type: String
    Default: "1"
    AllowedPattern: "[0-9]{1,4}"
    Description: Raise this number to generate a new password for the wallet's database role and to replace all tasks
  DatabaseClientImage:
    Type: String
    Default: public.ecr.aws/docker/library/postgres:17-alpine
    Description: Image with psql 15 or later, which sets up the wallet's database role. It receives the master password, so pin it by digest
  ProtectDatabase:
    Type: String
    Default: "true"
    AllowedValues: ["true", "false"]
    Description: Whether RDS refuses to delete the database. Turn it off while you create or delete the stack, because it blocks rollback and deletion
  ExistingTreasuryKey:
    Type: String
    Default: ""
    Description: ID of the KMS treasury key that an earlier stack retained. Set it only when you create the stack
  ExistingMasterKey:
    Type: String
    Default: ""
    Description: ID of the KMS master key that an earlier stack retained. Set it only when you create the stack
  ExistingUserPool:
    Type: String
    Default: ""
    Description: ID of the Cognito user pool that an earlier stack retained. Set it only when you create the stack
  DatabaseSnapshot:
    Type: String
    Default: ""
    Description: Identifier of the RDS snapshot from which to create the database. Changing it replaces the database
  AlarmTopic:
    Type: String
    Default: ""
    Description: ARN of the SNS topic for alarms (the AlarmTopic output of the cluster's stack)
  StatusToken:
    Type: String
    Default: ""
    Description: ARN of a Secrets Manager secret that holds a wallet API token. It enables the alarm for stuck payments
  SmtpUrl:
    Type: String
    Default: ""
    Description: The mail server for notifications, such as smtp://email-smtp.eu-west-1.amazonaws.com:587. Without it, the wallet sends no email
  SmtpFrom:
    Type: String
    Default: ""
    Description: The sender address of notifications, which SmtpUrl requires
  SmtpUser:
    Type: String
    Default: ""
    Description: The user name at the mail server
  SmtpPasswordSecret:
    Type: String
    Default: ""
    Description: The ARN of a Secrets Manager secret whose value is the password of SmtpUser
  SlackTokenSecret:
    Type: String
    Default: ""
    Description: The ARN of a Secrets Manager secret whose value is the Slack app's bot token
  SlackSigningSecret:
    Type: String
    Default: ""
    Description: The ARN of a Secrets Manager secret whose value is the Slack app's signing secret

Rules:
  SnapshotNeedsItsKeys:
    RuleCondition: !Not [!Equals [!Ref DatabaseSnapshot, ""]]
    Assertions:
      - Assert: !Or
          - !And [!Equals [!Ref ExistingTreasuryKey, ""], !Equals [!Ref ExistingMasterKey, ""]]
          - !And [!Not [!Equals [!Ref ExistingTreasuryKey, ""]], !Not [!Equals [!Ref ExistingMasterKey, ""]]]
        AssertDescription: A database from another stack needs both ExistingTreasuryKey and ExistingMasterKey

Conditions:
  HasClientGroup: !Not [!Equals [!Ref LedgerClientGroup, ""]]
  HasSmtpUrl: !Not [!Equals [!Ref SmtpUrl, ""]]
  HasSmtpUser: !Not [!Equals [!Ref SmtpUser, ""]]
  HasSmtpPasswordSecret: !Not [!Equals [!Ref SmtpPasswordSecret, ""]]
  HasSlackTokenSecret: !Not [!Equals [!Ref SlackTokenSecret, ""]]
  HasSlackSigningSecret: !Not [!Equals [!Ref SlackSigningSecret, ""]]
  MayBeRelaxed: !Not [!Equals [!Ref LoginSecurity, strict]]
  IgnoresCase: !Equals [!Ref IgnoreEmailCase, "true"]
  TrustsDatabase: !Equals [!Ref DatabaseCaUrl, ""]
  OwnsTreasuryKey: !Equals [!Ref ExistingTreasuryKey, ""]
  OwnsMasterKey: !Equals [!Ref ExistingMasterKey, ""]
  OwnsUserPool: !Equals [!Ref ExistingUserPool, ""]
  NewDatabase: !Equals [!Ref DatabaseSnapshot, ""]
  HasAlarmTopic: !Not [!Equals [!Ref AlarmTopic, ""]]
  HasStatusToken: !Not [!Equals [!Ref StatusToken, ""]]
  LacksStatusToken: !Not [!Condition HasStatusToken]

Mappings:
  Resolver:
    Code:
      Text: resolver.js

Resources:
  # The coin is unusable without these two keys and the database, so deleting the stack retains the keys and a database snapshot.
  # OfficeKey is the treasury key. Renaming a resource would make CloudFormation replace it.
  # The account can administer the keys, but only a role with the tag otento-wallet can use them.
  OfficeKey:
    Type: AWS::KMS::Key
    Condition: OwnsTreasuryKey
    DeletionPolicy: RetainExceptOnCreate
    UpdateReplacePolicy: Retain
    Properties:
      Description: Treasury key that signs mints, burns and other administrator transactions
      KeySpec: ECC_SECG_P256K1
      KeyUsage: SIGN_VERIFY
      KeyPolicy:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal: { AWS: !Sub "arn:${AWS::Partition}:iam::${AWS::AccountId}:root" }
            Action: ["kms:CreateAlias", "kms:Describe*", "kms:Enable*", "kms:Disable*", "kms:Get*", "kms:List*", "kms:PutKeyPolicy", "kms:Update*", "kms:DeleteAlias", "kms:TagResource", "kms:UntagResource", "kms:ScheduleKeyDeletion", "kms:CancelKeyDeletion"]
            Resource: "*"
          - Effect: Allow
            Principal: { AWS: !Sub "arn:${AWS::Partition}:iam::${AWS::AccountId}:root" }
            Action: ["kms:GetPublicKey", "kms:Sign"]
            Resource: "*"
            Condition: { StringEquals: { "aws:PrincipalTag/otento-wallet": "true" } }
  MasterKey:
    Type: AWS::KMS::Key
    Condition: OwnsMasterKey
    DeletionPolicy: RetainExceptOnCreate
    UpdateReplacePolicy: Retain
    Properties:
      Description: Encrypts the wallet's master key, which protects all users' private keys
      KeyPolicy:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal: { AWS: !Sub "arn:${AWS::Partition}:iam::${AWS::AccountId}:root" }
            Action: ["kms:CreateAlias", "kms:Describe*", "kms:Enable*", "kms:Disable*", "kms:Get*", "kms:List*", "kms:PutKeyPolicy", "kms:Update*", "kms:DeleteAlias", "kms:TagResource", "kms:UntagResource", "kms:ScheduleKeyDeletion", "kms:CancelKeyDeletion"]
            Resource: "*"
          - Effect: Allow
            Principal: { AWS: !Sub "arn:${AWS::Partition}:iam::${AWS::AccountId}:root" }
            Action: "kms:Encrypt"
            Resource: "*"
            Condition: { StringEquals: { "aws:PrincipalTag/otento-wallet": "true", "kms:EncryptionContext:otento-wallet": master-key } }
          # This statement requires no context, because release ec390ea encrypted its master key without one.
          - Effect: Allow
            Principal: { AWS: !Sub "arn:${AWS::Partition}:iam::${AWS::AccountId}:root" }
            Action: "kms:Decrypt"
            Resource: "*"
            Condition: { StringEquals: { "aws:PrincipalTag/otento-wallet": "true" } }

  # Changing a GroupDescription makes CloudFormation replace the security group.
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

  # DatabasePassword belongs to the master user. The wallet's container receives only WalletPassword.
  DatabasePassword:
    Type: AWS::SecretsManager::Secret
    Properties:
      GenerateSecretString: { PasswordLength: 40, ExcludePunctuation: true }
  WalletPassword:
    Type: AWS::SecretsManager::Secret
    Properties:
      # CloudFormation generates a new value whenever this property changes. The version is in it only for that reason.
      GenerateSecretString: { PasswordLength: 40, ExcludePunctuation: true, ExcludeCharacters: !Ref DatabasePasswordVersion }
  DatabaseSubnets:
    Type: AWS::RDS::DBSubnetGroup
    Properties:
      DBSubnetGroupDescription: Subnets of the wallet's database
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
      DBSnapshotIdentifier: !If [NewDatabase, !Ref AWS::NoValue, !Ref DatabaseSnapshot]
      StorageEncrypted: !If [NewDatabase, true, !Ref AWS::NoValue]
      MultiAZ: true
      BackupRetentionPeriod: 14
      DeletionProtection: !Ref ProtectDatabase
      DBName: !If [NewDatabase, wallet, !Ref AWS::NoValue]
      MasterUsername: !If [NewDatabase, wallet, !Ref AWS::NoValue]
      MasterUserPassword: !Sub "{{resolve:secretsmanager:${DatabasePassword}}}"
      DBSubnetGroupName: !Ref DatabaseSubnets
      VPCSecurityGroups: [!Ref DatabaseGroup]
  # The first rotation is not immediate, because tasks of release ec390ea use the master password until the update has replaced them.
  RotationSchedule:
    Type: AWS::SecretsManager::RotationSchedule
    DependsOn: RotationPermission
    Properties:
      SecretId: !Ref DatabasePassword
      RotationLambdaARN: !GetAtt RotationFunction.Arn
      RotationRules: { AutomaticallyAfterDays: 30 }
      RotateImmediatelyOnUpdate: false
  RotationPermission:
    Type: AWS::Lambda::Permission
    Properties: { FunctionName: !Ref RotationFunction, Action: "lambda:InvokeFunction", Principal: secretsmanager.amazonaws.com, SourceAccount: !Ref AWS::AccountId }
  RotationRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { Service: lambda.amazonaws.com }, Action: sts:AssumeRole }]
      ManagedPolicyArns: [!Sub "arn:${AWS::Partition}:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole"]
      Policies:
        - PolicyName: rotation
          PolicyDocument:
            Version: "2012-10-17"
            Statement:
              - Effect: Allow
                Action: ["secretsmanager:GetSecretValue", "secretsmanager:PutSecretValue", "secretsmanager:UpdateSecretVersionStage"]
                Resource: !Ref DatabasePassword
              - Effect: Allow
                Action: ["rds:DescribeDBInstances", "rds:ModifyDBInstance"]
                Resource: !Sub "arn:${AWS::Partition}:rds:${AWS::Region}:${AWS::AccountId}:db:${Database}"
  # The function sets the password through the RDS API, so it needs no access to the database. Every step can be repeated.
  RotationFunction:
    Type: AWS::Lambda::Function
    Properties:
      Runtime: python3.13
      Handler: index.handler
      Role: !GetAtt RotationRole.Arn
      Timeout: 600
      LoggingConfig: { LogGroup: !Ref Logs }
      Environment: { Variables: { DATABASE: !Ref Database } }
      Code:
        ZipFile: |
          import os, secrets, time
          import botocore.session

          def is_changing(rds):
              instance = rds.describe_db_instances(DBInstanceIdentifier=os.environ["DATABASE"])["DBInstances"][0]
              return ("MasterUserPassword" in instance.get("PendingModifiedValues", {})
                  or instance["DBInstanceStatus"] == "resetting-master-credentials")

          def handler(event, context):
              client = botocore.session.get_session().create_client
              store, secret, version = client("secretsmanager"), event["SecretId"], event["ClientRequestToken"]
              pending = {"SecretId": secret, "VersionId": version, "VersionStage": "AWSPENDING"}
              current = store.get_secret_value(SecretId=secret)["VersionId"]
              if current == version:
                  return
              if event["Step"] == "createSecret":
                  try:
                      store.get_secret_value(**pending)
                  except store.exceptions.ResourceNotFoundException:
                      store.put_secret_value(SecretId=secret, ClientRequestToken=version, SecretString=secrets.token_hex(20),
                          VersionStages=["AWSPENDING"])
              elif event["Step"] == "setSecret":
                  client("rds").modify_db_instance(DBInstanceIdentifier=os.environ["DATABASE"],
                      MasterUserPassword=store.get_secret_value(**pending)["SecretString"])
              elif event["Step"] == "testSecret":
                  rds = client("rds")
                  while is_changing(rds):
                      time.sleep(2)
              elif event["Step"] == "finishSecret":
                  store.update_secret_version_stage(SecretId=secret, VersionStage="AWSCURRENT", MoveToVersionId=version,
                      RemoveFromVersionId=current)

  # The users who may log in. A company directory can be added to this pool as an identity provider.
  People:
    Type: AWS::Cognito::UserPool
    Condition: OwnsUserPool
    DeletionPolicy: RetainExceptOnCreate
    UpdateReplacePolicy: Retain
    Properties:
      UsernameAttributes: [email]
      AutoVerifiedAttributes: [email]
      AdminCreateUserConfig: { AllowAdminCreateUserOnly: true }
      UsernameConfiguration: !If [IgnoresCase, { CaseSensitive: false }, !Ref AWS::NoValue]
      UserAttributeUpdateSettings: { AttributesRequireVerificationBeforeUpdate: [email] }
      # Cognito cannot require MFA for one group only, and its login page offers it only if it is required.
      MfaConfiguration: !GetAtt LoginMode.Mfa
      EnabledMfas: [SOFTWARE_TOKEN_MFA]
  LogIn:
    Type: AWS::Cognito::UserPoolDomain
    Properties:
      Domain: !Ref LogInPrefix
      UserPoolId: !If [OwnsUserPool, !Ref People, !Ref ExistingUserPool]
  # An update of Client resets what ClientRules has set. So give ClientRules a changed property whenever Client changes.
  Client:
    Type: AWS::Cognito::UserPoolClient
    DependsOn: LoginMode
    Properties:
      UserPoolId: !If [OwnsUserPool, !Ref People, !Ref ExistingUserPool]
      SupportedIdentityProviders: [COGNITO]
      AllowedOAuthFlowsUserPoolClient: true
      AllowedOAuthFlows: [code]
      AllowedOAuthScopes: [openid, email, profile]
      CallbackURLs: [!Sub "https://${Domain}/callback"]
      PreventUserExistenceErrors: ENABLED
  # CloudFormation applies a parameter's default to existing stacks too. LoginMode therefore resolves "auto" by whether the stack
  # already has its app client, and remembers the result as its physical ID.
  LoginMode:
    Type: AWS::CloudFormation::CustomResource
    Properties:
      ServiceToken: !GetAtt LoginFunction.Arn
      ServiceTimeout: 300
      Setting: !Ref LoginSecurity
  # ClientRules applies the mode to the app client. A condition cannot depend on LoginMode, and any change to Client would disconnect
  # the identity providers that an operator has enabled outside CloudFormation.
  ClientRules:
    Type: AWS::CloudFormation::CustomResource
    DependsOn: ClientRulesPolicy
    Properties:
      ServiceToken: !GetAtt LoginFunction.Arn
      ServiceTimeout: 300
      Mode: !GetAtt LoginMode.Mode
      Pool: !If [OwnsUserPool, !Ref People, !Ref ExistingUserPool]
      Client: !Ref Client
      Writable: !Ref WritableAttributes
      Domain: !Ref Domain
  LoginRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { Service: lambda.amazonaws.com }, Action: sts:AssumeRole }]
      ManagedPolicyArns: [!Sub "arn:${AWS::Partition}:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole"]
      Policies:
        - PolicyName: stack
          PolicyDocument:
            Version: "2012-10-17"
            Statement: [{ Effect: Allow, Action: "cloudformation:ListStackResources", Resource: !Ref AWS::StackId }]
  # This policy is separate from its role, because the pool depends on LoginMode.
  ClientRulesPolicy:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: client
      Roles: [!Ref LoginRole]
      PolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Action: ["cognito-idp:DescribeUserPoolClient", "cognito-idp:UpdateUserPoolClient"]
            Resource: !Sub ["arn:${AWS::Partition}:cognito-idp:${AWS::Region}:${AWS::AccountId}:userpool/${Pool}", { Pool: !If [OwnsUserPool, !Ref People, !Ref ExistingUserPool] }]
  LoginFunction:
    Type: AWS::Lambda::Function
    Properties:
      Runtime: python3.13
      Handler: index.handler
      Role: !GetAtt LoginRole.Arn
      Timeout: 180
      LoggingConfig: { LogGroup: !Ref Logs }
      Code:
        ZipFile: |
          import json, time, urllib.request
          import botocore.exceptions, botocore.session

          WARNING = "Administrators need only a password, and users can change their own names. Set LoginSecurity to strict."
          DEFAULT_FLOWS = ["ALLOW_REFRESH_TOKEN_AUTH", "ALLOW_USER_SRP_AUTH", "ALLOW_CUSTOM_AUTH"]
          client = botocore.session.get_session().create_client

          def has_app_client(stack):
              pages = client("cloudformation").get_paginator("list_stack_resources").paginate(StackName=stack)
              return any(resource["LogicalResourceId"] == "Client" for page in pages for resource in page["StackResourceSummaries"])

          def resolve_mode(event):
              mode = event["ResourceProperties"]["Setting"]
              if mode == "auto" and event["RequestType"] == "Update":
                  mode = event["PhysicalResourceId"]
              elif mode == "auto":
                  mode = "relaxed" if has_app_client(event["StackId"]) else "strict"
              mfa, warning = ("OPTIONAL", WARNING) if mode == "relaxed" else ("ON", "None. The login rules are strict.")
              return {"PhysicalResourceId": mode, "Data": {"Mode": mode, "Mfa": mfa, "Warning": warning}}

          def apply_rules(event):
              wanted = event["ResourceProperties"]
              if wanted["Mode"] == "strict":
                  rules = {"ExplicitAuthFlows": ["ALLOW_REFRESH_TOKEN_AUTH"], "WriteAttributes": wanted["Writable"]}
              elif event.get("OldResourceProperties", {}).get("Mode") == "strict":
                  rules = {"ExplicitAuthFlows": DEFAULT_FLOWS, "WriteAttributes": []}  # An empty list allows every attribute.
              else:
                  return {}
              cognito = client("cognito-idp")
              current = cognito.describe_user_pool_client(UserPoolId=wanted["Pool"], ClientId=wanted["Client"])["UserPoolClient"]
              # Cognito resets every setting that an update omits.
              settings = cognito.meta.service_model.operation_model("UpdateUserPoolClient").input_shape.members
              cognito.update_user_pool_client(**{key: value for key, value in (current | rules).items() if key in settings and value != ""})
              return {}

          def when_permitted(work, event):
              for _ in range(20):  # A new IAM policy takes a few seconds to apply.
                  try:
                      return work(event)
                  except botocore.exceptions.ClientError as error:
                      if not error.response["Error"]["Code"].startswith("AccessDenied"):
                          raise
                      time.sleep(5)
              return work(event)

          def handler(event, context):
              response = {key: event[key] for key in ("StackId", "RequestId", "LogicalResourceId")}
              response.update(Status="SUCCESS", PhysicalResourceId=event.get("PhysicalResourceId", "rules"))
              try:
                  if event["RequestType"] != "Delete":
                      response.update(when_permitted(resolve_mode if "Setting" in event["ResourceProperties"] else apply_rules, event))
              except Exception as error:
                  response.update(Status="FAILED", Reason=str(error)[:1000])
              urllib.request.urlopen(urllib.request.Request(
                  event["ResponseURL"], json.dumps(response).encode(), {"Content-Type": ""}, method="PUT"), timeout=30)
  # The groups are retained with the pool, because deleting them would delete their lists of members.
  Office:
    Type: AWS::Cognito::UserPoolGroup
    Condition: OwnsUserPool
    DeletionPolicy: RetainExceptOnCreate
    UpdateReplacePolicy: Delete
    Properties: { UserPoolId: !Ref People, GroupName: coin-office, Description: Administrators of the coin }
  Auditors:
    Type: AWS::Cognito::UserPoolGroup
    Condition: OwnsUserPool
    DeletionPolicy: RetainExceptOnCreate
    UpdateReplacePolicy: Delete
    Properties: { UserPoolId: !Ref People, GroupName: coin-audit, Description: Auditors who can read all balances and audit logs }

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
      DeploymentConfiguration: { MinimumHealthyPercent: 100, MaximumPercent: 200, DeploymentCircuitBreaker: { Enable: true, Rollback: true } }
      LoadBalancers: [{ ContainerName: wallet, ContainerPort: 8600, TargetGroupArn: !Ref Targets }]
      NetworkConfiguration:
        AwsvpcConfiguration:
          Subnets: !Ref Subnets
          SecurityGroups: [!Ref WalletGroup, !If [HasClientGroup, !Ref LedgerClientGroup, !Ref AWS::NoValue]]
          AssignPublicIp: DISABLED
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
      Volumes: [{ Name: certificates }]
      ContainerDefinitions:
        - Name: wallet
          Image: !Ref Image
          PortMappings: [{ ContainerPort: 8600 }]
          MountPoints: [{ SourceVolume: certificates, ContainerPath: /certificates, ReadOnly: true }]
          DependsOn: [{ ContainerName: database-role, Condition: SUCCESS }]
          # With --init, the first task to start deploys the coin.
          Command:
            - serve
            - --init
            - --name
            - !Ref CoinName
            - --symbol
            - !Ref CoinSymbol
            - --treasury-key
            - !Sub ["kms:${Key}", { Key: !If [OwnsTreasuryKey, !Ref OfficeKey, !Ref ExistingTreasuryKey] }]
            - --master-key
            - !Sub ["kms:${Key}", { Key: !If [OwnsMasterKey, !Ref MasterKey, !Ref ExistingMasterKey] }]
            - --database
            - !Sub
              - "postgres://wallet_app@${Database.Endpoint.Address}/wallet?sslmode=${Mode}"
              - Mode: !If [TrustsDatabase, require, "verify-full&sslrootcert=/certificates/rds.pem"]
            - --nodes
            - !Ref Ledger
            - !If [HasSmtpUrl, !Sub "--smtp-url=${SmtpUrl}", !Ref AWS::NoValue]
            - !If [HasSmtpUrl, !Sub "--smtp-from=${SmtpFrom}", !Ref AWS::NoValue]
            - !If [HasSmtpUser, !Sub "--smtp-user=${SmtpUser}", !Ref AWS::NoValue]
            - --listen
            - 0.0.0.0:8600
            - --url
            - !Sub "https://${Domain}"
            - --issuer
            - !Sub ["https://cognito-idp.${AWS::Region}.${AWS::URLSuffix}/${Pool}", { Pool: !If [OwnsUserPool, !Ref People, !Ref ExistingUserPool] }]
            - --client
            - !Ref Client
            - --groups-claim
            - cognito:groups
            - --admins
            - coin-office
            - --auditors
            - coin-audit
          Secrets:
            - { Name: PGPASSWORD, ValueFrom: !Ref WalletPassword }
            - !If [HasSmtpPasswordSecret, { Name: OTENTO_SMTP_PASSWORD, ValueFrom: !Ref SmtpPasswordSecret }, !Ref AWS::NoValue]
            - !If [HasSlackTokenSecret, { Name: OTENTO_SLACK_TOKEN, ValueFrom: !Ref SlackTokenSecret }, !Ref AWS::NoValue]
            - !If [HasSlackSigningSecret, { Name: OTENTO_CHAT_SECRET, ValueFrom: !Ref SlackSigningSecret }, !Ref AWS::NoValue]
          LogConfiguration:
            LogDriver: awslogs
            Options: { awslogs-group: !Ref Logs, awslogs-region: !Ref AWS::Region, awslogs-stream-prefix: wallet }
        # This container creates the role wallet_app, which owns the wallet's tables and has no other privileges. It also passes
        # on the tables that the master user created. The master user is a member of the role, so older tasks keep working.
        - Name: database-role
          Image: !Ref DatabaseClientImage
          Essential: false
          MountPoints: [{ SourceVolume: certificates, ContainerPath: /certificates, ReadOnly: true }]
          DependsOn: !If [TrustsDatabase, !Ref AWS::NoValue, [{ ContainerName: certificates, Condition: SUCCESS }]]
          Command:
            - sh
            - -c
            - |
              psql --no-psqlrc --quiet --set ON_ERROR_STOP=1 --output /dev/null "$DATABASE" <<'SQL'
              SET search_path = pg_catalog;
              SELECT pg_advisory_lock(hashtext('otento-wallet role'));
              SELECT 'CREATE ROLE wallet_app LOGIN' WHERE to_regrole('wallet_app') IS NULL \gexec
              SELECT 'GRANT wallet_app TO CURRENT_USER' WHERE NOT pg_has_role('wallet_app', 'USAGE') \gexec
              \getenv password WALLET_PASSWORD
              ALTER ROLE wallet_app PASSWORD :'password';
              GRANT USAGE, CREATE ON SCHEMA public TO wallet_app;
              SELECT format('ALTER TABLE public.%I OWNER TO wallet_app', tablename) FROM pg_tables
                  WHERE schemaname = 'public' AND tableowner = current_user \gexec
              SELECT format('ALTER FUNCTION %s OWNER TO wallet_app', oid::regprocedure) FROM pg_proc
                  WHERE pronamespace = 'public'::regnamespace AND pg_get_userbyid(proowner) = current_user \gexec
              SQL
          Environment:
            - Name: DATABASE
              Value: !Sub
                - "postgres://wallet@${Database.Endpoint.Address}/wallet?sslmode=${Mode}"
                - Mode: !If [TrustsDatabase, require, "verify-full&sslrootcert=/certificates/rds.pem"]
            # No program reads this variable. A new value makes ECS replace the tasks, and new tasks set the new password.
            - { Name: PASSWORD_VERSION, Value: !Ref DatabasePasswordVersion }
          Secrets: [{ Name: PGPASSWORD, ValueFrom: !Ref DatabasePassword }, { Name: WALLET_PASSWORD, ValueFrom: !Ref WalletPassword }]
          LogConfiguration:
            LogDriver: awslogs
            Options: { awslogs-group: !Ref Logs, awslogs-region: !Ref AWS::Region, awslogs-stream-prefix: wallet }
        # Debian does not include the certificate authorities of RDS, so this container downloads them before the wallet starts.
        - !If
          - TrustsDatabase
          - !Ref AWS::NoValue
          - Name: certificates
            Image: public.ecr.aws/amazonlinux/amazonlinux:2023
            Essential: false
            Command: [curl, --fail, --silent, --show-error, --retry, "5", --output, /certificates/rds.pem, !Ref DatabaseCaUrl]
            MountPoints: [{ SourceVolume: certificates, ContainerPath: /certificates }]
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
            Statement:
              - Effect: Allow
                Action: "secretsmanager:GetSecretValue"
                Resource:
                  - !Ref DatabasePassword
                  - !Ref WalletPassword
                  - !If [HasSmtpPasswordSecret, !Ref SmtpPasswordSecret, !Ref AWS::NoValue]
                  - !If [HasSlackTokenSecret, !Ref SlackTokenSecret, !Ref AWS::NoValue]
                  - !If [HasSlackSigningSecret, !Ref SlackSigningSecret, !Ref AWS::NoValue]
  WalletRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { Service: ecs-tasks.amazonaws.com }, Action: sts:AssumeRole }]
      Tags: [{ Key: otento-wallet, Value: "true" }]
      Policies:
        - PolicyName: keys
          PolicyDocument:
            Version: "2012-10-17"
            Statement:
              - Effect: Allow
                Action: ["kms:GetPublicKey", "kms:Sign"]
                Resource: !Sub ["arn:${AWS::Partition}:kms:${AWS::Region}:${AWS::AccountId}:key/${Key}", { Key: !If [OwnsTreasuryKey, !Ref OfficeKey, !Ref ExistingTreasuryKey] }]
              - Effect: Allow
                Action: ["kms:Encrypt", "kms:Decrypt"]
                Resource: !Sub ["arn:${AWS::Partition}:kms:${AWS::Region}:${AWS::AccountId}:key/${Key}", { Key: !If [OwnsMasterKey, !Ref MasterKey, !Ref ExistingMasterKey] }]

  UnhealthyAlarm:
    Type: AWS::CloudWatch::Alarm
    Properties:
      AlarmDescription: No wallet passes the load balancer's health check. Inspect the ECS service's events and the wallet's log
      Namespace: AWS/ApplicationELB
      MetricName: HealthyHostCount
      Dimensions:
        - { Name: TargetGroup, Value: !GetAtt Targets.TargetGroupFullName }
        - { Name: LoadBalancer, Value: !GetAtt Balancer.LoadBalancerFullName }
      Statistic: Minimum
      Period: 60
      EvaluationPeriods: 2
      Threshold: 1
      ComparisonOperator: LessThanThreshold
      TreatMissingData: breaching
      AlarmActions: !If [HasAlarmTopic, [!Ref AlarmTopic], !Ref AWS::NoValue]
  # Once a minute, StatusFunction logs the age of the oldest pending payment from /api/status.
  StatusRole:
    Type: AWS::IAM::Role
    Condition: HasStatusToken
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { Service: lambda.amazonaws.com }, Action: sts:AssumeRole }]
      ManagedPolicyArns: [!Sub "arn:${AWS::Partition}:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole"]
      Policies:
        - PolicyName: token
          PolicyDocument:
            Version: "2012-10-17"
            Statement: [{ Effect: Allow, Action: "secretsmanager:GetSecretValue", Resource: !Ref StatusToken }]
  StatusFunction:
    Type: AWS::Lambda::Function
    Condition: HasStatusToken
    Properties:
      Runtime: python3.13
      Handler: index.handler
      Role: !GetAtt StatusRole.Arn
      Timeout: 30
      LoggingConfig: { LogGroup: !Ref Logs }
      Environment: { Variables: { STATUS_URL: !Sub "https://${Domain}/api/status", STATUS_TOKEN: !Ref StatusToken } }
      Code:
        ZipFile: |
          import json, os, urllib.request
          import botocore.session

          def handler(event, context):
              secrets = botocore.session.get_session().create_client("secretsmanager")
              token = secrets.get_secret_value(SecretId=os.environ["STATUS_TOKEN"])["SecretString"].strip()
              request = urllib.request.Request(os.environ["STATUS_URL"], headers={"Authorization": "Bearer " + token})
              status = json.load(urllib.request.urlopen(request, timeout=20))
              report = {"oldestPaymentSeconds": status["waitingMs"] // 1000}
              print(json.dumps(report))
              return report
  StatusSchedule:
    Type: AWS::Events::Rule
    Condition: HasStatusToken
    Properties:
      ScheduleExpression: rate(1 minute)
      Targets: [{ Id: status, Arn: !GetAtt StatusFunction.Arn }]
  StatusPermission:
    Type: AWS::Lambda::Permission
    Condition: HasStatusToken
    Properties: { FunctionName: !Ref StatusFunction, Action: "lambda:InvokeFunction", Principal: events.amazonaws.com, SourceArn: !GetAtt StatusSchedule.Arn }
  PaymentMetric:
    Type: AWS::Logs::MetricFilter
    Condition: HasStatusToken
    Properties:
      LogGroupName: !Ref Logs
      FilterPattern: "{ $.oldestPaymentSeconds >= 0 }"
      MetricTransformations: [{ MetricNamespace: !Sub "Otento/${AWS::StackName}", MetricName: OldestPaymentSeconds, MetricValue: $.oldestPaymentSeconds }]
  PaymentAlarm:
    Type: AWS::CloudWatch::Alarm
    Condition: HasStatusToken
    Properties:
      AlarmDescription: A payment has been pending for five minutes, or the wallet's status cannot be read. Check the cluster and /api/status
      Namespace: !Sub "Otento/${AWS::StackName}"
      MetricName: OldestPaymentSeconds
      Statistic: Maximum
      Period: 60
      EvaluationPeriods: 3
      Threshold: 300
      ComparisonOperator: GreaterThanOrEqualToThreshold
      TreatMissingData: breaching
      AlarmActions: !If [HasAlarmTopic, [!Ref AlarmTopic], !Ref AWS::NoValue]

  # The wallet API as GraphQL. Clients send a Cognito token, which both AppSync and the wallet verify.
  Api:
    Type: AWS::AppSync::GraphQLApi
    Properties:
      Name: !Ref AWS::StackName
      AuthenticationType: AMAZON_COGNITO_USER_POOLS
      UserPoolConfig: { UserPoolId: !If [OwnsUserPool, !Ref People, !Ref ExistingUserPool], AwsRegion: !Ref AWS::Region, DefaultAction: ALLOW, AppIdClientRegex: !Ref Client }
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
  # pack.mjs inserts the resolvers here.

Outputs:
  Balancer:
    Description: DNS name of the load balancer; point the wallet's domain at it with an alias or CNAME record
    Value: !GetAtt Balancer.DNSName
  People:
    Description: ID of the Cognito user pool, for 'aws cognito-idp admin-create-user'
    Value: !If [OwnsUserPool, !Ref People, !Ref ExistingUserPool]
  TreasuryKey:
    Description: ID of the KMS treasury key, which is kept when the stack is deleted
    Value: !If [OwnsTreasuryKey, !Ref OfficeKey, !Ref ExistingTreasuryKey]
  MasterKey:
    Description: ID of the KMS master key, which is kept when the stack is deleted
    Value: !If [OwnsMasterKey, !Ref MasterKey, !Ref ExistingMasterKey]
  GraphQL:
    Description: URL of the GraphQL API
    Value: !GetAtt Api.GraphQLUrl
  WarningLogin:
    Condition: MayBeRelaxed
    Value: !GetAtt LoginMode.Warning
  WarningDatabase:
    Condition: TrustsDatabase
    Value: The wallet does not verify the database's certificate. Set DatabaseCaUrl.
  WarningPayments:
    Condition: LacksStatusToken
    Value: No alarm watches for stuck payments. Set StatusToken.
