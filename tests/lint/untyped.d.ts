// Packages that are not found from where they are used: AppSync brings the one, benchmarks load the other from the example's folder.
declare module '@aws-appsync/utils';
declare module 'ethers';
