// The AppSync resolver for every field of schema.graphql. It forwards each field to the wallet's HTTP API.
// It runs in APPSYNC_JS, which supports only a subset of JavaScript.
import { util } from '@aws-appsync/utils';

// scripts/reference generates these constants. Do not edit them.
const ROUTES = {
    allowanceOverrides: 'GET /api/admin/allowance-overrides',
    allowancePreview: 'GET /api/admin/allowance-preview',
    allowanceSchedule: 'GET /api/admin/allowance-schedule',
    duplicates: 'GET /api/admin/duplicates',
    userHistory: 'GET /api/admin/history',
    integrations: 'GET /api/admin/integrations',
    overview: 'GET /api/admin/overview',
    payrolls: 'GET /api/admin/payrolls',
    payroll: 'GET /api/admin/payrolls/batch',
    everybody: 'GET /api/admin/people',
    proposals: 'GET /api/admin/proposals',
    allRedemptions: 'GET /api/admin/redemptions',
    reports: 'GET /api/admin/reports',
    reversal: 'GET /api/admin/reversal',
    allRewards: 'GET /api/admin/rewards',
    scim: 'GET /api/admin/scim',
    slackManifest: 'GET /api/admin/slack-manifest',
    limitUsage: 'GET /api/admin/usage',
    userDetails: 'GET /api/admin/user',
    userChanges: 'GET /api/admin/user-changes',
    allUsers: 'GET /api/admin/users',
    webhooks: 'GET /api/admin/webhooks',
    allowance: 'GET /api/allowance',
    audit: 'GET /api/audit',
    deeds: 'GET /api/audit/deeds',
    auditEvents: 'GET /api/audit/events',
    refusals: 'GET /api/audit/refusals',
    rejections: 'GET /api/audit/rejections',
    chatCode: 'GET /api/chat/code',
    chatLinks: 'GET /api/chat/links',
    company: 'GET /api/company',
    departments: 'GET /api/departments',
    feed: 'GET /api/feed',
    history: 'GET /api/history',
    me: 'GET /api/me',
    notificationSettings: 'GET /api/notification-settings',
    notifications: 'GET /api/notifications',
    payment: 'GET /api/payment',
    people: 'GET /api/people',
    post: 'GET /api/post',
    posts: 'GET /api/posts',
    profile: 'GET /api/profile',
    recognition: 'GET /api/recognition',
    redemptions: 'GET /api/redemptions',
    paymentRequest: 'GET /api/request',
    paymentRequests: 'GET /api/requests',
    rewards: 'GET /api/rewards',
    start: 'GET /api/start',
    status: 'GET /api/status',
    users: 'GET /api/users',
    agree: 'POST /api/admin/agree',
    setAllowanceOverride: 'POST /api/admin/allowance-overrides',
    setAllowanceSchedule: 'POST /api/admin/allowance-schedule',
    grantAllowances: 'POST /api/admin/allowances',
    approve: 'POST /api/admin/approve',
    burn: 'POST /api/admin/burn',
    changeCompany: 'POST /api/admin/company',
    importPeople: 'POST /api/admin/import',
    changeIntegrations: 'POST /api/admin/integrations',
    sendTestEmail: 'POST /api/admin/integrations/test-email',
    setLimit: 'POST /api/admin/limit',
    mergeUsers: 'POST /api/admin/merge',
    mint: 'POST /api/admin/mint',
    pause: 'POST /api/admin/pause',
    payWages: 'POST /api/admin/payroll',
    confirmPayroll: 'POST /api/admin/payrolls/confirm',
    uploadPayroll: 'POST /api/admin/payrolls/upload',
    beginPeriod: 'POST /api/admin/period',
    changePerson: 'POST /api/admin/person',
    hidePost: 'POST /api/admin/posts/hide',
    fulfillRedemption: 'POST /api/admin/redemptions/fulfill',
    refundRedemption: 'POST /api/admin/redemptions/refund',
    dismissReports: 'POST /api/admin/reports/dismiss',
    resume: 'POST /api/admin/resume',
    reverse: 'POST /api/admin/reversals',
    saveReward: 'POST /api/admin/rewards',
    disableScim: 'POST /api/admin/scim/disable',
    createScimToken: 'POST /api/admin/scim/token',
    changeUser: 'POST /api/admin/user',
    approveUserChange: 'POST /api/admin/user-changes/approve',
    withdrawUserChange: 'POST /api/admin/user-changes/withdraw',
    createWebhook: 'POST /api/admin/webhooks',
    deleteWebhook: 'POST /api/admin/webhooks/delete',
    withdraw: 'POST /api/admin/withdraw',
    giveBonus: 'POST /api/bonuses',
    unlinkChat: 'POST /api/chat/unlink',
    changeNotificationSettings: 'POST /api/notification-settings',
    markNotificationsRead: 'POST /api/notifications/read',
    pay: 'POST /api/payments',
    createPost: 'POST /api/posts',
    react: 'POST /api/posts/react',
    reportPost: 'POST /api/posts/report',
    unreact: 'POST /api/posts/unreact',
    changeProfile: 'POST /api/profile',
    redeem: 'POST /api/redemptions',
    requestPayment: 'POST /api/requests',
    cancelRequest: 'POST /api/requests/cancel',
    payRequest: 'POST /api/requests/pay',
};
const REJECT_PROPOSALS = ['changePerson', 'refundRedemption', 'changeUser'];
// End of the generated constants.

export function request(ctx) {
    const [method, resourcePath] = ROUTES[ctx.info.fieldName].split(' ');
    const token = ctx.request.headers.authorization;
    const headers = { Authorization: token.startsWith('Bearer ') ? token : `Bearer ${token}` };
    if (ctx.request.headers['otento-language']) headers['Otento-Language'] = ctx.request.headers['otento-language'];
    // Without the field, an allowance goes to every user, so a null must not pass as that.
    if (ctx.args.people === null) util.error("the field 'people' must be an array", 'Refused', null, { code: 'INVALID_REQUEST' });
    const fields = {};
    for (const name of Object.keys(ctx.args).filter((one) => ctx.args[one] !== null)) {
        if (name === 'once') headers['Idempotency-Key'] = ctx.args.once;
        else fields[name] = method === 'GET' ? `${ctx.args[name]}` : ctx.args[name];
    }
    if (method === 'GET') return { method, resourcePath, params: { headers, query: fields } };
    headers['Content-Type'] = 'application/json';
    return { method, resourcePath, params: { headers, body: JSON.stringify(fields) } };
}

export function response(ctx) {
    if (ctx.error) util.error(ctx.error.message, ctx.error.type);
    const body = JSON.parse(ctx.result.body);
    if (ctx.result.statusCode >= 400) util.error(body.error, 'Refused', null, { code: body.code });
    // The result types of these fields cannot hold a proposal.
    if (body.state === 'proposed' && REJECT_PROPOSALS.includes(ctx.info.fieldName)) {
        util.error('a second administrator must approve this change', 'Proposed', null, { id: body.id });
    }
    return body;
}
