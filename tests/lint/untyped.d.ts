// Declares packages that tsc cannot resolve. AppSync provides @aws-appsync/utils at run time, and the benchmarks load ethers
// from the example's folder.
declare module '@aws-appsync/utils';
declare module 'ethers';
